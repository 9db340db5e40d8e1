"""The figures of a company over the years, and between which values half of the others lie."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import ColumnElement, Row, or_, select

from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    CompanyFate,
    Figure,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureUnit,
    FigureValue,
    Participation,
)
from portal.programmes.presentation.figures import write_figure, write_month
from portal.programmes.queries.figure_requests import UNANSWERED, own_token
from portal.programmes.queries.owed_figures import is_owed
from portal.programmes.queries.portfolio_scope import is_second_place, valid_or_null
from portal.programmes.rules.portfolio import find_middle_half
from portal.programmes.rules.register_figures import accounts_year

#: So many points of a curve are shown: the first, and the newest.
POINTS = 6
REPORTED = (FigureRequestState.ANSWERED, FigureRequestState.ACCEPTED)
#: Amounts from here on are drawn in thousands, in hundredths.
THOUSANDS = 1_000_000
#: A request with one of its values, and whether it waits; one without values has a row, too.
OwnRow = Row[FigureRequest, FigureValue | None, Figure | None, int | None, bool]


@dataclass(frozen=True)
class Point:
    """A figure of a company as it was on a day."""

    label: str
    value: float


@dataclass(frozen=True, kw_only=True)
class Curve:
    """A figure over the years. `others` are the ends of the middle half of the cohort."""

    figure: Figure
    in_thousands: bool
    points: Sequence[Point]
    others: tuple[str, str] | None


@dataclass(frozen=True)
class OwnFigures:
    """What a company told so far, and what it is asked now, if anything."""

    curves: Sequence[Curve]
    open_request: FigureRequest | None
    #: The link's token, for people of the company; staff enter figures elsewhere.
    answer_at: str = ""
    #: All that it was asked, in order of time.
    requests: Sequence[FigureRequest] = ()


def own_figures(place: Participation | Application, *, actor: Actor | None) -> OwnFigures:
    """Return the curves of a company, as it sees them itself: two statements.

    Companies that the reader belongs to as well are none of the others.
    """
    rows = own_rows(place)
    answers = [row for row in rows if row.FigureRequest.state not in UNANSWERED]
    last = {(row.FigureValue.figure_id, row.FigureRequest.id): row for row in answers if row.Figure}
    by_figure = defaultdict(list)
    for row in last.values():
        if row.valid is not None:
            by_figure[row.Figure].append(row)
    others: Mapping[UUID, Sequence[int]] = {}
    if by_figure and isinstance(place, Participation):
        own = {place.organisation_id, *(actor.organisation_ids if actor else ())}
        ends = {figure.id: points[-1].FigureRequest for figure, points in by_figure.items()}
        others = values_of_others(place, ends, own=own)
    waits = [row.FigureRequest for row in rows if row.waits]
    curves = [
        make_curve(figure, figure_rows, others.get(figure.id, ()))
        for figure, figure_rows in sorted(by_figure.items(), key=lambda item: item[0].id)
    ]
    waiting = waits[-1] if waits else None
    requests = list(dict.fromkeys(row.FigureRequest for row in rows))
    if waiting and actor and actor.belongs_to(waiting.organisation_id):
        return OwnFigures(curves, waiting, own_token(waiting.id, actor=actor), requests)
    return OwnFigures(curves, waiting, "", requests)


def own_rows(place: Participation | Application) -> Sequence[OwnRow]:
    """Return every request of a company with every value, in order of time."""
    key = (
        FigureRequest.participation_id
        if isinstance(place, Participation)
        else FigureRequest.application_id
    )
    valid = valid_or_null(FigureRequest)
    statement = (
        select(FigureRequest, FigureValue, Figure, valid.label("valid"), is_owed().label("waits"))
        .outerjoin(FigureRequest.values)
        .outerjoin(FigureValue.figure)
        .where(key == place.id)
        .order_by(FigureRequest.as_of, FigureRequest.id, FigureValue.number)
    )
    return db.session.execute(statement.limit(2000)).all()


def values_of_others(
    place: Participation, ends: Mapping[UUID, FigureRequest], *, own: set[UUID]
) -> Mapping[UUID, Sequence[int]]:
    """Return the values of the cohort's other companies, in order of answer.

    `ends` names by figure the request at which its curve ends: the values are of that time.
    """
    times = [(FigureValue.figure_id == id) & is_at_time_of(end) for id, end in ends.items()]
    rows = (
        select(FigureRequest.id, FigureValue.figure_id, FigureValue.hundredths)
        .join(FigureRequest.participation)
        .join(FigureRequest.values)
        .where(
            Participation.cohort_id == place.cohort_id,
            ~is_second_place(),
            or_(*times),
            FigureRequest.state.in_(REPORTED),
            FigureRequest.fate.is_distinct_from(CompanyFate.UNREACHABLE),  # theirs are registers'
            FigureRequest.organisation_id.not_in(own),
        )
        .order_by(FigureRequest.answered_at, FigureRequest.id, FigureValue.number)
    )
    by_figure: dict[UUID, dict[UUID, int | None]] = defaultdict(dict)
    for row in db.session.execute(rows.limit(20_000)):
        by_figure[row.figure_id][row.id] = row.hundredths
    return {
        figure: [value for value in values.values() if value is not None]
        for figure, values in by_figure.items()
    }


def is_at_time_of(request: FigureRequest) -> ColumnElement[bool]:
    """Return what is true of requests about the same time in a programme as this one."""
    return (FigureRequest.moment == request.moment) & (FigureRequest.months == request.months)


def make_curve(figure: Figure, rows: Sequence[OwnRow], others: Sequence[int]) -> Curve:
    """Return a figure with its first and its newest points, and where the others are."""
    shown = [rows[0], *rows[1:][1 - POINTS :]]
    large = figure.unit is FigureUnit.MONEY and any(
        row.FigureValue.hundredths >= THOUSANDS for row in shown
    )
    half = find_middle_half(others)
    return Curve(
        figure=figure,
        in_thousands=large,
        points=[make_point(row, in_thousands=large) for row in shown],
        others=half and (write_figure(half[0], figure.unit), write_figure(half[1], figure.unit)),
    )


def make_point(row: OwnRow, *, in_thousands: bool) -> Point:
    """Return a value as it is drawn. A small amount keeps decimals, or it would read as 0."""
    hundredths = row.FigureValue.hundredths
    decimals = 0 if in_thousands and hundredths >= THOUSANDS else 2
    value = round(hundredths / (100_000 if in_thousands else 100), decimals)
    # Annual accounts may be older than what the company typed before them.
    is_looked_up = row.FigureValue.source is FigureSource.REGISTER
    year = accounts_year(row.FigureValue.source_note) if is_looked_up else ""
    return Point(year or write_month(row.FigureRequest.as_of), value)
