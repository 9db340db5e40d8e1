"""The outcome of a mentor session: reports of both sides, disputes, notes and agreed points."""

from dataclasses import dataclass
from datetime import date, datetime

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.models import Actor, MentorSession, SessionSide, SessionState, SessionWord
from portal.platform import mail
from portal.platform.locks import lock
from portal.platform.versions import require_version, short_hash
from portal.programmes import policy
from portal.programmes.audit_actions import MentorAction
from portal.programmes.mails import mentor_sessions as letters
from portal.programmes.queries.mentor_people import (
    mentor_to_notify,
    people_of_company,
    people_of_session,
)
from portal.programmes.queries.mentorings import mentorings_of_company
from portal.programmes.rules.mentor_sessions import agreed_points, effective_outcome, is_confirmed
from portal.programmes.service import milestones
from portal.programmes.service.locks import require_in_cohort
from portal.programmes.service.mentor_sessions import ENDED, audit_session, local_day
from portal.programmes.service.milestones import MilestoneWords
from portal.programmes.service.permissions import require_permission
from portal.programmes.workflow import MENTOR_SESSION

PLANNED = Sentence(N_("These are milestones already."))
OTHER_LENGTH = N_(
    "The length was changed to %(minutes)s minutes since you opened this page. Open it again, then"
    " answer."
)
REWORDED = Sentence(N_("What was agreed has changed since you opened this page. Read it again."))
REPORTED_SINCE = Sentence(N_("One side has answered since you opened this page. Read it again."))
NOTHING_AGREED = Sentence(N_("Nothing was agreed that could become a milestone."))


@dataclass(frozen=True, kw_only=True)
class SessionNotes:
    """What a mentor writes about an hour: for both sides, and for the programme team alone."""

    notes: str = ""
    agreed: str = ""
    staff_notes: str = ""
    #: How long it really took; without it, as long as was booked.
    minutes: int | None = None


def report_session(
    session: MentorSession,
    absent: SessionSide | None,
    notes: SessionNotes | None = None,
    *,
    seen_minutes: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Report that a session was held, or who was absent. The other side is asked to confirm.

    If the reports differ, the earlier one counts until the sides agree or staff resolve the
    dispute. A mentor adds `notes`. `seen_minutes` is the length that the company read.
    """
    lock(session)
    minutes = session.minutes
    if seen_minutes not in {None, minutes}:
        raise Refused(Sentence(OTHER_LENGTH, {"minutes": minutes}))
    if notes is not None:
        require_permission(policy.is_session_mentor(actor, session))
        store_notes(session, notes)
        if absent is None and notes.minutes:
            change_length(session, notes.minutes)
    outcome, by_mentor = SessionWord.about(absent), policy.is_session_mentor(actor, session)
    counts = effective_outcome(session, outcome, by_mentor=by_mentor)
    store_outcome("miss" if counts.absent else "hold", session, counts, actor=actor, now=now)
    before = session.mentor_said, session.company_said
    words = (outcome, before[1]) if by_mentor else (before[0], outcome)
    session.mentor_said, session.company_said = words
    first, second = session.mentor_confirmed_at or now, session.company_confirmed_at or now
    session.mentor_confirmed_at = first if words[0] is counts else None
    session.company_confirmed_at = second if words[1] is counts else None
    audit_session(
        MentorAction.MISSED if absent else MentorAction.HELD, session, actor=actor, now=now
    )
    if is_confirmed(session) or (words, session.minutes) == (before, minutes):
        return
    others = people_of_company(session, now=now) if by_mentor else mentor_to_notify(session.mentor)
    mail.queue(*letters.confirmation_request(session, others, outcome))


def change_length(session: MentorSession, minutes: int) -> None:
    """Write down how long it took. A company that confirmed another length is asked again."""
    if minutes != session.minutes and session.company_said is SessionWord.HELD:
        session.company_said = session.company_confirmed_at = None
    session.minutes = minutes


def store_outcome(
    move: str, session: MentorSession, counts: SessionWord, *, actor: Actor, now: datetime
) -> None:
    """Make the move for an outcome, and store who was absent."""
    MENTOR_SESSION.make(move, session, actor=actor, now=now)
    session.absent = counts.absent


def resolve_dispute(
    session: MentorSession,
    counts: SessionWord,
    *,
    reason: str,
    minutes: int | None = None,
    version: int | None = None,
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Decide the outcome and length of a session, or correct them. Both reports stay stored."""
    lock(session)
    minutes = minutes or session.minutes
    if is_confirmed(session):
        decided = SessionWord.about(session.absent)
        if (decided, session.reason, session.minutes) == (counts, reason, minutes):
            return
        if version is not None:
            theirs = {"counts": decided.value, "reason": session.reason, "minutes": session.minutes}
            require_version(session, version, theirs=theirs)
    elif seen and seen != reports_fingerprint(session):
        raise Mistake("seen", REPORTED_SINCE)
    store_outcome("discount" if counts.absent else "count", session, counts, actor=actor, now=now)
    session.reason, session.minutes = reason, minutes
    session.mentor_confirmed_at = session.mentor_confirmed_at or now
    session.company_confirmed_at = session.company_confirmed_at or now
    audit_session(MentorAction.SETTLED, session, actor=actor, now=now)
    mail.queue(*letters.dispute_result(session, people_of_session(session, now=now)))


def reports_fingerprint(session: MentorSession) -> str:
    """Return a short hash of what both sides report, to detect changes since a page was read."""
    return short_hash(session.mentor_said, session.company_said, session.minutes)


def change_notes(
    session: MentorSession, notes: SessionNotes, *, actor: Actor, now: datetime
) -> None:
    """Change what was written, once both sides have confirmed the time.

    Where it took another time than both said, the company is asked about that.
    """
    require_permission(policy.is_session_mentor(actor, session))
    lock(session)
    store_notes(session, notes)
    if notes.minutes and notes.minutes != session.minutes:
        change_length(session, notes.minutes)
        people = people_of_company(session, now=now)
        mail.queue(*letters.confirmation_request(session, people, SessionWord.HELD))
    audit_session(MentorAction.NOTED, session, actor=actor, now=now)


def store_notes(session: MentorSession, notes: SessionNotes) -> None:
    """Store the notes. Agreed points that became milestones no longer change."""
    session.notes, session.staff_notes = notes.notes, notes.staff_notes
    if session.planned_at is None:
        session.agreed = notes.agreed


def why_planned(session: MentorSession) -> Sentence | None:
    """Say that what was agreed has become milestones already, if so."""
    return PLANNED if session.planned_at else None


def is_former_mentor(session: MentorSession, *, actor: Actor) -> bool:
    """Tell whether somebody held this hour, and has left the pool or the company since."""
    place = session.participation
    if place is None or policy.takes_part(actor, place):
        return False
    ends = [each.ended_on for each in mentorings_of_company(place, actor=actor)]
    has_parted = all(ends) and any(day and day >= local_day(session.starts_at) for day in ends)
    return has_parted or session.mentor.ended_on is not None


def fingerprint(session: MentorSession) -> str:
    """Return a short hash of what was agreed, to detect changes since a page was read."""
    return short_hash(agreed_points(session.agreed))


def points_left_out(session: MentorSession, written: str) -> list[str]:
    """Return the points that a mentor wrote and that are not stored."""
    return [each for each in agreed_points(written) if each not in agreed_points(session.agreed)]


def plan_agreed(
    session: MentorSession, due_on: date, *, seen: str | None = None, actor: Actor, now: datetime
) -> int:
    """Make milestones of all that was agreed, once; return how many."""
    require_permission(policy.arranges_session(actor, session))
    lock(session)
    points, participation = agreed_points(session.agreed), session.participation
    if reason := why_planned(session):
        raise Refused(reason)
    if participation is None or session.state is not SessionState.HELD or not points:
        raise Refused(NOTHING_AGREED)
    require_in_cohort(participation)
    if is_former_mentor(session, actor=actor):
        raise Refused(ENDED)
    if seen and seen != fingerprint(session):
        raise Mistake("seen", REWORDED)
    milestones.require_likely_day(participation, due_on, now=now)
    goals = [MilestoneWords(title=point, due_on=due_on) for point in points]
    planned = [
        milestones.add_milestone(participation, words, actor=actor, now=now) for words in goals
    ]
    milestones.announce_milestones(planned, actor=actor, now=now)
    session.planned_at = now
    return len(points)
