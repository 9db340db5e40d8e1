"""Which reminders were sent."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.extensions import db
from portal.models import Reminder


def was_reminded(subject_id: UUID, rule: str) -> bool:
    """Tell whether this reminder was sent already."""
    statement = select(Reminder.id).where(Reminder.subject_id == subject_id, Reminder.rule == rule)
    return db.session.scalar(statement) is not None


def claim_first_sending(
    key: UUID, readers: Iterable[UUID], *, rule: str, now: datetime
) -> set[UUID]:
    """Return who has not had the letter with this key, and note that they get it now."""
    sent = set(db.session.scalars(select(Reminder.rule).filter_by(subject_id=key)))
    new = {id for id in readers if f"{rule}:{id}" not in sent}
    db.session.add_all(Reminder(subject_id=key, rule=f"{rule}:{id}", sent_at=now) for id in new)
    return new
