"""Writing about an application: to the other side, or a note that the team alone reads."""

from datetime import datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.extensions import db
from portal.models import Actor, Application, ApplicationMessage
from portal.platform import audit, mail
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.mails import messages as letters
from portal.programmes.queries import messages as queries
from portal.programmes.rules import messages as rules


def send_message(
    application: Application,
    text: str,
    *,
    seen: UUID | None = None,
    needs_answer: bool = True,
    actor: Actor,
    now: datetime,
) -> ApplicationMessage:
    """Send a message to the other side, and mark their open messages as answered.

    `seen` is the last message on the screen: a newer one refuses the write, and a double submit
    writes once.
    """
    if not policy.fills_in_application(actor, application):
        raise NotAllowed
    lock(application)
    if reason := rules.not_writable(application):
        raise Mistake("text", reason)
    if newer := seen and queries.written_since(application, seen):
        if is_same(newer, text, actor=actor):
            return newer
        raise Mistake("text", rules.written_meanwhile(newer.author.name))
    from_staff = policy.assesses_application(actor, application)
    for waiting in queries.unanswered_messages(application):
        if waiting.from_staff is not from_staff:
            waiting.settled_at = now
    settled_at = None if needs_answer else now
    message = add_message(
        application, text, from_staff=from_staff, settled_at=settled_at, actor=actor, now=now
    )
    audit.record(ApplicationAction.MESSAGE_SENT, message, actor=actor, now=now)
    notify = queries.applicants_to_notify if from_staff else queries.staff_to_notify
    mail.queue(*letters.message(message, notify(application, now=now), writer=actor.name))
    return message


def write_note(
    application: Application, text: str, *, seen: UUID | None = None, actor: Actor, now: datetime
) -> ApplicationMessage:
    """Add an internal note. Nobody is notified."""
    if not policy.assesses_application(actor, application):
        raise NotAllowed
    lock(application)
    if application.cleared_at is not None:  # nothing would ever clear this note
        raise Refused(rules.CLEARED)
    newer = seen and queries.written_since(application, seen, internal=True)
    if newer and is_same(newer, text, actor=actor):
        return newer
    note = add_message(
        application, text, from_staff=True, internal=True, settled_at=now, actor=actor, now=now
    )
    audit.record(ApplicationAction.NOTE_WRITTEN, note, actor=actor, now=now)
    return note


def add_message(
    application: Application, text: str, *, actor: Actor, now: datetime, **values: object
) -> ApplicationMessage:
    """Add a message or a note to an application."""
    message = ApplicationMessage(
        application=application, author_id=actor.id, text=text, created_at=now, **values
    )
    db.session.add(message)
    return message


def is_same(message: ApplicationMessage, text: str, *, actor: Actor) -> bool:
    """Tell whether somebody wrote exactly this a moment ago."""
    return message.author_id == actor.id and message.text == text


def mark_answered(application: Application, *, seen: UUID, actor: Actor, now: datetime) -> None:
    """Mark the messages up to `seen` as needing no answer."""
    if not policy.fills_in_application(actor, application):
        raise NotAllowed
    lock(application)
    for message in queries.unanswered_messages(application):
        if message.id <= seen:
            message.settled_at = now
            audit.record(ApplicationAction.MESSAGE_SETTLED, message, actor=actor, now=now)
