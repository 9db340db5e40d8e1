"""The sessions of a cohort, and who was in it when one was held."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import exists, func, or_, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    Attendance,
    Cohort,
    CohortSession,
    CohortState,
    Organisation,
    Participation,
    Person,
    StaffRole,
)
from portal.platform.cluster import day_of, today
from portal.programmes.queries.cohort_companies import MOST, is_looked_after_by, people_to_notify
from portal.programmes.queries.cohorts import present_companies
from portal.programmes.queries.mentor_sessions import LOOK_BACK
from portal.programmes.queries.programmes import select_programme_team
from portal.programmes.rules.cohorts import PRESENT

#: How many sessions stand beside a company's pages, and how many in a whole list.
NEXT, ALL = 10, 500


def cohort_session(id: UUID, *, actor: Actor) -> CohortSession:
    """Return a session with its cohort. Raises Missing otherwise."""
    statement = CohortSession.visible_to(actor).where(CohortSession.id == id)
    cohort = joinedload(CohortSession.cohort)
    whole = statement.options(
        cohort.joinedload(Cohort.programme), cohort.joinedload(Cohort.manager)
    )
    return require_found(db.session.scalar(whole))


def same_session(cohort: Cohort, **words: object) -> CohortSession | None:
    """Return a session of the cohort with exactly these values, if any."""
    statement = select(CohortSession).filter_by(cohort_id=cohort.id, cancelled_at=None, **words)
    return db.session.scalar(statement.limit(1))


def readers(cohort: Cohort, *, now: datetime) -> Sequence[Person]:
    """Return who is written to about the sessions of a cohort, without a permission check."""
    by_company = people_to_notify(present_companies(cohort), now=now).values()
    return list(dict.fromkeys(person for people in by_company for person in people))


def companies_without_reader(cohort: Cohort, *, now: datetime) -> Sequence[str]:
    """Name the companies of a cohort where our letters reach nobody."""
    companies = present_companies(cohort)
    people = people_to_notify(companies, now=now)
    return [each.organisation.display_name for each in companies if not people[each.id]]


def coming_sessions(cohort: Cohort, *, now: datetime, most: int = NEXT) -> Sequence[CohortSession]:
    """Return the sessions of a cohort that are on or next, for whoever may see the cohort."""
    statement = select(CohortSession).where(
        CohortSession.cohort_id == cohort.id,
        CohortSession.cancelled_at.is_(None),
        or_(CohortSession.starts_at > now - timedelta(hours=12), CohortSession.ends_after(now)),
    )
    in_order = statement.order_by(CohortSession.starts_at, CohortSession.id)
    return db.session.scalars(in_order.limit(most)).all()


def visible_sessions(cohort: Cohort, *, actor: Actor) -> Sequence[CohortSession]:
    """Return the sessions of a cohort that are not cancelled, the latest first."""
    statement = CohortSession.visible_to(actor).where(
        CohortSession.cohort_id == cohort.id, CohortSession.cancelled_at.is_(None)
    )
    latest = statement.order_by(CohortSession.starts_at.desc(), CohortSession.id)
    return db.session.scalars(latest.limit(ALL)).all()


def last_session_start(cohort: Cohort) -> datetime | None:
    """Return when the last session of a cohort begins that is not cancelled."""
    statement = select(func.max(CohortSession.starts_at)).where(
        CohortSession.cohort_id == cohort.id, CohortSession.cancelled_at.is_(None)
    )
    return db.session.scalar(statement)


def has_session_before_start(cohort: Cohort, *, now: datetime) -> bool:
    """Tell whether a session to come lies before the first day of its cohort."""
    days = (today(now=each.starts_at) for each in coming_sessions(cohort, now=now))
    return any(day < cohort.starts_on for day in days)


def sessions_of_company(participation: Participation, *, now: datetime) -> Sequence[CohortSession]:
    """Return the next sessions of a company, while it takes part."""
    return coming_sessions(participation.cohort, now=now) if participation.is_present else ()


def sessions_to_cancel(cohort: Cohort, *, now: datetime) -> Sequence[CohortSession]:
    """Return every session that does not take place when a cohort ends now."""
    statement = select(CohortSession).where(
        CohortSession.cohort_id == cohort.id,
        CohortSession.cancelled_at.is_(None),
        CohortSession.starts_at > now,
    )
    return db.session.scalars(statement.order_by(CohortSession.starts_at, CohortSession.id)).all()


def open_sessions(cohort: Cohort, *, now: datetime) -> Sequence[CohortSession]:
    """Return the sessions to come, and those that were held and of which nobody said who came."""
    statement = select(CohortSession).where(
        CohortSession.cohort_id == cohort.id,
        CohortSession.cancelled_at.is_(None),
        or_(CohortSession.starts_at > now, CohortSession.attendance_at.is_(None)),
    )
    return db.session.scalars(statement.order_by(CohortSession.starts_at, CohortSession.id)).all()


def sessions_cancelled_at(
    cohort: Cohort, moment: datetime, *, now: datetime
) -> Sequence[CohortSession]:
    """Return the sessions still to come that were cancelled with their cohort at a moment."""
    statement = select(CohortSession).where(
        CohortSession.cohort_id == cohort.id,
        CohortSession.cancelled_at == moment,
        CohortSession.starts_at > now,
    )
    return db.session.scalars(statement.order_by(CohortSession.starts_at, CohortSession.id)).all()


def held_sessions(cohort: Cohort, *, now: datetime) -> Sequence[CohortSession]:
    """Return the sessions that were held, the latest first, to say who came."""
    statement = select(CohortSession).where(
        CohortSession.cohort_id == cohort.id,
        CohortSession.cancelled_at.is_(None),
        CohortSession.starts_at <= now,
    )
    latest = statement.order_by(CohortSession.starts_at.desc(), CohortSession.id)
    return db.session.scalars(latest.limit(ALL)).all()


def select_unticked_sessions(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the sessions of this person's cohorts of which nobody has said who came."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    day = day_of(CohortSession.starts_at)
    somebody_was_in = exists().where(
        Participation.cohort_id == CohortSession.cohort_id,
        Participation.joined_on <= day,
        or_(Participation.left_on.is_(None), Participation.left_on >= day),
    )
    return (
        select(
            CohortSession.id, CohortSession.title, CohortSession.starts_at,
            Cohort.name_en, Cohort.name_nb,
        )
        .join(CohortSession.cohort)
        .where(Cohort.manager_id == actor.id)
        .where(Cohort.state.in_((CohortState.PLANNED, CohortState.RUNNING)))
        .where(CohortSession.starts_at <= now, CohortSession.cancelled_at.is_(None))
        .where(CohortSession.attendance_at.is_(None), somebody_was_in)
        .order_by(CohortSession.starts_at, CohortSession.id)
        .limit(5)
    )  # fmt: skip


def sessions_in_calendar(person_id: UUID, *, now: datetime) -> Sequence[CohortSession]:
    """Return when the cohorts meet that somebody runs, or looks after for a company.

    What was cancelled stays for a while, so that calendars hear of it.
    """
    looks_after = exists().where(
        Participation.cohort_id == CohortSession.cohort_id,
        is_looked_after_by(person_id, now=now),
        Participation.state.in_(PRESENT),
    )
    team = select_programme_team(Person.id, now=now)
    runs = (Cohort.manager_id == person_id) & Cohort.manager_id.in_(team)
    statement = (
        select(CohortSession)
        .join(CohortSession.cohort)
        .where(CohortSession.starts_at > now - LOOK_BACK)
        .where(or_(runs, looks_after))
    )
    in_order = statement.order_by(CohortSession.starts_at, CohortSession.id)
    return db.session.scalars(in_order.limit(200)).all()


def companies_then(session: CohortSession) -> Sequence[tuple[UUID, str, bool | None]]:
    """Return the companies that were in the cohort on the day of a session, and whether they came.

    Nothing is known of those for whom nobody ticked it.
    """
    day = today(now=session.starts_at)
    theirs = Attendance.participation_id == Participation.id
    statement = (
        select(Participation.id, Organisation.display_name, Attendance.came)
        .join(Participation.organisation)
        .outerjoin(Attendance, theirs & (Attendance.session_id == session.id))
        .where(Participation.cohort_id == session.cohort_id)
        .where(
            or_(
                Attendance.id.is_not(None),
                (Participation.joined_on <= day)
                & or_(Participation.left_on.is_(None), Participation.left_on >= day),
            )
        )
        .order_by(Organisation.name_key, Participation.id)
        .limit(MOST * 2)
    )
    return [(id, name, came) for id, name, came in db.session.execute(statement)]


def attendances(session: CohortSession) -> dict[UUID, Attendance]:
    """Return the stored attendance of a session, by participation."""
    statement = select(Attendance).where(Attendance.session_id == session.id)
    return {row.participation_id: row for row in db.session.scalars(statement)}
