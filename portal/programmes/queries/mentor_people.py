"""Who is written to about a mentor: the mentor, and those who look after it for the company."""

from collections.abc import Sequence
from datetime import date, datetime

from sqlalchemy import ColumnElement, or_, select

from portal.core.alphabet import name_key
from portal.extensions import db
from portal.models import Affiliation, Mentor, Mentoring, MentorSession, Participation, Person
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform.cluster import today
from portal.platform.mail import is_unreachable
from portal.platform.organisations import BINDING, people_to_notify
from portal.programmes.queries.cohorts import company_to_notify
from portal.programmes.queries.mentor_sessions import coming_sessions
from portal.programmes.queries.mentorings import open_mentorings

Readers = list[tuple[Participation, Sequence[Person]]]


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
    return company_side(participation, session.mentor, looks_after, now=now)


def company_side(
    participation: Participation, mentor: Mentor, concerned: ColumnElement[bool], *, now: datetime
) -> Sequence[Person]:
    """Return who is `concerned` in a company, else who binds it; a mentor is the other side."""
    id, is_other = participation.organisation_id, Person.id != mentor.person_id
    people = people_to_notify(id, concerned & is_other & is_reachable(), now=now)
    return people or people_to_notify(id, Affiliation.role.in_(BINDING) & is_other, now=now)


def people_of_mentoring(mentoring: Mentoring, *, now: datetime) -> Sequence[Person]:
    """Return who hears on both sides that a mentor follows a company, or does so no more."""
    participation, mentor = mentoring.participation, mentoring.mentor
    is_responsible = Person.id == participation.responsible_id
    company = company_side(participation, mentor, is_responsible, now=now)
    return [*mentor_to_notify(mentor), *company]


def people_of_session(session: MentorSession, *, now: datetime) -> Sequence[Person]:
    """Return who hears of a time on both sides."""
    return [*mentor_to_notify(session.mentor), *people_of_company(session, now=now)]


def not_notified_of_absence(
    mentor: Mentor, first: date = date.min, last: date = date.max, *, now: datetime
) -> Sequence[str]:
    """Name the companies that no letter would reach if a mentor left for some days, or for good."""
    readers = readers_of_mentorings(mentor, now=now)
    readers += [
        (each.participation, people_of_company(each, now=now))
        for each in coming_sessions(mentor, now=now, most=None)
        if each.participation and first <= today(now=each.starts_at) <= last
    ]
    return name_unreached(readers)


def not_notified_of_return(mentor: Mentor, *, now: datetime) -> Sequence[str]:
    """Name the companies that no letter would reach if a mentor came back early."""
    if mentor.away_until is None or mentor.away_until < today(now=now):
        return []
    return name_unreached(readers_of_mentorings(mentor, now=now))


def readers_of_mentorings(mentor: Mentor, *, now: datetime) -> Readers:
    """Return the companies that a mentor follows, each with those who are written to."""
    return [
        (each.participation, company_to_notify(each.participation, now=now))
        for each in open_mentorings(Mentoring.mentor_id == mentor.id)
    ]


def name_unreached(readers: Readers) -> Sequence[str]:
    """Name the companies of whose people no letter reaches any."""
    names = {
        place.organisation.display_name
        for place, people in readers
        if all(is_unreachable(person.email) for person in people)
    }
    return sorted(names, key=name_key)
