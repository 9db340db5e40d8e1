"""Votes of the members: what is asked, who may vote, who did, and how."""

from __future__ import annotations

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    ForeignKey,
    ForeignKeyConstraint,
    Index,
    Select,
    false,
    or_,
    select,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Base, Row, never_changed
from portal.models.governance.ballot_words import (
    BallotAnswer,
    BallotKind,
    BallotMajority,
    BallotState,
)
from portal.models.governance.bodies import Body
from portal.models.governance.resolutions import Resolution
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole


class Ballot(Row):
    """A vote of the members on a resolution, or to elect people to `seats` in a body.

    Who was a member in good standing on the record day may vote; that is written down when it
    opens, and how many votes they have in all. `used_votes` is how many were cast, once that is
    certified or entered: a `secret` one is held in the meeting, and here are only its counts.
    `first_certified_by_id` waits for a second person. What is adopted takes the place of the
    resolution that it `replaces`.
    """

    __tablename__ = "ballot"
    __table_args__ = (
        Index(None, "state", "closes_at"),
        Index(None, "opens_at", "id"),
        CheckConstraint("closes_at > opens_at", name="has_length"),
        CheckConstraint("quorum_percent BETWEEN 0 AND 100", name="quorum_sensible"),
        CheckConstraint("seats BETWEEN 1 AND 50", name="seats_sensible"),
        CheckConstraint("used_votes >= 0", name="votes_are_counted"),
        CheckConstraint("(kind = 'election') = (seats_body_id IS NOT NULL)", name="seats_in_body"),
        CheckConstraint("(state = 'certified') = (certified_at IS NOT NULL)", name="by_two"),
    )

    kind: Mapped[BallotKind]
    body_id: Mapped[UUID] = mapped_column(ForeignKey("body.id"), index=True)
    title_en: Mapped[str] = mapped_column(default="")
    title_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    secret: Mapped[bool] = mapped_column(default=False)
    majority: Mapped[BallotMajority] = mapped_column(default=BallotMajority.SIMPLE)
    quorum_percent: Mapped[int] = mapped_column(default=0)
    seats: Mapped[int] = mapped_column(default=1)
    seats_body_id: Mapped[UUID | None] = mapped_column(ForeignKey("body.id"))
    record_on: Mapped[date]
    opens_at: Mapped[datetime]
    closes_at: Mapped[datetime]
    state: Mapped[BallotState] = mapped_column(default=BallotState.DRAFT)
    cancel_reason: Mapped[str] = mapped_column(default="")
    total_votes: Mapped[int | None]
    used_votes: Mapped[int | None]
    notes: Mapped[str] = mapped_column(default="")
    first_certified_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    first_certified_at: Mapped[datetime | None]
    certified_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    certified_at: Mapped[datetime | None]
    replaces_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"))
    resolution_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"), unique=True)

    body: Mapped[Body] = relationship(foreign_keys=body_id)
    seats_body: Mapped[Body | None] = relationship(foreign_keys=seats_body_id)
    replaces: Mapped[Resolution | None] = relationship(foreign_keys=replaces_id)
    resolution: Mapped[Resolution | None] = relationship(foreign_keys=resolution_id)
    first_certified_by: Mapped[Person | None] = relationship(foreign_keys=first_certified_by_id)
    certified_by: Mapped[Person | None] = relationship(foreign_keys=certified_by_id)
    options: Mapped[list[BallotOption]] = relationship(
        back_populates="ballot", order_by="BallotOption.position", cascade="all, delete-orphan"
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Ballot]:
        """Select what this visitor may see: the office all, members what is no draft any more.

        Who had a vote reads on once their membership ended, and so does who stood for election.
        A deputy reads until the vote closes.
        """
        if actor is None:
            return select(cls).where(false())
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        led = [id for id in actor.body_ids if actor.leads(id)]
        begun = cls.state != BallotState.DRAFT
        if not (actor.is_of_member or actor.staff or actor.seats):
            own = BallotEntitlement.organisation_id.in_(actor.organisation_ids)
            voted = select(BallotEntitlement.ballot_id).where(own)
            stood = select(BallotOption.ballot_id).where(actor.is_proven_as(BallotOption.person_id))
            named = select(BallotDeputy.ballot_id).where(actor.is_proven_as(BallotDeputy.person_id))
            to_cast = cls.state.in_((BallotState.SCHEDULED, BallotState.OPEN)) & cls.id.in_(named)
            begun &= cls.id.in_(voted) | cls.id.in_(stood) | to_cast
        return select(cls).where(or_(begun, cls.body_id.in_(led)))


class BallotOption(Row):
    """Something that may be chosen. `votes` is its count, once that is certified or entered.

    Where candidates have as many votes as each other and not all find a seat, lots are drawn.
    """

    __tablename__ = "ballot_option"
    __table_args__ = (
        Index(None, "ballot_id", "position"),
        Index(None, "ballot_id", "person_id", unique=True),
        CheckConstraint("votes >= 0", name="votes_are_counted"),
        CheckConstraint("(answer = 'candidate') = (person_id IS NOT NULL)", name="somebody"),
    )

    ballot_id: Mapped[UUID] = mapped_column(ForeignKey("ballot.id"))
    position: Mapped[int]
    answer: Mapped[BallotAnswer]
    person_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"), index=True)
    organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"))
    about: Mapped[str] = mapped_column(default="")
    votes: Mapped[int | None]
    drawn: Mapped[bool] = mapped_column(default=False)
    elected: Mapped[bool] = mapped_column(default=False)

    ballot: Mapped[Ballot] = relationship(back_populates="options")
    person: Mapped[Person | None] = relationship()
    organisation: Mapped[Organisation | None] = relationship()


class BallotEntitlement(Base):
    """That an organisation may vote, with how many votes, and whether it did.

    Written for all at once when the vote opens; nobody joins them later. `written_at` and
    `reminded_at` say when its people got a letter about the vote.
    """

    __tablename__ = "ballot_entitlement"
    __table_args__ = (
        Index("ix_ballot_entitlement_organisation", "organisation_id", "ballot_id"),
        Index("ix_ballot_entitlement_turnout", "ballot_id", "voted_at", "weight"),
        CheckConstraint("weight > 0", name="has_weight"),
        CheckConstraint("(voted_at IS NULL) = (voted_by_id IS NULL)", name="by_somebody"),
    )

    ballot_id: Mapped[UUID] = mapped_column(ForeignKey("ballot.id"), primary_key=True)
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), primary_key=True)
    weight: Mapped[int]
    voted_at: Mapped[datetime | None]
    voted_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"), index=True)
    written_at: Mapped[datetime | None]
    reminded_at: Mapped[datetime | None]

    organisation: Mapped[Organisation] = relationship()
    voted_by: Mapped[Person | None] = relationship()


class BallotVote(Base):
    """What an organisation chose, with all its votes. Never changed."""

    __tablename__ = "ballot_vote"
    __table_args__ = (
        ForeignKeyConstraint(
            ["ballot_id", "organisation_id"],
            ["ballot_entitlement.ballot_id", "ballot_entitlement.organisation_id"],
            name="fk_ballot_vote_entitlement",
        ),
        Index(None, "option_id", "weight"),
    )

    ballot_id: Mapped[UUID] = mapped_column(primary_key=True)
    organisation_id: Mapped[UUID] = mapped_column(primary_key=True)
    option_id: Mapped[UUID] = mapped_column(ForeignKey("ballot_option.id"), primary_key=True)
    weight: Mapped[int]


never_changed(BallotVote.__table__)


class BallotDeputy(Row):
    """Who votes for an organisation this time, beside those who may bind it."""

    __tablename__ = "ballot_deputy"
    __table_args__ = (
        Index(None, "ballot_id", "organisation_id", unique=True),
        Index(None, "person_id", "ballot_id"),
    )

    ballot_id: Mapped[UUID] = mapped_column(ForeignKey("ballot.id"))
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), index=True)
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    named_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))

    ballot: Mapped[Ballot] = relationship()
    organisation: Mapped[Organisation] = relationship()
    person: Mapped[Person] = relationship(foreign_keys=person_id)
