"""A seat whose holder left keeps when it would have ended, for their successor."""

import sqlalchemy as sa
from alembic import op

revision = "0122"
down_revision = "0121"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("body_seat", sa.Column("planned_end", sa.DateTime(timezone=True)))


def downgrade() -> None:
    op.drop_column("body_seat", "planned_end")
