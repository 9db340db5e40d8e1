"""What is written about an application beside its answers."""

from __future__ import annotations

from datetime import datetime
from uuid import UUID

from sqlalchemy import CheckConstraint, ForeignKey, Index, Select, or_, select, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.programmes.applications import Application

WAITING = text("settled_at IS NULL")


class ApplicationMessage(Row):
    """What an applicant or the programme team wrote to the other; an `internal` one is a note.

    Only the team reads notes. A message waits for the other side until `settled_at`: when it was
    answered, or somebody said that it needs no answer.
    """

    __tablename__ = "application_message"
    __table_args__ = (
        Index(None, "application_id", "id"),
        Index(
            "ix_application_message_waiting",
            "application_id",
            sqlite_where=WAITING,
            postgresql_where=WAITING,
        ),
        CheckConstraint(
            "NOT internal OR (from_staff AND settled_at IS NOT NULL)", name="note_of_staff"
        ),
    )

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    author_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    from_staff: Mapped[bool]
    internal: Mapped[bool] = mapped_column(default=False)
    text: Mapped[str]
    settled_at: Mapped[datetime | None]

    application: Mapped[Application] = relationship()
    author: Mapped[Person] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[ApplicationMessage]:
        """Select what this person may read: applicants what was written to them or by them.

        The programme team reads all, but for notes about organisations of their own.
        """
        messages = select(cls).join(cls.application)
        if actor.works_on(StaffRole.PROGRAMMES):
            outside = actor.is_outside(Application.organisation_id)
            return messages.where(or_(cls.internal.is_(False), outside))
        own = Application.organisation_id.in_(actor.organisation_ids)
        return messages.where(cls.internal.is_(False), own)
