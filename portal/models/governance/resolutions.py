"""What bodies resolved, in a meeting or in writing, and who carries it out."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    ColumnElement,
    ForeignKey,
    Index,
    Select,
    SQLColumnExpression,
    UniqueConstraint,
    and_,
    or_,
    select,
    true,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core.wording import Bilingual
from portal.models.actor import Actor
from portal.models.base import Row, never_changed
from portal.models.governance.bodies import Body, BodySeat
from portal.models.governance.meetings import (
    AgendaItem,
    select_unapproved,
    stepped_out_of,
)
from portal.models.governance.words import (
    FollowUpState,
    GovernanceAudience,
    ResolutionOutcome,
    WrittenChoice,
    WrittenState,
)
from portal.models.members.people import Person
from portal.models.members.words import StaffRole


class Resolution(Row):
    """What a body resolved. Written, never changed: a later one may supersede it.

    `number` counts within the year of the whole cluster: 2026-12. A body writes `title` and `text`
    once for all readers; a vote of the members or a first strategy leaves them in each language.
    """

    __tablename__ = "resolution"
    __table_args__ = (Index(None, "body_id", "decided_on"),)

    number: Mapped[str] = mapped_column(unique=True)
    body_id: Mapped[UUID] = mapped_column(ForeignKey("body.id"))
    item_id: Mapped[UUID | None] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    title: Mapped[str]
    text: Mapped[str]
    title_en: Mapped[str | None]
    title_nb: Mapped[str | None]
    text_en: Mapped[str | None]
    text_nb: Mapped[str | None]
    outcome: Mapped[ResolutionOutcome]
    decided_on: Mapped[date]
    audience: Mapped[GovernanceAudience]
    supersedes_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"), unique=True)

    body: Mapped[Body] = relationship()
    item: Mapped[AgendaItem | None] = relationship()
    replaced_by: Mapped[Resolution | None] = relationship(
        primaryjoin="Resolution.id == foreign(remote(Resolution.supersedes_id))",
        uselist=False,
        viewonly=True,
    )
    supersedes: Mapped[Resolution | None] = relationship(
        primaryjoin="foreign(Resolution.supersedes_id) == remote(Resolution.id)", viewonly=True
    )
    follow_up: Mapped[FollowUp | None] = relationship(
        back_populates="resolution", uselist=False, viewonly=True
    )
    #: How those voted in a meeting who want its minutes to say so.
    named_votes: Mapped[list[WrittenAnswer]] = relationship(
        back_populates="resolution", order_by="WrittenAnswer.id", viewonly=True
    )

    @property
    def titles(self) -> Bilingual:
        """The title for readers of either language."""
        return Bilingual(self.title_en or self.title, self.title_nb or self.title)

    @property
    def texts(self) -> Bilingual:
        """The text for readers of either language."""
        return Bilingual(self.text_en or self.text, self.text_nb or self.text)

    @property
    def predecessor(self) -> Resolution | None:
        """What it replaced outside its own item, also by way of corrections."""
        earlier = self.supersedes
        while earlier and earlier.item_id and earlier.item_id == self.item_id:
            earlier = earlier.supersedes
        return earlier

    @property
    def repealed(self) -> Resolution | None:
        """Its predecessor, if it was adopted."""
        return self.predecessor if self.outcome is ResolutionOutcome.ADOPTED else None

    def successor_among(self, shown: Sequence[Resolution]) -> Resolution | None:
        """Return which of those of its meeting took its place, also by way of corrections."""
        later = self.replaced_by
        while later and later not in shown:
            later = later.replaced_by if later.decided_on == self.decided_on else None
        return later

    @classmethod
    def is_replaced(cls) -> ColumnElement[bool]:
        """Return what is true of a resolution that a later one replaces: few are."""
        later = select(cls.supersedes_id).where(cls.supersedes_id.is_not(None))
        return cls.id.in_(later.correlate(None))

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Resolution]:
        """Select what this visitor may read: their own bodies' all, others by its audience.

        Who sees to one reads it, too, and who was there when it was made, until the minutes are
        approved. What somebody stepped out of they read only where everybody, or every member,
        does.
        """
        everybody = cls.audience == GovernanceAudience.EVERYBODY
        if actor is None:
            return select(cls).where(everybody)
        allowed = [everybody]
        if actor.is_staff_of_any or actor.is_of_member:
            allowed.append(cls.audience == GovernanceAudience.MEMBERS)
        inside: ColumnElement[bool] = true()
        if not actor.works_on(StaffRole.MEMBERSHIP):
            carried_out = select(FollowUp.resolution_id).where(
                actor.is_proven_as(FollowUp.owner_id)
            )
            in_minutes = select(AgendaItem.id).where(
                AgendaItem.meeting_id.in_(select_unapproved(actor))
            )
            inside = or_(
                cls.body_id.in_(actor.body_ids),
                cls.id.in_(carried_out),
                cls.item_id.in_(in_minutes),
            )
        stepped_out = stepped_out_of(cls.item_id, actor=actor)
        left = WrittenProcedure.left_by(cls.id, actor=actor)
        return select(cls).where(or_(*allowed, and_(inside, ~stepped_out, ~left)))


never_changed(Resolution.__table__)


class FollowUp(Row):
    """Who does what a resolution asks for, and by when."""

    __tablename__ = "follow_up"
    __table_args__ = (
        Index(None, "owner_id", "state"),
        CheckConstraint("(state = 'open') = (closed_at IS NULL)", name="closed_iff_not_open"),
    )

    resolution_id: Mapped[UUID] = mapped_column(ForeignKey("resolution.id"), unique=True)
    owner_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    due_on: Mapped[date | None]
    state: Mapped[FollowUpState] = mapped_column(default=FollowUpState.OPEN)
    note: Mapped[str] = mapped_column(default="")
    closed_at: Mapped[datetime | None]

    resolution: Mapped[Resolution] = relationship(back_populates="follow_up")
    owner: Mapped[Person] = relationship()


class WrittenProcedure(Row):
    """A proposal that a body answers in writing, between its meetings, until it `closes_at`.

    `owner` is who sees to it, and `due_on` by when, if it is adopted; then it also takes the place
    of the resolution that it `replaces`. `former_quorum_percent` is the body's quorum when it was
    sent, if that was changed while it was open.
    """

    __tablename__ = "written_procedure"
    __table_args__ = (
        Index(None, "body_id", "closes_at"),
        Index(None, "state", "closes_at"),
        CheckConstraint("(state = 'decided') = (resolution_id IS NOT NULL)", name="has_resolution"),
    )

    body_id: Mapped[UUID] = mapped_column(ForeignKey("body.id"))
    title: Mapped[str]
    text: Mapped[str] = mapped_column(default="")
    proposal: Mapped[str]
    audience: Mapped[GovernanceAudience]
    closes_at: Mapped[datetime]
    state: Mapped[WrittenState] = mapped_column(default=WrittenState.OPEN)
    sent_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    owner_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    due_on: Mapped[date | None]
    cancel_reason: Mapped[str] = mapped_column(default="")
    replaces_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"))
    resolution_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"), unique=True)
    former_quorum_percent: Mapped[int | None]

    body: Mapped[Body] = relationship()
    owner: Mapped[Person | None] = relationship(foreign_keys=owner_id)
    replaces: Mapped[Resolution | None] = relationship(foreign_keys=replaces_id)
    resolution: Mapped[Resolution | None] = relationship(foreign_keys=resolution_id)

    @property
    def quorum_percent(self) -> int:
        """The quorum that its body had when it was sent."""
        former = self.former_quorum_percent
        return self.body.quorum_percent if former is None else former

    @classmethod
    def known_to(cls, actor: Actor) -> Select[WrittenProcedure]:
        """Select what this person knows of, also that of which they may read the title alone."""
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        return select(cls).where(cls.body_id.in_(actor.body_ids))

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[WrittenProcedure]:
        """Select what this person may see: of their bodies, but for what they stepped out of."""
        answers = WrittenAnswer.of_those_who_left(actor)
        left = answers.where(WrittenAnswer.procedure_id == cls.id).exists()
        return cls.known_to(actor).where(~left)

    @classmethod
    def left_by(
        cls, resolution_id: SQLColumnExpression[UUID], *, actor: Actor
    ) -> ColumnElement[bool]:
        """Return what is true of a resolution in writing that somebody stepped out of."""
        answers = WrittenAnswer.of_those_who_left(actor).join(
            cls, cls.id == WrittenAnswer.procedure_id
        )
        return answers.where(cls.resolution_id == resolution_id).exists()


class WrittenAnswer(Row):
    """What somebody with a vote answered in writing. It can be changed until the day.

    Or how they voted in a meeting, if its minutes are to say so: then it is about the `resolution`,
    which has no procedure, and stays as it is.
    """

    __tablename__ = "written_answer"
    __table_args__ = (
        UniqueConstraint("procedure_id", "seat_id"),
        UniqueConstraint("resolution_id", "seat_id"),
        CheckConstraint("(procedure_id IS NULL) <> (resolution_id IS NULL)", name="about_one"),
    )

    procedure_id: Mapped[UUID | None] = mapped_column(ForeignKey("written_procedure.id"))
    resolution_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"))
    seat_id: Mapped[UUID] = mapped_column(ForeignKey("body_seat.id"), index=True)
    choice: Mapped[WrittenChoice]
    comment: Mapped[str] = mapped_column(default="")
    answered_at: Mapped[datetime]

    procedure: Mapped[WrittenProcedure] = relationship()
    resolution: Mapped[Resolution | None] = relationship(back_populates="named_votes")
    seat: Mapped[BodySeat] = relationship()

    @classmethod
    def of_those_who_left(cls, actor: Actor) -> Select[WrittenAnswer]:
        """Select the answers by which somebody stepped out, also with an account merged since."""
        accounts = or_(Person.id == actor.id, Person.merged_into_id == actor.id)
        theirs = cls.seat.has(BodySeat.person.has(accounts))
        return select(cls).where(cls.choice == WrittenChoice.STEPPED_OUT, theirs)
