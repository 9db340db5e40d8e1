"""Which reminders were sent."""

from uuid import UUID

from sqlalchemy import select

from portal.extensions import db
from portal.models import Reminder


def was_reminded(subject_id: UUID, rule: str) -> bool:
    """Tell whether this reminder was sent already."""
    statement = select(Reminder.id).where(Reminder.subject_id == subject_id, Reminder.rule == rule)
    return db.session.scalar(statement) is not None
