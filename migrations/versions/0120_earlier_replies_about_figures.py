"""What a company wrote about its figures stays when staff ask back once more."""

import sqlalchemy as sa
from alembic import op

revision = "0120"
down_revision = "0119"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("figure_request", sa.Column("earlier_replies", sa.JSON()))


def downgrade() -> None:
    with op.batch_alter_table("figure_request") as batch:
        batch.drop_column("earlier_replies")
