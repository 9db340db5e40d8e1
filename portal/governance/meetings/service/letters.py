"""Letters to everybody who is called; to the members' assembly by the worker, a part at a time."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from uuid import UUID

from sqlalchemy import Select, and_, delete, exists, select

from portal.core.errors import require_found
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.governance.bodies.queries.seats import people_to_write_to, select_people, sits_in
from portal.governance.letters import write_to_next
from portal.governance.meetings.mails import meetings as mails
from portal.governance.meetings.mails.minutes import to_approve
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.approval import select_people_to_approve
from portal.governance.meetings.queries.members import of_members
from portal.governance.meetings.queries.minutes import latest_minutes
from portal.governance.meetings.service import assembly_calls
from portal.governance.meetings.service.calls import (
    call_people,
    call_rule,
    called_ids,
    called_people,
    forget_calls,
    renew_entry,
)
from portal.models import (
    AgendaItem,
    Body,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    MeetingAttendance,
    Person,
    Reminder,
)
from portal.models.members.people import is_notified
from portal.platform import jobs, mail
from portal.platform.auth.roles import represents_member
from portal.platform.locks import lock
from portal.platform.mail import Letter

WRITE = "body_meetings.write"
MINUTES = "minutes"
HAD_SEAT = N_("You get this because you had a seat in “%(body)s”.")
LETTERS = {
    "called": assembly_calls.invite_representatives,
    "changed": mails.change_letters,
    "cancelled": mails.cancellation_letters,
}


def letter_writer(
    meeting: BodyMeeting, news: str, *, now: datetime
) -> Callable[[Iterable[Person]], Sequence[Letter]]:
    """Return the function that writes the letters of a kind; kinds about an item end in its id."""
    name, _colon, item_id = news.partition(":")
    if item_id:
        item = db.session.get_one(AgendaItem, UUID(item_id))
        if name == "added":
            return partial(mails.item_added_letters, meeting, item=item, now=now)
        out = {row.person_id for row in queries.recusals_of(item)}
        write = mails.item_edited_letters if name == "edited" else mails.item_dropped_letters
        return partial(write, meeting, item=item, out=out, now=now)
    if news == MINUTES:
        return partial(to_approve, require_found(latest_minutes(meeting)))
    return partial(LETTERS[name], meeting, now=now)


def queue_by_seat(body: Body, letters: Iterable[Letter], *, now: datetime) -> None:
    """Leave letters about a body; who has no seat now gets no button to its closed pages."""
    seated = {person.id for person in people_to_write_to(body, now=now)}
    why = Sentence(HAD_SEAT, {"body": Bilingual.of(body, "name")})
    fitted = [
        each if each.person_id in seated else replace(each, button=None, why=why)
        for each in letters
    ]
    mail.queue(*fitted)


def write_to_people(meeting: BodyMeeting, news: str, *, now: datetime) -> None:
    """Tell everybody who is called to a meeting what is new about it."""
    if of_members(meeting):
        write_later(meeting, news)
    else:
        people = queries.people_expected(meeting, now=now)
        if news == "called":
            call_people(meeting, people, now=now)
        elif news == "cancelled":  # also to whoever is between two terms
            everybody = dict.fromkeys((*people, *called_people(meeting)))
            queue_by_seat(
                meeting.body, letter_writer(meeting, news, now=now)(list(everybody)), now=now
            )
        else:
            mail.queue(*letter_writer(meeting, news, now=now)(people))


def announce_change(meeting: BodyMeeting, invitees: Sequence[Person], *, now: datetime) -> None:
    """Tell those who were called of a change, and call those into whose term a meeting moved."""
    forget_unreached(meeting, now=now)
    if of_members(meeting):
        write_later(meeting, "changed")
        return
    expected = queries.people_expected(meeting, now=now)
    mail.queue(*mails.change_letters(meeting, [p for p in expected if p in invitees], now=now))
    call_people(meeting, [person for person in expected if person not in invitees], now=now)


def forget_unreached(meeting: BodyMeeting, *, now: datetime) -> None:
    """Forget the call of whoever is blocked, and so misses a change: they get a new one later."""
    seated = Person.id.in_(queries.select_seated(meeting))
    comes = sits_in(meeting.body, now=now) if of_members(meeting) else seated
    misses = exists().where(Person.id == Reminder.subject_id, ~and_(*is_notified()), comes)
    db.session.execute(delete(Reminder).where(assembly_calls.is_call(meeting), misses))


def write_later(meeting: BodyMeeting, news: str) -> None:
    """Let the worker write to the people of the members' assembly."""
    db.session.flush()  # the job needs the version after this change
    arguments = {"meeting": str(meeting.id), "news": news, "version": meeting.version}
    jobs.enqueue(WRITE, arguments)


def forget_former_holders(meeting: BodyMeeting, *, now: datetime) -> None:
    """Forget the call and the answer of whoever has no seat, and so misses a change.

    Should they get one again, they are called anew.
    """
    seated = [place.seat.person_id for place in queries.counted_seats(meeting, now=now)]
    if not of_members(meeting):  # its people come without a seat, too
        unseated = [person for person in called_people(meeting) if person.id not in seated]
        mail.queue(*mails.outgoing_letters(meeting, unseated, first=mails.NO_SEAT_NOW, now=now))
    calls = delete(Reminder).where(Reminder.rule == call_rule(meeting))
    db.session.execute(calls.where(Reminder.subject_id.not_in(seated)))
    former = select(BodySeat.id).where(
        BodySeat.body_id == meeting.body_id, BodySeat.person_id.not_in(seated)
    )
    answers = delete(MeetingAttendance).where(MeetingAttendance.meeting_id == meeting.id)
    db.session.execute(answers.where(MeetingAttendance.seat_id.in_(former)))


def release_deputies(meeting: BodyMeeting, invitees: Iterable[Person], *, now: datetime) -> None:
    """Tell deputies who were called that nobody is away any more for whom they stand in."""
    needed = {person.id for person in queries.people_to_call(meeting, now=now)}
    spared = [each for each in invitees if each.id not in needed]
    if spared:
        forget_calls(meeting, spared)
        if of_members(meeting):  # who represents a member comes anyway
            sent = select(Person.id).where(represents_member(Person.id, now=now))
            ids = set(db.session.scalars(sent.where(Person.id.in_([each.id for each in spared]))))
            spared = [each for each in spared if each.id not in ids]
        mail.queue_to_notified(*mails.release_letters(meeting, spared, now=now))


def release_outgoing(
    meeting: BodyMeeting, expected: Iterable[Person], *, now: datetime
) -> Sequence[Person]:
    """Tell who was called or `expected` that a meeting has moved out of their term; return them."""
    if of_members(meeting):  # its people come without a seat, too
        return []
    called = dict.fromkeys((*expected, *called_people(meeting)))
    seated = set(db.session.scalars(queries.select_seated(meeting)))
    if people := [person for person in called if person.id not in seated]:
        forget_calls(meeting, people)
        mail.queue(*mails.outgoing_letters(meeting, people, now=now))
    return people


def release_former_holders(meeting: BodyMeeting, *, now: datetime) -> None:
    """Take a meeting out of the calendars of those who will have left the body by then."""
    if meeting.called_at is None or meeting.starts_at <= now:
        return
    if of_members(meeting):
        assembly_calls.release_leavers(meeting, now=now)
        return
    called = select(Reminder.subject_id).where(Reminder.rule == call_rule(meeting))
    seated = queries.select_seated(meeting)
    former = select(Person).where(Person.id.in_(called), Person.id.not_in(seated), *is_notified())
    if people := db.session.scalars(former).all():
        renew_entry(meeting, now=now)
        forget_calls(meeting, people)
        mail.queue(*mails.outgoing_letters(meeting, people, now=now))


def update_deputies(meeting: BodyMeeting, *, now: datetime) -> None:
    """Call the deputies of those who left since the call, and release those of a successor.

    So is anybody called whose seat has begun to count since, as by joining its organisation.
    """
    places = queries.counted_seats(meeting, now=now)
    deputies = [place.seat.person for place in places if place.seat.deputy_of_id]
    called = called_ids(meeting)
    needed = queries.people_to_call(meeting, now=now)
    spared = [each for each in deputies if each.id in called and each not in needed]
    expected = queries.people_expected(meeting, now=now)
    calls_are_known = bool(called) and not meeting.called_elsewhere
    uncalled = [each for each in expected if each.id not in called]
    missing = [each for each in uncalled if calls_are_known or each in deputies]
    if spared or missing:
        renew_entry(meeting, now=now)
        call_people(meeting, missing, now=now)
        release_deputies(meeting, spared, now=now)


def is_outdated(meeting: BodyMeeting, news: str) -> bool:
    """Tell whether by now a meeting is cancelled, the item dropped, or no minutes wait."""
    name, _colon, item_id = news.partition(":")
    if name in {"added", "edited"} and db.session.get_one(AgendaItem, UUID(item_id)).drop_reason:
        return True
    if news == MINUTES:
        return meeting.state is not BodyMeetingState.MINUTED
    return meeting.state is BodyMeetingState.CANCELLED and news != "cancelled"


def select_readers(meeting: BodyMeeting, news: str, *, now: datetime) -> Select[Person]:
    """Select whom news is for: everybody in the assembly, or those who approve its minutes."""
    if news == MINUTES:
        return select_people_to_approve(meeting, now=now)
    people = select_people(meeting.body, now=now)
    return people.where(~assembly_calls.was_called(meeting)) if news == "called" else people


def write_to_members(
    id: UUID, *, news: str, version: int, after: UUID | None, now: datetime
) -> None:
    """Write to the next people of the assembly, unless the news is outdated meanwhile."""
    meeting = db.session.get_one(BodyMeeting, id)
    lock(meeting)  # newcomers are called by another job
    is_too_late = meeting.ends_at <= now and news not in {MINUTES, "cancelled"}
    if is_too_late or is_outdated(meeting, news):
        return
    last = write_to_next(
        select_readers(meeting, news, now=now),
        letter_writer(meeting, news, now=now),
        subject_id=id,
        news=f"{news}:{version}",
        after=after,
        now=now,
    )
    if last:
        arguments = {"meeting": str(id), "news": news, "version": version, "after": str(last)}
        jobs.enqueue(WRITE, arguments)
