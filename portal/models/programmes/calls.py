"""Programmes, their cohorts, and the calls with the questions that they ask."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING, Any
from uuid import UUID

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, Select, exists, select, text
from sqlalchemy.orm import Mapped, column_property, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row, append_only
from portal.models.members.people import Person, StaffGrant
from portal.models.members.words import PersonState, StaffRole
from portal.models.programmes.words import (
    CallState,
    CohortState,
    CompanyFact,
    FormState,
    Measure,
    ProgrammeKind,
    QuestionKind,
)

if TYPE_CHECKING:
    from portal.models.programmes.stages import CallStage

DRAFT_FORM = text("state = 'draft'")


class Programme(Row):
    """An incubator or accelerator that the cluster runs year after year.

    `retention_months` is how long it keeps what applications say that led to no place.
    """

    __tablename__ = "programme"
    __table_args__ = (
        CheckConstraint("retention_months BETWEEN 1 AND 120", name="retention_sensible"),
    )

    slug: Mapped[str] = mapped_column(unique=True)
    kind: Mapped[ProgrammeKind]
    name_en: Mapped[str]
    name_nb: Mapped[str]
    summary_en: Mapped[str] = mapped_column(default="")
    summary_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    archived_at: Mapped[datetime | None]
    retention_months: Mapped[int] = mapped_column(default=12)

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Programme]:
        """Select what a visitor may see: staff everything, the public what is not archived."""
        if actor and actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(cls.archived_at.is_(None))


class Cohort(Row):
    """The companies that go through a programme together. Places live here and nowhere else.

    `held` counts open offers and taken places; only `portal.programmes.places` changes it.
    """

    __tablename__ = "cohort"
    __table_args__ = (
        CheckConstraint("held BETWEEN 0 AND capacity", name="held_within_capacity"),
        CheckConstraint("ends_on > starts_on", name="ends_after_start"),
    )

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"), index=True)
    name_en: Mapped[str]
    name_nb: Mapped[str]
    starts_on: Mapped[date]
    ends_on: Mapped[date]
    capacity: Mapped[int]
    held: Mapped[int] = mapped_column(default=0)
    state: Mapped[CohortState] = mapped_column(default=CohortState.PLANNED)
    manager_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))

    #: Whether its manager still runs programmes; nobody is sent to one who does not.
    manager_on_team: Mapped[bool] = column_property(
        exists()
        .where(StaffGrant.person_id == manager_id, StaffGrant.ends_at.is_(None))
        .where(StaffGrant.role.in_((StaffRole.PROGRAMMES, StaffRole.ADMINISTRATOR)))
        .where(Person.id == StaffGrant.person_id, Person.state == PersonState.ACTIVE)
        .correlate_except(StaffGrant, Person)
    )

    programme: Mapped[Programme] = relationship()
    manager: Mapped[Person] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Cohort]:
        """Select what a visitor may see: staff everything, the public what a programme shows."""
        if actor and actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        shown = Programme.visible_to(actor).with_only_columns(Programme.id)
        return select(cls).where(cls.programme_id.in_(shown))


class Agreement(Row):
    """A version of what a company signs when it accepts a place. Written, never changed.

    `support` is what a place brings and what it is worth: the lines of `rules.support`.
    """

    __tablename__ = "agreement"
    __table_args__ = (Index(None, "cohort_id", "number", unique=True),)

    cohort_id: Mapped[UUID] = mapped_column(ForeignKey("cohort.id"))
    number: Mapped[int]
    text_en: Mapped[str]
    text_nb: Mapped[str]
    support: Mapped[list[Any]] = mapped_column(default=list)
    at: Mapped[datetime]
    written_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))


append_only(Agreement.__table__)


class Call(Row):
    """An invitation to apply for places in a cohort.

    Open from `opens_at` (inclusive) to `closes_at` (exclusive), both instants; `zone` is the IANA
    zone that they are shown in. `decision_on` is the day by which applicants are promised an
    answer. `offer_days` is how long an offer stays open.
    """

    __tablename__ = "call"
    __table_args__ = (
        CheckConstraint("closes_at > opens_at", name="closes_after_opening"),
        CheckConstraint(
            "(published_at IS NULL AND state IN ('draft', 'cancelled', 'archived'))"
            " OR (published_at IS NOT NULL AND state <> 'draft')",
            name="published_iff_public",
        ),
        CheckConstraint("offer_days BETWEEN 1 AND 60", name="offer_days_sensible"),
        Index(None, "state", "closes_at"),
        Index(None, "closes_at", "id"),
    )

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"), index=True)
    cohort_id: Mapped[UUID] = mapped_column(ForeignKey("cohort.id"), index=True)
    slug: Mapped[str] = mapped_column(unique=True)
    title_en: Mapped[str]
    title_nb: Mapped[str]
    summary_en: Mapped[str] = mapped_column(default="")
    summary_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    contact_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    opens_at: Mapped[datetime]
    closes_at: Mapped[datetime]
    zone: Mapped[str] = mapped_column(default="Europe/Oslo")
    decision_on: Mapped[date]
    offer_days: Mapped[int] = mapped_column(default=14)
    state: Mapped[CallState] = mapped_column(default=CallState.DRAFT)
    previewed_at: Mapped[datetime | None]
    published_at: Mapped[datetime | None]

    programme: Mapped[Programme] = relationship()
    cohort: Mapped[Cohort] = relationship()
    contact: Mapped[Person] = relationship()
    criteria: Mapped[list[Criterion]] = relationship(
        back_populates="call", order_by="Criterion.position"
    )
    stages: Mapped[list[CallStage]] = relationship(
        back_populates="call", order_by="CallStage.position"
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Call]:
        """Select what a visitor may see: programme staff everything, the public what is out."""
        if actor and actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(cls.published_at.is_not(None))


class Criterion(Row):
    """One term that an applicant has to meet; staff tick it for every application.

    With a `measure`, anybody can check beforehand whether they are within its limits.
    """

    __tablename__ = "criterion"
    __table_args__ = (Index(None, "call_id", "position"),)

    call_id: Mapped[UUID] = mapped_column(ForeignKey("call.id"))
    position: Mapped[int]
    text_en: Mapped[str]
    text_nb: Mapped[str]
    measure: Mapped[Measure | None]
    at_least: Mapped[int | None] = mapped_column(BigInteger)
    at_most: Mapped[int | None] = mapped_column(BigInteger)

    call: Mapped[Call] = relationship(back_populates="criteria")


class FormVersion(Row):
    """The questions of a call as they stand or stood. Once published they never change."""

    __tablename__ = "form_version"
    __table_args__ = (
        Index(None, "call_id", "number", unique=True),
        Index(
            "uq_form_version_draft",
            "call_id",
            unique=True,
            sqlite_where=DRAFT_FORM,
            postgresql_where=DRAFT_FORM,
        ),
        CheckConstraint("(state = 'draft') = (published_at IS NULL)", name="published_iff_frozen"),
    )

    call_id: Mapped[UUID] = mapped_column(ForeignKey("call.id"))
    number: Mapped[int]
    state: Mapped[FormState] = mapped_column(default=FormState.DRAFT)
    published_at: Mapped[datetime | None]

    call: Mapped[Call] = relationship()
    sections: Mapped[list[Section]] = relationship(
        back_populates="form", order_by="Section.position"
    )

    @property
    def questions(self) -> list[Question]:
        """All that is asked, in order."""
        return [question for section in self.sections for question in section.questions]

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[FormVersion]:
        """Select what a visitor may see: programme staff everything, others what was published."""
        if actor and actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(cls.state != FormState.DRAFT)


class Section(Row):
    """A page of questions that belong together."""

    __tablename__ = "section"
    __table_args__ = (Index(None, "form_version_id", "position"),)

    form_version_id: Mapped[UUID] = mapped_column(ForeignKey("form_version.id"))
    position: Mapped[int]
    title_en: Mapped[str]
    title_nb: Mapped[str]

    form: Mapped[FormVersion] = relationship(back_populates="sections")
    questions: Mapped[list[Question]] = relationship(
        back_populates="section", order_by="Question.position"
    )


class Question(Row):
    """One thing that a call asks.

    `key` is stable through all versions of the form: answers are kept under it. `options` is a
    list of {"code", "en", "nb"}: what can be chosen, or the columns of a table. `word_limit`
    belongs to long texts, `unit` to numbers and amounts, where it is the currency. What asks for a
    `fact` about the organisation is answered when an application is begun. Who reads in a blind
    stage sees the answers to what is `for_blind_reviewers`. With a condition it is asked only of
    those who answered the question `condition_key` with the option `condition_code`.
    """

    __tablename__ = "question"
    __table_args__ = (
        Index(None, "form_version_id", "key", unique=True),
        Index(None, "section_id", "position"),
        CheckConstraint(
            "(kind IN ('single', 'multiple', 'rows')) OR options_count = 0",
            name="options_for_choices",
        ),
        CheckConstraint("(condition_key = '') = (condition_code = '')", name="whole_condition"),
    )

    form_version_id: Mapped[UUID] = mapped_column(ForeignKey("form_version.id"))
    section_id: Mapped[UUID] = mapped_column(ForeignKey("section.id"))
    position: Mapped[int]
    key: Mapped[str]
    kind: Mapped[QuestionKind]
    label_en: Mapped[str]
    label_nb: Mapped[str]
    help_en: Mapped[str] = mapped_column(default="")
    help_nb: Mapped[str] = mapped_column(default="")
    required: Mapped[bool] = mapped_column(default=True)
    word_limit: Mapped[int | None]
    unit: Mapped[str] = mapped_column(default="")
    for_blind_reviewers: Mapped[bool] = mapped_column(default=False)
    options: Mapped[list[Any]] = mapped_column(default=list)
    options_count: Mapped[int] = mapped_column(default=0)
    fact: Mapped[CompanyFact | None]
    condition_key: Mapped[str] = mapped_column(default="")
    condition_code: Mapped[str] = mapped_column(default="")

    section: Mapped[Section] = relationship(back_populates="questions")
