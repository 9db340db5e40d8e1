"""The cluster says how long aid is kept; a clearing keeps what it counted with."""

import sqlalchemy as sa
from alembic import op

revision = "0125"
down_revision = "0124"
branch_labels = None
depends_on = None

TABLES = ("cluster", "retention_run")


def upgrade() -> None:
    for table in TABLES:
        op.add_column(
            table, sa.Column("ledger_years", sa.Integer(), nullable=False, server_default="10")
        )
        with op.batch_alter_table(table) as batch:
            batch.alter_column("ledger_years", server_default=None)


def downgrade() -> None:
    for table in TABLES:
        with op.batch_alter_table(table) as batch:
            batch.drop_column("ledger_years")
