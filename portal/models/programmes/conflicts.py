"""What may keep somebody from judging an application."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING
from uuid import UUID

from sqlalchemy import CheckConstraint, ForeignKey, Index, Select, select
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.programmes.review_words import ConflictKind, ConflictSource, ConflictState

if TYPE_CHECKING:
    from portal.models.programmes.applications import Application


class ConflictOfInterest(Row):
    """What may keep somebody from judging an application; upheld, it is gone for them."""

    __tablename__ = "conflict_of_interest"
    __table_args__ = (
        Index("ix_conflict_of_interest_pair", "application_id", "person_id", unique=True),
        CheckConstraint("(state = 'open') = (judged_at IS NULL)", name="judged_iff_closed"),
    )

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    kind: Mapped[ConflictKind]
    source: Mapped[ConflictSource]
    state: Mapped[ConflictState] = mapped_column(default=ConflictState.OPEN)
    note: Mapped[str] = mapped_column(default="")
    judged_at: Mapped[datetime | None]
    judged_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    application: Mapped[Application] = relationship()
    person: Mapped[Person] = relationship(foreign_keys=person_id)

    @property
    def competes(self) -> bool:
        """Whether it is there because the person's own company applies to the same call."""
        return self.kind is ConflictKind.COMPETITOR and self.source is ConflictSource.PORTAL

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[ConflictOfInterest]:
        """Select what this person may see: programme staff all, reviewers their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls).where(
                cls.application_id.not_in(select_conflicted_applications(actor))
            )
        return select(cls).where(cls.person_id == actor.id)


def select_conflicted_applications(actor: Actor) -> Select[UUID]:
    """Select the applications that are gone for somebody: their conflict of interest was upheld."""
    return select(ConflictOfInterest.application_id).where(
        ConflictOfInterest.person_id == actor.id,
        ConflictOfInterest.state == ConflictState.UPHELD,
    )
