"""Who takes part in a cohort, and the milestones they work towards."""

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
    case,
    exists,
    select,
    text,
)
from sqlalchemy.orm import Mapped, aliased, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row, WithReason
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.platform import AuditEvent
from portal.models.programmes.applications import Application
from portal.models.programmes.calls import Agreement, Cohort, Programme
from portal.models.programmes.words import MilestoneState, ParticipationState

#: Places whose agreement waits for the company's signature: few of many.
UNSIGNED = text("agreement_id IS NOT NULL AND signed_at IS NULL AND left_on IS NULL")


class Participation(WithReason, Row):
    """One company in one cohort. One that staff took in has a `reason` that says how it came.

    Who accepted an offer signed it there; whom staff took in signs `agreement` here. What a company
    that left early did not use of its aid is looked at until `aid_settled_at`. `desk_months` is how
    long it has had a desk, where staff noted that.
    `next_programme` is where it goes on afterwards, which is a next step and no result.
    """

    __tablename__ = "participation"
    __table_args__ = (
        Index(None, "cohort_id", "organisation_id", unique=True),
        Index(None, "organisation_id"),
        Index(
            "ix_participation_unsigned",
            "agreement_id",
            sqlite_where=UNSIGNED,
            postgresql_where=UNSIGNED,
        ),
        CheckConstraint(
            "(state IN ('graduated', 'finished', 'left_early', 'terminated'))"
            " = (left_on IS NOT NULL)",
            name="left_iff_over",
        ),
    )

    cohort_id: Mapped[UUID] = mapped_column(ForeignKey("cohort.id"))
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    application_id: Mapped[UUID | None] = mapped_column(ForeignKey("application.id"), index=True)
    state: Mapped[ParticipationState] = mapped_column(default=ParticipationState.ONBOARDING)
    joined_on: Mapped[date]
    left_on: Mapped[date | None]
    reason: Mapped[str] = mapped_column(default="")
    responsible_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    agreement_id: Mapped[UUID | None] = mapped_column(ForeignKey("agreement.id"))
    signed_at: Mapped[datetime | None]
    signed_name: Mapped[str] = mapped_column(default="")
    signed_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    aid_settled_at: Mapped[datetime | None]
    desk_months: Mapped[int | None]
    next_programme_id: Mapped[UUID | None] = mapped_column(ForeignKey("programme.id"))

    cohort: Mapped[Cohort] = relationship()
    organisation: Mapped[Organisation] = relationship()
    application: Mapped[Application | None] = relationship(back_populates="participation")
    responsible: Mapped[Person | None] = relationship(foreign_keys=responsible_id)
    agreement: Mapped[Agreement | None] = relationship()
    next_programme: Mapped[Programme | None] = relationship()
    milestones: Mapped[list[Milestone]] = relationship(
        back_populates="participation", order_by="(Milestone.due_on, Milestone.id)"
    )

    @property
    def is_present(self) -> bool:
        """Whether the company takes part still."""
        return self.left_on is None

    @property
    def first_on(self) -> date:
        """When the company begins: with a place from before, on the first day of its cohort."""
        return max(self.joined_on, self.cohort.starts_on)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Participation]:
        """Select what this person may see: programme staff all, companies their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(cls.organisation_id.in_(actor.organisation_ids))


def never_began() -> ColumnElement[bool]:
    """Return what is true of a company that left before it began: its last move says so."""
    later = aliased(AuditEvent)
    moved_since = exists().where(
        later.subject_type == AuditEvent.subject_type,
        later.subject_id == AuditEvent.subject_id,
        later.after.is_not(None),
        later.seq > AuditEvent.seq,
    )
    return exists().where(
        AuditEvent.subject_type == Participation.__tablename__,
        AuditEvent.subject_id == Participation.id,
        AuditEvent.before == ParticipationState.ONBOARDING.value,
        AuditEvent.after == Participation.state,
        Participation.left_on.is_not(None),
        ~moved_since,
    )


def has_begun() -> Sequence[ColumnElement[bool]]:
    """Select places whose companies began; of one that left, the audit knows whether it had."""
    return Participation.state != ParticipationState.ONBOARDING, ~never_began()


def first_day_in_cohort() -> ColumnElement[date]:
    """Select when a company begins: with a place from before, on the first day of its cohort."""
    return case(
        (Participation.joined_on < Cohort.starts_on, Cohort.starts_on),
        else_=Participation.joined_on,
    )


class Milestone(WithReason, Row):
    """Something a company means to reach by a day. `original_due_on` stays when the day moves."""

    __tablename__ = "milestone"
    __table_args__ = (
        Index(None, "participation_id", "due_on"),
        Index(None, "state", "due_on"),
        Index(None, "template_id"),
        CheckConstraint(
            "(state IN ('achieved')) = (assessed_at IS NOT NULL)", name="assessed_iff_achieved"
        ),
    )

    participation_id: Mapped[UUID] = mapped_column(ForeignKey("participation.id"))
    title: Mapped[str]
    description: Mapped[str] = mapped_column(default="")
    owner_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    template_id: Mapped[UUID | None] = mapped_column(
        ForeignKey("milestone_template.id", ondelete="SET NULL")
    )
    original_due_on: Mapped[date]
    due_on: Mapped[date]
    state: Mapped[MilestoneState] = mapped_column(default=MilestoneState.PLANNED)
    evidence: Mapped[str] = mapped_column(default="")
    note: Mapped[str] = mapped_column(default="")
    submitted_at: Mapped[datetime | None]
    assessed_at: Mapped[datetime | None]
    assessed_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    participation: Mapped[Participation] = relationship(back_populates="milestones")
    owner: Mapped[Person | None] = relationship(foreign_keys=owner_id)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Milestone]:
        """Select what this person may see: programme staff all, companies their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        own = Participation.organisation_id.in_(actor.organisation_ids)
        return select(cls).join(Participation).where(own)
