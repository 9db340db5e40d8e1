"""A thought keeps when the part of a draft that it went into was removed."""

import sqlalchemy as sa
from alembic import op

revision = "0127"
down_revision = "0126"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("consultation_answer", sa.Column("struck_at", sa.DateTime(timezone=True)))


def downgrade() -> None:
    op.drop_column("consultation_answer", "struck_at")
