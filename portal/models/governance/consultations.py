"""Consultations: what members and bodies are asked, what they answered, what became of it."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import (
    JSON,
    CheckConstraint,
    Column,
    ColumnElement,
    ForeignKey,
    Index,
    Select,
    Table,
    and_,
    extract,
    func,
    or_,
    select,
    text,
    true,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core import clock
from portal.models.actor import Actor
from portal.models.base import Base, Row, WithReason
from portal.models.governance.bodies import Body, BodySeat, seat_is_held
from portal.models.governance.strategies import StrategyAction, StrategyAim
from portal.models.governance.strategy_words import (
    ConsultationQuestionKind,
    ConsultationState,
    ThoughtOutcome,
)
from portal.models.governance.words import GovernanceAudience
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole

IN_WORDS = text("text <> ''")

consultation_body = Table(
    "consultation_body",
    Base.metadata,
    Column("consultation_id", ForeignKey("consultation.id"), primary_key=True),
    Column("body_id", ForeignKey("body.id"), primary_key=True, index=True),
)


class Consultation(Row):
    """Questions to members, to bodies, or to both, from a day to another, that day included.

    Its `audience` reads what came in, and what became of it; BODY is those who were asked.
    Once it is closed, the counts of who was asked and who answered are stored, and `tallies`: by
    the id of each question, how often each number was chosen.
    """

    __tablename__ = "consultation"
    __table_args__ = (
        CheckConstraint("closes_on >= opens_on", name="closes_after_opening"),
        Index(None, "state", "closes_on"),
        Index("ix_consultation_closes_on", "closes_on", "id"),
    )

    title_en: Mapped[str] = mapped_column(default="")
    title_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    audience: Mapped[GovernanceAudience] = mapped_column(default=GovernanceAudience.MEMBERS)
    asks_members: Mapped[bool] = mapped_column(default=True)
    opens_on: Mapped[date]
    closes_on: Mapped[date]
    state: Mapped[ConsultationState] = mapped_column(default=ConsultationState.DRAFT)
    asked_count: Mapped[int | None]
    answered_count: Mapped[int | None]
    tallies: Mapped[dict[str, Any]] = mapped_column(JSON, default=dict)

    bodies: Mapped[list[Body]] = relationship(secondary=consultation_body, order_by=Body.name_en)
    questions: Mapped[list[ConsultationQuestion]] = relationship(
        back_populates="consultation",
        order_by="ConsultationQuestion.position, ConsultationQuestion.id",
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Consultation]:
        """Select what this visitor may read: whoever is asked, and its audience."""
        if actor and actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        allowed = [cls.audience == GovernanceAudience.EVERYBODY]
        if actor:
            answered_ids = select(ConsultationResponse.consultation_id).where(is_own(actor))
            allowed.append(cls.id.in_(answered_ids))
            if actor.is_staff_of_any or actor.is_of_member or actor.seats:
                allowed.append(cls.audience == GovernanceAudience.MEMBERS)
        return select(cls).where(cls.state != ConsultationState.DRAFT, or_(*allowed))


class ConsultationQuestion(Row):
    """One thing that is asked. Its options are texts in both languages, numbered from 1.

    `satisfaction` marks the rating that tells how satisfied members are with the cluster that year.
    """

    __tablename__ = "consultation_question"
    __table_args__ = (
        Index("ix_consultation_question_position", "consultation_id", "position"),
        CheckConstraint("kind = 'rating' OR NOT satisfaction", name="satisfaction_is_rated"),
    )

    consultation_id: Mapped[UUID] = mapped_column(ForeignKey("consultation.id"))
    position: Mapped[int]
    kind: Mapped[ConsultationQuestionKind]
    label_en: Mapped[str] = mapped_column(default="")
    label_nb: Mapped[str] = mapped_column(default="")
    options: Mapped[list[Any]] = mapped_column(default=list)
    required: Mapped[bool] = mapped_column(default=False)
    satisfaction: Mapped[bool] = mapped_column(default=False)

    consultation: Mapped[Consultation] = relationship(back_populates="questions")

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[ConsultationQuestion]:
        """Select the questions of consultations that this visitor may read."""
        read = Consultation.visible_to(actor).with_only_columns(Consultation.id)
        return select(cls).where(cls.consultation_id.in_(read))


class ConsultationResponse(Row):
    """One voice: that of an organisation, or of somebody who sits in a body in person.

    It is there from the moment in which they are asked, so that no organisation has two. Without
    `sent_at` nobody counts its answers. `named` says that texts may be shown by name.
    """

    __tablename__ = "consultation_response"
    __table_args__ = (
        CheckConstraint(
            "(organisation_id IS NULL) <> (person_id IS NULL)", name="of_one_organisation_or_person"
        ),
        Index(
            "uq_consultation_response_organisation",
            "consultation_id",
            "organisation_id",
            unique=True,
        ),
        Index("uq_consultation_response_person", "consultation_id", "person_id", unique=True),
    )

    consultation_id: Mapped[UUID] = mapped_column(ForeignKey("consultation.id"))
    organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"), index=True)
    person_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"), index=True)
    author_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"), index=True)
    named: Mapped[bool] = mapped_column(default=False)
    saved_at: Mapped[datetime | None]
    sent_at: Mapped[datetime | None]
    invited_at: Mapped[datetime | None]
    reminded_at: Mapped[datetime | None]
    told_at: Mapped[datetime | None]

    consultation: Mapped[Consultation] = relationship()
    organisation: Mapped[Organisation | None] = relationship()
    person: Mapped[Person | None] = relationship(foreign_keys=person_id)
    author: Mapped[Person | None] = relationship(foreign_keys=author_id)
    answers: Mapped[list[ConsultationAnswer]] = relationship(back_populates="response")

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[ConsultationResponse]:
        """Select the voices that this person has, for themselves or with colleagues."""
        return select(cls).where(is_own(actor))


def keeps_seat(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of a voice whose organisation holds or refills a seat that is asked."""
    seated = (
        select(BodySeat.id)
        .join(consultation_body, consultation_body.c.body_id == BodySeat.body_id)
        .where(consultation_body.c.consultation_id == ConsultationResponse.consultation_id)
        .where(BodySeat.organisation_id == ConsultationResponse.organisation_id)
        .where(BodySeat.awaits_successor | and_(*seat_is_held(now=now)))
        .correlate(ConsultationResponse)
    )
    return seated.exists()


def is_own(actor: Actor) -> ColumnElement[bool]:
    """Return what is true of a voice that somebody has; an unused one ends with its source."""
    asks_their_body = select(consultation_body.c.consultation_id).where(
        consultation_body.c.body_id.in_(actor.body_ids)
    )
    lasts = or_(
        ConsultationResponse.sent_at.is_not(None),
        ConsultationResponse.consultation_id.in_(asks_their_body),
    )
    is_asked = or_(
        ConsultationResponse.sent_at.is_not(None),
        ConsultationResponse.consultation.has(Consultation.asks_members)
        & ConsultationResponse.organisation_id.in_(actor.member_ids),
        keeps_seat(now=clock.now()),
    )
    return or_(
        and_(ConsultationResponse.organisation_id.in_(actor.organisation_ids), is_asked),
        and_(actor.is_proven_as(ConsultationResponse.person_id), lasts),
    )


class ConsultationAnswer(WithReason, Row):
    """The answer to one question: a `number` (of an option, or from 1 to 5) or a text.

    A text is a thought. The cluster says what became of it and why, and which aim or action of the
    strategy it went into; `struck_at` is when that was removed from its draft.
    """

    __tablename__ = "consultation_answer"
    __table_args__ = (
        Index("uq_consultation_answer_question", "response_id", "question_id", unique=True),
        Index("ix_consultation_answer_question", "question_id", "id"),
        Index("ix_consultation_answer_aim", "aim_id", "question_id"),
        Index("ix_consultation_answer_action", "action_id", "question_id", "id"),
        # Without it, PostgreSQL looks for the first thoughts among all ratings and choices.
        Index("ix_consultation_answer_thought", "id", sqlite_where=IN_WORDS,
              postgresql_where=IN_WORDS),
        CheckConstraint("aim_id IS NULL OR action_id IS NULL", name="went_into_one"),
    )  # fmt: skip

    response_id: Mapped[UUID] = mapped_column(ForeignKey("consultation_response.id"))
    question_id: Mapped[UUID] = mapped_column(ForeignKey("consultation_question.id"))
    number: Mapped[int | None]
    text: Mapped[str] = mapped_column(default="")
    outcome: Mapped[ThoughtOutcome | None]
    aim_id: Mapped[UUID | None] = mapped_column(ForeignKey("strategy_aim.id"))
    action_id: Mapped[UUID | None] = mapped_column(ForeignKey("strategy_action.id"))
    struck_at: Mapped[datetime | None]

    response: Mapped[ConsultationResponse] = relationship(back_populates="answers")
    question: Mapped[ConsultationQuestion] = relationship()
    aim: Mapped[StrategyAim | None] = relationship()
    action: Mapped[StrategyAction | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[ConsultationAnswer]:
        """Select the sent thoughts that this visitor may read: others' once they are answered."""
        readable = Consultation.visible_to(actor)
        staff = actor is not None and actor.works_on(StaffRole.MEMBERSHIP)
        if not staff:
            readable = readable.where(Consultation.state == ConsultationState.ANSWERED)
        of_read = ConsultationResponse.consultation_id.in_(
            readable.with_only_columns(Consultation.id)
        )
        mine = or_(of_read, is_own(actor)) if actor else of_read
        sent = cls.response.has(and_(ConsultationResponse.sent_at.is_not(None), mine))
        return select(cls).where(cls.text != "", sent)

    @classmethod
    def shows_outcome(cls, actor: Actor | None) -> ColumnElement[bool]:
        """Return what is true where this visitor may read what became of a thought."""
        if actor and actor.works_on(StaffRole.MEMBERSHIP):
            return true()
        answered = select(Consultation.id).where(Consultation.state == ConsultationState.ANSWERED)
        return cls.question.has(ConsultationQuestion.consultation_id.in_(answered))


def satisfaction_of_members(today: date) -> Select[int, int, int, float | None, date]:
    """Select how satisfied members were in each year whose consultation is over.

    The columns are the `year`, how many members were `asked`, how many `answered` the question,
    the `mean` of their ratings, from 1 to 5, and when the last consultation `closed_on`.
    """
    year = extract("year", Consultation.closes_on).label("year")
    rating = and_(
        ConsultationAnswer.response_id == ConsultationResponse.id,
        ConsultationAnswer.question_id == ConsultationQuestion.id,
        ConsultationAnswer.number.is_not(None),
        ConsultationResponse.sent_at.is_not(None),
    )
    return (
        select(
            year,
            func.count(ConsultationResponse.id).label("asked"),
            func.count(ConsultationAnswer.id).label("answered"),
            func.avg(ConsultationAnswer.number).label("mean"),
            func.max(Consultation.closes_on).label("closed_on"),
        )
        .select_from(ConsultationQuestion)
        .join(Consultation, Consultation.id == ConsultationQuestion.consultation_id)
        .join(ConsultationResponse, ConsultationResponse.consultation_id == Consultation.id)
        .outerjoin(ConsultationAnswer, rating)
        .where(
            ConsultationQuestion.satisfaction.is_(True),
            ConsultationResponse.organisation_id.is_not(None),
            Consultation.state != ConsultationState.DRAFT,
            Consultation.closes_on < today,
        )
        .group_by(year)
        .order_by(year)
    )
