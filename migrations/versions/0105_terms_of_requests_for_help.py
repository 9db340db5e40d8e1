"""A request for help keeps its tax, and whether the company said that its aid is listed."""

import sqlalchemy as sa
from alembic import op

revision = "0105"
down_revision = "0104"
branch_labels = None
depends_on = None

CHECK = "ck_help_request_vatcode"


def upgrade() -> None:
    with op.batch_alter_table("help_request") as batch:
        batch.add_column(sa.Column("vat_code", sa.String(length=40), nullable=True))
        batch.add_column(
            sa.Column("declared", sa.Boolean(), nullable=False, server_default=sa.false())
        )
        batch.create_check_constraint(
            op.f(CHECK), "vat_code IN ('standard', 'food', 'low', 'zero', 'exempt')"
        )
    with op.batch_alter_table("help_request") as batch:
        batch.alter_column("declared", server_default=None)
    # Nothing tells what an offer said on the day: its present terms are the nearest.
    op.execute(
        "UPDATE help_request SET vat_code ="
        " (SELECT vat_code FROM catalogue_item WHERE catalogue_item.id = help_request.item_id)"
        " WHERE price_ore IS NOT NULL"
    )
    op.execute(
        "UPDATE help_request SET declared = TRUE"
        " WHERE item_id IN (SELECT id FROM catalogue_item WHERE scheme_id IS NOT NULL)"
    )


def downgrade() -> None:
    with op.batch_alter_table("help_request") as batch:
        batch.drop_constraint(op.f(CHECK), type_="check")
        batch.drop_column("declared")
        batch.drop_column("vat_code")
