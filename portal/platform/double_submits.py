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
    return key is not None and not add_notes(uuid5(key, repr(content)), now=now)


def was_sent_otherwise(key: UUID, *content: object, now: datetime) -> bool:
    """Note that a form was sent; tell whether its key is known and its content is new."""
    with_content = uuid5(key, repr(content))
    return add_notes(uuid5(key, ""), with_content, now=now) == {with_content}


def add_notes(*subject_ids: UUID, now: datetime) -> set[UUID]:
    """Note some subjects, and return those that had no note."""
    rows = [{"subject_id": id, "rule": RULE, "sent_at": now, "version": 1} for id in subject_ids]
    notes = insert(Reminder).values(rows).on_conflict_do_nothing()
    return set(db.session.scalars(notes.returning(Reminder.subject_id)))


def forget_old_forms(*, now: datetime) -> None:
    """Remove the notes of forms that were sent long ago."""
    old = delete(Reminder).where(Reminder.rule == RULE, Reminder.sent_at <= now - REMEMBERED)
    db.session.execute(old)
