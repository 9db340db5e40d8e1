"""Addresses that people removed from their accounts, for an erasure to look for."""

import sqlalchemy as sa
from alembic import op

revision = "0123"
down_revision = "0122"
branch_labels = None
depends_on = None

BY_LETTER = sa.String().with_variant(sa.String(collation="C"), "postgresql")


def upgrade() -> None:
    op.create_table(
        "removed_address",
        sa.Column("id", sa.Uuid(), nullable=False),
        sa.Column("created_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("person_id", sa.Uuid(), nullable=False),
        sa.Column("address", BY_LETTER, nullable=False),
        sa.ForeignKeyConstraint(
            ["person_id"], ["person.id"], name=op.f("fk_removed_address_person_id_person")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_removed_address")),
    )
    op.create_index(op.f("ix_removed_address_person_id"), "removed_address", ["person_id"])


def downgrade() -> None:
    op.drop_table("removed_address")
