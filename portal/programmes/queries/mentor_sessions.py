"""Queries for mentor sessions."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, func, or_, select
from sqlalchemy.orm import joinedload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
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
)
from portal.platform.auth.who import request_time
from portal.programmes.queries.cohort_companies import is_looked_after_by
from portal.programmes.rules.cohorts import PRESENT

#: So many fit on a page; nobody has more in a few weeks.
MOST = 200
#: A mentor's week leads back to so many times.
MOST_REPORTED = 50
#: No session is longer; this bounds the search for overlaps.
LONGEST = timedelta(days=1)
#: How far ahead a desk looks, and how long desks and calendars keep what is over.
COMING, LOOK_BACK = timedelta(days=14), timedelta(days=60)
#: A free time of a mentor whose account is not blocked.
BOOKABLE = and_(
    MentorSession.state == SessionState.FREE,
    MentorSession.mentor.has(Mentor.person.has(Person.state == PersonState.ACTIVE)),
)
#: Both the sessions that were held and those that were not: somebody has said so.
REPORTED = (SessionState.HELD, SessionState.MISSED)
#: Of the times that were booked, those that may count for the funder, however old they are.
MAY_COUNT = MentorSession.state != SessionState.MISSED
#: Both sides have said something, and do not agree.
DISPUTED = and_(
    MentorSession.mentor_said.is_not(None),
    MentorSession.company_said.is_not(None),
    or_(MentorSession.mentor_confirmed_at.is_(None), MentorSession.company_confirmed_at.is_(None)),
)
#: A time is free again once the mentor says, unopposed, that they did not meet.
TAKES_TIME = (MentorSession.state != SessionState.CANCELLED) & or_(
    MentorSession.state != SessionState.MISSED,
    MentorSession.mentor_confirmed_at.is_(None),
    DISPUTED,
)


def is_recent(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition that a time took place lately, or that a side reported it lately."""
    since = func.coalesce(
        MentorSession.mentor_confirmed_at,
        MentorSession.company_confirmed_at,
        MentorSession.starts_at,
    )
    # The bound on the start lets the index leave out the years before.
    return (MentorSession.starts_at > now - 2 * LOOK_BACK) & (since > now - LOOK_BACK)


def is_on_or_ahead(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition that a time is booked, and has neither ended nor been reported."""
    return and_(
        MentorSession.state == SessionState.BOOKED,
        MentorSession.starts_at > now - LONGEST,
        MentorSession.ends_after(now),
    )


def with_both_sides() -> Sequence[ORMOption]:
    """Return how a session is loaded with the mentor, the company and its cohort."""
    company = joinedload(MentorSession.participation)
    return (
        company.joinedload(Participation.organisation),
        company.joinedload(Participation.responsible),
        company.joinedload(Participation.cohort).joinedload(Cohort.manager),
        joinedload(MentorSession.mentor).joinedload(Mentor.person),
    )


def session(id: UUID, *, actor: Actor) -> MentorSession:
    """Return an hour with a mentor. Raises Missing otherwise."""
    statement = MentorSession.visible_to(actor).where(MentorSession.id == id)
    return require_found(db.session.scalar(statement.options(*with_both_sides())))


def session_to_book(id: UUID, *, actor: Actor) -> MentorSession:
    """Return an hour that somebody may book, also one that was taken while they wrote.

    Of that one a page shows nothing but that it is gone. Raises Missing otherwise.
    """
    visible = MentorSession.visible_to(actor).with_only_columns(MentorSession.id)
    mentors = Mentor.visible_to(actor).with_only_columns(Mentor.id)
    taken = and_(
        MentorSession.is_office_hour,
        MentorSession.mentor_id.in_(mentors),
        MentorSession.starts_at > request_time(),
    )
    statement = select(MentorSession).where(
        MentorSession.id == id, or_(MentorSession.id.in_(visible), taken)
    )
    return require_found(db.session.scalar(statement.options(*with_both_sides())))


@dataclass(frozen=True)
class SessionOutcome:
    """A mentor session with the outcome that the URL names."""

    session: MentorSession
    outcome: str

    @property
    def participation(self) -> Participation | None:
        """Whose hour it is: policies ask for it."""
        return self.session.participation


def session_with_outcome(id: UUID, outcome: str, *, actor: Actor) -> SessionOutcome:
    """Return a session with the outcome that the URL names. Raises Missing otherwise."""
    return SessionOutcome(session(id, actor=actor), outcome)


def sessions_of(*conditions: ColumnElement[bool]) -> Select[MentorSession]:
    """Select sessions with both sides, in order of time."""
    statement = select(MentorSession).where(*conditions).options(*with_both_sides())
    return statement.order_by(MentorSession.starts_at, MentorSession.id).limit(MOST)


def coming_sessions(
    mentor: Mentor, *, now: datetime, most: int | None = MOST
) -> Sequence[MentorSession]:
    """Return what a mentor has booked and open, from what goes on now: the free ones as well."""
    open_states = (SessionState.FREE, SessionState.BOOKED)
    statement = sessions_of(
        MentorSession.mentor_id == mentor.id,
        MentorSession.state.in_(open_states),
        MentorSession.starts_at > now,
    )
    return db.session.scalars(statement.limit(most)).all()


def booked_sessions(participation: Participation, *, now: datetime) -> Sequence[MentorSession]:
    """Return what a company has booked and is still to come."""
    return booked_ahead(MentorSession.participation_id == participation.id, now=now)


def booked_by_company(organisation_id: UUID, *, now: datetime) -> Sequence[MentorSession]:
    """Return the same of all cohorts that a company is in."""
    places = select(Participation.id).where(Participation.organisation_id == organisation_id)
    return booked_ahead(MentorSession.participation_id.in_(places), now=now)


def booked_with_mentor(mentor: Mentor, *, now: datetime) -> Sequence[MentorSession]:
    """Return what is booked with a mentor, however many free hours come before it."""
    statement = sessions_of(MentorSession.mentor_id == mentor.id, is_on_or_ahead(now=now))
    return db.session.scalars(statement).all()


def booked_ahead(which: ColumnElement[bool], *, now: datetime) -> Sequence[MentorSession]:
    """Return the booked times to come that meet a condition."""
    is_booked = MentorSession.state == SessionState.BOOKED
    return db.session.scalars(sessions_of(which, is_booked, MentorSession.starts_at > now)).all()


def sessions_to_report(mentor: Mentor, *, now: datetime) -> Sequence[MentorSession]:
    """Return the times of which a mentor has not said what became of them, the oldest first."""
    statement = sessions_of(
        MentorSession.mentor_id == mentor.id,
        MentorSession.starts_at <= now,
        ~is_on_or_ahead(now=now),
        MentorSession.state.in_((SessionState.BOOKED, *REPORTED)),
        MentorSession.mentor_confirmed_at.is_(None),
        MentorSession.mentor_said.is_(None),
    )
    return db.session.scalars(statement).all()


def reported_sessions(mentor: Mentor) -> Sequence[MentorSession]:
    """Return the last times of a mentor that were held or missed, the newest first."""
    statement = (
        select(MentorSession)
        .where(MentorSession.mentor_id == mentor.id, MentorSession.state.in_(REPORTED))
        .options(joinedload(MentorSession.participation).joinedload(Participation.organisation))
        .order_by(MentorSession.starts_at.desc(), MentorSession.id)
    )
    return db.session.scalars(statement.limit(MOST_REPORTED)).all()


def unconfirmed_sessions(mentor: Mentor, *, now: datetime) -> Sequence[MentorSession]:
    """Return the past times of a mentor that not both sides have confirmed."""
    unconfirmed = or_(
        MentorSession.mentor_confirmed_at.is_(None), MentorSession.company_confirmed_at.is_(None)
    )
    statement = sessions_of(
        MentorSession.mentor_id == mentor.id,
        MentorSession.state.in_((SessionState.BOOKED, *REPORTED)),
        MentorSession.starts_at <= now,
        is_recent(now=now) | MAY_COUNT,
        unconfirmed,
    )
    return db.session.scalars(statement).all()


def last_agreed(mentor: Mentor, *, now: datetime) -> Mapping[UUID | None, str]:
    """Return what a mentor agreed on last with each company."""
    statement = (
        select(MentorSession.participation_id, MentorSession.agreed)
        .where(MentorSession.mentor_id == mentor.id, MentorSession.state == SessionState.HELD)
        .where(MentorSession.agreed != "", MentorSession.starts_at <= now)
        .order_by(MentorSession.starts_at.desc())
        .limit(MOST)
    )
    agreed: dict[UUID | None, str] = {}
    for participation_id, text in db.session.execute(statement):
        agreed.setdefault(participation_id, text)
    return agreed


def free_sessions(mentor: Mentor, *, now: datetime) -> Sequence[MentorSession]:
    """Return the times that companies can book with a mentor."""
    statement = select(MentorSession).where(
        MentorSession.mentor_id == mentor.id, BOOKABLE, MentorSession.starts_at > now
    )
    return db.session.scalars(statement.order_by(MentorSession.starts_at).limit(MOST)).all()


def next_free(*, now: datetime) -> Mapping[UUID, datetime]:
    """Return when each mentor can be booked next."""
    statement = (
        select(MentorSession.mentor_id, func.min(MentorSession.starts_at))
        .where(BOOKABLE, MentorSession.starts_at > now)
        .group_by(MentorSession.mentor_id)
    )
    return {mentor_id: starts_at for mentor_id, starts_at in db.session.execute(statement)}


def sessions_together(mentoring: Mentoring) -> Sequence[MentorSession]:
    """Return the times of a mentor with a company, the newest first."""
    statement = select(MentorSession).where(
        MentorSession.mentor_id == mentoring.mentor_id,
        MentorSession.participation_id == mentoring.participation_id,
    )
    return db.session.scalars(statement.order_by(MentorSession.starts_at.desc()).limit(MOST)).all()


def sessions_with_any_mentor(
    participation: Participation, *, actor: Actor
) -> Sequence[MentorSession]:
    """Return the times of a company with its own mentors and with others, the newest first."""
    statement = (
        MentorSession.visible_to(actor)
        .where(MentorSession.participation_id == participation.id)
        .options(joinedload(MentorSession.mentor).joinedload(Mentor.person))
        .order_by(MentorSession.starts_at.desc(), MentorSession.id)
    )
    return db.session.scalars(statement.limit(MOST)).all()


def taken_by_mentor(
    mentor: Mentor, first: datetime, last: datetime, *, but: MentorSession | None = None
) -> Sequence[MentorSession]:
    """Return the times of a mentor that lie between two moments, the free ones as well."""
    return sessions_between(MentorSession.mentor_id == mentor.id, first, last, but=but)


def taken_by_company(
    organisation_id: UUID, first: datetime, last: datetime, *, but: MentorSession | None = None
) -> Sequence[MentorSession]:
    """Return the times that a company has booked between two moments, with whichever mentor."""
    theirs = select(Participation.id).where(Participation.organisation_id == organisation_id)
    return sessions_between(MentorSession.participation_id.in_(theirs), first, last, but=but)


def sessions_between(
    whose: ColumnElement[bool], first: datetime, last: datetime, *, but: MentorSession | None
) -> Sequence[MentorSession]:
    """Return somebody's times that may lie between two moments."""
    statement = select(MentorSession).where(
        whose, TAKES_TIME, MentorSession.starts_at > first - LONGEST, MentorSession.starts_at < last
    )
    rows = db.session.scalars(statement).all()
    return [row for row in rows if but is None or row.id != but.id]


def own_participations(actor: Actor) -> Sequence[Participation]:
    """Return where somebody's companies take part now, that for which they act first."""
    acting_id = actor.acting.organisation_id if actor.acting else None
    statement = (
        select(Participation)
        .where(Participation.organisation_id.in_(actor.organisation_ids))
        .where(Participation.state.in_(PRESENT))
        .options(joinedload(Participation.organisation), joinedload(Participation.cohort))
        .order_by(Participation.organisation_id != acting_id, Participation.joined_on.desc())
    )
    return db.session.scalars(statement.limit(20)).all()


def select_sessions_on_desk(actor: Actor, *, now: datetime) -> AnySelect:
    """Select the times with mentors that somebody has to confirm, and those that come next."""
    is_mentor = actor.is_proven_as(Mentor.person_id)
    is_company = Participation.organisation_id.in_(actor.organisation_ids)
    coming = and_(
        MentorSession.state == SessionState.BOOKED,
        MentorSession.starts_at > now,
        MentorSession.starts_at < now + COMING,
    )
    unconfirmed = or_(
        is_mentor & MentorSession.mentor_confirmed_at.is_(None),
        is_company & ~is_mentor & MentorSession.company_confirmed_at.is_(None),
    )
    over = and_(
        MentorSession.state.in_((SessionState.BOOKED, *REPORTED)),
        MentorSession.starts_at <= now,
        is_recent(now=now),
        unconfirmed,
        ~DISPUTED,
    )
    return (
        select(
            MentorSession.id, MentorSession.starts_at, MentorSession.topic, Person.name,
            Organisation.display_name, is_mentor.label("is_mentor"),
            is_on_or_ahead(now=now).label("is_on_or_ahead"),
        )
        .join(MentorSession.mentor)
        .join(Mentor.person)
        .join(MentorSession.participation)
        .join(Participation.organisation)
        .where(or_(is_mentor, is_company), or_(coming, over))
        .order_by(MentorSession.starts_at, MentorSession.id)
        .limit(15)
    )  # fmt: skip


def sessions_in_calendar(person_id: UUID, *, now: datetime) -> Sequence[MentorSession]:
    """Return the times of a mentor, and those that somebody booked or looks after for a company.

    What was cancelled stays for a while, so that calendars hear of it.
    """
    belongs = select(Affiliation.organisation_id).where(
        Affiliation.person_id == person_id,
        or_(Affiliation.ends_at.is_(None), Affiliation.ends_at > now),
    )
    looks_after = or_(
        MentorSession.booked_by_id == person_id, is_looked_after_by(person_id, now=now)
    )
    statement = (
        select(MentorSession)
        .join(MentorSession.mentor)
        .join(MentorSession.participation)
        .where(
            MentorSession.state.in_((SessionState.BOOKED, SessionState.CANCELLED, *REPORTED)),
            MentorSession.starts_at > now - LOOK_BACK,
            or_(
                Mentor.person_id == person_id,
                looks_after & Participation.organisation_id.in_(belongs),
            ),
        )
        .options(*with_both_sides())
        .order_by(MentorSession.starts_at, MentorSession.id)
        .limit(MOST)
    )
    return db.session.scalars(statement).all()
