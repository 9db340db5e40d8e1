"""What is looked up of mentors and their companies: one pair, all of a company, the hours used."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import joinedload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Cohort,
    Mentor,
    Mentoring,
    MentorSession,
    Milestone,
    Organisation,
    Participation,
    ResultRow,
    SessionState,
)
from portal.programmes.queries.mentors import CONFIRMED, GOES_ON, counts_for_mentoring

#: More than any company has, or any mentor follows.
MOST = 200


def with_both_sides() -> Sequence[ORMOption]:
    """Return how a mentoring is loaded with the mentor, the company and its cohort."""
    company = joinedload(Mentoring.participation)
    cohort = company.joinedload(Participation.cohort)
    return (
        cohort.joinedload(Cohort.programme),
        cohort.joinedload(Cohort.manager),
        company.joinedload(Participation.organisation),
        company.joinedload(Participation.responsible),
        joinedload(Mentoring.mentor).joinedload(Mentor.person),
    )


def mentoring(id: UUID, *, actor: Actor) -> Mentoring:
    """Return a mentor with a company. Raises Missing otherwise."""
    statement = Mentoring.visible_to(actor).where(Mentoring.id == id)
    return require_found(db.session.scalar(statement.options(*with_both_sides())))


def mentorings_of_company(participation: Participation, *, actor: Actor) -> Sequence[Mentoring]:
    """Return the mentors of a company, the present ones first."""
    statement = Mentoring.visible_to(actor).where(Mentoring.participation_id == participation.id)
    whole = statement.options(joinedload(Mentoring.mentor).joinedload(Mentor.person))
    order = whole.order_by(Mentoring.ended_on.is_not(None), Mentoring.began_on.desc(), Mentoring.id)
    return db.session.scalars(order.limit(MOST)).all()


def mentorings_of_mentor(mentor: Mentor) -> Sequence[Mentoring]:
    """Return the companies that a mentor follows now, by when they began.

    Only the mentor and the programme team read this: companies learn nothing of one another.
    """
    mentorings = open_mentorings(Mentoring.mentor_id == mentor.id, Participation.left_on.is_(None))
    return sorted(mentorings, key=lambda each: (each.began_on, each.id))


def earlier_mentorings(mentor: Mentor) -> Sequence[ResultRow]:
    """Return the companies that a mentor followed, and until when, the latest first."""
    until = func.coalesce(Mentoring.ended_on, Participation.left_on).label("until")
    statement = (
        select(Mentoring.id, Organisation.display_name, until)
        .join(Mentoring.participation)
        .join(Participation.organisation)
        .where(Mentoring.mentor_id == mentor.id, ~GOES_ON)
        .order_by(until.desc(), Mentoring.id)
    )
    return db.session.execute(statement.limit(MOST)).all()


def own_mentorings(actor: Actor) -> Sequence[Mentoring]:
    """Return which mentors follow somebody's own companies now."""
    ours = Participation.organisation_id.in_(actor.organisation_ids)
    return open_mentorings(ours, Participation.left_on.is_(None))


def open_mentorings(*conditions: ColumnElement[bool]) -> Sequence[Mentoring]:
    """Return the mentorings that have not ended, without a permission check."""
    statement = select(Mentoring).join(Mentoring.participation).where(Mentoring.ended_on.is_(None))
    whole = statement.where(*conditions).options(*with_both_sides())
    return db.session.scalars(whole.order_by(Mentoring.id)).all()


@dataclass(frozen=True, kw_only=True)
class MinutesSpent:
    """The minutes that were held: those that both sides confirmed, and those that one did."""

    used: int = 0
    unconfirmed: int = 0


def minutes_spent(mentorings: Sequence[Mentoring]) -> Mapping[UUID, MinutesSpent]:
    """Return what was held of the hours that mentors agreed on with companies: one statement."""
    confirmed = CONFIRMED.label("confirmed")
    statement = (
        select(Mentoring.id, confirmed, func.sum(MentorSession.minutes))
        .join_from(Mentoring, MentorSession, counts_for_mentoring())
        .where(MentorSession.state == SessionState.HELD)
        .where(Mentoring.id.in_([each.id for each in mentorings]))
        .group_by(Mentoring.id, confirmed)
    )
    totals = {(id, bool(both)): int(minutes) for id, both, minutes in db.session.execute(statement)}
    return {
        each.id: MinutesSpent(
            used=totals.get((each.id, True), 0), unconfirmed=totals.get((each.id, False), 0)
        )
        for each in mentorings
    }


def milestones_for_mentor(mentoring: Mentoring) -> Sequence[Milestone]:
    """Return the milestones of a company to its mentor, while they follow it."""
    statement = (
        select(Milestone)
        .join(Mentoring, Mentoring.participation_id == Milestone.participation_id)
        .join(Mentoring.participation)
        .where(Mentoring.id == mentoring.id, GOES_ON)
        .order_by(Milestone.due_on, Milestone.id)
    )
    return db.session.scalars(statement.limit(MOST)).all()
