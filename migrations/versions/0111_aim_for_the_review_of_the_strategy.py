"""That a strategy is adopted anew in three years is an aim of our own, so the review needs one."""

from alembic import op

revision = "0111"
down_revision = "0110"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute(
        "UPDATE indicator SET aim = 100 WHERE calculation = 'strategy_review' AND aim IS NULL"
    )


def downgrade() -> None:
    """The aim stays: it asks nothing more of earlier versions than their value does."""
