"""The figures of all companies of a cohort or a programme, beside applicants turned down."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any, NamedTuple
from uuid import UUID

from sqlalchemy import ColumnElement, ScalarSelect, and_, or_, select

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    Call,
    Cohort,
    CompanyFate,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureTotal,
    FigureValue,
    Organisation,
    Participation,
    Programme,
    requested_figure,
)
from portal.programmes.queries.figure_requests import UNANSWERED
from portal.programmes.rules.portfolio import (
    Change,
    FigureAnswer,
    Totals,
    add_up,
    compare_start_and_now,
)
from portal.programmes.rules.register_figures import accounts_year

Scope = Cohort | Programme
#: So many requests are added up at once: those of 1,000 companies in six years.
MOST = 10_000
TOO_MANY = Sentence(
    N_("This programme has asked for figures more than 10,000 times. Open one of its cohorts.")
)
ORDER = list(FigureMoment)


class Value(NamedTuple):
    """What counts of a figure in a request, who told it, and of which year's accounts it is."""

    hundredths: int | None
    source: FigureSource | None
    accounts: str = ""


class Time(NamedTuple):
    """When companies are asked, counted from their first day or their last."""

    moment: FigureMoment
    months: int


@dataclass(frozen=True, kw_only=True)
class FigureRow:
    """A figure of all companies: from the start to now, and at a time."""

    figure: Figure
    change: Change
    turned_down: Change
    totals: Totals


@dataclass(frozen=True)
class Portfolio:
    """Every request of a cohort or a programme, with what was told, by figure and request."""

    figures: Sequence[Figure]
    requests: Sequence[Any]
    values: Mapping[UUID, Mapping[UUID, Value]]
    today: date

    @cached_property
    def taking_part(self) -> Sequence[Any]:
        """The requests of companies that have or had a place."""
        return [row for row in self.requests if row.participation_id]

    @cached_property
    def times(self) -> Sequence[Time]:
        """The times at which companies were asked, in order."""
        found = {Time(row.moment, row.months) for row in self.taking_part}
        return sorted(found, key=lambda time: (ORDER.index(time.moment), time.months))

    @cached_property
    def latest(self) -> Time | None:
        """The last time about which somebody answered."""
        told = [row for row in self.taking_part if row.state not in UNANSWERED]
        last = max(told, key=lambda row: row.as_of, default=None)
        return Time(last.moment, last.months) if last else next(iter(self.times), None)

    def at(self, time: Time | None) -> Sequence[Any]:
        """Return the requests of a time, those without an answer first, then by name.

        Of a company that was in several cohorts the newest counts.
        """
        asked = [row for row in self.taking_part if Time(row.moment, row.months) == time]
        found = {row.organisation_id: row for row in asked}.values()
        return sorted(found, key=lambda row: (row.state not in UNANSWERED, row.name_key))

    def rows(self, time: Time | None) -> Sequence[FigureRow]:
        """Return every figure with what the companies add up to."""
        companies = by_company(self.taking_part)
        compared = by_company(row for row in self.requests if row.application_id)
        asked = self.at(time)
        return [
            FigureRow(
                figure=figure,
                change=self.compare(companies, figure),
                turned_down=self.compare(compared, figure),
                totals=add_up(self.answers(asked, figure), figure.total),
            )
            for figure in self.figures
        ]

    def compare(self, companies: Iterable[Sequence[Any]], figure: Figure) -> Change:
        """Compare the start with now, each company by itself, in however many cohorts it was."""
        answers = [self.answers(that_count(rows, figure), figure) for rows in companies]
        return compare_start_and_now([each for each in answers if each], figure.total)

    def answers(self, requests: Iterable[Any], figure: Figure) -> Sequence[FigureAnswer]:
        """Return what became of a figure in some requests that asked for it."""
        told = self.values[figure.id]
        return [self.answer(row, value) for row in requests if (value := told.get(row.id))]

    def answer(self, row: Any, value: Value) -> FigureAnswer:
        """Return what counts of an answer: nothing while the company is asked about it.

        Of one that was sold only what somebody told counts, not what a register goes on saying.
        """
        sold = row.fate is CompanyFate.SOLD and value.source is FigureSource.REGISTER
        counts = row.state is not FigureRequestState.RETURNED and not sold
        waits = row.state in UNANSWERED and row.due_on >= self.today
        told = value.hundredths if counts else None
        later = row.participation_id is not None and row.moment is not FigureMoment.START
        return FigureAnswer(
            told, row.fate, is_due=not waits, accounts=value.accounts, after_start=later
        )


def by_company(requests: Iterable[Any]) -> Sequence[Sequence[Any]]:
    """Return the requests of each company."""
    companies = defaultdict(list)
    for row in requests:
        companies[row.organisation_id].append(row)
    return list(companies.values())


def that_count(requests: Iterable[Any], figure: Figure) -> Iterator[Any]:
    """Yield which of some requests, in order of time, tell something new of a figure.

    What adds up would count twice where two cohorts ask a company about the same months, as the
    first request of a later cohort does: those of the cohort that it came to last count.
    """
    if figure.total is FigureTotal.LATEST:
        yield from requests
        return
    newest: dict[UUID, UUID | None] = {}
    for row in requests:
        place = newest.get(row.organisation_id, row.participation_id)
        if row.moment is FigureMoment.START:
            newest[row.organisation_id] = row.participation_id
        if row.participation_id == place:
            yield row


def portfolio(scope: Scope, *, today: date, actor: Actor) -> Portfolio:
    """Return the figures of a cohort or a programme: three statements, however many there are."""
    asked = or_(
        FigureRequest.participation_id.in_(select_places(scope)),
        FigureRequest.application_id.in_(select_applications(scope)),
    )
    requests = (
        FigureRequest.visible_to(actor)
        .join(FigureRequest.organisation)
        .where(asked)
        .with_only_columns(
            FigureRequest.id, FigureRequest.participation_id, FigureRequest.application_id,
            FigureRequest.organisation_id, FigureRequest.moment, FigureRequest.months,
            FigureRequest.as_of, FigureRequest.due_on, FigureRequest.state, FigureRequest.fate,
            Organisation.display_name, Organisation.name_key, Organisation.number,
        )
        .order_by(FigureRequest.as_of, FigureRequest.id)
        .limit(MOST + 1)
    )  # fmt: skip
    found = db.session.execute(requests).all()
    if len(found) > MOST:
        raise Refused(TOO_MANY)
    told = values_by_figure(asked)
    figures = db.session.scalars(select(Figure).where(Figure.id.in_(told)).order_by(Figure.id))
    return Portfolio(figures.all(), found, told, today)


def values_by_figure(asked: ColumnElement[bool]) -> Mapping[UUID, Mapping[UUID, Value]]:
    """Return what counts of each figure that was asked for, by figure and request."""
    values = (
        select(
            requested_figure.c.request_id, requested_figure.c.figure_id, FigureValue.hundredths,
            FigureValue.source, FigureValue.source_note,
        )
        .join(FigureRequest, FigureRequest.id == requested_figure.c.request_id)
        .outerjoin(
            FigureValue,
            and_(
                FigureValue.request_id == requested_figure.c.request_id,
                FigureValue.figure_id == requested_figure.c.figure_id,
            ),
        )
        .where(asked)
        .order_by(FigureValue.number)
    )  # fmt: skip
    told: dict[UUID, dict[UUID, Value]] = defaultdict(dict)
    for request_id, figure_id, hundredths, source, note in db.session.execute(values):
        accounts = accounts_year(note) if source is FigureSource.REGISTER else ""
        told[figure_id][request_id] = Value(hundredths, source, accounts)
    return told


def select_places(scope: Scope) -> ScalarSelect[UUID]:
    """Select the companies of a cohort, or of all cohorts of a programme."""
    found = select(Participation.id)
    if isinstance(scope, Cohort):
        return found.where(Participation.cohort_id == scope.id).scalar_subquery()
    cohorts = select(Cohort.id).where(Cohort.programme_id == scope.id)
    return found.where(Participation.cohort_id.in_(cohorts)).scalar_subquery()


def select_applications(scope: Scope) -> ScalarSelect[UUID]:
    """Select the applications for a cohort, or to a programme."""
    calls = select(Call.id).where(
        Call.cohort_id == scope.id if isinstance(scope, Cohort) else Call.programme_id == scope.id
    )
    return select(Application.id).where(Application.call_id.in_(calls)).scalar_subquery()
