"""Planning, calling, changing and cancelling meetings."""

from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete, select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.rules import is_past, why_gone
from portal.governance.bodies.service.bodies import require_undissolved
from portal.governance.meetings import policy, rules
from portal.governance.meetings.audit_actions import MeetingAction
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.members import count_electorate
from portal.governance.meetings.queries.minutes import latest_minutes
from portal.governance.meetings.rules import NOT_HELD_YET
from portal.governance.meetings.service.calls import (
    call_people as call_people,
    called_ids,
    renew_entry,
)
from portal.governance.meetings.service.corrected_seats import align_attendance
from portal.governance.meetings.service.letters import (
    announce_change,
    forget_former_holders,
    release_deputies,
    release_former_holders,
    release_outgoing,
    write_to_people,
)
from portal.governance.meetings.service.written_procedures import ask_newcomer
from portal.governance.meetings.workflow import MEETING
from portal.models import (
    Actor,
    Body,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    MeetingAttendance,
    MemberAttendance,
)
from portal.platform import audit, jobs
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.versions import require_version

CALL_NEWCOMER = "body_meetings.call_newcomer"
TOO_EARLY = Sentence(N_("Choose a time that is not past."))
TOO_LATE = Sentence(N_("Choose a time that is past."))
OVER = Sentence(N_("This meeting is over or cancelled. It stays as it was."))
RESOLVED_THEN = Sentence(
    N_("What was resolved at this meeting has its day, and keeps it. Write the right one into the"
       " minutes.")
)  # fmt: skip
DISSOLVED = N_("The body was dissolved on %(day)s. It can have met only until then.")
WHY_MISSED = Sentence(N_("Say why it did not take place."))
TOOK_PLACE = Sentence(N_("Something is written down of this meeting. It took place."))
WHY_LATE = Sentence(N_("Say why it is called so late. Days of notice: %(days)s."))


@dataclass(frozen=True, kw_only=True)
class MeetingFacts:
    """When and where a body meets."""

    title: str
    starts_at: datetime
    minutes: int
    place: str = ""
    link: str = ""


def plan_meeting(
    body: Body, facts: MeetingFacts, *, key: UUID, actor: Actor, now: datetime
) -> BodyMeeting:
    """Plan a meeting under a key; sent twice, it is planned once. Nobody is written to yet."""
    if not policy.plans_meetings(actor, body):
        raise NotAllowed
    lock(body)
    if here := db.session.get(BodyMeeting, key):
        return here
    if reason := why_gone(body):
        raise Refused(reason)
    check_time(facts, is_past=False, now=now)
    meeting = BodyMeeting(id=key, body=body, created_at=now, changed_at=now, **asdict(facts))
    db.session.add(meeting)
    audit.record(MeetingAction.PLANNED, meeting, actor=actor, now=now)
    return meeting


def enter_past_meeting(
    body: Body, facts: MeetingFacts, *, call_note: str, key: UUID, actor: Actor, now: datetime
) -> BodyMeeting:
    """Enter a past meeting and how it was called (`call_note`); idempotent by key."""
    if not policy.plans_meetings(actor, body):
        raise NotAllowed
    lock(body)
    if here := db.session.get(BodyMeeting, key):
        return here
    check_time(facts, is_past=True, now=now)
    if reason := why_not_then(body, facts.starts_at):
        raise Mistake("starts_at", reason)
    meeting = BodyMeeting(id=key, body=body, created_at=now, **asdict(facts))
    db.session.add(meeting)
    db.session.flush()
    enter_call(meeting, call_note, actor=actor, now=now)
    return meeting


def enter_call(meeting: BodyMeeting, call_note: str, *, actor: Actor, now: datetime) -> None:
    """Say how people were called to a meeting that was held. The portal writes to nobody."""
    lock(meeting)
    if reason := why_not_then(meeting.body, meeting.starts_at):
        raise Refused(reason)
    with db.session.no_autoflush:  # a meeting that was called says how
        MEETING.make("enter_call", meeting, actor=actor, now=now)
        meeting.called_elsewhere, meeting.changed_at = call_note, now
    audit.record(MeetingAction.CALL_ENTERED, meeting, actor=actor, now=now)


def why_not_then(body: Body, starts_at: datetime) -> Sentence | None:
    """Say that a body was dissolved before the day of a meeting, if it was."""
    is_after = body.dissolved_on and today(now=starts_at) > body.dissolved_on
    return Sentence(DISSOLVED, {"day": body.dissolved_on}) if is_after else None


def check_time(facts: MeetingFacts, *, is_past: bool, now: datetime) -> None:
    """Refuse a past time for a meeting to come, and one to come for a meeting that was held."""
    if (facts.starts_at <= now) is not is_past:
        raise Mistake("starts_at", TOO_LATE if is_past else TOO_EARLY)


def edit_meeting(
    meeting: BodyMeeting,
    facts: MeetingFacts,
    *,
    version: int | None,
    reason: str = "",
    call_note: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """Change a meeting to come. Once it is called, everybody hears of it, and calendars follow.

    To move it to a time within the notice needs a `reason`, like a late call. What was entered
    after it was held, how it was `call_note` too, can be put right until its minutes are sent.
    """
    lock_open(meeting, actor=actor, now=now)
    before = {name: getattr(meeting, name) for name in asdict(facts)}
    require_version(meeting, version, theirs=before | {"called": meeting.called_elsewhere})
    check_time(facts, is_past=bool(meeting.called_elsewhere), now=now)
    if meeting.called_elsewhere:
        correct_entry(meeting, facts, call_note, actor=actor, now=now)
        return
    if asdict(facts) == before:
        return
    moved = facts.starts_at != before["starts_at"]
    if meeting.called_at and moved:
        meeting.short_notice = check_notice(meeting, facts.starts_at, reason, now=now)
    release_former_holders(meeting, now=now)  # first: they read nothing of what is new
    invitees = queries.people_expected(meeting, now=now)
    for name, value in asdict(facts).items():
        setattr(meeting, name, value)
    meeting.changed_at = now
    audit.record(MeetingAction.EDITED, meeting, actor=actor, now=now)
    if not meeting.called_at:
        return
    if moved:
        forget_answers(meeting)
        outgoing = release_outgoing(meeting, invitees, now=now)
        invitees = [each for each in invitees if each not in outgoing]
    forget_former_holders(meeting, now=now)
    announce_change(meeting, invitees, now=now)
    release_deputies(meeting, invitees, now=now)


def correct_entry(
    meeting: BodyMeeting, facts: MeetingFacts, call_note: str, *, actor: Actor, now: datetime
) -> None:
    """Put right what was entered of a meeting that was held. What was resolved keeps its day."""
    moved = facts.starts_at != meeting.starts_at
    if moved and queries.resolutions_of([item.id for item in meeting.items]):
        raise Mistake("starts_at", RESOLVED_THEN)
    if moved and (reason := why_not_then(meeting.body, facts.starts_at)):
        raise Mistake("starts_at", reason)
    for name, value in asdict(facts).items():
        setattr(meeting, name, value)
    meeting.called_elsewhere, meeting.changed_at = call_note, now
    audit.record(MeetingAction.EDITED, meeting, actor=actor, now=now)
    if moved:
        align_attendance(meeting, now=now)
        sat_there = [place.seat.id for place in queries.counted_seats(meeting, now=now)]
        others = delete(MeetingAttendance).where(MeetingAttendance.meeting_id == meeting.id)
        db.session.execute(others.where(MeetingAttendance.seat_id.not_in(sat_there)))
        meeting.electorate = meeting.electorate and count_electorate(meeting)


def check_notice(meeting: BodyMeeting, starts_at: datetime, reason: str, *, now: datetime) -> str:
    """Return why people are called to a time at short notice, if they are. Refuses without it."""
    late = rules.is_late(meeting, now=now, starts_at=starts_at)
    if late and not reason:
        raise Mistake("reason", Sentence(WHY_LATE.text, {"days": meeting.body.notice_days}))
    return reason if late else ""


def forget_answers(meeting: BodyMeeting) -> None:
    """Forget who comes: to another time they may answer otherwise."""
    for answers in (MeetingAttendance, MemberAttendance):
        db.session.execute(delete(answers).where(answers.meeting_id == meeting.id))


def lock_open(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> None:
    """Lock a meeting for those who prepare it, and refuse when it has begun or is cancelled."""
    if not policy.prepares_business(actor, meeting):
        raise NotAllowed
    lock(meeting)
    if reason := why_not_editable(meeting, now=now):
        raise Refused(reason)


def why_not_editable(meeting: BodyMeeting, *, now: datetime) -> Sentence | None:
    """Say that a meeting has begun or is cancelled, if so."""
    open_states = set(NOT_HELD_YET)
    if meeting.called_elsewhere:
        open_states.add(BodyMeetingState.HELD)
    has_begun = meeting.called_at and meeting.starts_at <= now
    return OVER if meeting.state not in open_states or has_begun else None


def call_meeting(meeting: BodyMeeting, *, reason: str, actor: Actor, now: datetime) -> None:
    """Call a meeting: everybody gets the agenda and an entry for their calendar.

    Later than the body asks for it needs a reason, which everybody reads.
    """
    require_undissolved(meeting.body)
    lock(meeting)
    is_planned = meeting.state is BodyMeetingState.PLANNED
    if is_planned and (obstacle := rules.not_to_be_called(meeting, now=now)):
        raise Refused(obstacle)  # before asking for a reason that would not help
    short_notice = check_notice(meeting, meeting.starts_at, reason, now=now)
    with db.session.no_autoflush:  # a meeting that is called has its moment
        MEETING.make("call", meeting, actor=actor, now=now)
        meeting.called_at = meeting.changed_at = now
        meeting.short_notice = short_notice
    audit.record(MeetingAction.CALLED, meeting, actor=actor, now=now)
    write_to_people(meeting, "called", now=now)


def call_newcomer(seat: BodySeat, *, now: datetime) -> None:
    """Call and ask somebody with a new seat to what the others were called to or asked already.

    A seat that begins later is called on its first day. What somebody with another term or role
    has answered already still holds.
    """
    if seat.starts_at > now:
        key = f"{CALL_NEWCOMER}:{seat.id}:{seat.starts_at.isoformat()}"
        jobs.enqueue(CALL_NEWCOMER, {"seat": str(seat.id)}, key=key, run_at=seat.starts_at)
        return
    ask_newcomer(seat, now=now)
    for meeting in queries.unminuted_meetings(seat):
        if is_past(seat, now=min(now, meeting.starts_at)):  # ended since the job was asked for
            continue
        if transfer_earlier_answer(meeting, seat) or meeting.starts_at <= now:
            continue
        lock(meeting)
        expected = {each.id for each in queries.people_expected(meeting, now=now)}
        is_new = seat.person_id in expected - called_ids(meeting)
        if is_new and meeting.state is not BodyMeetingState.CANCELLED:
            renew_entry(meeting, now=now)  # their calendar may hold the release from a former seat
            call_people(meeting, [seat.person], now=now)


def transfer_earlier_answer(meeting: BodyMeeting, seat: BodySeat) -> bool:
    """Move a person's earlier answer to their current seat; return whether there was one."""
    answers = select(MeetingAttendance).join(MeetingAttendance.seat)
    own = answers.where(
        MeetingAttendance.meeting_id == meeting.id, BodySeat.person_id == seat.person_id
    )
    earlier = db.session.scalars(own).all()
    if earlier and seat.id not in {answer.seat_id for answer in earlier}:
        earlier[0].seat_id = seat.id
        db.session.flush()
    return bool(earlier)


def cancel_meeting(meeting: BodyMeeting, *, reason: str, actor: Actor, now: datetime) -> None:
    """Cancel a meeting; who was called is told, and calendars strike it out.

    Once it has begun, that is to say why it did not take place.
    """
    lock(meeting)
    if rules.is_missed(meeting, now=now) and not reason:
        raise Mistake("reason", WHY_MISSED)
    require_unwritten(meeting)
    MEETING.make("cancel", meeting, actor=actor, now=now)
    meeting.cancel_reason, meeting.changed_at = reason, now
    audit.record(MeetingAction.CANCELLED, meeting, actor=actor, now=now)
    if meeting.called_at:
        release_former_holders(meeting, now=now)
        write_to_people(meeting, "cancelled", now=now)


def require_unwritten(meeting: BodyMeeting) -> None:
    """Refuse when something was said or resolved at a meeting."""
    minuted = any(item.minutes_text and not item.drop_reason for item in meeting.items)
    resolved = queries.resolutions_of([item.id for item in meeting.items])
    if minuted or resolved or latest_minutes(meeting):
        raise Refused(TOOK_PLACE)
