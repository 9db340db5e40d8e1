"""A merge keeps that its two companies are one business under an old and a new number."""

import sqlalchemy as sa
from alembic import op

revision = "0129"
down_revision = "0128"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("merge_record") as batch:
        batch.add_column(
            sa.Column("same_business", sa.Boolean(), nullable=False, server_default=sa.false())
        )
    with op.batch_alter_table("merge_record") as batch:
        batch.alter_column("same_business", server_default=None)


def downgrade() -> None:
    with op.batch_alter_table("merge_record") as batch:
        batch.drop_column("same_business")
