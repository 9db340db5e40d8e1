"""A draft of a review keeps that its reviewer cannot judge a criterion."""

import sqlalchemy as sa
from alembic import op

revision = "0109"
down_revision = "0108"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("review_score") as batch:
        batch.add_column(
            sa.Column("cannot_judge", sa.Boolean(), nullable=False, server_default=sa.false())
        )
    with op.batch_alter_table("review_score") as batch:
        batch.alter_column("cannot_judge", server_default=None)


def downgrade() -> None:
    with op.batch_alter_table("review_score") as batch:
        batch.drop_column("cannot_judge")
