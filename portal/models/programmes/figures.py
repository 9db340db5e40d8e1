"""Figures of companies: the dictionary, when a programme asks for which, and what was answered."""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    Column,
    ColumnElement,
    ForeignKey,
    Index,
    Select,
    Table,
    and_,
    select,
    text,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Base, Row
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.programmes.applications import Application
from portal.models.programmes.calls import Programme
from portal.models.programmes.cohort_words import (
    CompanyFate,
    FigureMoment,
    FigurePeriod,
    FigureRequestState,
    FigureRhythm,
    FigureSource,
    FigureTotal,
    FigureUnit,
)
from portal.models.programmes.cohorts import Participation

UNANSWERED = text("state IN ('open', 'returned')")
UNREAD = text("state IN ('answered')")
CLOSED = text("fate IN ('closed')")

#: What a request asks for: the plan of the programme as it was on that day.
requested_figure = Table(
    "requested_figure",
    Base.metadata,
    Column("request_id", ForeignKey("figure_request.id"), primary_key=True),
    Column("figure_id", ForeignKey("figure.id"), primary_key=True, index=True),
)


class Figure(Row):
    """Something that can be asked of companies in numbers: an entry of the dictionary.

    A public register that knows it is asked first: `key` says which of its figures this is.
    """

    __tablename__ = "figure"

    key: Mapped[str] = mapped_column(unique=True)
    name_en: Mapped[str]
    name_nb: Mapped[str]
    help_en: Mapped[str] = mapped_column(default="")
    help_nb: Mapped[str] = mapped_column(default="")
    unit: Mapped[FigureUnit]
    period: Mapped[FigurePeriod]
    total: Mapped[FigureTotal]
    archived_at: Mapped[datetime | None]

    @property
    def is_share(self) -> bool:
        """Whether it is a per cent, which is averaged and never added up."""
        return self.unit is FigureUnit.PERCENT


class PlannedFigure(Row):
    """That a programme asks its companies for a figure, and when.

    `afterwards` is once a year for five years after the programme; applicants who were turned down
    and agreed to it are asked for the same. The row without a figure is for “Alive or sold”, which
    is no number; a programme that has no such row asks it along with every figure.
    """

    __tablename__ = "planned_figure"
    __table_args__ = (Index(None, "programme_id", "figure_id", unique=True),)

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"))
    figure_id: Mapped[UUID | None] = mapped_column(ForeignKey("figure.id"))
    position: Mapped[int]
    at_start: Mapped[bool]
    rhythm: Mapped[FigureRhythm]
    at_end: Mapped[bool]
    afterwards: Mapped[bool]

    programme: Mapped[Programme] = relationship()
    figure: Mapped[Figure | None] = relationship()


class FigureRequest(Row):
    """Figures that a company is asked for, as they were on a day.

    It takes part in a cohort, or did; else its application was turned down, and it agreed to be
    asked. `months` are those since its first day, or since its last for what is asked `AFTERWARDS`.
    `contact` is who got the link last; `contact_email` has the colleagues who were to
    take over, with spaces between them, the last one last.
    `question` is what staff ask back, and `reply` what the company writes about it;
    `earlier_replies` has the same two of each time before, the oldest first.
    `asks_fate` is whether “Alive or sold” is asked; staff and registers can give a `fate` anyway.
    `withdrawn` says that it was last waived because its cause was undone.
    `asked_again_at` is when staff last did so: no request made before that replaces this one.
    """

    __tablename__ = "figure_request"
    __table_args__ = (
        CheckConstraint(
            "(participation_id IS NULL) <> (application_id IS NULL)", name="of_one_company"
        ),
        CheckConstraint(
            "state IN ('open', 'waived') OR answered_at IS NOT NULL", name="answered_when"
        ),
        Index("uq_figure_request_participation", "participation_id", "as_of", unique=True),
        Index("uq_figure_request_application", "application_id", "as_of", unique=True),
        Index(None, "organisation_id", "as_of"),
        Index("ix_figure_request_participation_id_answered_at", "participation_id", "answered_at"),
        Index(
            "ix_figure_request_owed",
            "participation_id",
            "due_on",
            sqlite_where=UNANSWERED,
            postgresql_where=UNANSWERED,
        ),
        Index(
            "ix_figure_request_unanswered",
            "due_on",
            "id",
            sqlite_where=UNANSWERED,
            postgresql_where=UNANSWERED,
        ),
        Index(
            "ix_figure_request_unread",
            "participation_id",
            sqlite_where=UNREAD,
            postgresql_where=UNREAD,
        ),
        Index(
            "ix_figure_request_closed",
            "participation_id",
            "as_of",
            sqlite_where=CLOSED,
            postgresql_where=CLOSED,
        ),
    )

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    participation_id: Mapped[UUID | None] = mapped_column(ForeignKey("participation.id"))
    application_id: Mapped[UUID | None] = mapped_column(ForeignKey("application.id"))
    moment: Mapped[FigureMoment]
    months: Mapped[int] = mapped_column(default=0)
    as_of: Mapped[date]
    due_on: Mapped[date]
    state: Mapped[FigureRequestState] = mapped_column(default=FigureRequestState.OPEN)
    withdrawn: Mapped[bool] = mapped_column(default=False)
    asks_fate: Mapped[bool] = mapped_column(default=True)
    fate: Mapped[CompanyFate | None]
    contact_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    contact_email: Mapped[str] = mapped_column(default="")
    question: Mapped[str] = mapped_column(default="")
    reply: Mapped[str] = mapped_column(default="")
    earlier_replies: Mapped[list[Any]] = mapped_column(default=list)
    asked_again_at: Mapped[datetime | None]
    answered_at: Mapped[datetime | None]
    accepted_at: Mapped[datetime | None]
    accepted_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    organisation: Mapped[Organisation] = relationship()
    participation: Mapped[Participation | None] = relationship()
    application: Mapped[Application | None] = relationship()
    contact: Mapped[Person | None] = relationship(foreign_keys=contact_id)
    figures: Mapped[list[Figure]] = relationship(secondary=requested_figure, order_by=Figure.id)
    values: Mapped[list[FigureValue]] = relationship(
        back_populates="request", order_by="FigureValue.number"
    )

    @property
    def is_entered(self) -> bool:
        """Whether staff put the answer down, which accepts it in the same moment."""
        return self.accepted_at is not None and self.accepted_at == self.answered_at

    @property
    def first_on(self) -> date | None:
        """The first day of the company in its cohort, if it is in one."""
        return self.participation.first_on if self.participation else None

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[FigureRequest]:
        """Select what this person may see: programme staff all, companies their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        return select(cls).where(cls.organisation_id.in_(actor.organisation_ids))


class FigureValue(Row):
    """A value that somebody gave for a figure, in hundredths. None is no answer, never 0.

    Values are added, not changed: the highest `number` of a figure counts. `source_note` says where
    staff know it from, or which register told it and when.
    """

    __tablename__ = "figure_value"
    __table_args__ = (
        Index("uq_figure_value_number", "request_id", "figure_id", "number", unique=True),
    )

    request_id: Mapped[UUID] = mapped_column(ForeignKey("figure_request.id"))
    figure_id: Mapped[UUID] = mapped_column(ForeignKey("figure.id"), index=True)
    number: Mapped[int] = mapped_column(default=1)
    hundredths: Mapped[int | None] = mapped_column(BigInteger)
    source: Mapped[FigureSource]
    source_note: Mapped[str] = mapped_column(default="")
    given_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    request: Mapped[FigureRequest] = relationship(back_populates="values")
    figure: Mapped[Figure] = relationship()

    @property
    def amount(self) -> Decimal | None:
        """The value as people write it."""
        return None if self.hundredths is None else Decimal(self.hundredths) / 100


def is_withdrawn(request: type[FigureRequest] = FigureRequest) -> ColumnElement[bool]:
    """Return what is true of a request whose cause was undone: it counts as never made."""
    is_waived = request.state == FigureRequestState.WAIVED
    return and_(request.withdrawn, is_waived, request.fate.is_(None))
