"""Notices and reminders when a deadline changes."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from functools import partial
from uuid import UUID

from sqlalchemy import delete, select

from portal.extensions import db
from portal.models import Application, Call, CallState, Reminder
from portal.platform.locks import lock
from portal.programmes.mails import calls as letters
from portal.programmes.queries import applications as queries
from portal.programmes.rules import applications as application_rules
from portal.programmes.service.applicant_letters import write_to_applicants


def announce_deadline(call: Call, *, before: datetime, now: datetime) -> None:
    """Tell everybody with a live draft that a call closes later than was announced."""
    if call.state is not CallState.PUBLISHED or call.closes_at == before:
        return
    drafts = [draft for draft in queries.drafts_of(call) if draft.closes_at == call.closes_at]
    write_to_applicants(drafts, partial(letters.deadline_moved, before=before), now=now)
    reset_reminders(drafts, call.closes_at, now=now)
    if call.closes_at > now + application_rules.LAST_DAY:  # unsent corrections are reminded anew
        applications = select(Application.id).where(Application.call_id == call.id)
        of_call = Reminder.subject_id.in_(applications)
        of_corrections = Reminder.rule == application_rules.CORRECTION
        db.session.execute(delete(Reminder).where(of_call, of_corrections))


@contextmanager
def announcing_later_answers(call: Call, *, now: datetime) -> Iterator[None]:
    """Write to those whose promised day the block moves to a later one."""
    before = queries.promised_days(call)
    yield
    later = [
        application
        for application, day in before.items()
        if application_rules.promised_on(application) > day
        and not application_rules.is_promise_kept(application, day, now=now)
    ]
    write_to_applicants(
        later,
        lambda each, people: letters.decision_day_moved(each, people, before=before[each]),
        now=now,
    )


def lock_with_deadline(application: Application) -> None:
    """Lock an application, and read afresh until when it can be sent: staff may take time back."""
    lock(application)
    if application.extension is not None:
        db.session.refresh(application.extension)


def reset_reminders(drafts: Sequence[Application], closes_at: datetime, *, now: datetime) -> None:
    """Let reminders whose time is yet to come go out again, and none right after this news."""
    ids, current = [draft.id for draft in drafts], application_rules.reminder_of(closes_at, now=now)
    again = [
        *application_rules.reminders_to_come(closes_at, now=now),
        *([current] if current else []),
    ]
    sent = delete(Reminder).where(Reminder.subject_id.in_(ids), Reminder.rule.in_(again))
    db.session.execute(sent)
    if current:
        db.session.add_all(Reminder(subject_id=id, rule=current, sent_at=now) for id in ids)


def forget_reminder(subject_id: UUID, rule: str) -> None:
    """Delete the record of a reminder, so that it can be sent again."""
    sent = delete(Reminder).where(Reminder.subject_id == subject_id, Reminder.rule == rule)
    db.session.execute(sent)
