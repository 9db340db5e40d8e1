"""People who can stand for election."""

from sqlalchemy import select

from portal.extensions import db
from portal.models import EmailAddress, Person, PersonState


def person(address: str) -> Person | None:
    """Return who has an address."""
    rows = select(Person).join(EmailAddress).where(EmailAddress.address == address)
    return db.session.scalar(rows.where(Person.state == PersonState.ACTIVE))
