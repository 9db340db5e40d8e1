"""The figures of all companies of a cohort or a programme, beside applicants turned down."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import ColumnElement, case, exists, func, or_, select

from portal.core.errors import Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    Application,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureValue,
    Organisation,
    ResultRow,
    requested_figure,
)
from portal.models.programmes.figures import is_withdrawn
from portal.platform import cluster
from portal.programmes.queries.figure_requests import UNANSWERED
from portal.programmes.queries.portfolio_changes import select_starts_and_nows, start_and_now
from portal.programmes.queries.portfolio_scope import (
    Scope,
    is_forgotten,
    is_in_scope,
    is_of_participant,
    valid_hundredths,
    valid_or_null,
)
from portal.programmes.rules.figure_times import OVER
from portal.programmes.rules.portfolio import (
    FigureAnswer,
    FigureChange,
    Totals,
    add_up,
    compare_start_and_now,
)

#: So many requests fit in one file: those of 1,000 companies in six years.
MOST = 10_000
TOO_MANY = Sentence(
    N_("This programme has asked for figures more than 10,000 times. Open one of its cohorts.")
)
#: More times than any programme asks at: one a month for forty years.
MOST_TIMES = 500
ORDER = list(FigureMoment)
ASKED_UNTIL = N_("%(name)s (asked until %(day)s)")
#: Passes on a name that staff wrote; it needs no translation.
AS_NAMED = "%(name)s"


class ReportingTime(NamedTuple):
    """When companies are asked, counted from their first day or their last."""

    moment: FigureMoment
    months: int


@dataclass(frozen=True)
class ReportingTimes:
    """The times at which participants were asked, in order, and how many answers are `unread`.

    `latest` is the last time about which somebody answered, else the first.
    """

    in_order: Sequence[ReportingTime]
    latest: ReportingTime | None
    unread: int


@dataclass(frozen=True)
class ChangeRow:
    """A figure from the start to now, of participants and of applicants who were turned down."""

    figure: Figure
    change: FigureChange
    turned_down: FigureChange


def distinct_name(figure: Figure, among: Sequence[Figure]) -> Sentence:
    """Return what a figure is called; an archived one says so where another has taken its name."""
    name = Bilingual.of(figure, "name")
    taken = {
        text.casefold()
        for each in among
        for text in (each.name_en, each.name_nb)
        if text and each is not figure
    }
    if figure.archived_at and taken & {name.en.casefold(), name.nb.casefold()}:
        return Sentence(ASKED_UNTIL, {"name": name, "day": cluster.today(now=figure.archived_at)})
    return Sentence(AS_NAMED, {"name": name})


def requested_figures(scope: Scope) -> Sequence[Figure]:
    """Return the figures that a cohort or a programme has asked for."""
    requests = (
        select(FigureRequest.id)
        .join(requested_figure)
        .where(requested_figure.c.figure_id == Figure.id, is_in_scope(scope))
    )
    # One look into an index spares a figure that nobody asks for the search through all requests.
    is_in_use = exists().where(requested_figure.c.figure_id == Figure.id)
    statement = select(Figure).where(is_in_use, requests.exists()).order_by(Figure.id)
    return db.session.scalars(statement).all()


def waits_for(actor: Actor) -> ColumnElement[bool]:
    """Return what is true of an answer that nobody has read, and that this person may accept."""
    is_unread = FigureRequest.state == FigureRequestState.ANSWERED
    is_known = ~FigureRequest.application.has(is_forgotten())
    return is_unread & is_known & actor.is_outside(FigureRequest.organisation_id)


def request_times(scope: Scope, *, actor: Actor) -> ReportingTimes:
    """Return when the participants of a cohort or a programme were asked."""
    is_settled = FigureRequest.state.not_in(UNANSWERED) & ~is_withdrawn()
    answered_on = case((is_settled & FigureRequest.application_id.is_(None), FigureRequest.as_of))
    unread = func.count().filter(waits_for(actor))
    counting = func.count().filter(is_of_participant(scope), ~is_withdrawn())
    columns = FigureRequest.moment, FigureRequest.months
    statement = (
        FigureRequest.visible_to(actor)
        .where(is_in_scope(scope))
        .with_only_columns(*columns, func.max(answered_on).label("day"), unread.label("unread"))
        .add_columns(counting.label("counting"))
        .group_by(*columns)
        .limit(MOST_TIMES)
    )
    rows = db.session.execute(statement).all()
    days = {
        ReportingTime(row.moment, row.months): row.day or date.min for row in rows if row.counting
    }
    in_order = sorted(days, key=lambda time: (ORDER.index(time.moment), time.months))
    latest = max(in_order, key=lambda time: days[time], default=None)
    return ReportingTimes(in_order, latest, sum(row.unread for row in rows))


def changes(
    scope: Scope, figures: Sequence[Figure], *, today: date, actor: Actor
) -> Sequence[ChangeRow]:
    """Compare the start with now, each company by itself, in however many cohorts it was."""
    statement = select_starts_and_nows(scope, figures, today=today, actor=actor)
    answers = defaultdict(list)
    for key, turned_down, *columns in db.session.execute(statement):
        answers[key, turned_down].append(start_and_now(columns))
    return [
        ChangeRow(
            figure,
            change=compare_start_and_now(
                answers[figure.key, False], figure.total, is_share=figure.is_share
            ),
            turned_down=compare_start_and_now(
                answers[figure.key, True], figure.total, is_share=figure.is_share
            ),
        )
        for figure in figures
    ]


def select_requests(*, actor: Actor) -> AnySelect:
    """Select requests with the names of their companies, in order of time."""
    return (
        FigureRequest.visible_to(actor)
        .join(FigureRequest.organisation)
        .where(~is_withdrawn())
        .with_only_columns(
            FigureRequest.id, FigureRequest.state, FigureRequest.fate, Organisation.slug,
            Organisation.display_name, Organisation.name_key, FigureRequest.organisation_id,
        )
        .order_by(FigureRequest.as_of, FigureRequest.id)
    )  # fmt: skip


def unread_answers(scope: Scope, *, most: int, actor: Actor) -> Sequence[ResultRow]:
    """Return the first answers that wait for this person, whichever time they are about."""
    unread = select_requests(actor=actor).where(is_in_scope(scope), waits_for(actor))
    with_times = unread.add_columns(
        FigureRequest.moment, FigureRequest.months, FigureRequest.application_id
    )
    return db.session.execute(with_times.limit(most)).all()


def newest_known_id() -> ColumnElement[UUID]:
    """Return, among the selected requests of a company, the newest of which anything is known."""
    is_known = or_(
        FigureRequest.answered_at.is_not(None),
        FigureRequest.fate.in_(OVER),
        FigureRequest.values.any(),
    )
    order = case((is_known, 0), else_=1), FigureRequest.as_of.desc(), FigureRequest.id.desc()
    first = func.first_value(FigureRequest.id, type_=FigureRequest.id.type)
    return first.over(partition_by=FigureRequest.organisation_id, order_by=order)


def requests_at(scope: Scope, time: ReportingTime, *, actor: Actor) -> Sequence[ResultRow]:
    """Return the requests of a time, those without an answer first, then by name.

    Of a company that was in several cohorts the newest is listed. `counted_id` is the one that
    counts in the sums.
    """
    requests = select_requests(actor=actor).add_columns(newest_known_id().label("counted_id"))
    statement = requests.where(
        is_of_participant(scope),
        FigureRequest.moment == time.moment,
        FigureRequest.months == time.months,
    )
    newest = {row.slug: row for row in db.session.execute(statement)}
    return sorted(newest.values(), key=lambda row: (row.state not in UNANSWERED, row.name_key))


def totals(
    requests: Sequence[ResultRow], figures: Sequence[Figure]
) -> Sequence[tuple[Figure, Totals]]:
    """Return the sum and the median of each figure that some requests ask for."""
    statement = (
        select(Figure.key, valid_hundredths(FigureRequest), FigureRequest.fate)
        .select_from(FigureRequest)
        .join(FigureRequest.figures)
        .where(FigureRequest.id.in_([row.counted_id for row in requests]))
    )
    answers = defaultdict(list)
    for key, hundredths, state in db.session.execute(statement):
        answers[key].append(FigureAnswer(hundredths, state))
    return [
        (each, add_up(answers[each.key], each.total, is_share=each.is_share))
        for each in figures
        if answers[each.key]
    ]


def all_requests(scope: Scope, *, actor: Actor) -> Sequence[ResultRow]:
    """Return every request in order of time, for a file. Refuses more than a file takes.

    A forgotten applicant still counts in the sums, so it stays, under its application's reference.
    """
    name = case((is_forgotten(), Application.reference), else_=Organisation.display_name)
    number = case((~is_forgotten(), Organisation.number))
    requests = select_requests(actor=actor).outerjoin(FigureRequest.application)
    statement = requests.with_only_columns(
        FigureRequest.id, FigureRequest.state, FigureRequest.fate, FigureRequest.application_id,
        FigureRequest.moment, FigureRequest.months, FigureRequest.as_of,
        name.label("display_name"), number.label("number"),
        (is_of_participant(scope) | FigureRequest.application_id.is_not(None)).label("is_counted"),
    )  # fmt: skip
    rows = db.session.execute(statement.where(is_in_scope(scope)).limit(MOST + 1)).all()
    if len(rows) > MOST:
        raise Refused(TOO_MANY)
    return rows


class CurrentValue(NamedTuple):
    """The current value of a figure in a request, its source, and the value unless it is void."""

    hundredths: int | None
    source: FigureSource
    valid: int | None


def all_values(scope: Scope) -> Mapping[tuple[UUID, str], CurrentValue]:
    """Return the current values of all requests, by request and key of the figure."""
    statement = (
        select(
            FigureRequest.id,
            Figure.key,
            FigureValue.hundredths,
            FigureValue.source,
            valid_or_null(FigureRequest),
        )
        .join(FigureRequest.values)
        .join(FigureValue.figure)
        .where(is_in_scope(scope))
        .order_by(FigureValue.number)
    )
    rows = db.session.execute(statement)
    return {(id, key): CurrentValue(value, source, valid) for id, key, value, source, valid in rows}
