"""Addresses that Chrome sent as “xn--blbr-roah.no” are kept as people type them: “blåbær.no”.

One that is here in both spellings stays in both. Places at events keep theirs, as the links in
their letters are signed with it; so that an erasure finds those, it is noted as a removed address.
"""

from collections.abc import Iterator
from datetime import UTC, datetime

import idna
import sqlalchemy as sa
from alembic import op
from uuid_utils.compat import uuid7

revision = "0126"
down_revision = "0125"
branch_labels = None
depends_on = None

PEOPLE = sa.table("person", sa.column("email"))
ADDRESSES = sa.table(
    "email_address",
    sa.column("person_id", sa.Uuid()),
    *map(sa.column, ("address", "domain", "verified_at")),
)
REMOVED = sa.table(
    "removed_address",
    sa.column("id", sa.Uuid()),
    sa.column("person_id", sa.Uuid()),
    sa.column("created_at", sa.DateTime(timezone=True)),
    *map(sa.column, ("version", "address")),
)
OTHERS = {"address_claim": "address", "invitation": "email", "organisation_domain": "domain"}


def upgrade() -> None:
    for old, new in new_spellings(ADDRESSES.c.address):
        note_as_removed(old)
        spelled = {"address": new, "domain": new.rpartition("@")[2]}
        op.execute(ADDRESSES.update().where(ADDRESSES.c.address == old).values(spelled))
        op.execute(PEOPLE.update().where(PEOPLE.c.email == old).values(email=new))
    for name, column in OTHERS.items():
        table = sa.table(name, sa.column(column))
        for old, new in new_spellings(table.c[column]):
            op.execute(table.update().where(table.c[column] == old).values({column: new}))


def new_spellings(column: sa.ColumnClause[str]) -> Iterator[tuple[str, str]]:
    """Yield the values that have another spelling, with that, unless it is taken."""
    connection = op.get_bind()
    for old in connection.scalars(sa.select(column).where(column.like("%xn--%")).distinct()).all():
        local, at, domain = old.rpartition("@")
        try:
            new = local + at + idna.decode(domain)
        except UnicodeError:
            continue
        if new == new.lower() and not connection.scalar(sa.select(column).where(column == new)):
            yield old, new


def note_as_removed(address: str) -> None:
    """Keep a proven address for its owner's erasure to look for."""
    proven = ADDRESSES.c.address == address, ADDRESSES.c.verified_at.is_not(None)
    if owner := op.get_bind().scalar(sa.select(ADDRESSES.c.person_id).where(*proven)):
        row = {"id": uuid7(), "created_at": datetime.now(UTC), "version": 1}
        op.bulk_insert(REMOVED, [row | {"person_id": owner, "address": address}])


def downgrade() -> None:
    """Leave them: earlier versions take this spelling too."""
