"""The mentorings of a company are found by an index, also those that have ended."""

from alembic import op

revision = "0108"
down_revision = "0107"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_index("ix_mentoring_participation_id", "mentoring", ["participation_id"])


def downgrade() -> None:
    op.drop_index("ix_mentoring_participation_id", table_name="mentoring")
