"""What people wrote when they were no longer signed in."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ForeignKey, Select, select
from sqlalchemy.orm import Mapped, mapped_column

from portal.models.actor import Actor
from portal.models.base import Row


class UnsentForm(Row):
    """A form that somebody sent after their session had ended, until they signed in again.

    `texts` holds the name of each field with what was written there. `files` says that there were
    files, which are not kept.
    """

    __tablename__ = "unsent_form"

    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    path: Mapped[str]
    texts: Mapped[list[Any]]
    files: Mapped[bool]
    expires_at: Mapped[datetime] = mapped_column(index=True)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[UnsentForm]:
        """Select what this person wrote."""
        return select(cls).where(cls.person_id == actor.id)
