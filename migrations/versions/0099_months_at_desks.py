"""Staff note how many months a company had its desk, and a grant says of which part it is more."""

import sqlalchemy as sa
from alembic import op

revision = "0099"
down_revision = "0098"
branch_labels = None
depends_on = None


def upgrade() -> None:
    # Not in a batch: that would make the ledger anew, without what keeps its lines from changing.
    op.add_column("aid_entry", sa.Column("about_part", sa.String(), nullable=True))
    op.add_column("participation", sa.Column("desk_months", sa.Integer(), nullable=True))


def downgrade() -> None:
    op.drop_column("participation", "desk_months")
    op.drop_column("aid_entry", "about_part")
