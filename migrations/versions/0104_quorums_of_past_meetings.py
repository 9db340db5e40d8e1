"""Meetings keep the quorum of their day; indexes for thoughts and for the figures of help."""

import sqlalchemy as sa
from alembic import op

revision = "0104"
down_revision = "0103"
branch_labels = None
depends_on = None

ANSWERS, REQUESTS = "consultation_answer", "help_request"
#: Each index that gets more columns: its table, old name, new name, old columns and added ones.
WIDENED = (
    (ANSWERS, f"ix_{ANSWERS}_action", f"ix_{ANSWERS}_action", ["action_id", "question_id"], ["id"]),
    (REQUESTS, f"ix_{REQUESTS}_item_id_{REQUESTS}_asked_on", f"ix_{REQUESTS}_asked",
     ["item_id", "asked_on"], ["organisation_id"]),
    (REQUESTS, f"ix_{REQUESTS}_item_id_{REQUESTS}_delivered_on", f"ix_{REQUESTS}_delivered",
     ["item_id", "delivered_on"], ["delivered", "rating"]),
)  # fmt: skip


def upgrade() -> None:
    op.add_column("body_meeting", sa.Column("former_quorum_percent", sa.Integer(), nullable=True))
    in_words = sa.text("text <> ''")
    op.create_index(
        f"ix_{ANSWERS}_thought", ANSWERS, ["id"], sqlite_where=in_words, postgresql_where=in_words
    )
    for table, old, new, columns, added in WIDENED:
        op.drop_index(old, table)
        op.create_index(new, table, columns + added)


def downgrade() -> None:
    for table, old, new, columns, _added in WIDENED:
        op.drop_index(new, table)
        op.create_index(old, table, columns)
    op.drop_index(f"ix_{ANSWERS}_thought", ANSWERS)
    op.drop_column("body_meeting", "former_quorum_percent")
