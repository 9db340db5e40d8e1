"""Who of the staff is written to about a matter."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.extensions import db
from portal.models import Affiliation, Organisation, Person, StaffGrant, StaffRole
from portal.models.members.people import is_notified
from portal.platform.auth.roles import in_force, select_insiders


def people_who_work_on(
    role: StaffRole, *, but: UUID | None = None, outside: UUID | None = None, now: datetime
) -> list[Person]:
    """Return who holds a staff role now, or the administrators where none of them is left.

    Left out are the person `but`, and who belongs to the organisation to be `outside` of.
    """
    people = select(Person).where(Person.id != but, *is_notified())
    if outside:
        inside = select_insiders(Affiliation.person_id, now=now).where(Organisation.id == outside)
        people = people.where(Person.id.not_in(inside))
    for each in (role, StaffRole.ADMINISTRATOR):
        granted = select(StaffGrant.person_id).where(
            StaffGrant.role == each, *in_force(StaffGrant, now=now)
        )
        holders = people.where(Person.id.in_(granted)).order_by(Person.id)
        if found := list(db.session.scalars(holders)):
            return found
    return []
