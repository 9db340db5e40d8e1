"""Who comes to a meeting, who came, and who stepped out of an item."""

from collections.abc import Mapping
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.queries.seats import select_people
from portal.governance.meetings import policy
from portal.governance.meetings.audit_actions import MeetingAction
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.meetings import SeatAttendance
from portal.governance.meetings.queries.members import (
    attendance_before_merge,
    current_electorate,
    of_members,
    own_members,
)
from portal.governance.meetings.queries.minutes import has_stepped_out
from portal.governance.meetings.service.calls import call_people, renew_entry
from portal.governance.meetings.service.corrected_seats import align_attendance
from portal.governance.meetings.service.items import CANCELLED, OPEN
from portal.governance.meetings.service.letters import release_deputies
from portal.governance.meetings.workflow import MEETING
from portal.models import (
    Actor,
    AgendaItem,
    BodyMeeting,
    BodyMeetingState,
    MeetingAttendance,
    MemberAttendance,
    Person,
    Presence,
    Recusal,
)
from portal.models.members.addresses import has_address
from portal.platform import audit
from portal.platform.locks import lock

NOT_NOW = Sentence(N_("You can answer from when the meeting is called until it begins."))
MOVED = Sentence(N_("The meeting was moved since you opened this page. Answer for the new time."))
NO_SEAT = Sentence(N_("Choose somebody who has a seat in the body."))
NOBODY = Sentence(N_("Nobody with this address acts for a member."))
TOO_LATE = Sentence(N_("The minutes are written. Ask the secretary to open them again."))


def answer_call(
    meeting: BodyMeeting,
    presence: Presence,
    *,
    starts_at: datetime | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say whether one comes. In the members' assembly it is said for the members one represents.

    `starts_at` is the time that the page showed.
    """
    if not policy.sits_in_body(actor, meeting):
        raise NotAllowed
    lock(meeting)
    place = queries.own_place(meeting, actor=actor, now=now)
    members = own_members(meeting, actor=actor, now=now)
    if place is None and not members:
        raise NotAllowed
    if meeting.state is not BodyMeetingState.CALLED or meeting.starts_at <= now:
        raise Refused(NOT_NOW)
    if starts_at not in (None, meeting.starts_at):
        raise Refused(MOVED)
    previous = {member.presence for member in members} or {place.presence if place else None}
    if previous == {presence}:
        return
    if members:
        save_member_presence(meeting, {member.id: presence for member in members})
    elif place:
        save_answer(meeting, place, presence, now=now)
    audit.record(MeetingAction.ANSWERED, meeting, actor=actor, now=now)


def save_answer(
    meeting: BodyMeeting, place: SeatAttendance, presence: Presence, *, now: datetime
) -> None:
    """Save a seat holder's answer, and call the deputy if the holder cannot come."""
    before = queries.people_expected(meeting, now=now)
    save_presence(meeting, place, presence)
    invitees = queries.people_expected(meeting, now=now)
    if invitees != before:
        renew_entry(meeting, now=now)
        call_people(meeting, [person for person in invitees if person not in before], now=now)
        release_deputies(meeting, before, now=now)


def save_presence(meeting: BodyMeeting, place: SeatAttendance, presence: Presence) -> None:
    """Save whether somebody comes, or came."""
    if place.attendance:
        place.attendance.presence = presence
    else:
        row = MeetingAttendance(meeting_id=meeting.id, seat_id=place.seat.id, presence=presence)
        db.session.add(row)
    db.session.flush()


def save_attendance(
    meeting: BodyMeeting,
    presence_by_seat: Mapping[UUID, Presence],
    *,
    members: Mapping[UUID, Presence] | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Save who attended, by seat or in the assembly by member, and mark the meeting as held."""
    lock(meeting)
    MEETING.make("hold", meeting, actor=actor, now=now)
    if of_members(meeting):
        save_member_presence(meeting, members or {})
        meeting.electorate = current_electorate(meeting)
    align_attendance(meeting, now=now)
    for place in queries.counted_seats(meeting, that_day=True, now=now):
        if place.seat.id in presence_by_seat:
            note_presence(meeting, place, presence_by_seat[place.seat.id])
    audit.record(MeetingAction.ATTENDANCE_SAVED, meeting, actor=actor, now=now)


def note_presence(meeting: BodyMeeting, place: SeatAttendance, presence: Presence) -> None:
    """Save whether somebody attended; one seated later that day is not marked absent."""
    if presence is Presence.PRESENT or not place.began_later(meeting):
        save_presence(meeting, place, presence)
    elif place.attendance:
        db.session.delete(place.attendance)


def save_member_presence(meeting: BodyMeeting, presence_by_member: Mapping[UUID, Presence]) -> None:
    """Save whether members come, or came."""
    rows = select(MemberAttendance).where(
        MemberAttendance.meeting_id == meeting.id,
        MemberAttendance.organisation_id.in_(presence_by_member),
    )
    existing = {row.organisation_id: row for row in db.session.scalars(rows)}
    merged = attendance_before_merge(meeting, presence_by_member.keys())
    for id, presence in presence_by_member.items():
        if presence is Presence.PRESENT and id in merged:
            db.session.delete(merged[id])  # else one member would be there twice
        if row := existing.get(id):
            row.presence = presence
        else:
            new = MemberAttendance(meeting_id=meeting.id, organisation_id=id, presence=presence)
            db.session.add(new)


def step_out(
    item: AgendaItem, person_id: UUID, *, reason: str, actor: Actor, now: datetime
) -> None:
    """Keep somebody from an item in which they have an interest: its papers and minutes too.

    They say so themselves, or whoever leads the body does. A further reason joins the first.
    """
    is_own = person_id == actor.id and policy.attends_item(actor, item)
    if not (is_own or policy.prepares_item(actor, item)):
        raise NotAllowed
    lock_for_recusals(item.meeting)
    if not is_own and not takes_part(person_id, item.meeting, now=now):
        raise Mistake("person_id", NO_SEAT)
    row = has_stepped_out(item.id, person_id)
    if row is None:
        row = Recusal(
            item_id=item.id,
            person_id=person_id,
            reason=reason,
            recorded_by_id=actor.id,
            created_at=now,
        )
        db.session.add(row)
    elif set(reason.splitlines()) <= set(row.reason.splitlines()):  # nothing new
        return
    else:
        row.reason = f"{row.reason}\n{reason}".strip()
    audit.record(MeetingAction.STEPPED_OUT, item, actor=actor, now=now)


def lock_for_recusals(meeting: BodyMeeting) -> None:
    """Lock a meeting, and refuse when it is cancelled or its minutes are sent."""
    lock(meeting)
    if reason := why_no_recusals(meeting):
        raise Refused(reason)


def why_no_recusals(meeting: BodyMeeting) -> Sentence | None:
    """Say that it is too late to step out of an item or back into it, if so."""
    if meeting.state is BodyMeetingState.CANCELLED:
        return CANCELLED
    return None if meeting.state in OPEN else TOO_LATE


def takes_part(person_id: UUID, meeting: BodyMeeting, *, now: datetime) -> bool:
    """Tell whether somebody has or gets a seat, or acts for a member in the assembly."""
    if person_id in {each.id for each in queries.seat_holders(meeting, now=now)}:
        return True
    sent = select_people(meeting.body, now=now).where(Person.id == person_id)
    return of_members(meeting) and db.session.scalar(sent) is not None


def find_representative(meeting: BodyMeeting, address: str, *, now: datetime) -> UUID:
    """Return who has an address among the people of the assembly. Refuses any other."""
    person = db.session.scalar(select_people(meeting.body, now=now).where(has_address(address)))
    if person is None:
        raise Mistake("address", NOBODY)
    return person.id


def readmit_to_item(item: AgendaItem, person_id: UUID, *, actor: Actor, now: datetime) -> None:
    """Let somebody back into an item. Who stepped out does not see it, and cannot do so."""
    if not policy.prepares_item(actor, item):
        raise NotAllowed
    lock_for_recusals(item.meeting)
    if row := has_stepped_out(item.id, person_id):
        db.session.delete(row)
        audit.record(MeetingAction.STEPPED_IN, item, actor=actor, now=now)
