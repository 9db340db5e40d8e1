"""What members can ask for, and what became of their requests."""

from __future__ import annotations

from datetime import date
from uuid import UUID

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    Column,
    ForeignKey,
    Index,
    Select,
    Table,
    or_,
    select,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.aid import AidScheme
from portal.models.base import Base, Row
from portal.models.events.words import VatCode
from portal.models.initiatives.initiatives import Initiative, InitiativePerson
from portal.models.initiatives.words import (
    HelpAudience,
    HelpKind,
    HelpState,
    HelpUnit,
    InitiativeState,
)
from portal.models.members.membership import MembershipTier
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole

catalogue_item_tier = Table(
    "catalogue_item_tier",
    Base.metadata,
    Column("item_id", ForeignKey("catalogue_item.id"), primary_key=True),
    Column("tier_id", ForeignKey("membership_tier.id"), primary_key=True),
)


class CatalogueItem(Row):
    """Something that companies can ask an initiative for, or without one the office.

    `price_ore` is what a company pays for one, without value added tax; None is nothing. What one
    is worth beyond that is aid, where there is a legal basis. `yearly` is how many there are in a
    calendar year, and `answer_days` within how many working days there is an answer. `benefit_key`
    is the benefit of a membership that it counts as.
    """

    __tablename__ = "catalogue_item"
    __table_args__ = (
        CheckConstraint("(price_ore IS NULL) = (vat_code IS NULL)", name="vat_iff_price"),
        CheckConstraint("price_ore > 0", name="price_is_more_than_nothing"),
        CheckConstraint("(worth_ore IS NULL) = (scheme_id IS NULL)", name="worth_iff_basis"),
        CheckConstraint("worth_ore > 0", name="worth_something"),
        CheckConstraint("answer_days BETWEEN 1 AND 60", name="answered_in_time"),
        CheckConstraint("yearly > 0", name="some_each_year"),
        Index(None, "initiative_id", "is_open"),
    )

    initiative_id: Mapped[UUID | None] = mapped_column(ForeignKey("initiative.id"))
    kind: Mapped[HelpKind]
    name_en: Mapped[str]
    name_nb: Mapped[str]
    about_en: Mapped[str] = mapped_column(default="")
    about_nb: Mapped[str] = mapped_column(default="")
    audience: Mapped[HelpAudience] = mapped_column(default=HelpAudience.MEMBERS)
    unit: Mapped[HelpUnit] = mapped_column(default=HelpUnit.HOURS)
    price_ore: Mapped[int | None]
    vat_code: Mapped[VatCode | None]
    worth_ore: Mapped[int | None]
    scheme_id: Mapped[UUID | None] = mapped_column(ForeignKey("aid_scheme.id"))
    answer_days: Mapped[int] = mapped_column(default=5)
    yearly: Mapped[int | None]
    benefit_key: Mapped[str] = mapped_column(default="")
    is_open: Mapped[bool] = mapped_column(default=True)

    initiative: Mapped[Initiative | None] = relationship()
    scheme: Mapped[AidScheme | None] = relationship()
    tiers: Mapped[list[MembershipTier]] = relationship(
        secondary=catalogue_item_tier, order_by=MembershipTier.rank
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[CatalogueItem]:
        """Select what a visitor may see: what is on offer, and to those who keep it the rest."""
        running = select(Initiative.id).where(Initiative.state == InitiativeState.RUNNING)
        offered = cls.is_open & (cls.initiative_id.is_(None) | cls.initiative_id.in_(running))
        if actor is None:
            return select(cls).where(offered)
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        mine = cls.initiative_id.in_(InitiativePerson.initiatives_of(actor))
        return select(cls).where(or_(offered, mine))


class HelpRequest(Row):
    """That a company asks for something of the catalogue, what it got, and how it liked that.

    There is an answer by `due_on`. `binding` says that whoever asked may bind the company: then a
    yes needs no further word of theirs. `declared` says that the company confirmed that its aid
    from others is listed. `price_ore` is for one, with its tax as it was when they asked, and
    `aid_ore` how much of all that was promised is aid. `agreed` and `delivered` count what
    `quantity` counts.
    """

    __tablename__ = "help_request"
    __table_args__ = (
        CheckConstraint("quantity > 0", name="asks_for_some"),
        CheckConstraint("agreed > 0", name="some_agreed"),
        CheckConstraint(
            "state NOT IN ('offered', 'agreed', 'delivered')"
            " OR (agreed IS NOT NULL AND agreed_on IS NOT NULL)",
            name="promised_so_much",
        ),
        CheckConstraint(
            "(state = 'delivered') = (delivered IS NOT NULL)"
            " AND (delivered IS NULL) = (delivered_on IS NULL)",
            name="delivered_on_a_day",
        ),
        CheckConstraint("delivered BETWEEN 1 AND agreed", name="delivered_of_agreed"),
        CheckConstraint("(state = 'declined') = (reason <> '')", name="declined_with_reason"),
        CheckConstraint("rating BETWEEN 1 AND 5", name="rating_of_five"),
        CheckConstraint("rating IS NULL OR state = 'delivered'", name="rated_after_delivery"),
        Index("ix_help_request_of_organisation", "organisation_id", "created_at", "id"),
        Index(None, "item_id", "agreed_on"),
        # The figures by year are counted from these two, without the table.
        Index("ix_help_request_asked", "item_id", "asked_on", "organisation_id"),
        Index("ix_help_request_delivered", "item_id", "delivered_on", "delivered", "rating"),
        Index(None, "created_at", "id"),
        Index(None, "state", "due_on"),
    )

    item_id: Mapped[UUID] = mapped_column(ForeignKey("catalogue_item.id"))
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    asked_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    asked_on: Mapped[date]
    due_on: Mapped[date]
    binding: Mapped[bool] = mapped_column(default=False)
    declared: Mapped[bool] = mapped_column(default=False)
    quantity: Mapped[int]
    wish: Mapped[str]
    state: Mapped[HelpState] = mapped_column(default=HelpState.ASKED)
    price_ore: Mapped[int | None]
    vat_code: Mapped[VatCode | None]
    aid_ore: Mapped[int] = mapped_column(BigInteger, default=0)
    agreed: Mapped[int | None]
    agreed_on: Mapped[date | None]
    reason: Mapped[str] = mapped_column(default="")
    delivered: Mapped[int | None]
    delivered_on: Mapped[date | None]
    rating: Mapped[int | None]

    item: Mapped[CatalogueItem] = relationship()
    organisation: Mapped[Organisation] = relationship()
    asked_by: Mapped[Person] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[HelpRequest]:
        """Select what a person may see: the company, those who are asked, the programme team."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        theirs = select(CatalogueItem.id).where(
            CatalogueItem.initiative_id.in_(InitiativePerson.initiatives_of(actor))
        )
        own = cls.organisation_id.in_(actor.organisation_ids)
        return select(cls).where(or_(own, cls.item_id.in_(theirs)))


class HelpMessage(Row):
    """What a company and those whom it asked wrote to each other about a request."""

    __tablename__ = "help_message"
    __table_args__ = (Index(None, "request_id", "created_at"),)

    request_id: Mapped[UUID] = mapped_column(ForeignKey("help_request.id"))
    author_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    from_us: Mapped[bool]
    text: Mapped[str]

    request: Mapped[HelpRequest] = relationship()
    author: Mapped[Person] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[HelpMessage]:
        """Select what was written about requests that a person may see."""
        seen = HelpRequest.visible_to(actor).with_only_columns(HelpRequest.id)
        return select(cls).where(cls.request_id.in_(seen))
