"""An assessment of the cluster: how it gets ready, what experts read, what came of it."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import CheckConstraint, ForeignKey, Index, Select, false, select, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row, never_changed
from portal.models.excellence.indicators import Indicator, IndicatorSet
from portal.models.excellence.words import AssessmentState
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.platform import StoredFile

PREPARING = text("state = 'preparing'")
OPEN = text("done_at IS NULL")


class Assessment(Row):
    """One round towards the label, with the set that it is scored with.

    Its evidence is frozen weeks before the visit; two experts see that and nothing else until
    `visit_ends_at`. The archive of it, `pack_file`, is made by the worker, of which `progress` says
    how many documents it has. A certificate can be renewed until `renewable_to`. `reason` says why
    it was given up.

    One that was passed before the portal has only its certificate and recommendations. It counts as
    created on the certificate's first day, which gives it its place among the others.
    """

    __tablename__ = "assessment"
    __table_args__ = (
        CheckConstraint(
            "state = 'given_up' OR (state = 'preparing') = (frozen_at IS NULL)"
            " OR (state = 'passed' AND points IS NULL AND certificate_to IS NOT NULL)",
            name="frozen_iff_handed_over",
        ),
        CheckConstraint("(state = 'given_up') = (reason <> '')", name="given_up_with_reason"),
        CheckConstraint("frozen_at IS NULL OR visit_ends_at IS NOT NULL", name="frozen_for_visit"),
        CheckConstraint("visit_ends_at > visit_starts_at", name="visit_lasts"),
        CheckConstraint(
            "certificate_to IS NULL OR certificate_to > certificate_from", name="certificate_lasts"
        ),
        Index(
            "uq_assessment_preparing",
            "state",
            unique=True,
            sqlite_where=PREPARING,
            postgresql_where=PREPARING,
        ),
    )

    set_id: Mapped[UUID] = mapped_column(ForeignKey("indicator_set.id"), index=True)
    state: Mapped[AssessmentState] = mapped_column(default=AssessmentState.PREPARING)
    visit_starts_at: Mapped[datetime | None]
    visit_ends_at: Mapped[datetime | None]
    frozen_at: Mapped[datetime | None]
    pack_id: Mapped[UUID | None] = mapped_column(ForeignKey("stored_file.id"))
    progress: Mapped[int] = mapped_column(default=0)
    points: Mapped[int | None]
    report_note: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    certificate_name: Mapped[str] = mapped_column(default="")
    certificate_from: Mapped[date | None]
    certificate_to: Mapped[date | None]
    renewable_to: Mapped[date | None]
    certificate_id: Mapped[UUID | None] = mapped_column(ForeignKey("stored_file.id"))
    on_home: Mapped[bool] = mapped_column(default=False)
    on_about: Mapped[bool] = mapped_column(default=False)

    indicator_set: Mapped[IndicatorSet] = relationship()
    pack_file: Mapped[StoredFile | None] = relationship(foreign_keys=pack_id)
    certificate: Mapped[StoredFile | None] = relationship(foreign_keys=certificate_id)

    @property
    def predates_portal(self) -> bool:
        """Whether it was passed without evidence or points in the portal."""
        return self.state is AssessmentState.PASSED and self.frozen_at is None

    def state_at(self, *, now: datetime) -> AssessmentState:
        """Return how far it is: once the visit is over, it waits for the report."""
        over = self.visit_ends_at is not None and self.visit_ends_at <= now
        waits = self.state is AssessmentState.FROZEN and over
        return AssessmentState.VISITED if waits else self.state

    @classmethod
    def visible_to(cls, actor: Actor, *, now: datetime) -> Select[Assessment]:
        """Select what somebody may see: the office all, experts theirs until the visit ends."""
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        if not actor.expert:
            return select(cls).where(false())
        own = select(AssessmentExpert.assessment_id).where(
            AssessmentExpert.person_id == actor.id, AssessmentExpert.ended_at.is_(None)
        )
        frozen = cls.state == AssessmentState.FROZEN
        return select(cls).where(frozen, cls.visit_ends_at > now, cls.id.in_(own))


class AssessmentPack(Row):
    """The evidence as it was when it was frozen: values, lists, documents. Never changed."""

    __tablename__ = "assessment_pack"

    assessment_id: Mapped[UUID] = mapped_column(ForeignKey("assessment.id"), unique=True)
    content: Mapped[dict[str, Any]]

    assessment: Mapped[Assessment] = relationship()


never_changed(AssessmentPack.__table__)


class AssessmentScore(Row):
    """What we say of one indicator, and what the report says of it in the end."""

    __tablename__ = "assessment_score"
    __table_args__ = (Index(None, "assessment_id", "indicator_id", unique=True),)

    assessment_id: Mapped[UUID] = mapped_column(ForeignKey("assessment.id"))
    indicator_id: Mapped[UUID] = mapped_column(ForeignKey("indicator.id"), index=True)
    own_points: Mapped[int | None]
    own_note: Mapped[str] = mapped_column(default="")
    final_points: Mapped[int | None]
    minimum_missed: Mapped[bool] = mapped_column(default=False)

    assessment: Mapped[Assessment] = relationship()
    indicator: Mapped[Indicator] = relationship()


class AssessmentDocument(Row):
    """A document that shows what we say of an indicator."""

    __tablename__ = "assessment_document"
    __table_args__ = (Index(None, "assessment_id", "indicator_id"),)

    assessment_id: Mapped[UUID] = mapped_column(ForeignKey("assessment.id"))
    indicator_id: Mapped[UUID] = mapped_column(ForeignKey("indicator.id"), index=True)
    title: Mapped[str]
    file_id: Mapped[UUID] = mapped_column(ForeignKey("stored_file.id"), index=True)

    assessment: Mapped[Assessment] = relationship()
    indicator: Mapped[Indicator] = relationship()
    file: Mapped[StoredFile] = relationship()


class AssessmentTask(Row):
    """Who does what by when: to get ready, or because the report `recommended` it."""

    __tablename__ = "assessment_task"
    __table_args__ = (
        Index(
            "ix_assessment_task_open",
            "owner_id",
            "due_on",
            sqlite_where=OPEN,
            postgresql_where=OPEN,
        ),
        Index(None, "assessment_id", "due_on"),
    )

    assessment_id: Mapped[UUID] = mapped_column(ForeignKey("assessment.id"))
    indicator_id: Mapped[UUID | None] = mapped_column(ForeignKey("indicator.id"), index=True)
    title: Mapped[str]
    owner_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    due_on: Mapped[date]
    recommended: Mapped[bool] = mapped_column(default=False)
    done_at: Mapped[datetime | None]
    note: Mapped[str] = mapped_column(default="")

    assessment: Mapped[Assessment] = relationship()
    indicator: Mapped[Indicator | None] = relationship()
    owner: Mapped[Person] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[AssessmentTask]:
        """Select what somebody may see: the office all, other staff their own."""
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        own = cls.owner_id == actor.id if actor.is_staff_of_any else false()
        return select(cls).where(own)


class AssessmentExpert(Row):
    """Somebody who assesses the cluster, without any role here. Whose part `ended` sees nothing."""

    __tablename__ = "assessment_expert"
    __table_args__ = (Index(None, "assessment_id", "person_id", unique=True),)

    assessment_id: Mapped[UUID] = mapped_column(ForeignKey("assessment.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    ended_at: Mapped[datetime | None]

    assessment: Mapped[Assessment] = relationship()
    person: Mapped[Person] = relationship()


class ExpertScore(Row):
    """What one expert thinks of one indicator. Nobody else reads it before the visit is over."""

    __tablename__ = "expert_score"
    __table_args__ = (Index(None, "expert_id", "indicator_id", unique=True),)

    expert_id: Mapped[UUID] = mapped_column(ForeignKey("assessment_expert.id"))
    indicator_id: Mapped[UUID] = mapped_column(ForeignKey("indicator.id"), index=True)
    points: Mapped[int | None]
    comment: Mapped[str] = mapped_column(default="")

    expert: Mapped[AssessmentExpert] = relationship()
    indicator: Mapped[Indicator] = relationship()


class ExpertQuestion(Row):
    """What an expert asks about an indicator, and what the office answers. Both experts read it."""

    __tablename__ = "expert_question"
    __table_args__ = (
        CheckConstraint("(answered_at IS NULL) = (answer = '')", name="answered_in_words"),
    )

    expert_id: Mapped[UUID] = mapped_column(ForeignKey("assessment_expert.id"), index=True)
    indicator_id: Mapped[UUID] = mapped_column(ForeignKey("indicator.id"), index=True)
    question: Mapped[str]
    answer: Mapped[str] = mapped_column(default="")
    answered_at: Mapped[datetime | None]
    answered_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    expert: Mapped[AssessmentExpert] = relationship()
    indicator: Mapped[Indicator] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor, *, now: datetime) -> Select[ExpertQuestion]:
        """Select the questions about assessments that somebody may see."""
        seen = Assessment.visible_to(actor, now=now).with_only_columns(Assessment.id)
        return select(cls).join(cls.expert).where(AssessmentExpert.assessment_id.in_(seen))
