"""Bodies of the cluster, boards among them, and who sits in them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    BindParameter,
    CheckConstraint,
    ColumnElement,
    ForeignKey,
    Index,
    Select,
    exists,
    func,
    or_,
    select,
    text,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.governance.words import BodyJoining, BodyKind, GovernanceAudience, SeatRole
from portal.models.members.organisations import Affiliation, Organisation
from portal.models.members.people import Person
from portal.models.members.words import RequestState, StaffRole
from portal.models.platform import PageRevision

NOT_ENDED = text("ends_at IS NULL")
WAITS = text("awaits_successor")
UNANSWERED = text("state = 'open'")

HOLDER = Person.__table__.alias("holder").c


class Body(Row):
    """A board, an advisory board, a working group, the members' assembly. Dissolved, never removed.

    `size` is how many seats with a vote it has, `term_months` for how long somebody is appointed,
    and `notice_days` how long before a meeting it is called. Strangers read who sits in it where
    `names_public`. Where `rivals` sit together, a seat counts once its person has accepted the
    rules on competition.
    """

    __tablename__ = "body"
    __table_args__ = (
        CheckConstraint("size > 0", name="size_above_zero"),
        CheckConstraint("term_months > 0", name="term_has_length"),
        CheckConstraint("notice_days BETWEEN 0 AND 365", name="notice_sensible"),
        CheckConstraint("quorum_percent BETWEEN 0 AND 100", name="quorum_sensible"),
    )

    slug: Mapped[str] = mapped_column(unique=True)
    kind: Mapped[BodyKind]
    name_en: Mapped[str]
    name_nb: Mapped[str]
    mandate_en: Mapped[str] = mapped_column(default="")
    mandate_nb: Mapped[str] = mapped_column(default="")
    audience: Mapped[GovernanceAudience] = mapped_column(default=GovernanceAudience.MEMBERS)
    names_public: Mapped[bool] = mapped_column(default=False)
    joining: Mapped[BodyJoining] = mapped_column(default=BodyJoining.APPOINTED)
    rivals: Mapped[bool] = mapped_column(default=False)
    size: Mapped[int | None]
    term_months: Mapped[int | None]
    notice_days: Mapped[int] = mapped_column(default=7)
    quorum_percent: Mapped[int] = mapped_column(default=50)
    dissolved_on: Mapped[date | None]

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Body]:
        """Select what this visitor may see: who has a seat their bodies, others by its audience."""
        everybody = cls.audience == GovernanceAudience.EVERYBODY
        if actor is None:
            return select(cls).where(everybody)
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        allowed = [everybody, cls.id.in_(actor.body_ids)]
        if actor.is_staff_of_any or actor.is_of_member:
            allowed.append(cls.audience == GovernanceAudience.MEMBERS)
        return select(cls).where(or_(*allowed))


class BodySeat(Row):
    """What somebody is in a body, from a moment and perhaps to one. Replaced, never edited.

    A seat that is held for an organisation counts only while its person belongs to that one, and
    `awaits_successor` once they left it; `planned_end` is when it would have ended else.
    `rules_id` is which rules on competition they accepted.
    """

    __tablename__ = "body_seat"
    __table_args__ = (
        CheckConstraint("ends_at IS NULL OR ends_at >= starts_at", name="ends_after_start"),
        CheckConstraint("ends_at IS NOT NULL OR NOT awaits_successor", name="waits_once_ended"),
        CheckConstraint(
            "(rules_id IS NULL) = (rules_accepted_at IS NULL)", name="rules_iff_accepted"
        ),
        Index(
            "uq_body_seat_live",
            "body_id",
            "person_id",
            unique=True,
            sqlite_where=NOT_ENDED,
            postgresql_where=NOT_ENDED,
        ),
        Index(None, "person_id", "ends_at"),
        Index(None, "body_id", "ends_at"),
        Index("ix_body_seat_waits", "body_id", sqlite_where=WAITS, postgresql_where=WAITS),
    )

    body_id: Mapped[UUID] = mapped_column(ForeignKey("body.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"), index=True)
    role: Mapped[SeatRole] = mapped_column(default=SeatRole.MEMBER)
    votes: Mapped[bool] = mapped_column(default=True)
    deputy_of_id: Mapped[UUID | None] = mapped_column(ForeignKey("body_seat.id"))
    starts_at: Mapped[datetime]
    ends_at: Mapped[datetime | None]
    appointed_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    ended_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    reason: Mapped[str] = mapped_column(default="")
    awaits_successor: Mapped[bool] = mapped_column(default=False)
    planned_end: Mapped[datetime | None]
    rules_id: Mapped[UUID | None] = mapped_column(ForeignKey("page_revision.id"))
    rules_accepted_at: Mapped[datetime | None]

    body: Mapped[Body] = relationship()
    person: Mapped[Person] = relationship(foreign_keys=person_id)
    organisation: Mapped[Organisation | None] = relationship()
    rules: Mapped[PageRevision | None] = relationship()
    deputy_of: Mapped[BodySeat | None] = relationship(remote_side="BodySeat.id")

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[BodySeat]:
        """Select the seats whose names this visitor may read, and their own."""
        if actor is not None and actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        bodies = Body.visible_to(actor).with_only_columns(Body.id)
        if actor is None:
            return select(cls).where(cls.body_id.in_(bodies.where(Body.names_public)))
        insider = actor.is_staff_of_any or actor.is_of_member or actor.seats
        seen = cls.body_id.in_(bodies if insider else bodies.where(Body.names_public))
        waits_for_own = cls.awaits_successor & cls.organisation_id.in_(actor.represented_ids)
        return select(cls).where(or_(seen, cls.person_id == actor.id, waits_for_own))


def belongs_there(
    *, now: datetime | BindParameter[datetime], joined_by: datetime | None = None
) -> ColumnElement[bool]:
    """Return what is true of a seat whose person belongs to the organisation that it is for.

    With `joined_by` they may have been added to it later than `now`, up to that moment.
    """
    return exists().where(
        HOLDER.id == BodySeat.person_id,  # a merge of accounts moves the role, and not the seat
        Affiliation.person_id == func.coalesce(HOLDER.merged_into_id, HOLDER.id),
        Affiliation.organisation_id == BodySeat.organisation_id,
        Affiliation.starts_at <= (joined_by or now),
        or_(Affiliation.ends_at.is_(None), Affiliation.ends_at > now),
    )


def seat_counts(
    *, now: datetime | BindParameter[datetime], joined_by: datetime | None = None
) -> Sequence[ColumnElement[bool]]:
    """Return what is true of a seat that gives its rights at a moment."""
    among_rivals = exists().where(Body.id == BodySeat.body_id, Body.rivals).correlate(BodySeat)
    accepted = or_(BodySeat.rules_id.is_not(None), ~among_rivals)
    return (*seat_is_held(now=now, joined_by=joined_by), accepted)


def seat_is_held(
    *, now: datetime | BindParameter[datetime], joined_by: datetime | None = None
) -> Sequence[ColumnElement[bool]]:
    """Return what is true of a seat that somebody has at a moment, rules accepted or not."""
    return (
        BodySeat.starts_at <= now,
        or_(BodySeat.ends_at.is_(None), BodySeat.ends_at > now),
        or_(BodySeat.organisation_id.is_(None), belongs_there(now=now, joined_by=joined_by)),
    )


class SeatRequest(Row):
    """Somebody who would like a seat, for an organisation that they belong to."""

    __tablename__ = "seat_request"
    __table_args__ = (
        Index(
            "uq_seat_request_open",
            "body_id",
            "person_id",
            unique=True,
            sqlite_where=UNANSWERED,
            postgresql_where=UNANSWERED,
        ),
        Index(None, "person_id"),
        CheckConstraint("(state = 'open') = (answered_at IS NULL)", name="answered_iff_not_open"),
    )

    body_id: Mapped[UUID] = mapped_column(ForeignKey("body.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), index=True)
    message: Mapped[str] = mapped_column(default="")
    state: Mapped[RequestState] = mapped_column(default=RequestState.OPEN)
    rules_id: Mapped[UUID | None] = mapped_column(ForeignKey("page_revision.id"))
    answered_at: Mapped[datetime | None]
    answered_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    body: Mapped[Body] = relationship()
    person: Mapped[Person] = relationship(foreign_keys=person_id)
    organisation: Mapped[Organisation] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[SeatRequest]:
        """Select what this person asked for, and what is asked of bodies that they look after."""
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        led = [id for id in actor.body_ids if actor.leads(id)]
        return select(cls).where(or_(cls.person_id == actor.id, cls.body_id.in_(led)))
