"""A time with a mentor keeps that its place was changed for the company."""

import sqlalchemy as sa
from alembic import op

revision = "0117"
down_revision = "0116"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("mentor_session") as batch:
        batch.add_column(
            sa.Column("has_own_place", sa.Boolean(), nullable=False, server_default=sa.false())
        )
    with op.batch_alter_table("mentor_session") as batch:
        batch.alter_column("has_own_place", server_default=None)


def downgrade() -> None:
    with op.batch_alter_table("mentor_session") as batch:
        batch.drop_column("has_own_place")
