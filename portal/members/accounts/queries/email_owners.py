"""Who owns an e-mail address, and who is staff.

Each address of a person counts: the primary one, and those they confirmed.
"""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, exists, select

from portal.extensions import db
from portal.models import AddressClaim, Delivery, EmailAddress, Person, StaffGrant


def select_proven(person_id: UUID) -> Select[str]:
    """Select the addresses that somebody proved, for lists that compare with all of them."""
    return select(EmailAddress.address).where(
        EmailAddress.person_id == person_id, EmailAddress.verified_at.is_not(None)
    )


def select_holder(address: str) -> Select[Person]:
    """Select who has an address."""
    mine = select(EmailAddress.person_id).where(EmailAddress.address == address)
    return select(Person).where(Person.id == mine.scalar_subquery())


def address_owner(address: str) -> Person | None:
    """Return who has an address, proven or not."""
    return db.session.scalar(select_holder(address))


def is_taken(address: str) -> bool:
    """Tell whether an address is anybody's."""
    return bool(db.session.scalar(select(exists().where(EmailAddress.address == address))))


def addresses(person_id: UUID) -> Sequence[EmailAddress]:
    """Return somebody's addresses, the first one first."""
    rows = select(EmailAddress).where(EmailAddress.person_id == person_id)
    in_order = rows.order_by(EmailAddress.is_primary.desc(), EmailAddress.address)
    return db.session.scalars(in_order).all()


def spare_addresses(person_id: UUID) -> Sequence[EmailAddress]:
    """Return the addresses that can take the place of a first one which is not proven any more."""
    rows = addresses(person_id)
    if any(row.is_primary and row.verified_at for row in rows):
        return ()
    return [row for row in rows if not row.is_primary and row.delivery is Delivery.FINE]


def claims(person_id: UUID) -> Sequence[AddressClaim]:
    """Return the addresses that somebody says are theirs and has not proven yet."""
    rows = select(AddressClaim).where(AddressClaim.person_id == person_id)
    return db.session.scalars(rows.order_by(AddressClaim.address)).all()


def has_others(person_id: UUID) -> bool:
    """Tell whether letters may reach somebody at another address than the first."""
    other = exists().where(EmailAddress.person_id == person_id, EmailAddress.is_primary.is_(False))
    return bool(db.session.scalar(select(other)))


def unreachable_addresses(person_id: UUID) -> Sequence[str]:
    """Return the addresses of somebody from which letters come back."""
    rows = select(EmailAddress.address).where(
        EmailAddress.person_id == person_id, EmailAddress.delivery == Delivery.UNREACHABLE
    )
    return db.session.scalars(rows).all()


def has_staff_role(person_id: UUID, *, now: datetime) -> bool:
    """Tell whether somebody has a role in the staff that has not ended."""
    rows = select(StaffGrant.id).where(
        StaffGrant.person_id == person_id,
        (StaffGrant.ends_at.is_(None)) | (StaffGrant.ends_at > now),
    )
    return db.session.scalar(rows.limit(1)) is not None
