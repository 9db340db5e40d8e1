"""What a request for figures asks, beside what is known of each figure already."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from sqlalchemy import or_, select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Cohort,
    CompanyFate,
    CompanyRecord,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureSource,
    FigureTotal,
    FigureValue,
    Participation,
    ResultRow,
)
from portal.models.programmes.cohorts import first_day_in_cohort
from portal.programmes.queries.figure_requests import (
    is_of,
    load_with_values,
    request_by_link,
    select_request,
)
from portal.programmes.queries.portfolio_scope import (
    current_value,
    is_second_place,
    valid_or_null,
)
from portal.programmes.queries.register_figures import record_to_use, register_figures
from portal.programmes.queries.register_lookups import has_later_request
from portal.programmes.rules.figure_times import ANSWER_WITHIN, is_same_time
from portal.programmes.rules.register_figures import RegisterFigure, closure_figure

#: A value with the request that it answered, and the name of the cohort.
ReportedValue = ResultRow


@dataclass(frozen=True, kw_only=True)
class SheetEntry:
    """A figure that is asked for: what was answered, and what was before.

    `since` is from when on it is counted where it adds up, and was told before. `elsewhere` is what
    the company told for the same time in another cohort.
    """

    figure: Figure
    current: FigureValue | None
    before: int | None
    before_on: date | None
    since: date | None
    elsewhere: ReportedValue | None
    from_register: RegisterFigure | None

    @property
    def register_differs(self) -> bool:
        """Tell whether a register knows a value that is not the one that was answered."""
        known = self.from_register.hundredths if self.from_register else None
        return known is not None and (self.current is None or self.current.hundredths != known)

    @property
    def same(self) -> int | None:
        """The answer of a company in which nothing has changed: nothing new where it adds up.

        What it told elsewhere for the same time is its answer here, too.
        """
        if self.elsewhere:
            return int(self.elsewhere.hundredths)
        adds_up = self.figure.total is FigureTotal.SUM and self.before is not None
        return 0 if adds_up else self.before


@dataclass(frozen=True)
class FigureSheet:
    """A request for figures with all that its form shows.

    `closing` is that the register says that the company is bankrupt or gone; `is_closed`, that this
    is proposed as the answer.
    """

    request: FigureRequest
    entries: Sequence[SheetEntry]
    closing: RegisterFigure | None
    is_closed: bool = False

    @property
    def organisation_id(self) -> UUID:
        """Whose figures these are: policies ask for it."""
        return self.request.organisation_id

    @property
    def is_repeated(self) -> bool:
        """Tell whether the company told figures before."""
        return any(each.same is not None for each in self.entries)


def sheet_by_link(token: str, *, actor: Actor | None) -> FigureSheet:
    """Return the sheet of the request that a link's token names. Raises Missing."""
    return make_sheet(request_by_link(token, actor=actor))


def figure_sheet(id: UUID, *, actor: Actor) -> FigureSheet:
    """Return a request with what is known. Raises Missing where this person may not see it."""
    return make_sheet(load_with_values(select_request(id, actor=actor)))


def make_sheet(request: FigureRequest) -> FigureSheet:
    """Put what is known beside each figure that a request asks for."""
    current_values = {value.figure_id: value for value in request.values}
    history = reported_values(request)
    valid = [row for row in history if row.is_valid]  # the others still mark where a period begins
    record = record_to_use(request.organisation)
    from_registers = register_figures(request.organisation, record, as_of=request.as_of)
    closing = closure_figure(record)
    return FigureSheet(
        request,
        [
            SheetEntry(
                figure=figure,
                current=current_values.get(figure.id),
                before=previous.hundredths
                if (previous := last_before(request, figure, valid))
                else None,
                before_on=previous.as_of if previous else None,
                since=find_since(request, figure, last_before(request, figure, history)),
                elsewhere=find_elsewhere(request, figure, history),
                from_register=from_registers.get(figure.key),
            )
            for figure in request.figures
        ],
        closing,
        is_closed=closing is not None and not closed_later(request, record),
    )


def closed_later(request: FigureRequest, record: CompanyRecord | None) -> bool:
    """Tell whether a company that is gone was in business at the time that a request asks about."""
    deleted_on = record.deleted_on if record and request.moment is FigureMoment.START else None
    return bool(deleted_on and deleted_on > request.as_of) or has_later_request(request)


def find_since(
    request: FigureRequest | ReportedValue, figure: Figure, before: ReportedValue | None
) -> date | None:
    """Return from when on a figure counts that adds up, so that nothing counts twice.

    Who told nothing before tells it from the first day in the cohort.
    """
    if request.moment is FigureMoment.START or figure.total is FigureTotal.LATEST:
        return None
    since: date | None = before.as_of if before else request.first_on
    return since


def find_elsewhere(
    request: FigureRequest, figure: Figure, history: Sequence[ReportedValue]
) -> ReportedValue | None:
    """Return the value that a company reported in another cohort for the same period."""
    since = find_since(request, figure, last_before(request, figure, history))
    matches = [
        row
        for row in history
        if row.figure_id == figure.id
        and row.participation_id not in {None, request.participation_id}
        and row.is_valid
        and is_same_time(row.as_of, request.as_of)
        and is_same_time(find_since(row, figure, last_before(row, figure, history)), since)
    ]
    return matches[-1] if matches else None


def last_before(
    request: FigureRequest | ReportedValue, figure: Figure, history: Sequence[ReportedValue]
) -> ReportedValue | None:
    """Return the last value of a figure before a request.

    What adds up is counted for each place in a cohort by itself.
    """
    matches = [row for row in history if row.figure_id == figure.id and row.as_of < request.as_of]
    if figure.total is FigureTotal.SUM:
        place = request.participation_id, request.application_id
        matches = [row for row in matches if (row.participation_id, row.application_id) == place]
    return matches[-1] if matches else None


def reported_values(request: FigureRequest) -> Sequence[ReportedValue]:
    """Return what a company told until about the day of a request, in order of time.

    What was looked up while it was silent is not valid as its own word.
    """
    was_reached = FigureRequest.fate.is_distinct_from(CompanyFate.UNREACHABLE)
    has_answered = FigureRequest.answered_at.is_not(None) & was_reached
    is_own = (FigureValue.source != FigureSource.REGISTER) | has_answered
    rows = (
        select(
            FigureValue.figure_id, FigureValue.hundredths,
            (valid_or_null(FigureRequest).is_not(None) & is_own).label("is_valid"),
            FigureRequest.id, FigureRequest.as_of,
            FigureRequest.moment, FigureRequest.participation_id, FigureRequest.application_id,
            Cohort.name_en, Cohort.name_nb, first_day_in_cohort().label("first_on"),
        )
        .join(FigureValue.request)
        .outerjoin(FigureRequest.participation)
        .outerjoin(Participation.cohort)
        .where(
            FigureRequest.organisation_id == request.organisation_id,
            FigureRequest.id != request.id,
            FigureRequest.as_of <= request.as_of + ANSWER_WITHIN,
            or_(Participation.id == request.participation_id, ~is_second_place()),
        )
        .order_by(FigureRequest.as_of, FigureRequest.id, FigureValue.number)
    )  # fmt: skip
    last = {(row.id, row.figure_id): row for row in db.session.execute(rows.limit(5000))}
    return [row for row in last.values() if row.hundredths is not None]


def next_amount(request: FigureRequest, figure_id: UUID) -> ResultRow | None:
    """Return `as_of`, `hundredths` and `told_at` of a figure's next answer after a request."""
    hundredths = current_value(FigureValue.hundredths, FigureRequest)
    told_at = current_value(FigureValue.created_at, FigureRequest)
    later = (
        select(FigureRequest.as_of, hundredths.label("hundredths"), told_at.label("told_at"))
        .join(Figure, Figure.id == figure_id)
        .where(is_of(request.participation or require_found(request.application)))
        .where(FigureRequest.as_of > request.as_of, hundredths.is_not(None))
        .order_by(FigureRequest.as_of)
    )
    return db.session.execute(later.limit(1)).first()
