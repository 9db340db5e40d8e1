"""A company's own word that all aid from others is listed, and that staff asked for it."""

import sqlalchemy as sa
from alembic import op

revision = "0124"
down_revision = "0123"
branch_labels = None
depends_on = None

KEYS = {"organisation_id": "organisation", "asked_by_id": "person", "declared_by_id": "person"}


def upgrade() -> None:
    op.create_table(
        "aid_declaration",
        sa.Column("id", sa.Uuid(), nullable=False),
        sa.Column("created_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("organisation_id", sa.Uuid(), nullable=False),
        sa.Column("asked_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("asked_by_id", sa.Uuid(), nullable=True),
        sa.Column("declared_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("declared_by_id", sa.Uuid(), nullable=True),
        sa.Column("entries_fingerprint", sa.String(), nullable=False),
        *(
            sa.ForeignKeyConstraint(
                [column], [f"{table}.id"], name=op.f(f"fk_aid_declaration_{column}_{table}")
            )
            for column, table in KEYS.items()
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_aid_declaration")),
        sa.UniqueConstraint("organisation_id", name=op.f("uq_aid_declaration_organisation_id")),
    )


def downgrade() -> None:
    op.drop_table("aid_declaration")
