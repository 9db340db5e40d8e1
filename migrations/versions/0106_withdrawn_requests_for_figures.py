"""A request for figures that was taken back is told from one that staff did without."""

import sqlalchemy as sa
from alembic import op

revision = "0106"
down_revision = "0105"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("figure_request") as batch:
        batch.add_column(
            sa.Column("withdrawn", sa.Boolean(), nullable=False, server_default=sa.false())
        )
    with op.batch_alter_table("figure_request") as batch:
        batch.alter_column("withdrawn", server_default=None)


def downgrade() -> None:
    with op.batch_alter_table("figure_request") as batch:
        batch.drop_column("withdrawn")
