"""An assessment that was passed before the portal has a certificate and no frozen evidence."""

from alembic import op

revision = "0121"
down_revision = "0120"
branch_labels = None
depends_on = None

HANDED_OVER = "ck_assessment_frozen_iff_handed_over"
BEFORE = "state = 'given_up' OR (state = 'preparing') = (frozen_at IS NULL)"
EARLIER = "(state = 'passed' AND points IS NULL AND certificate_to IS NOT NULL)"


def upgrade() -> None:
    require(f"{BEFORE} OR {EARLIER}")


def downgrade() -> None:
    """Count such an assessment as frozen and visited when it was created."""
    op.execute(
        "UPDATE assessment SET frozen_at = created_at, visit_ends_at = created_at"
        " WHERE state = 'passed' AND frozen_at IS NULL"
    )
    require(BEFORE)


def require(condition: str) -> None:
    with op.batch_alter_table("assessment") as batch:
        batch.drop_constraint(op.f(HANDED_OVER), type_="check")
        batch.create_check_constraint(op.f(HANDED_OVER), condition)
