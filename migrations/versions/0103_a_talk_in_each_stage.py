"""An applicant takes one time for a talk in each stage."""

from alembic import op

revision = "0103"
down_revision = "0102"
branch_labels = None
depends_on = None

IN_ALL = "uq_interview_time_application_id"
IN_EACH_STAGE = "uq_interview_time_in_stage"


def upgrade() -> None:
    with op.batch_alter_table("interview_time") as batch:
        batch.drop_constraint(IN_ALL, type_="unique")
        batch.create_index(IN_EACH_STAGE, ["application_id", "stage_id"], unique=True)


def downgrade() -> None:
    with op.batch_alter_table("interview_time") as batch:
        batch.drop_index(IN_EACH_STAGE)
        batch.create_unique_constraint(IN_ALL, ["application_id"])
