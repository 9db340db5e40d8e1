"""A merged account keeps the addresses that it had: an erasure finds rows by them."""

import sqlalchemy as sa
from alembic import op

revision = "0114"
down_revision = "0113"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("person", sa.Column("former_addresses", sa.String()))


def downgrade() -> None:
    with op.batch_alter_table("person") as batch:
        batch.drop_column("former_addresses")
