"""What meetings, sessions and interviews share: a start and a length."""

from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, extract
from sqlalchemy.orm import Mapped


class Scheduled:
    """A mixin for what begins at a moment and lasts some minutes."""

    starts_at: Mapped[datetime]
    minutes: Mapped[int]

    @property
    def ends_at(self) -> datetime:
        """When it is over."""
        return self.starts_at + timedelta(minutes=self.minutes)

    @classmethod
    def ends_after(cls, moment: datetime) -> ColumnElement[bool]:
        """Return the condition that it is not over at a moment."""
        # In seconds, since SQLite has no intervals.
        return extract("epoch", cls.starts_at) + cls.minutes * 60 > moment.timestamp()
