"""The cluster says how long notes and figures are kept; a clearing keeps what it counted with."""

import sqlalchemy as sa
from alembic import op

revision = "0118"
down_revision = "0117"
branch_labels = None
depends_on = None

TABLES = ("cluster", "retention_run")
YEARS = {"note_years": "5", "figure_years": "10"}


def upgrade() -> None:
    for table in TABLES:
        for name, years in YEARS.items():
            op.add_column(
                table, sa.Column(name, sa.Integer(), nullable=False, server_default=years)
            )
        with op.batch_alter_table(table) as batch:
            for name in YEARS:
                batch.alter_column(name, server_default=None)


def downgrade() -> None:
    for table in TABLES:
        with op.batch_alter_table(table) as batch:
            for name in YEARS:
                batch.drop_column(name)
