"""A programme says when it asks whether a company is alive or sold."""

import sqlalchemy as sa
from alembic import op

revision = "0102"
down_revision = "0101"
branch_labels = None
depends_on = None


def upgrade() -> None:
    asks_fate = sa.Column("asks_fate", sa.Boolean(), nullable=False, server_default=sa.true())
    with op.batch_alter_table("figure_request") as batch:
        batch.add_column(asks_fate)
    with op.batch_alter_table("figure_request") as batch:
        batch.alter_column("asks_fate", server_default=None)
    with op.batch_alter_table("planned_figure") as batch:
        batch.alter_column("figure_id", existing_type=sa.Uuid(), nullable=True)


def downgrade() -> None:
    op.execute("DELETE FROM planned_figure WHERE figure_id IS NULL")
    with op.batch_alter_table("planned_figure") as batch:
        batch.alter_column("figure_id", existing_type=sa.Uuid(), nullable=False)
    with op.batch_alter_table("figure_request") as batch:
        batch.drop_column("asks_fate")
