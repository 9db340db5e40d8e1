"""An address knows when another took its place as the first: letters about events follow."""

import sqlalchemy as sa
from alembic import op

revision = "0113"
down_revision = "0112"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("email_address", sa.Column("replaced_at", sa.DateTime(timezone=True)))


def downgrade() -> None:
    with op.batch_alter_table("email_address") as batch:
        batch.drop_column("replaced_at")
