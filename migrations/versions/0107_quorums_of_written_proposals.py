"""A proposal in writing keeps the quorum with which it was sent."""

import sqlalchemy as sa
from alembic import op

revision = "0107"
down_revision = "0106"
branch_labels = None
depends_on = None


def upgrade() -> None:
    column = sa.Column("former_quorum_percent", sa.Integer(), nullable=True)
    op.add_column("written_procedure", column)


def downgrade() -> None:
    op.drop_column("written_procedure", "former_quorum_percent")
