"""A milestone knows the template that it came from, so that either can be reworded."""

import sqlalchemy as sa
from alembic import op

revision = "0112"
down_revision = "0111"
branch_labels = None
depends_on = None

KEY = "fk_milestone_template_id_milestone_template"
BY_TITLE = """
UPDATE milestone SET template_id = (
    SELECT template.id FROM milestone_template AS template
    JOIN cohort ON cohort.programme_id = template.programme_id
    JOIN participation ON participation.cohort_id = cohort.id
    WHERE participation.id = milestone.participation_id AND template.title = milestone.title
    ORDER BY template.id LIMIT 1
)
"""


def upgrade() -> None:
    with op.batch_alter_table("milestone") as batch:
        batch.add_column(sa.Column("template_id", sa.Uuid(), nullable=True))
        batch.create_foreign_key(
            op.f(KEY), "milestone_template", ["template_id"], ["id"], ondelete="SET NULL"
        )
        batch.create_index(op.f("ix_milestone_template_id"), ["template_id"])
    op.execute(BY_TITLE)


def downgrade() -> None:
    with op.batch_alter_table("milestone") as batch:
        batch.drop_index(op.f("ix_milestone_template_id"))
        batch.drop_constraint(op.f(KEY), type_="foreignkey")
        batch.drop_column("template_id")
