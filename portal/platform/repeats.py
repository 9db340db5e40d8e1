"""Telling the second half of a double click from a deed that is meant once more."""

from datetime import datetime, timedelta
from uuid import UUID, uuid5

from sqlalchemy import delete

from portal.extensions import db
from portal.models import Reminder
from portal.platform.database import insert

RULE = "form sent"
#: Long enough for a page that is sent again from a tab that stayed open.
REMEMBERED = timedelta(days=30)


def is_repeat(key: UUID | None, *content: object, now: datetime) -> bool:
    """Note that a form was sent with this key and content; tell whether it was so before.

    A page that is opened anew has another key. A deed that is refused takes the note back.
    """
    if key is None:
        return False
    subject_id = uuid5(key, repr(content))
    note = insert(Reminder).values(subject_id=subject_id, rule=RULE, sent_at=now, version=1)
    return db.session.scalar(note.on_conflict_do_nothing().returning(Reminder.id)) is None


def forget_old_forms(*, now: datetime) -> None:
    """Remove the notes of forms that were sent long ago."""
    old = delete(Reminder).where(Reminder.rule == RULE, Reminder.sent_at <= now - REMEMBERED)
    db.session.execute(old)
