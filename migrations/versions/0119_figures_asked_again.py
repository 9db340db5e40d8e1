"""A request for figures knows when staff asked for it again: it is owed anew from then on."""

import sqlalchemy as sa
from alembic import op

revision = "0119"
down_revision = "0118"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("figure_request", sa.Column("asked_again_at", sa.DateTime(timezone=True)))


def downgrade() -> None:
    with op.batch_alter_table("figure_request") as batch:
        batch.drop_column("asked_again_at")
