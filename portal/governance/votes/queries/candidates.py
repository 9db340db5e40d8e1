"""People who can stand for election."""

from sqlalchemy import select

from portal.extensions import db
from portal.models import Person, PersonState
from portal.models.members.addresses import has_address


def person(address: str) -> Person | None:
    """Return who has an address."""
    rows = select(Person).where(has_address(address), Person.state == PersonState.ACTIVE)
    return db.session.scalar(rows)
