"""A resolution that members voted on keeps the wording of the vote in both languages."""

import sqlalchemy as sa
from alembic import op

revision = "0100"
down_revision = "0099"
branch_labels = None
depends_on = None

COLUMNS = ("title_en", "title_nb", "text_en", "text_nb")


def upgrade() -> None:
    # Not in a batch: that would make the table anew, without its append-only triggers.
    for name in COLUMNS:
        op.add_column("resolution", sa.Column(name, sa.String(), nullable=True))


def downgrade() -> None:
    for name in COLUMNS:
        op.drop_column("resolution", name)
