"""Mentor sessions: opening, booking, moving and cancelling."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Mentor,
    Mentoring,
    MentorSession,
    Participation,
    PersonState,
    SessionState,
)
from portal.platform import audit, language, mail
from portal.platform.audit import AuditContext
from portal.platform.invitees import BLOCKED
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version
from portal.programmes import policy
from portal.programmes.audit_actions import MentorAction
from portal.programmes.mails import mentor_sessions as letters
from portal.programmes.queries import mentor_sessions as queries
from portal.programmes.queries.mentor_people import people_of_company, people_of_session
from portal.programmes.queries.organisations import lock_organisation
from portal.programmes.rules.mentor_sessions import (
    MOST_AT_ONCE,
    OfficeHours,
    already_begun,
    no_mentor,
    not_reported_by_both,
    overlaps,
    relied_on,
)
from portal.programmes.service.locks import require_in_cohort
from portal.programmes.service.permissions import require_permission
from portal.programmes.workflow import MENTOR_SESSION

TOO_SHORT = Sentence(N_("No session fits between these times. End later, or shorten the sessions."))
TOO_MANY = N_("That makes %(number)s time slots. You can open at most %(most)s at once.")
PAST = Sentence(N_("This time has passed. Choose a later one."))
GONE_BY = Sentence(N_("Only a time that is booked and has not begun can be moved."))
ALL_TAKEN = Sentence(N_("You have other times then, or are away. Choose another day or hour."))
GONE = Sentence(N_("This time is not free any more. Choose another."))
BOOKED = Sentence(N_("You have booked this time already."))
OWN = Sentence(N_("This is your own time. You cannot book it."))
NOT_THEIRS = Sentence(N_("Choose a company of yours that takes part."))
MENTOR_BUSY = Sentence(N_("The mentor has another session then. Choose a different time."))
COMPANY_BUSY = Sentence(N_("The company has another time with a mentor then. Choose another."))
AWAY = Sentence(N_("The mentor is away that day. Choose another."))
TOO_LATE = Sentence(N_("Only times of the last two months can be added."))
ENDED = Sentence(N_("This mentor does not follow the company any more."))
AFTER_END = N_("The mentoring ended on %(day)s. Only a time that was held by then can be added.")
#: How long afterwards an unplanned session can be entered.
LATE = timedelta(days=60)


@dataclass(frozen=True, kw_only=True)
class Appointment:
    """When and where a mentor and a company meet, and what about."""

    starts_at: datetime
    minutes: int
    place: str = ""
    topic: str = ""


def open_hours(
    mentor: Mentor, hours: OfficeHours, *, place: str, actor: Actor, now: datetime
) -> tuple[Sequence[datetime], int]:
    """Open office hours for companies; return when they begin, and how many lie over others."""
    require_permission(policy.manages_hours(actor, mentor))
    if hours.number == 0:
        raise Mistake("last", TOO_SHORT)
    if hours.number > MOST_AT_ONCE:
        values = {"number": hours.number, "most": MOST_AT_ONCE}
        raise Mistake("until", Sentence(TOO_MANY, values))
    starts = [start for start in hours.starts(language.zone()) if start > now]
    if not starts:
        raise Mistake("day", PAST)
    require_present(mentor)
    last = starts[-1] + timedelta(minutes=hours.minutes)
    taken = queries.taken_by_mentor(mentor, starts[0], last)
    free = [
        start
        for start in starts
        if not mentor.is_away(local_day(start)) and not overlaps(start, hours.minutes, taken=taken)
    ]
    if not free:
        raise Mistake("day", ALL_TAKEN)
    for start in free:
        add_free(mentor, Appointment(starts_at=start, minutes=hours.minutes, place=place), now=now)
    about = AuditContext(internal=True)
    audit.record(MentorAction.HOURS_OPENED, mentor, actor=actor, now=now, about=about)
    return free, len(starts) - len(free)


def require_present(mentor: Mentor) -> None:
    """Lock a mentor, and refuse one who has ended."""
    lock(mentor)
    if reason := no_mentor(mentor):
        raise Refused(reason)


def local_day(moment: datetime) -> date:
    """Return on which day of the cluster's calendar a moment lies."""
    return moment.astimezone(ZoneInfo(language.zone())).date()


def add_free(mentor: Mentor, when: Appointment, *, now: datetime) -> None:
    """Add a time that companies can book."""
    row = MentorSession(
        mentor=mentor, starts_at=when.starts_at, minutes=when.minutes, place=when.place,
        state=SessionState.FREE, is_office_hour=True, created_at=now, changed_at=now,
    )  # fmt: skip
    db.session.add(row)


def book_session(
    session: MentorSession, participation_id: UUID, *, topic: str, actor: Actor, now: datetime
) -> None:
    """Book a time for a company: it is theirs alone, and the mentor is told."""
    ours = {each.id: each for each in queries.own_participations(actor)}
    participation = ours.get(participation_id)
    if participation is None:
        raise Mistake("participation_id", NOT_THEIRS)
    if policy.is_session_mentor(actor, session):
        raise Refused(OWN)
    lock_organisation(participation.organisation_id)
    require_in_cohort(participation)
    lock(session)
    if policy.is_of_booking_company(actor, session):
        raise Refused(BOOKED)
    is_blocked = session.mentor.person.state is not PersonState.ACTIVE
    if session.state is not SessionState.FREE or is_blocked:
        raise Mistake("topic", GONE)
    require_free_company(session, participation.organisation_id)
    with db.session.no_autoflush:  # constraints hold only after all changes
        session.participation = participation
        MENTOR_SESSION.make("book", session, actor=actor, now=now)
        session.topic, session.booked_by_id, session.changed_at = topic, actor.id, now
    audit_session(MentorAction.BOOKED, session, actor=actor, now=now)
    mail.queue(*letters.booking_confirmation(session, people_of_session(session, now=now)))


def last_day_of(mentoring: Mentoring) -> date | None:
    """Return until when a mentor followed a company, if that is over."""
    return mentoring.ended_on or mentoring.participation.left_on


def why_not_planned(mentoring: Mentoring, *, now: datetime) -> Sentence | None:
    """Say that a mentor has not followed a company for so long that no time can be added."""
    last = last_day_of(mentoring)
    return ENDED if last and last < local_day(now - LATE) else None


def plan_session(
    mentoring: Mentoring, when: Appointment, *, actor: Actor, now: datetime
) -> MentorSession:
    """Plan a time with a company that a mentor follows, or write down one that they had lately."""
    require_permission(policy.plans_hours(actor, mentoring))
    lock_organisation(mentoring.participation.organisation_id)
    lock(mentoring.participation, shared=True)
    lock(mentoring.mentor)
    lock(mentoring)
    if reason := why_not_planned(mentoring, now=now):
        raise Refused(reason)
    require_together(mentoring, when, now=now)
    if when.starts_at > now and mentoring.mentor.person.state is not PersonState.ACTIVE:
        raise Mistake("starts_at", BLOCKED)
    require_not_away(mentoring.mentor, when, actor=actor)
    session = MentorSession(
        mentor=mentoring.mentor, participation=mentoring.participation, state=SessionState.BOOKED,
        starts_at=when.starts_at, minutes=when.minutes, place=when.place, topic=when.topic,
        booked_by_id=actor.id, created_at=now, changed_at=now,
    )  # fmt: skip
    require_free_both(session, mentoring.participation.organisation_id)
    db.session.add(session)
    remove_overlapping_hours(session, actor=actor, now=now)
    audit_session(MentorAction.BOOKED, session, actor=actor, now=now)
    if session.starts_at > now:
        mail.queue(*letters.booking_confirmation(session, people_of_session(session, now=now)))
    return session


def require_together(mentoring: Mentoring, when: Appointment, *, now: datetime) -> None:
    """Refuse a time that is long ago, or after a mentor followed the company."""
    if when.starts_at < now - LATE:
        raise Mistake("starts_at", TOO_LATE)
    last = last_day_of(mentoring)
    if last and (when.starts_at > now or local_day(when.starts_at) > last):
        raise Mistake("starts_at", Sentence(AFTER_END, {"day": last}))


def require_not_away(mentor: Mentor, when: Appointment, *, actor: Actor) -> None:
    """Refuse a day on which a mentor is away, unless it is they who choose it."""
    if mentor.is_away(local_day(when.starts_at)) and not policy.is_mentor(actor, mentor):
        raise Mistake("starts_at", AWAY)


def require_free_both(session: MentorSession, organisation_id: UUID) -> None:
    """Refuse a time at which the mentor or the company has another; both are locked."""
    first, last = session.starts_at, session.ends_at
    taken = queries.taken_by_mentor(session.mentor, first, last, but=session)
    if overlaps(first, session.minutes, taken=[each for each in taken if each.participation_id]):
        raise Mistake("starts_at", MENTOR_BUSY)
    require_free_company(session, organisation_id)


def remove_overlapping_hours(session: MentorSession, *, actor: Actor, now: datetime) -> None:
    """Remove the mentor's free office hours that overlap a booked session."""
    taken = queries.taken_by_mentor(session.mentor, session.starts_at, session.ends_at, but=session)
    for each in taken:
        is_free = each.state is SessionState.FREE
        if is_free and overlaps(session.starts_at, session.minutes, taken=[each]):
            remove_office_hour(each, actor=actor, now=now)


def require_free_company(session: MentorSession, organisation_id: UUID) -> None:
    """Refuse a time at which a company has another one; the company is locked."""
    first, last = session.starts_at, session.ends_at
    taken = queries.taken_by_company(organisation_id, first, last, but=session)
    if overlaps(first, session.minutes, taken=taken):
        raise Mistake("starts_at", COMPANY_BUSY)


def why_not_movable(session: MentorSession, *, now: datetime) -> Sentence | None:
    """Say that a time stays where it is, unless it is booked and still to come."""
    return None if session.state is SessionState.BOOKED and now < session.starts_at else GONE_BY


def move_session(
    session: MentorSession,
    when: Appointment,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> bool:
    """Move a booked time; both sides are told, and calendars follow. Tell if anything changed."""
    require_permission(policy.hosts_session(actor, session))
    if when.starts_at <= now:
        raise Mistake("starts_at", PAST)
    if session.mentor.person.state is not PersonState.ACTIVE:
        raise Mistake("starts_at", BLOCKED)
    require_not_away(session.mentor, when, actor=actor)
    if session.participation:
        lock_organisation(session.participation.organisation_id)
    lock(session.mentor)
    lock(session)
    participation = session.participation
    if participation is None or why_not_movable(session, now=now):
        raise Refused(GONE_BY)
    fields = ("starts_at", "minutes", "place")
    require_version(session, version, theirs={name: getattr(session, name) for name in fields})
    changed = [name for name in fields if getattr(session, name) != getattr(when, name)]
    if not changed:
        return False
    with db.session.no_autoflush:  # do not flush the time before it is known to be free
        for name in changed:
            setattr(session, name, getattr(when, name))
        session.changed_at = now
        if "place" in changed:
            session.has_own_place = True
        require_free_both(session, participation.organisation_id)
    remove_overlapping_hours(session, actor=actor, now=now)
    audit_session(MentorAction.MOVED, session, actor=actor, now=now)
    write = letters.new_place_notice if changed == ["place"] else letters.new_time_notice
    mail.queue(*write(session, people_of_session(session, now=now)))
    return True


def cancel_session(
    session: MentorSession, *, reason: str, reopen: bool, actor: Actor, now: datetime
) -> None:
    """Cancel a booked time. The row stays; another company can book the time if it is `reopen`.

    Nobody is written to about a time that has passed.
    """
    lock(session.mentor)
    lock(session)
    ending = "call_off" if can_call_off(session, actor=actor, now=now) else cancelling_move(session)
    MENTOR_SESSION.make(ending, session, actor=actor, now=now)
    session.absent = session.mentor_said = session.mentor_confirmed_at = None
    if session.starts_at <= now and ending != "call_off":  # it may have been about another company
        session.topic = session.notes = session.agreed = session.staff_notes = ""
    session.reason, session.changed_at = reason, now
    is_away = session.mentor.is_away(local_day(session.starts_at))
    if reopen and session.starts_at > now and not is_away:
        when = Appointment(
            starts_at=session.starts_at, minutes=session.minutes, place=session.place
        )
        add_free(session.mentor, when, now=now)
    audit_session(MentorAction.CANCELLED, session, actor=actor, now=now)
    if session.starts_at > now:
        mail.queue(*letters.cancellation_notice(session, people_of_session(session, now=now)))


def can_call_off(session: MentorSession, *, actor: Actor, now: datetime) -> bool:
    """Tell whether somebody may cancel a time booked in advance that neither side has reported."""
    is_overdue = already_begun(session, now=now) and not not_reported_by_both(session, now=now)
    return bool(is_overdue) and MENTOR_SESSION.offers("call_off", session, actor=actor)


def why_not_cancelled(session: MentorSession, *, actor: Actor, now: datetime) -> Sentence | None:
    """Say why somebody cannot cancel a time or take it back, if so."""
    if can_call_off(session, actor=actor, now=now):
        return None
    ending = cancelling_move(session)
    forbids = already_begun if ending == "cancel" else relied_on
    return MENTOR_SESSION.why_closed(ending, session, actor=actor) or forbids(session, now=now)


def cancelling_move(session: MentorSession) -> str:
    """Name the move that ends a time: one that was reported on is taken back."""
    return "take_back" if session.state in (SessionState.HELD, SessionState.MISSED) else "cancel"


def remove_office_hour(session: MentorSession, *, actor: Actor, now: datetime) -> None:
    """Take back a time that nobody has booked."""
    lock(session)
    MENTOR_SESSION.make("remove", session, actor=actor, now=now)
    session.changed_at = now
    audit.record(
        MentorAction.TAKEN_BACK, session, actor=actor, now=now, about=AuditContext(internal=True)
    )


def remove_free(mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """Take back every time of a mentor that nobody has booked, such as a wrong day of the week."""
    for session in queries.coming_sessions(mentor, now=now, most=None):
        if session.state is SessionState.FREE:
            remove_office_hour(session, actor=actor, now=now)


def close_hours(mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """Take back what a mentor has open, and cancel what companies booked."""
    for session in queries.coming_sessions(mentor, now=now, most=None):
        if session.state is SessionState.FREE:
            remove_office_hour(session, actor=actor, now=now)
        else:
            cancel_session(session, reason="", reopen=False, actor=actor, now=now)


def booked_while_away(mentor: Mentor, *, now: datetime) -> list[MentorSession]:
    """Return the times to come that a mentor agreed on though they are away."""
    coming = queries.coming_sessions(mentor, now=now, most=None)
    booked = (each for each in coming if each.state is SessionState.BOOKED)
    return [each for each in booked if mentor.is_away(local_day(each.starts_at))]


def close_hours_while_away(
    mentor: Mentor, *, but: list[MentorSession], reason: str, actor: Actor, now: datetime
) -> None:
    """Take back what a mentor has open while they are away, and cancel what companies booked."""
    for session in queries.coming_sessions(mentor, now=now, most=None):
        if session in but or not mentor.is_away(local_day(session.starts_at)):
            continue
        if session.state is SessionState.FREE:
            remove_office_hour(session, actor=actor, now=now)
        else:
            cancel_session(session, reason=reason, reopen=False, actor=actor, now=now)


def cancel_together(mentoring: Mentoring, *, actor: Actor, now: datetime) -> int:
    """Cancel what a mentor and a company have booked, for others to book; return how many."""
    booked = queries.booked_sessions(mentoring.participation, now=now)
    theirs = [session for session in booked if session.mentor_id == mentoring.mentor_id]
    for session in theirs:
        give_back(session, actor=actor, now=now)
    return len(theirs)


def cancel_all_of_company(participation: Participation, *, actor: Actor, now: datetime) -> None:
    """Cancel what a company has booked, with whichever mentor."""
    for session in queries.booked_sessions(participation, now=now):
        give_back(session, actor=actor, now=now)


@contextmanager
def booked_times_follow(organisation_id: UUID, *, now: datetime) -> Iterator[None]:
    """Send a company's times to whom the block brings in, and take them from whom it lets go."""
    booked = queries.booked_by_company(organisation_id, now=now)
    readers = {session: people_of_company(session, now=now) for session in booked}
    yield
    for session, before in readers.items():
        db.session.flush()  # so that the participation has the id of who is responsible now
        after = people_of_company(session, now=now)
        if {*before} == {*after}:
            continue
        lock(session)
        come, go = [p for p in after if p not in before], [p for p in before if p not in after]
        if session.state is SessionState.BOOKED:
            bump_version(session)  # a calendar ignores an entry that is no newer than its own
            db.session.flush()
            mail.queue(*letters.booking_confirmation(session, come), *letters.releases(session, go))
        elif session.state is SessionState.CANCELLED:  # in a merge, after their roles had ended
            notices = letters.cancellation_notice(session, go)
            mail.queue(*(replace(each, button=None) for each in notices))


def give_back(session: MentorSession, *, actor: Actor, now: datetime) -> None:
    """Cancel a time that a company cannot use any more, and leave it to others if it was open."""
    reopen = session.can_reopen and session.mentor.ended_on is None
    cancel_session(session, reason="", reopen=reopen, actor=actor, now=now)


def audit_session(
    action: MentorAction, session: MentorSession, *, actor: Actor, now: datetime
) -> None:
    """Audit an action on a session, also in the company's timeline."""
    company_id = session.participation.organisation_id if session.participation else None
    about = AuditContext(organisation_id=company_id).naming(session.mentor.person)
    audit.record(action, session, actor=actor, now=now, about=about)
