"""What a cohort has in common: days on which it meets, its start, and ready-made milestones."""

from __future__ import annotations

from datetime import datetime
from uuid import UUID

from sqlalchemy import CheckConstraint, ForeignKey, Index, Select, func, select
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core import clock
from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.words import StaffRole
from portal.models.platform import Cluster
from portal.models.programmes.calls import Cohort
from portal.models.programmes.cohort_words import StartRule
from portal.models.programmes.cohorts import Participation
from portal.models.programmes.words import LEFT_STATES
from portal.models.scheduled import Scheduled


class MilestoneTemplate(Row):
    """A milestone that a programme gives to whole cohorts, due some days after their first day."""

    __tablename__ = "milestone_template"
    __table_args__ = (CheckConstraint("days_after BETWEEN 0 AND 3660", name="days_sensible"),)

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"), index=True)
    title: Mapped[str]
    description: Mapped[str] = mapped_column(default="")
    days_after: Mapped[int]


class StartRequirement(Row):
    """What the companies of a programme owe before they begin. `OTHER` has words of its own."""

    __tablename__ = "start_requirement"
    __table_args__ = (Index(None, "programme_id", "position"),)

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"))
    position: Mapped[int]
    rule: Mapped[StartRule]
    title_en: Mapped[str] = mapped_column(default="")
    title_nb: Mapped[str] = mapped_column(default="")


class StartCheck(Row):
    """That staff ticked what a company owes, or waived it: then with the reason why."""

    __tablename__ = "start_check"
    __table_args__ = (Index(None, "participation_id", "requirement_id", unique=True),)

    participation_id: Mapped[UUID] = mapped_column(ForeignKey("participation.id"))
    requirement_id: Mapped[UUID] = mapped_column(ForeignKey("start_requirement.id"))
    waived_because: Mapped[str] = mapped_column(default="")
    checked_at: Mapped[datetime]
    checked_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))

    requirement: Mapped[StartRequirement] = relationship()


class CohortSession(Scheduled, Row):
    """A time at which a whole cohort meets. Who came is ticked since `attendance_at`.

    `changed_at` is when it last moved, was reworded or cancelled: calendars ask for it.
    """

    __tablename__ = "cohort_session"
    __table_args__ = (
        Index(None, "cohort_id", "starts_at"),
        CheckConstraint("minutes BETWEEN 5 AND 1440", name="minutes_sensible"),
    )

    cohort_id: Mapped[UUID] = mapped_column(ForeignKey("cohort.id"))
    title: Mapped[str]
    text: Mapped[str] = mapped_column(default="")
    place: Mapped[str] = mapped_column(default="")
    changed_at: Mapped[datetime] = mapped_column(default=clock.now)
    cancelled_at: Mapped[datetime | None]
    attendance_at: Mapped[datetime | None]

    cohort: Mapped[Cohort] = relationship()
    attendances: Mapped[list[Attendance]] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[CohortSession]:
        """Select what this person may see: programme staff all, companies their cohorts'.

        One that left early sees those that were held or cancelled by its last day.
        """
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        zone = select(Cluster.zone).scalar_subquery()
        held_on = func.date(func.timezone(zone, cls.starts_at))
        had_begun = Participation.left_on > Participation.joined_on
        was_held = had_begun & (held_on <= Participation.left_on)
        was_cancelled = func.date(func.timezone(zone, cls.cancelled_at)) <= Participation.left_on
        own = Participation.visible_to(actor).where(
            Participation.cohort_id == cls.cohort_id,
            Participation.state.not_in(LEFT_STATES) | was_held | was_cancelled,
        )
        return select(cls).where(own.exists())


class Attendance(Row):
    """Whether a company came to a session of its cohort."""

    __tablename__ = "attendance"
    __table_args__ = (
        Index(None, "session_id", "participation_id", unique=True),
        Index(None, "participation_id"),
    )

    session_id: Mapped[UUID] = mapped_column(ForeignKey("cohort_session.id"))
    participation_id: Mapped[UUID] = mapped_column(ForeignKey("participation.id"))
    came: Mapped[bool]

    participation: Mapped[Participation] = relationship()
