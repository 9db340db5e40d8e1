"""What the chair writes to a whole body."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID, uuid5

from sqlalchemy import delete

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies import mails, policy
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.service.bodies import require_present
from portal.models import Actor, Body, Person, Reminder
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.reminders import claim_first_sending

NOBODY = Sentence(N_("Nobody sits here yet who can be written to."))
#: The reminder rule that records a sent letter.
SENT = "body-letter"
#: The same text within this time counts as a duplicate submission.
SENT_AGAIN = timedelta(hours=1)


def write_to_all(body: Body, subject: str, text: str, *, actor: Actor, now: datetime) -> int:
    """Write to everybody who sits in a body; return to how many people.

    What is sent twice reaches each of them once.
    """
    if not policy.writes_to_body(actor, body):
        raise NotAllowed
    require_present(body)
    people = queries.people_to_write_to(body, now=now)
    if not people:
        raise Refused(NOBODY)
    same = uuid5(body.id, "\n".join((str(actor.id), subject, text)))
    new = claim_readers(same, people, now=now)
    if not new:  # a second click
        return len(people)
    letters = [
        mails.letter_from_chair(body, each, subject=subject, text=text, writer=actor)
        for each in new
    ]
    mail.queue(*letters)
    about = AuditContext(note=subject, internal=True, details={"people": len(new)})
    audit.record(BodyAction.WRITTEN_TO, body, actor=actor, now=now, about=about)
    return len(new)


def claim_readers(key: UUID, people: Sequence[Person], *, now: datetime) -> Sequence[Person]:
    """Return who has not had a letter lately, and note that they get it now."""
    is_old = Reminder.sent_at < now - SENT_AGAIN
    db.session.execute(delete(Reminder).where(Reminder.subject_id == key, is_old))
    new = claim_first_sending(key, (each.id for each in people), rule=SENT, now=now)
    return [each for each in people if each.id in new]
