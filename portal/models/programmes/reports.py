"""What a programme costs, and the reports to whoever pays for it."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, Select, false, select
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.words import StaffRole
from portal.models.programmes.calls import Programme


class ReportState(Word):
    """How far a report to a funder has come."""

    MAKING = "making", N_("Being made"), "progress"
    DRAFT = "draft", N_("Not handed over"), "wait"
    HANDED_OVER = "handed_over", N_("Handed over"), "good"


class BudgetLine(Row):
    """What a programme may spend on something in a year, in øre."""

    __tablename__ = "budget_line"
    __table_args__ = (
        Index(None, "programme_id", "year"),
        CheckConstraint("year BETWEEN 2000 AND 2199", name="year_sensible"),
    )

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"))
    year: Mapped[int]
    title: Mapped[str]
    amount: Mapped[int] = mapped_column(BigInteger)

    programme: Mapped[Programme] = relationship()
    expenses: Mapped[list[Expense]] = relationship(
        back_populates="line", order_by="(Expense.spent_on, Expense.id)"
    )


class Expense(Row):
    """Something that was paid from a line of the budget, in øre; below zero, what came back."""

    __tablename__ = "expense"

    line_id: Mapped[UUID] = mapped_column(ForeignKey("budget_line.id"), index=True)
    spent_on: Mapped[date]
    amount: Mapped[int] = mapped_column(BigInteger)
    text: Mapped[str]
    entered_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))

    line: Mapped[BudgetLine] = relationship(back_populates="expenses")


class FunderReport(Row):
    """What came of a programme in some time, both days included.

    `content` is its numbers, the lists behind them and what changed since the last report. Once it
    is handed over, nothing in it changes, but that its lists go after their years.
    """

    __tablename__ = "funder_report"
    __table_args__ = (
        Index(None, "programme_id", "to_on"),
        CheckConstraint("to_on >= from_on", name="ends_after_start"),
        CheckConstraint(
            "(state = 'handed_over') = (handed_over_at IS NOT NULL)", name="handed_over_when"
        ),
    )

    programme_id: Mapped[UUID] = mapped_column(ForeignKey("programme.id"))
    from_on: Mapped[date]
    to_on: Mapped[date]
    state: Mapped[ReportState] = mapped_column(default=ReportState.MAKING)
    progress: Mapped[int] = mapped_column(default=0)
    content: Mapped[dict[str, Any]] = mapped_column(default=dict)
    comment: Mapped[str] = mapped_column(default="")
    made_at: Mapped[datetime]
    made_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    handed_over_at: Mapped[datetime | None]
    handed_over_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    programme: Mapped[Programme] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[FunderReport]:
        """Select what this person may see: programme staff all, nobody else any."""
        rows = select(cls)
        return rows if actor.works_on(StaffRole.PROGRAMMES) else rows.where(false())
