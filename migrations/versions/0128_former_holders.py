"""Whose a membership or a role was before a merge, read from the audit for earlier merges."""

from collections.abc import Iterator

import sqlalchemy as sa
from alembic import op
from uuid_utils.compat import uuid7

revision = "0128"
down_revision = "0127"
branch_labels = None
depends_on = None

MOMENT = sa.DateTime(timezone=True)
merge = sa.table(
    "merge_record",
    sa.column("state"),
    sa.column("lost_organisation_id", sa.Uuid()),
    sa.column("answered_at", MOMENT),
)
audit = sa.table(
    "audit_event",
    sa.column("subject_type"),
    sa.column("subject_id", sa.Uuid()),
    sa.column("organisation_id", sa.Uuid()),
)
organisation = sa.table("organisation", sa.column("id", sa.Uuid()), sa.column("number"))
role = sa.table(
    "affiliation", sa.column("id", sa.Uuid()), sa.column("reason"), sa.column("ends_at", MOMENT)
)


def upgrade() -> None:
    holders = op.create_table(
        "former_holder",
        sa.Column("id", sa.Uuid(), nullable=False),
        sa.Column("created_at", MOMENT, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("held_id", sa.Uuid(), nullable=False),
        sa.Column("organisation_id", sa.Uuid(), nullable=False),
        sa.Column("to_on", sa.Date(), nullable=False),
        sa.Column("is_takeover", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ["organisation_id"],
            ["organisation.id"],
            name=op.f("fk_former_holder_organisation_id_organisation"),
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_former_holder")),
    )
    op.create_index("ix_former_holder_held", "former_holder", ["held_id", "created_at", "id"])
    op.bulk_insert(holders, list(earlier_holders(op.get_bind())))


def earlier_holders(connection: sa.Connection) -> Iterator[dict[str, object]]:
    done = sa.select(organisation, merge.c.answered_at).where(
        merge.c.state == "done", merge.c.lost_organisation_id == organisation.c.id
    )
    for lost_id, number, at in connection.execute(done).all():
        ended_by_it = sa.select(role.c.id).where(role.c.reason == "merged", role.c.ends_at == at)
        audited = sa.select(audit.c.subject_id).where(
            audit.c.subject_type.in_(("membership", "affiliation")),
            audit.c.organisation_id == lost_id,
        )
        row = {"created_at": at, "version": 1, "organisation_id": lost_id, "to_on": at.date()}
        for held_id in connection.scalars(audited.union(ended_by_it)).all():
            # Only a company that was taken over has kept its number.
            yield {**row, "id": uuid7(), "held_id": held_id, "is_takeover": number is not None}


def downgrade() -> None:
    op.drop_table("former_holder")
