"""The times at which applicants can be talked with."""

from __future__ import annotations

from uuid import UUID

from sqlalchemy import CheckConstraint, ForeignKey, Index, Select, select
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.words import StaffRole
from portal.models.programmes.applications import Application
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.models.programmes.stages import CallStage
from portal.models.scheduled import Scheduled


class InterviewTime(Scheduled, Row):
    """A time for a talk, free until an applicant of its stage takes it."""

    __tablename__ = "interview_time"
    __table_args__ = (
        Index(None, "stage_id", "starts_at"),
        Index("uq_interview_time_in_stage", "application_id", "stage_id", unique=True),
        CheckConstraint("minutes BETWEEN 5 AND 480", name="minutes_sensible"),
    )

    stage_id: Mapped[UUID] = mapped_column(ForeignKey("call_stage.id"))
    place: Mapped[str] = mapped_column(default="")
    application_id: Mapped[UUID | None] = mapped_column(ForeignKey("application.id"))

    stage: Mapped[CallStage] = relationship()
    application: Mapped[Application | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[InterviewTime]:
        """Select what this person may see: programme staff all, applicants their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            free = cls.application_id.is_(None)
            return select(cls).where(
                free | cls.application_id.not_in(select_conflicted_applications(actor))
            )
        own = select(Application.id).where(Application.organisation_id.in_(actor.organisation_ids))
        return select(cls).where(cls.application_id.in_(own))
