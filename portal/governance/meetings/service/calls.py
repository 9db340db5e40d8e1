"""Calls to a meeting: each person gets one, and it is kept who did."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete, select

from portal.extensions import db
from portal.governance.meetings.mails import meetings as mails
from portal.models import (
    BodyMeeting,
    BodySeat,
    MeetingAttendance,
    Person,
    Presence,
    Reminder,
)
from portal.models.members.people import is_notified
from portal.platform import mail
from portal.platform.versions import bump_version


def call_rule(meeting: BodyMeeting) -> str:
    """Return under which rule it is kept who was called to a meeting."""
    return f"called:{meeting.id}"


def called_ids(meeting: BodyMeeting) -> set[UUID]:
    """Return the ids of the people who were called to a meeting."""
    calls = select(Reminder.subject_id).where(Reminder.rule == call_rule(meeting))
    return set(db.session.scalars(calls))


def called_people(meeting: BodyMeeting) -> Sequence[Person]:
    """Return who was called to a meeting, and is written to."""
    people = select(Person).where(Person.id.in_(called_ids(meeting)), *is_notified())
    return db.session.scalars(people.order_by(Person.id)).all()


def call_people(meeting: BodyMeeting, people: Iterable[Person], *, now: datetime) -> None:
    """Call people to a meeting, each once: also whoever has another seat or term since."""
    rule, called = call_rule(meeting), called_ids(meeting)
    new = [person for person in people if person.id not in called]
    db.session.add_all(Reminder(subject_id=each.id, rule=rule, sent_at=now) for each in new)
    mail.queue(*mails.invitation_letters(meeting, new, now=now))


def forget_calls(meeting: BodyMeeting, people: Iterable[Person]) -> None:
    """Forget that people were called, and that they said they would come."""
    ids = [person.id for person in people]
    calls = delete(Reminder).where(Reminder.rule == call_rule(meeting))
    db.session.execute(calls.where(Reminder.subject_id.in_(ids)))
    answers = delete(MeetingAttendance).where(
        MeetingAttendance.meeting_id == meeting.id,
        MeetingAttendance.presence == Presence.COMING,
        MeetingAttendance.seat_id.in_(select(BodySeat.id).where(BodySeat.person_id.in_(ids))),
    )
    db.session.execute(answers)


def renew_entry(meeting: BodyMeeting, *, now: datetime) -> None:
    """Count a new version: a calendar ignores an entry that is no newer than the one it has."""
    meeting.changed_at = now
    bump_version(meeting)
    db.session.flush()
