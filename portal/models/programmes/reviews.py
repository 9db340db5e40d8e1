"""Who reads the applications of a stage, what keeps them from it, and how they score."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    Column,
    ForeignKey,
    Index,
    Select,
    Table,
    select,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Base, Row, append_only_but_emptied
from portal.models.members.organisations import Organisation, Tag
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.programmes.applications import Application, ApplicationRevision
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.models.programmes.review_words import ReviewerState, ReviewState
from portal.models.programmes.stages import CallStage, RubricCriterion

reviewer_tag = Table(
    "reviewer_tag",
    Base.metadata,
    Column("reviewer_id", ForeignKey("reviewer.id"), primary_key=True),
    Column("tag_id", ForeignKey("tag.id"), primary_key=True, index=True),
)


class Reviewer(Row):
    """Somebody who reads in a stage: up to `capacity` applications, of trades that they know."""

    __tablename__ = "reviewer"
    __table_args__ = (
        Index(None, "stage_id", "person_id", unique=True),
        CheckConstraint("capacity BETWEEN 0 AND 500", name="capacity_sensible"),
        CheckConstraint(
            "state <> 'ready' OR confidential_since IS NOT NULL", name="ready_is_confidential"
        ),
    )

    stage_id: Mapped[UUID] = mapped_column(ForeignKey("call_stage.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    state: Mapped[ReviewerState] = mapped_column(default=ReviewerState.INVITED)
    capacity: Mapped[int] = mapped_column(default=0)
    invited_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    answered_at: Mapped[datetime | None]
    confidential_since: Mapped[datetime | None]

    stage: Mapped[CallStage] = relationship()
    person: Mapped[Person] = relationship(foreign_keys=person_id)
    trades: Mapped[list[Tag]] = relationship(secondary=reviewer_tag)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Reviewer]:
        """Select what this person may see: programme staff all, reviewers themselves."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(cls.person_id == actor.id)


class ReviewerTie(Row):
    """An organisation to which a reviewer has ties, named before it is known who applied."""

    __tablename__ = "reviewer_tie"

    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    name: Mapped[str]
    organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"), index=True)

    organisation: Mapped[Organisation | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[ReviewerTie]:
        """Select what this person may see: what they named themselves."""
        return select(cls).where(cls.person_id == actor.id)


class Review(Row):
    """What a reviewer thinks of an application, in one stage.

    `revision` is what was read. `score` is worked out from the scores when it is handed in: 0 to
    100, or nothing where too little was answered. Staff read `note`; `feedback` is meant for the
    applicant, once staff release it. Nobody reads before they are `independent_since` some
    time: they said so, or staff did.
    """

    __tablename__ = "review"
    __table_args__ = (
        Index(None, "reviewer_id", "application_id", unique=True),
        Index(None, "application_id", "stage_id"),
        Index(None, "stage_id", "state"),
        CheckConstraint("state <> 'submitted' OR submitted_at IS NOT NULL", name="submitted_when"),
    )

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    stage_id: Mapped[UUID] = mapped_column(ForeignKey("call_stage.id"))
    reviewer_id: Mapped[UUID] = mapped_column(ForeignKey("reviewer.id"))
    revision_id: Mapped[UUID] = mapped_column(ForeignKey("application_revision.id"))
    state: Mapped[ReviewState] = mapped_column(default=ReviewState.ASSIGNED)
    assigned_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    independent_since: Mapped[datetime | None]
    submitted_at: Mapped[datetime | None]
    score: Mapped[float | None]
    note: Mapped[str] = mapped_column(default="")
    feedback: Mapped[str] = mapped_column(default="")
    void_reason: Mapped[str] = mapped_column(default="")

    application: Mapped[Application] = relationship()
    stage: Mapped[CallStage] = relationship()
    reviewer: Mapped[Reviewer] = relationship()
    revision: Mapped[ApplicationRevision] = relationship()
    scores: Mapped[list[ReviewScore]] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Review]:
        """Select what this person may see: reviewers their own, programme staff all.

        But for staff of the applicant's company, who see what the applicant sees.
        """
        if actor.works_on(StaffRole.PROGRAMMES):
            rows = select(cls).join(cls.application)
            outside = actor.is_outside(Application.organisation_id)
            return rows.where(
                outside, cls.application_id.not_in(select_conflicted_applications(actor))
            )
        own = cls.reviewer_id.in_(select(Reviewer.id).where(actor.is_proven_as(Reviewer.person_id)))
        return select(cls).where(own, cls.state != ReviewState.VOID)


class ReviewScore(Row):
    """What a reviewer gives for one criterion, as it stands. No `value` is no answer, never 0."""

    __tablename__ = "review_score"
    __table_args__ = (
        Index(None, "review_id", "criterion_id", unique=True),
        CheckConstraint("value BETWEEN 1 AND 5", name="on_the_scale"),
    )

    review_id: Mapped[UUID] = mapped_column(ForeignKey("review.id"))
    criterion_id: Mapped[UUID] = mapped_column(ForeignKey("rubric_criterion.id"))
    value: Mapped[int | None]
    cannot_judge: Mapped[bool] = mapped_column(default=False)
    comment: Mapped[str] = mapped_column(default="")

    criterion: Mapped[RubricCriterion] = relationship()


class SubmittedReview(Row):
    """A review as it was handed in, each time. Written, never changed.

    Its scores with their comments are emptied when the application is. A comment is `shared` whose
    reviewer was told that the applicant reads it.
    """

    __tablename__ = "submitted_review"

    review_id: Mapped[UUID] = mapped_column(ForeignKey("review.id"), index=True)
    submitted_at: Mapped[datetime]
    score: Mapped[float | None]
    scores: Mapped[dict[str, Any]]


append_only_but_emptied(
    SubmittedReview.__table__,
    "scores",
    where="EXISTS (SELECT 1 FROM review JOIN application ON application.id = review.application_id"
    " WHERE review.id = OLD.review_id AND application.cleared_at IS NOT NULL)",
    function="portal_refuse_all_but_cleared_scores",
)


class StageResult(Row):
    """How an application stands in a stage: what lists are ranked by.

    `score` is what a panel agreed on, else the mean of the reviews that count; `spread` is how far
    those lie apart.
    """

    __tablename__ = "stage_result"
    __table_args__ = (
        Index(None, "application_id", "stage_id", unique=True),
        Index("ix_stage_result_ranked", "stage_id", "score", "application_id"),
        CheckConstraint("agreed IS NULL OR agreed BETWEEN 0 AND 100", name="agreed_on_the_scale"),
    )

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    stage_id: Mapped[UUID] = mapped_column(ForeignKey("call_stage.id"))
    score: Mapped[float | None]
    mean: Mapped[float | None]
    reviews: Mapped[int] = mapped_column(default=0)
    spread: Mapped[float | None]
    agreed: Mapped[float | None]
    agreed_reason: Mapped[str] = mapped_column(default="")
    agreed_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    application: Mapped[Application] = relationship()
    stage: Mapped[CallStage] = relationship()
