"""What the chair writes to a whole body."""

from datetime import datetime, timedelta
from uuid import uuid5

from sqlalchemy import select

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies import mails, policy
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.service.bodies import require_present
from portal.models import Actor, Body, Reminder
from portal.platform import audit, mail
from portal.platform.audit import About

NOBODY = Sentence(N_("Nobody sits here yet who can be written to."))
#: The reminder rule that records a sent letter.
SENT = "body-letter"
#: The same text within this time counts as a duplicate submission.
SENT_AGAIN = timedelta(hours=1)


def write_to_all(body: Body, subject: str, text: str, *, actor: Actor, now: datetime) -> int:
    """Write to everybody who sits in a body; return to how many people.

    What is sent twice goes out once.
    """
    if not policy.writes(actor, body):
        raise NotAllowed
    require_present(body)
    people = queries.people_to_write_to(body, now=now)
    if not people:
        raise Refused(NOBODY)
    same = uuid5(body.id, "\n".join((str(actor.id), subject, text)))
    query = select(Reminder).where(Reminder.subject_id == same, Reminder.rule == SENT)
    sent = db.session.scalar(query) or Reminder(subject_id=same, rule=SENT)
    if sent.sent_at is None or sent.sent_at < now - SENT_AGAIN:
        sent.sent_at = now
        db.session.add(sent)
        letters = [
            mails.letter_from_chair(body, each, subject=subject, text=text, writer=actor)
            for each in people
        ]
        mail.queue(*letters)
        about = About(note=subject, internal=True, details={"people": len(people)})
        audit.record(BodyAction.WRITTEN_TO, body, actor=actor, now=now, about=about)
    return len(people)
