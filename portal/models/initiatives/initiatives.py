"""Initiatives such as a centre or a project: their partners, contracts and people."""

from __future__ import annotations

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    Column,
    ForeignKey,
    Index,
    Select,
    Table,
    false,
    or_,
    select,
    text,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Base, Row
from portal.models.initiatives.words import InitiativeRole, InitiativeState, PartnerRole
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.platform import StoredFile

NOT_ENDED = text("ended_at IS NULL")

initiative_article = Table(
    "initiative_article",
    Base.metadata,
    Column("initiative_id", ForeignKey("initiative.id"), primary_key=True),
    Column("article_id", ForeignKey("article.id"), primary_key=True, index=True),
)

initiative_event = Table(
    "initiative_event",
    Base.metadata,
    Column("initiative_id", ForeignKey("initiative.id"), primary_key=True),
    Column("event_id", ForeignKey("event.id"), primary_key=True, index=True),
)


class Initiative(Row):
    """A centre or a project that several members carry together. Only a draft is ever removed."""

    __tablename__ = "initiative"

    slug: Mapped[str] = mapped_column(unique=True)
    name_en: Mapped[str]
    name_nb: Mapped[str]
    summary_en: Mapped[str] = mapped_column(default="")
    summary_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    state: Mapped[InitiativeState] = mapped_column(default=InitiativeState.DRAFT)

    #: Who works in it now.
    team: Mapped[list[InitiativePerson]] = relationship(
        primaryjoin="and_(InitiativePerson.initiative_id == Initiative.id,"
        " InitiativePerson.ended_at.is_(None))",
        order_by="InitiativePerson.role.desc(), InitiativePerson.id",
        viewonly=True,
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Initiative]:
        """Select what a visitor may see: drafts are for its people and the programme team."""
        shown = cls.state != InitiativeState.DRAFT
        if actor is None:
            return select(cls).where(shown)
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(or_(shown, cls.id.in_(InitiativePerson.initiatives_of(actor))))


class InitiativePartner(Row):
    """An organisation that carries an initiative: one of ours, or another by its name."""

    __tablename__ = "initiative_partner"
    __table_args__ = (
        CheckConstraint("(organisation_id IS NULL) = (name <> '')", name="ours_or_named"),
        Index(None, "initiative_id", "left_on"),
    )

    initiative_id: Mapped[UUID] = mapped_column(ForeignKey("initiative.id"))
    organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"), index=True)
    name: Mapped[str] = mapped_column(default="")
    role: Mapped[PartnerRole]
    left_on: Mapped[date | None]

    initiative: Mapped[Initiative] = relationship()
    organisation: Mapped[Organisation | None] = relationship()

    @property
    def display_name(self) -> str:
        """What the partner is called."""
        return self.organisation.display_name if self.organisation else self.name

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[InitiativePartner]:
        """Select the partners of initiatives that a visitor may see."""
        seen = Initiative.visible_to(actor).with_only_columns(Initiative.id)
        return select(cls).where(cls.initiative_id.in_(seen))


class InitiativeContract(Row):
    """A contract with a partner. It holds until `ends_on`, that day included.

    Where its end is `accepted`, nobody is reminded of it.
    """

    __tablename__ = "initiative_contract"
    __table_args__ = (
        CheckConstraint("ends_on >= starts_on", name="has_length"),
        Index(None, "ends_on"),
    )

    partner_id: Mapped[UUID] = mapped_column(ForeignKey("initiative_partner.id"), index=True)
    title: Mapped[str]
    starts_on: Mapped[date]
    ends_on: Mapped[date]
    accepted: Mapped[bool] = mapped_column(default=False)
    file_id: Mapped[UUID | None] = mapped_column(ForeignKey("stored_file.id"), index=True)

    partner: Mapped[InitiativePartner] = relationship()
    file: Mapped[StoredFile | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[InitiativeContract]:
        """Select the contracts that a person may see: those who lead the initiative, and staff."""
        if actor is None:
            return select(cls).where(false())
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        led = InitiativePerson.initiatives_of(actor).where(
            InitiativePerson.role == InitiativeRole.LEAD
        )
        partners = select(InitiativePartner.id).where(InitiativePartner.initiative_id.in_(led))
        return select(cls).where(cls.partner_id.in_(partners))


class InitiativePerson(Row):
    """What somebody does in an initiative until `ended_at`. Replaced, never edited.

    `organisation_id` is whom they do it for: it ends when they leave that one. The public page
    names them where they are `listed`.
    """

    __tablename__ = "initiative_person"
    __table_args__ = (
        Index(
            "uq_initiative_person_live",
            "initiative_id",
            "person_id",
            unique=True,
            sqlite_where=NOT_ENDED,
            postgresql_where=NOT_ENDED,
        ),
        Index(None, "person_id", "ended_at"),
    )

    initiative_id: Mapped[UUID] = mapped_column(ForeignKey("initiative.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"), index=True)
    role: Mapped[InitiativeRole]
    title: Mapped[str] = mapped_column(default="")
    listed: Mapped[bool] = mapped_column(default=False)
    ended_at: Mapped[datetime | None]

    initiative: Mapped[Initiative] = relationship()
    person: Mapped[Person] = relationship()
    organisation: Mapped[Organisation | None] = relationship()

    @classmethod
    def initiatives_of(cls, actor: Actor) -> Select[UUID]:
        """Select the initiatives in which somebody works now."""
        own = actor.is_proven_as(cls.person_id)
        return select(cls.initiative_id).where(own, cls.ended_at.is_(None))

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[InitiativePerson]:
        """Select the people of initiatives that a visitor may see."""
        seen = Initiative.visible_to(actor).with_only_columns(Initiative.id)
        return select(cls).where(cls.initiative_id.in_(seen))
