"""Who is written to about a mentor: the mentor, and those who look after it for the company."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import or_, select

from portal.extensions import db
from portal.models import Mentor, MentorSession, Person
from portal.models.members.people import is_notified
from portal.platform.organisations import people_to_notify
from portal.programmes.queries.cohorts import company_to_notify


def mentor_to_notify(mentor: Mentor) -> Sequence[Person]:
    """Return the mentor, if letters may go to them."""
    return db.session.scalars(
        select(Person).where(Person.id == mentor.person_id, *is_notified())
    ).all()


def people_of_company(session: MentorSession, *, now: datetime) -> Sequence[Person]:
    """Return who hears of a time on the company's side: who booked it, and who is responsible."""
    participation = session.participation
    if participation is None:
        return []
    looks_after = or_(Person.id == participation.responsible_id, Person.id == session.booked_by_id)
    people = people_to_notify(participation.organisation_id, looks_after, now=now)
    return people or company_to_notify(participation, now=now)


def people_of_session(session: MentorSession, *, now: datetime) -> Sequence[Person]:
    """Return who hears of a time on both sides."""
    return [*mentor_to_notify(session.mentor), *people_of_company(session, now=now)]
