"""A contract with a partner may begin and end on the same day."""

import sqlalchemy as sa
from alembic import op

revision = "0130"
down_revision = "0129"
branch_labels = None
depends_on = None

HAS_LENGTH = "ck_initiative_contract_has_length"


def upgrade() -> None:
    require("ends_on >= starts_on")


def downgrade() -> None:
    """Give a contract of one day a second."""
    contract = sa.table("initiative_contract", sa.column("starts_on"), sa.column("ends_on"))
    on_sqlite = op.get_bind().dialect.name == "sqlite"
    next_day = sa.text("date(ends_on, '+1 day')" if on_sqlite else "ends_on + 1")
    one_day = contract.c.ends_on == contract.c.starts_on
    op.execute(contract.update().where(one_day).values(ends_on=next_day))
    require("ends_on > starts_on")


def require(condition: str) -> None:
    with op.batch_alter_table("initiative_contract") as batch:
        batch.drop_constraint(op.f(HAS_LENGTH), type_="check")
        batch.create_check_constraint(op.f(HAS_LENGTH), condition)
