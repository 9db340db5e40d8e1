"""A mentoring keeps when its hours were raised: what was added takes the time after that."""

import sqlalchemy as sa
from alembic import op

revision = "0115"
down_revision = "0114"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("mentoring", sa.Column("raised_on", sa.Date()))


def downgrade() -> None:
    with op.batch_alter_table("mentoring") as batch:
        batch.drop_column("raised_on")
