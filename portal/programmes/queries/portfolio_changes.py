"""What became of each company of a portfolio from its start to now.

A company's first and last request are found by index, so the years between them cost nothing. Only
figures that add up are read of every request, and the database sums those.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from sqlalchemy import (
    CTE,
    ColumnElement,
    FromClause,
    ScalarSelect,
    Select,
    SQLColumnExpression,
    Subquery,
    and_,
    case,
    exists,
    false,
    func,
    literal,
    or_,
    select,
    true,
    tuple_,
    union_all,
)
from sqlalchemy.orm import aliased

from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    Application,
    Cohort,
    CohortState,
    CompanyFate,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureSource,
    FigureTotal,
    FigureValue,
    Organisation,
    Participation,
    requested_figure,
)
from portal.models.members.merges import was_taken_over
from portal.models.programmes.cohorts import first_day_in_cohort
from portal.models.programmes.figures import is_withdrawn
from portal.programmes.queries.figure_requests import UNANSWERED
from portal.programmes.queries.portfolio_scope import (
    Scope,
    current_value,
    is_of_applicant,
    is_of_participant,
    is_participation_in,
    select_applications,
    select_participations,
    valid_hundredths,
)
from portal.programmes.rules.portfolio import FigureAnswer, StartAndNow
from portal.programmes.rules.register_figures import TURNOVER, accounts_year

First, Last, Start, Answered = (aliased(FigureRequest) for _ in range(4))
EarlierPlace = aliased(Participation)
#: Where two cohorts ask about one day, a company often answers only one of them.
ANSWERED_FIRST = FigureRequest.answered_at.is_(None)


def select_companies(scope: Scope, *, actor: Actor) -> Subquery:
    """Select each company once with its number of `cohorts`, and those `turned_down`."""
    participants = (
        Participation.visible_to(actor)
        .where(is_participation_in(scope))
        .with_only_columns(
            Participation.organisation_id, false().label("turned_down"),
            func.count().label("cohorts"),
        )
        .group_by(Participation.organisation_id)
    )  # fmt: skip
    requests = FigureRequest.visible_to(actor).where(FigureRequest.application_id == Application.id)
    took_part = select_participations(scope).with_only_columns(Participation.organisation_id)
    applicants = (
        select_applications(scope)
        .where(requests.exists(), Application.organisation_id.not_in(took_part))
        .with_only_columns(Application.organisation_id, true(), literal(0))
        .distinct()
    )
    # One that was taken over keeps what it told on a place that went to its buyer.
    told = FigureRequest.visible_to(actor).where(FigureRequest.organisation_id == Organisation.id)
    bought = select(Organisation.id, false(), literal(1)).where(
        was_taken_over(),
        Organisation.id.not_in(took_part),
        told.where(is_of_participant(scope)).exists(),
    )
    return union_all(participants, applicants, bought).subquery("company")


def select_requests(scope: Scope, company: FromClause) -> Select[UUID]:
    """Select the requests to the company of the enclosing statement."""
    in_scope = case((company.c.turned_down, is_of_applicant(scope)), else_=is_of_participant(scope))
    own = FigureRequest.organisation_id == company.c.organisation_id
    requests = select(FigureRequest.id).where(own, in_scope, ~is_withdrawn())
    return requests.correlate_except(FigureRequest)


def is_due(today: date) -> ColumnElement[bool]:
    """Return what is true of a request that was answered, or whose last day is past."""
    return or_(FigureRequest.state.not_in(UNANSWERED), FigureRequest.due_on < today)


def earliest_request(requests: Select[UUID]) -> ScalarSelect[UUID]:
    """Take the first of some requests."""
    forwards = requests.order_by(FigureRequest.as_of, ANSWERED_FIRST, FigureRequest.id)
    return forwards.limit(1).scalar_subquery()


def newest_request(requests: Select[UUID]) -> ScalarSelect[UUID]:
    """Take the last of some requests."""
    backwards = requests.order_by(
        FigureRequest.as_of.desc(), ANSWERED_FIRST, FigureRequest.id.desc()
    )
    return backwards.limit(1).scalar_subquery()


def came_to_nothing(scope: Scope, *, until: date) -> ColumnElement[bool]:
    """Return what is true of a place in a cancelled cohort whose figures give way to earlier ones.

    It has no answer after its start, or an earlier place has the enclosing figure of those months.
    """
    has_later_answer = exists().where(
        Answered.participation_id == Participation.id,
        Answered.moment != FigureMoment.START,
        Answered.answered_at.is_not(None),
    )
    overtaken = exists().where(
        Answered.participation_id == EarlierPlace.id,
        EarlierPlace.id.in_(select_participations(scope).correlate(None)),
        EarlierPlace.organisation_id == Participation.organisation_id,
        EarlierPlace.joined_on < Participation.joined_on,
        valid_hundredths(Answered).is_not(None),
        Answered.as_of.between(Participation.left_on, until),
    )
    is_cancelled = Participation.cohort.has(Cohort.state == CohortState.CANCELLED)
    return and_(is_cancelled, ~has_later_answer | overtaken)


def day_of_start() -> ColumnElement[date]:
    """Select the day of a place's first figures, or its first day where they were not asked."""
    day = select(func.max(Start.as_of)).where(
        Start.participation_id == Participation.id,
        Start.moment == FigureMoment.START,
        ~is_withdrawn(Start),
    )
    return func.coalesce(day.correlate(Participation).scalar_subquery(), first_day_in_cohort())


def select_comparable_requests(scope: Scope, company: FromClause, *, until: date) -> Select[UUID]:
    """Select the requests to a company, up to a day, that count for the enclosing figure.

    A figure that adds up would count twice where two cohorts ask about the same months: once the
    company has started in another cohort, only the requests of that one after its start count. One
    that it left by its first day asks nothing more, and takes nothing over.
    """
    requests = select_requests(scope, company).where(FigureRequest.as_of <= until)
    if isinstance(scope, Cohort):
        return requests
    places = select_participations(scope).where(~came_to_nothing(scope, until=until))
    own, began = FigureRequest.participation_id, day_of_start()
    last_start = (
        select(Participation.id)
        .join(Participation.cohort)
        .where(
            Participation.organisation_id == FigureRequest.organisation_id,
            Participation.id.in_(places.correlate_except(Participation)),
            or_(Participation.left_on.is_(None), Participation.left_on > began),
            tuple_(began, Participation.id) < tuple_(FigureRequest.as_of, own),
        )
        .order_by(began.desc(), Participation.id.desc())
        .limit(1)
        .correlate_except(Participation, Cohort)
    )
    is_current = func.coalesce(last_start.scalar_subquery(), own) == own
    is_current &= own.is_(None) | own.in_(places)
    return requests.where(
        or_(company.c.cohorts <= 1, Figure.total == FigureTotal.LATEST, is_current)
    )


def select_starts_and_nows(
    scope: Scope, figures: Sequence[Figure], *, today: date, until: date = date.max, actor: Actor
) -> AnySelect:
    """Select the first and the last answer of each company for each figure, up to a day.

    A row has the figure's key, `turned_down`, and the columns that `start_and_now` reads. A figure
    that adds up needs no answer of the start: it counts from a participant's first answer after it.
    """
    pair = select_first_and_last(scope, figures, today=today, until=until, actor=actor)
    adds_up = Figure.total == FigureTotal.SUM
    first_counts = and_(adds_up, ~pair.c.turned_down, First.moment != FigureMoment.START)
    since_start = (
        select_comparable_requests(scope, pair, until=until)
        .where(is_due(today), or_(FigureRequest.id != First.id, first_counts))
        .with_only_columns(func.sum(valid_hundredths(FigureRequest)))
    )
    return (
        select(
            Figure.key, pair.c.turned_down, *answer_columns(First), *answer_columns(Last),
            case((adds_up, since_start.scalar_subquery())),
        )
        .select_from(pair)
        .join(Figure, Figure.id == pair.c.figure_id)
        .join(First, First.id == pair.c.first_id)
        .join(Last, Last.id == pair.c.last_id)
        .where(or_(Last.id != First.id, first_counts))
    )  # fmt: skip


def select_first_and_last(
    scope: Scope, figures: Sequence[Figure], *, today: date, until: date, actor: Actor
) -> CTE:
    """Select, for each company and figure, the first request for it and the last that is due.

    That a company closed is its last answer, whatever was asked then; so is a sale, unless the
    figure adds up. What a participant tells at its end or afterwards is no start to compare with.
    """
    company = select_companies(scope, actor=actor)
    has_figure = exists().where(
        requested_figure.c.request_id == FigureRequest.id, requested_figure.c.figure_id == Figure.id
    )
    asks_for_figure = has_figure.correlate_except(requested_figure)
    is_sold = and_(FigureRequest.fate == CompanyFate.SOLD, Figure.total == FigureTotal.LATEST)
    is_sold &= FigureRequest.answered_at.is_not(None)  # a copy would hide the figure told with it
    answers_it = or_(FigureRequest.fate == CompanyFate.CLOSED, is_sold, asks_for_figure)
    is_early = FigureRequest.moment.in_((FigureMoment.START, FigureMoment.DURING))
    may_be_first = or_(is_early, company.c.turned_down, Figure.total == FigureTotal.SUM)
    requests = select_comparable_requests(scope, company, until=until)
    pairs = select(
        company,
        Figure.id.label("figure_id"),
        earliest_request(requests.where(asks_for_figure, may_be_first)).label("first_id"),
        newest_request(requests.where(answers_it, is_due(today))).label("last_id"),
    ).join_from(company, Figure, Figure.id.in_([figure.id for figure in figures]))
    return pairs.cte("pair").prefix_with("MATERIALIZED")  # else each use runs the subqueries again


def answer_columns(request: type[FigureRequest]) -> Sequence[SQLColumnExpression[object]]:
    """Return an answer's value, the company's state, the accounts of a turnover, and its day."""
    note = case((FigureValue.source == FigureSource.REGISTER, FigureValue.source_note))
    accounts = case((Figure.key == TURNOVER, current_value(note, request)))
    return valid_hundredths(request), request.fate, accounts, request.as_of


def start_and_now(columns: Sequence[Any]) -> StartAndNow:
    """Read the two answers in a row of `select_starts_and_nows`."""
    first, last, since_start = columns[:4], columns[4:8], columns[8]
    return read_answer(first), read_answer(last, since_start=int(since_start or 0))


def read_answer(columns: Sequence[Any], *, since_start: int = 0) -> FigureAnswer:
    """Read one answer from its `answer_columns`."""
    value, state, note, as_of = columns
    return FigureAnswer(value, state, accounts_year(note or ""), since_start, as_of.year)


def count_company_states(
    scope: Scope, *, today: date, actor: Actor
) -> Mapping[bool, Counter[CompanyFate | None]]:
    """Count companies by the last state that is known or due, by whether they were turned down.

    One that another has taken over was sold, unless it had closed.
    """
    company = select_companies(scope, actor=actor)
    has_state = or_(FigureRequest.asks_fate, FigureRequest.fate.is_not(None))
    requests = select_requests(scope, company).where(is_due(today), has_state)
    columns = company.c.turned_down, Last.fate, was_taken_over().label("taken_over")
    counts = (
        select(*columns, func.count())
        .select_from(company)
        .join(Last, Last.id == newest_request(requests))
        .join(Organisation, Organisation.id == company.c.organisation_id)
        .group_by(*columns)
    )
    states: dict[bool, Counter[CompanyFate | None]] = {False: Counter(), True: Counter()}
    for turned_down, state, taken_over, number in db.session.execute(counts):
        is_sold = taken_over and state is not CompanyFate.CLOSED
        states[turned_down][CompanyFate.SOLD if is_sold else state] += number
    return states
