"""The few accounts that were merged are found without reading all the others."""

import sqlalchemy as sa
from alembic import op

revision = "0116"
down_revision = "0115"
branch_labels = None
depends_on = None

MERGED = sa.text("merged_into_id IS NOT NULL")


def upgrade() -> None:
    merged = {"sqlite_where": MERGED, "postgresql_where": MERGED}
    op.create_index("ix_person_merged", "person", ["merged_into_id"], **merged)


def downgrade() -> None:
    op.drop_index("ix_person_merged", table_name="person")
