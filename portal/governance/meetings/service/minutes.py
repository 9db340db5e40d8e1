"""Minutes: written item by item, sent, approved by those who were there, corrected."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select, update

from portal.core.errors import Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.queries.seats import select_people
from portal.governance.meetings import rules
from portal.governance.meetings.audit_actions import MeetingAction
from portal.governance.meetings.mails import minutes as letters
from portal.governance.meetings.queries import approval, meetings as queries
from portal.governance.meetings.queries.meetings import counted_seats
from portal.governance.meetings.queries.members import (
    count_quorum,
    current_electorate,
    of_members,
    votes_of_member,
    votes_on,
)
from portal.governance.meetings.queries.minutes import attendances, has_stepped_out, latest_minutes
from portal.governance.meetings.service.corrected_seats import align_attendance
from portal.governance.meetings.service.items import CANCELLED
from portal.governance.meetings.service.letters import MINUTES, write_later
from portal.governance.meetings.workflow import MEETING
from portal.models import (
    Actor,
    AgendaItem,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    FollowUp,
    FollowUpState,
    MeetingAttendance,
    MeetingMinutes,
    MemberAttendance,
    Organisation,
    Person,
    Resolution,
)
from portal.models.governance.bodies import seat_is_held
from portal.models.members.people import is_notified
from portal.platform import audit, mail
from portal.platform.database import allow_seconds
from portal.platform.locks import lock
from portal.platform.versions import require_version

NOT_HELD = Sentence(N_("Say who came to the meeting first."))
NOT_THERE = Sentence(N_("The minutes are approved by those who were there."))
ANSWERED = Sentence(N_("Somebody has answered for your organisation already."))
NOT_WAITING = Sentence(N_("These minutes do not wait to be approved."))
SENT = Sentence(N_("The minutes are sent. To change them, choose “Correct the minutes” first."))
TOO_FEW = N_(
    "“%(title)s” was decided, and too few were there: %(there)s, and it takes %(needed)s. Correct"
    " who came, or correct the resolution: put it off."
)
NO_VOTE = N_(
    "“%(title)s” says how %(name)s voted, who was not there for it or had no vote. Correct who"
    " came, or correct the resolution."
)
NOT_YOURS = Sentence(
    N_("An item that you stepped out of has to be corrected first. Ask another who leads the body,"
       " or the office, to send the minutes.")
)  # fmt: skip
CORRECTED = Sentence(N_("The minutes were corrected meanwhile. Read them again first."))
CHANGED = Sentence(
    N_("The minutes were changed since you opened this page. Read them once more, then send them.")
)
CORRECT_FIRST = Sentence(N_("Somebody asked for a correction. Open the minutes and answer it."))


def require_held(meeting: BodyMeeting) -> None:
    """Lock a meeting, and refuse unless it was held and its minutes are being written."""
    lock(meeting)
    if reason := why_not_writable(meeting):
        raise Refused(reason)


def why_not_writable(meeting: BodyMeeting) -> Sentence | None:
    """Say that it is too early or too late to write the minutes of a meeting, if so."""
    if meeting.state is BodyMeetingState.CANCELLED:
        return CANCELLED
    if meeting.state in rules.MINUTES_SENT:
        return SENT
    return None if meeting.state is BodyMeetingState.HELD else NOT_HELD


def why_not_answerable(meeting: BodyMeeting) -> Sentence | None:
    """Say that the minutes of a meeting do not wait for approval, if so."""
    return None if meeting.state is BodyMeetingState.MINUTED else NOT_WAITING


def write_item_minutes(
    item: AgendaItem, text: str, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Write what the minutes say of an item."""
    require_held(item.meeting)
    lock(item)
    require_version(item, version, theirs={"minutes_text": item.minutes_text})
    item.minutes_text = text
    audit.record(MeetingAction.MINUTES_WRITTEN, item, actor=actor, now=now)


def require_read(meeting: BodyMeeting, seen: str | None, *, actor: Actor) -> None:
    """Refuse minutes whose items are not as a page showed them; `seen` has their fingerprints."""
    if seen and seen.split() != [line.fingerprint for line in queries.agenda(meeting, actor=actor)]:
        raise Refused(CHANGED)


def send_minutes(
    meeting: BodyMeeting, *, seen: str | None = None, actor: Actor, now: datetime
) -> MeetingMinutes:
    """Freeze the minutes as they are, and ask those who were there to approve them."""
    lock(meeting)
    MEETING.make("send_minutes", meeting, actor=actor, now=now)
    require_read(meeting, seen, actor=actor)
    align_attendance(meeting, now=now)
    before = latest_minutes(meeting)
    if of_members(meeting) and before is None:  # memberships may have been entered late
        meeting.electorate = current_electorate(meeting)
    resolved = queries.resolutions_of([item.id for item in meeting.items])
    require_valid_resolutions(meeting, resolved, actor=actor, now=now)
    there, out = attendances(meeting), stepped_out_to_name(meeting, now=now)
    minutes = MeetingMinutes(
        meeting=meeting, number=before.number + 1 if before else 1, created_at=now,
        sent_by_id=actor.id,
        items=[freeze_item(item, resolved.get(item.id, ()), out.get(item.id, ()))
               for item in meeting.items],
        presence=freeze_presence(meeting, there, now=now),
    )  # fmt: skip
    db.session.add(minutes)
    forget_answers(meeting, there)
    forget_counts(meeting)
    freeze_counts(meeting, now=now)
    audit.record(MeetingAction.MINUTES_SENT, meeting, actor=actor, now=now)
    readers = people_to_approve(there)
    others = [person for person in readers if person.id != actor.id]
    mail.queue(*letters.to_approve(minutes, others))
    notified_ids = {actor.id, *(person.id for person in readers)}
    mail.queue(
        *letters.to_read(minutes, other_readers(meeting, there, notified_ids=notified_ids, now=now))
    )
    if of_members(meeting):
        write_later(meeting, MINUTES)
    return minutes


def stepped_out_to_name(meeting: BodyMeeting, *, now: datetime) -> Mapping[UUID, Sequence[Person]]:
    """Return who stepped out of which item, but for those who had no seat at the meeting."""
    out = queries.people_who_stepped_out(meeting)
    if not out or of_members(meeting):
        return out
    came = [row for row in attendances(meeting) if row.was_there]  # the seat may end that day
    holders = [place.seat.person for place in counted_seats(meeting, now=now)]
    holders += [row.seat.person for row in came]
    seated = {person.merged_into_id or person.id for person in holders}
    return {id: [each for each in people if each.id in seated] for id, people in out.items()}


def freeze_presence(
    meeting: BodyMeeting, there: Sequence[MeetingAttendance], *, now: datetime
) -> dict[str, str]:
    """Return who came and who did not, but for those who answered and had left the body by then."""
    seated = {place.seat.id for place in counted_seats(meeting, now=now)}
    named = [row for row in there if was_expected(row) and (row.was_there or row.seat_id in seated)]
    return {str(row.seat_id): row.presence.value for row in named}


def freeze_item(
    item: AgendaItem, resolutions: Sequence[Resolution], stepped_out: Sequence[Person] = ()
) -> dict[str, object]:
    """Return what minutes keep of an item; somebody else may see to a resolution later."""
    return {
        "id": str(item.id),
        "title": item.title,
        "text": item.minutes_text,
        "stepped_out": [str(person.id) for person in stepped_out],
        "resolutions": [str(row.id) for row in resolutions],
        "follow_ups": {
            str(row.id): [str(task.owner_id), task.due_on and task.due_on.isoformat()]
            for row in resolutions
            if (task := row.follow_up or finished_before_correction(row))
        },
    }


def finished_before_correction(row: Resolution) -> FollowUp | None:
    """Return the task that was done when its resolution was corrected: it is not given anew."""
    earlier = db.session.get(Resolution, row.supersedes_id) if row.supersedes_id else None
    if earlier is None or (earlier.item_id, earlier.outcome) != (row.item_id, row.outcome):
        return None
    task = earlier.follow_up or finished_before_correction(earlier)
    return task if task and task.state is FollowUpState.DONE else None


def forget_answers(meeting: BodyMeeting, there: Sequence[MeetingAttendance]) -> None:
    """Let everybody who was there answer anew: these are other minutes."""
    for row in there:
        row.correction, row.approved_number = "", None
    members = update(MemberAttendance).where(MemberAttendance.meeting_id == meeting.id)
    db.session.execute(members.values(correction="", approved_number=None))


def freeze_counts(meeting: BodyMeeting, *, now: datetime) -> None:
    """Store the counts of sent minutes: other statutes or memberships do not change them."""
    quorum = count_quorum(meeting, queries.counted_seats(meeting, now=now))
    if of_members(meeting):
        freeze_members(meeting)
    meeting.approved_votes_there, meeting.approved_votes_in_all = quorum.there, quorum.of
    meeting.approved_votes_needed = quorum.needed


def freeze_members(meeting: BodyMeeting) -> None:
    """Store the name and the votes of each member that was there, and how many they are."""
    there = approval.were_there(meeting)
    members = update(MemberAttendance).where(
        *there, MemberAttendance.organisation_id == Organisation.id
    )
    allow_seconds(60)  # tens of thousands may have been there
    db.session.execute(
        members.values(
            approved_name=Organisation.display_name,
            approved_name_key=Organisation.name_key,
            approved_votes=votes_of_member(meeting),
        )
    )
    meeting.approved_members_there = db.session.scalar(select(func.count()).where(*there))


def forget_counts(meeting: BodyMeeting) -> None:
    """Count anew who was there: the minutes that were sent before count no more."""
    meeting.approved_votes_there = meeting.approved_votes_in_all = None
    meeting.approved_votes_needed = meeting.approved_members_there = None
    members = update(MemberAttendance).where(
        MemberAttendance.meeting_id == meeting.id, MemberAttendance.approved_votes.is_not(None)
    )
    db.session.execute(
        members.values(approved_name=None, approved_name_key=None, approved_votes=None)
    )


def require_valid_resolutions(
    meeting: BodyMeeting,
    resolved: Mapping[UUID, Sequence[Resolution]],
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Refuse resolutions that do not fit who came; whoever stepped out of one is not told why."""
    for item_id, resolutions in resolved.items():
        try:
            require_quorum(meeting, {item_id: resolutions}, now=now)
            require_voters(meeting, {item_id: resolutions}, now=now)
        except Refused as refusal:
            if has_stepped_out(item_id, actor.id):
                raise Refused(NOT_YOURS) from refusal
            raise


def require_quorum(
    meeting: BodyMeeting, resolved: Mapping[UUID, Sequence[Resolution]], *, now: datetime
) -> None:
    """Refuse minutes of a decision for which too few were there, as it is written down now."""
    for item in meeting.items:
        for row in resolved.get(item.id, ()):
            if row.outcome in rules.DECISIONS and not row.replaced_by:
                quorum = votes_on(item, now=now).quorum
                if not quorum.is_reached:
                    values = {"title": row.title, "there": quorum.there, "needed": quorum.needed}
                    raise Refused(Sentence(TOO_FEW, values))


def require_voters(
    meeting: BodyMeeting, resolved: Mapping[UUID, Sequence[Resolution]], *, now: datetime
) -> None:
    """Refuse minutes in which somebody voted who had no vote, as it is written down now."""
    for item in meeting.items:
        correctable = [row for row in resolved.get(item.id, ()) if not row.replaced_by]
        votes = [vote for row in correctable for vote in row.named_votes]
        voters = {seat.person_id for seat in votes_on(item, now=now).seats} if votes else set()
        for vote in votes:
            if vote.seat.person_id not in voters:
                values = {"title": item.title, "name": vote.seat.person.name}
                raise Refused(Sentence(NO_VOTE, values))


def was_expected(row: MeetingAttendance) -> bool:
    """Tell whether minutes name somebody: deputies only where they stood in."""
    return row.seat.deputy_of_id is None or row.was_there


def pending_approvers(
    meeting: BodyMeeting, there: Sequence[MeetingAttendance], *, now: datetime
) -> Sequence[MeetingAttendance]:
    """Return for whom minutes wait: who was there with a vote, and has not approved them.

    Those who have left the body may approve them, and nobody waits for it unless all have left.
    Whoever has another term or role has not left.
    """
    approvers = still_seated(meeting, there, now=now)
    if not approvers and not of_members(meeting):
        approvers = [row for row in there if row.had_vote]
    return [row for row in approvers if row.approved_number is None]


def still_seated(
    meeting: BodyMeeting, there: Sequence[MeetingAttendance], *, now: datetime
) -> Sequence[MeetingAttendance]:
    """Return who was there with a vote and sits in the body today."""
    sit = select(BodySeat.person_id).where(
        BodySeat.body_id == meeting.body_id, *seat_is_held(now=now)
    )
    people = set(db.session.scalars(sit))
    return [row for row in there if row.had_vote and row.seat.person_id in people]


def people_to_approve(there: Sequence[MeetingAttendance]) -> Sequence[Person]:
    """Return who was there with a vote and can be written to, also if they have left the body."""
    came = [row.seat.person_id for row in there if row.had_vote]
    people = select(Person).where(Person.id.in_(came), *is_notified())
    return db.session.scalars(people.order_by(Person.id)).all()


def other_readers(
    meeting: BodyMeeting,
    there: Sequence[MeetingAttendance],
    *,
    notified_ids: Collection[UUID],
    now: datetime,
) -> Sequence[Person]:
    """Return who sits in the body and was expected, but for those notified already."""
    expected = {row.seat.person_id for row in there if was_expected(row)}
    people = select_people(meeting.body, now=now).where(
        Person.id.in_(expected.difference(notified_ids))
    )
    if of_members(meeting):  # who answers for a member is asked to approve them instead
        query = approval.select_people_to_approve(meeting, now=now).where(Person.id.in_(expected))
        people = people.where(Person.id.not_in(query.with_only_columns(Person.id).correlate(None)))
    return db.session.scalars(people.order_by(Person.id)).all()


def is_waited_for(meeting: BodyMeeting, *, now: datetime) -> bool:
    """Tell whether minutes wait for anybody, or for any member."""
    people = pending_approvers(meeting, attendances(meeting), now=now)
    return bool(people) or approval.count_waiting(meeting, now=now) > 0


def is_deserted(meeting: BodyMeeting, *, now: datetime) -> bool:
    """Tell whether nobody who was there with a vote, and no such member, belongs to it still."""
    seated = still_seated(meeting, attendances(meeting), now=now)
    return not seated and approval.count_waiting(meeting, now=now) == 0


def own_answers(
    meeting: BodyMeeting, *, actor: Actor
) -> Sequence[MeetingAttendance | MemberAttendance]:
    """Lock minutes that wait for approval; return for whom somebody answers. Refuses others.

    They answer for themselves, and once for each member that was there and that they represent.
    A correction that they asked for as both is changed or taken back as both.
    """
    lock(meeting)
    if reason := why_not_answerable(meeting):
        raise Refused(reason)
    own = [row for row in attendances(meeting) if row.was_there and row.seat.person_id == actor.id]
    members = approval.own_members_there(meeting, actor=actor)
    corrections = {row.correction for row in own if row.correction}
    unanswered = [row for row in members if not row.has_answered or row.correction in corrections]
    if not own and not unanswered:
        raise Refused(ANSWERED if members else NOT_THERE)
    return [*own, *unanswered]


def approve_minutes(
    meeting: BodyMeeting, *, read_number: int | None = None, actor: Actor, now: datetime
) -> None:
    """Approve the minutes. When everybody has who was there with a vote, they are approved.

    In the members' assembly each member has, too, that was there. A correction is answered first.

    `read_number` is the number of the version that was read; a later one is to be read first.
    """
    answers = own_answers(meeting, actor=actor)
    latest = require_found(latest_minutes(meeting)).number
    if read_number is not None and read_number != latest:
        raise Refused(CORRECTED)
    for row in answers:
        votes = isinstance(row, MemberAttendance) or row.had_vote
        row.approved_number, row.correction = latest if votes else None, ""
    audit.record(MeetingAction.MINUTES_APPROVED, meeting, actor=actor, now=now)
    if not is_waited_for(meeting, now=now) and not approval.is_disputed(meeting):
        MEETING.make("approve", meeting, actor=actor, now=now)


def ask_correction(meeting: BodyMeeting, text: str, *, actor: Actor, now: datetime) -> None:
    """Ask for something in the minutes to be corrected; who leads the body is told, once."""
    answers = own_answers(meeting, actor=actor)
    if all(row.correction == text for row in answers):
        return
    for row in answers:
        row.correction, row.approved_number = text, None
    audit.record(MeetingAction.CORRECTION_ASKED, meeting, actor=actor, now=now)
    leaders = queries.people_who_lead(meeting, now=now)
    mail.queue(*letters.correction_asked(meeting, leaders, text=text, by=actor, now=now))


def is_reading_over(minutes: MeetingMinutes, *, is_complete: bool, now: datetime) -> bool:
    """Tell whether the week to read minutes is over, or some approved and the rest have left."""
    return is_complete or minutes.created_at + rules.SILENCE <= now


def close_approval(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> None:
    """Approve the minutes by default after a week, or once they wait for nobody any more."""
    lock(meeting)
    minutes = require_found(latest_minutes(meeting))
    is_complete = not is_waited_for(meeting, now=now) and approval.is_approved_by_any(meeting)
    if not is_reading_over(minutes, is_complete=is_complete, now=now):
        raise Refused(Sentence(rules.WAIT, {"day": minutes.created_at + rules.SILENCE}))
    if approval.is_disputed(meeting):
        raise Refused(CORRECT_FIRST)
    MEETING.make("settle", meeting, actor=actor, now=now)
    audit.record(MeetingAction.MINUTES_SETTLED, meeting, actor=actor, now=now)


def reopen_minutes(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> None:
    """Open minutes to be corrected. What was sent stays, and is read until the next is sent."""
    lock(meeting)
    MEETING.make("reopen", meeting, actor=actor, now=now)
    align_attendance(meeting, now=now)
    audit.record(MeetingAction.MINUTES_REOPENED, meeting, actor=actor, now=now)
