"""Erasures, blocks and ended roles that a restore undoes.

Only the database that is replaced knows of them, so they are read before it is emptied.
"""

from collections.abc import Iterator, Mapping
from uuid import UUID

from sqlalchemy import Engine, select

from portal.models import Affiliation, Person, PersonState, StaffGrant

PEOPLE = select(Person.id, Person.email)
#: By what it is called: the rows that it can happen to, and what is true of them afterwards.
REVOCATIONS = {
    "erased": (PEOPLE, Person.pseudonymised_at.is_not(None)),
    "blocked": (PEOPLE, Person.state == PersonState.BLOCKED),
    "staff role ended or changed": (
        select(StaffGrant.id, Person.email).join(StaffGrant.person),
        StaffGrant.ends_at.is_not(None),
    ),
    "role in an organisation ended or changed": (
        select(Affiliation.id, Person.email).join(Affiliation.person),
        Affiliation.ends_at.is_not(None),
    ),
}


def read_revoked(engine: Engine) -> dict[str, set[UUID]]:
    """Return the keys of the rows that are revoked now, by kind."""
    with engine.execution_options(patient=True).connect() as connection:
        return {
            kind: set(connection.scalars(rows.where(is_revoked)))
            for kind, (rows, is_revoked) in REVOCATIONS.items()
        }


def find_undone(engine: Engine, revoked: Mapping[str, set[UUID]]) -> Iterator[tuple[str, str]]:
    """Yield kind and e-mail address for what was revoked before the restore and is not now."""
    with engine.execution_options(patient=True).connect() as connection:
        for kind, (rows, is_revoked) in REVOCATIONS.items():
            in_force = connection.execute(rows.where(~is_revoked)) if revoked[kind] else ()
            for address in sorted({email for id, email in in_force if id in revoked[kind]}):
                yield kind, address
