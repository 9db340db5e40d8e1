"""Approved minutes and closed consultations keep their counts; the worker adds earlier ones."""

import sqlalchemy as sa
from alembic import op

revision = "0101"
down_revision = "0100"
branch_labels = None
depends_on = None

BY_LETTER = sa.String().with_variant(sa.String(collation="C"), "postgresql")
COLUMNS = (
    ("body_meeting", "approved_votes_there", sa.Integer),
    ("body_meeting", "approved_votes_in_all", sa.Integer),
    ("body_meeting", "approved_votes_needed", sa.Integer),
    ("body_meeting", "approved_members_there", sa.Integer),
    ("member_attendance", "approved_name", sa.String),
    ("member_attendance", "approved_name_key", BY_LETTER),
    ("member_attendance", "approved_votes", sa.Integer),
    ("consultation", "asked_count", sa.Integer),
    ("consultation", "answered_count", sa.Integer),
)
ANSWERS = "consultation_answer"


def upgrade() -> None:
    for table, name, kind in COLUMNS:
        op.add_column(table, sa.Column(name, kind, nullable=True))
    with op.batch_alter_table("consultation") as batch:
        batch.add_column(sa.Column("tallies", sa.JSON(), nullable=False, server_default="{}"))
    with op.batch_alter_table("consultation") as batch:
        batch.alter_column("tallies", server_default=None)
    by_name = ["meeting_id", "approved_name_key", "organisation_id"]
    op.create_index("ix_member_attendance_by_name", "member_attendance", by_name)
    for part in ("aim", "action"):
        op.create_index(f"ix_{ANSWERS}_{part}", ANSWERS, [f"{part}_id", "question_id"])
        op.drop_index(f"ix_{ANSWERS}_{part}_id", ANSWERS)


def downgrade() -> None:
    for part in ("aim", "action"):
        op.create_index(f"ix_{ANSWERS}_{part}_id", ANSWERS, [f"{part}_id"])
        op.drop_index(f"ix_{ANSWERS}_{part}", ANSWERS)
    op.drop_index("ix_member_attendance_by_name", "member_attendance")
    op.drop_column("consultation", "tallies")
    for table, name, _kind in COLUMNS:
        op.drop_column(table, name)
