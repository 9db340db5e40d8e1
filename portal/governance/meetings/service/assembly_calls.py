"""Who was called to the members' assembly, so that its call follows those who come and go."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, delete, exists, select

from portal.extensions import db
from portal.governance.bodies.queries.seats import sits_in
from portal.governance.letters import AT_ONCE
from portal.governance.meetings.mails import meetings as mails
from portal.governance.meetings.service.calls import call_rule, renew_entry
from portal.models import BodyMeeting, Person, Reminder
from portal.models.members.people import is_notified
from portal.platform import mail
from portal.platform.mail import Letter


def assembly_rule(meeting: BodyMeeting) -> str:
    """Return the rule of the call to all; a deputy who has to stand in gets another besides."""
    return f"assembly:{meeting.id}"


def is_call(meeting: BodyMeeting) -> ColumnElement[bool]:
    """Return the condition for calls to a meeting, to all or to the holder of a seat."""
    return Reminder.rule.in_((assembly_rule(meeting), call_rule(meeting)))


def was_called(meeting: BodyMeeting) -> ColumnElement[bool]:
    """Return the condition for people who have a call to a meeting."""
    # Not EXISTS: until its statistics know of new calls, PostgreSQL reads them all for each person.
    calls = select(Reminder.id).where(Reminder.subject_id == Person.id, is_call(meeting))
    return calls.limit(1).scalar_subquery().is_not(None)


def invite_representatives(
    meeting: BodyMeeting, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Note that people are called, and return their letters."""
    invitees, rule = list(people), assembly_rule(meeting)
    db.session.add_all(Reminder(subject_id=each.id, rule=rule, sent_at=now) for each in invitees)
    return mails.invitation_letters(meeting, invitees, now=now)


def newcomers(meeting: BodyMeeting, *, now: datetime) -> Sequence[Person]:
    """Return the next people of the assembly without a call.

    None where no call is noted: the letters are still to go, or went under an earlier version.
    """
    if not db.session.scalar(select(exists().where(Reminder.rule == assembly_rule(meeting)))):
        return []
    return next_people(sits_in(meeting.body, now=now), ~was_called(meeting))


def leavers(meeting: BodyMeeting, *, now: datetime) -> Sequence[Person]:
    """Return the next people who were called, and do not sit in the assembly any more."""
    return next_people(was_called(meeting), ~sits_in(meeting.body, now=now))


def next_people(*which: ColumnElement[bool]) -> Sequence[Person]:
    """Return as many of some people as one transaction writes to."""
    people = select(Person).where(*which, *is_notified())
    return db.session.scalars(people.order_by(Person.id).limit(AT_ONCE)).all()


def call_newcomers(meeting: BodyMeeting, *, now: datetime) -> None:
    """Call those who have come to sit in the assembly since the others were called."""
    if people := newcomers(meeting, now=now):
        renew_entry(meeting, now=now)
        mail.queue(*invite_representatives(meeting, people, now=now))


def release_leavers(meeting: BodyMeeting, *, now: datetime) -> None:
    """Take a meeting out of the calendars of those who hear of its changes no more."""
    if people := leavers(meeting, now=now):
        renew_entry(meeting, now=now)
        theirs = Reminder.subject_id.in_([person.id for person in people])
        db.session.execute(delete(Reminder).where(theirs, is_call(meeting)))
        mail.queue(*mails.outgoing_letters(meeting, people, first=mails.NO_MEMBER_NOW, now=now))
