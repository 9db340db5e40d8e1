"""What a company wrote about its figures stays when staff ask back once more."""

import sqlalchemy as sa
from alembic import op

revision = "0120"
down_revision = "0119"
branch_labels = None
depends_on = None


def upgrade() -> None:
    column = sa.Column("earlier_replies", sa.JSON(), nullable=False, server_default="[]")
    with op.batch_alter_table("figure_request") as batch:
        batch.add_column(column)
    with op.batch_alter_table("figure_request") as batch:
        batch.alter_column("earlier_replies", server_default=None)


def downgrade() -> None:
    with op.batch_alter_table("figure_request") as batch:
        batch.drop_column("earlier_replies")
