"""Which mentors the desks of staff name: unconfirmed hours, no time left, away or gone."""

from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import (
    BigInteger,
    ColumnElement,
    Float,
    Numeric,
    Select,
    and_,
    case,
    cast,
    exists,
    extract,
    func,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from portal.models import (
    Actor,
    AnySelect,
    Cohort,
    Mentor,
    Mentoring,
    MentorSession,
    Organisation,
    Participation,
    Person,
    PersonState,
    SessionState,
    StaffRole,
)
from portal.platform.cluster import today
from portal.programmes.queries.mentor_sessions import DISPUTED, MAY_COUNT, REPORTED, is_recent
from portal.programmes.queries.mentors import GOES_ON, IS_MENTOR, hours_to_spread
from portal.programmes.queries.programmes import is_up_to
from portal.programmes.rules.mentors import DAYS_OF_A_MONTH

OtherMentoring = aliased(Mentoring)
#: Both sides find an hour on their own desks at once; staff hear of it after so long.
ESCALATE_AFTER = timedelta(days=7)
#: An hour that may count stays so long: staff can settle it only once both sides have had time.
SETTLE_WITHIN = timedelta(days=180)
#: Staff read for so long that a mentor stopped, unless the companies have another one before.
NOTICE_PERIOD = timedelta(days=14)
#: More lines than these of one kind help nobody.
FEW = 5
A_DAY = 24 * 60 * 60


def select_unconfirmed_hours(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the mentors with hours in cohorts of this person that a side has not confirmed.

    As with disputed hours, those of a manager are for all the others.
    """
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    unconfirmed = or_(
        MentorSession.mentor_confirmed_at.is_(None), MentorSession.company_confirmed_at.is_(None)
    )
    unconfirmed &= ~DISPUTED
    since = func.min(MentorSession.starts_at)
    return (
        select(
            Mentor.id, Person.name, func.count(MentorSession.id).label("number"),
            since.label("since"),
        )
        .join(MentorSession.mentor)
        .join(Mentor.person)
        .join(MentorSession.participation)
        .join(Participation.cohort)
        .where(is_up_to(actor, now=now) | (Mentor.person_id == Cohort.manager_id))
        .where(Mentor.person_id != actor.id, actor.is_outside(Participation.organisation_id))
        .where(unconfirmed)
        .where(MentorSession.state.in_((SessionState.BOOKED, *REPORTED)))
        .where(is_recent(now=now) | MAY_COUNT)
        .where(MentorSession.starts_at.between(now - SETTLE_WITHIN, now - ESCALATE_AFTER))
        .group_by(Mentor.id, Person.name)
        .order_by(func.max(MentorSession.starts_at).desc(), Mentor.id)  # old ones hide no new
        .limit(FEW)
    )  # fmt: skip


def select_disputed_hours(
    actor: Actor, *, now: datetime
) -> Select[UUID, datetime, str, str] | None:
    """Select the hours in cohorts of this person of which the two sides say different things.

    Nobody says what counts of an hour of their own: that of a manager is for all the others.
    """
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    return (
        select(
            MentorSession.id, MentorSession.starts_at, Person.name, Organisation.display_name,
        )
        .join(MentorSession.mentor)
        .join(Mentor.person)
        .join(MentorSession.participation)
        .join(Participation.cohort)
        .join(Participation.organisation)
        .where(is_up_to(actor, now=now) | (Mentor.person_id == Cohort.manager_id))
        .where(MentorSession.state.in_(REPORTED), DISPUTED)
        .where(Mentor.person_id != actor.id, actor.is_outside(Participation.organisation_id))
        .order_by(MentorSession.starts_at, MentorSession.id)
        .limit(FEW)
    )  # fmt: skip


def select_full_mentors(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the mentors of this person's cohorts who have agreed on all the hours they give."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    hours, first = hours_to_spread()
    total = cast(func.sum(case((hours > 0, hours), else_=0) * 1.0 / months_left(first)), Numeric)
    # Rounded, or thirds would add up to a little less or more than the whole that the pool shows.
    agreed = cast(func.round(total, 6), Float)
    own = func.sum(case((Cohort.manager_id == actor.id, 1), else_=0))
    return (
        select(Mentor.id, Person.name, Mentor.hours_a_month, agreed.label("agreed"))
        .join(Mentoring.mentor)
        .join(Mentor.person)
        .join(Mentoring.participation)
        .join(Participation.cohort)
        .where(IS_MENTOR, GOES_ON, Cohort.ends_on >= today(now=now))
        .group_by(Mentor.id, Person.name, Mentor.hours_a_month)
        .having(agreed >= Mentor.hours_a_month, own > 0)
        .order_by(Mentor.id)
        .limit(FEW)
    )


def select_absent_mentors(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select who is away, blocked or stopped lately, with their companies of this person."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    away = and_(IS_MENTOR, GOES_ON, Mentor.away_until >= today(now=now))
    is_blocked = Person.state == PersonState.BLOCKED
    gone = or_(stopped_lately(now=now), and_(IS_MENTOR, GOES_ON, is_blocked))
    gone &= actor.is_outside(Participation.organisation_id)
    names = func.aggregate_strings(Organisation.display_name, "\n")
    return (
        select(
            Mentor.id, Person.name, Mentor.away_from, Mentor.away_until, Mentor.ended_on,
            is_blocked.label("is_blocked"), names.label("companies"),
        )
        .join(Mentoring.mentor)
        .join(Mentor.person)
        .join(Mentoring.participation)
        .join(Participation.cohort)
        .join(Participation.organisation)
        .where(is_up_to(actor, now=now), or_(away, gone))
        .group_by(Mentor.id, Person.id)
        .order_by(Mentor.ended_on.is_(None), ~is_blocked, Mentor.away_from, Mentor.id)
        .limit(FEW)
    )  # fmt: skip


def stopped_lately(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of a company whose mentor stopped, and that has no other one."""
    has_another = exists().where(
        OtherMentoring.participation_id == Participation.id,
        OtherMentoring.ended_on.is_(None),
    )
    return and_(
        Mentor.ended_on > today(now=now) - NOTICE_PERIOD,
        Mentoring.ended_on == Mentor.ended_on,
        Participation.left_on.is_(None),
        ~has_another,
    )


def months_left(since: ColumnElement[date]) -> ColumnElement[int]:
    """Return the months from a day to the cohort's end, as `months_between` counts them."""
    first, last = (cast(extract("epoch", day), BigInteger) for day in (since, Cohort.ends_on))
    months = ((last - first) // A_DAY + DAYS_OF_A_MONTH // 2) // DAYS_OF_A_MONTH
    return case((months > 1, months), else_=1)
