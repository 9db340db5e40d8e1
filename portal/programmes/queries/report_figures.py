"""The figures of companies in a report: from their start to its last day."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from uuid import UUID

from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Figure,
    FigureRequest,
    FigureTotal,
    FigureUnit,
    Organisation,
    Programme,
    ResultRow,
    StaffRole,
)
from portal.platform.language import in_both
from portal.programmes.queries.portfolio import distinct_name, requested_figures
from portal.programmes.queries.portfolio_changes import (
    First,
    select_starts_and_nows,
    start_and_now,
)
from portal.programmes.queries.portfolio_scope import is_of_participant
from portal.programmes.queries.report_sections import ReportPeriod
from portal.programmes.rules.funder_reports import ReportNumber, ReportSection, joint_shares
from portal.programmes.rules.portfolio import FigureChange, compare_start_and_now

#: The worker reads with the rights of the programme staff who ordered the report.
TEAM = Actor(id=PORTAL.id, name="", staff=frozenset({StaffRole.PROGRAMMES}))
UNITS = {FigureUnit.MONEY: "kroner", FigureUnit.PERCENT: "percent"}


def figures(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return each figure from the start to now, over the companies that answered both times."""
    companies, requested = participants(programme), requested_figures(programme)
    changes = changes_by_company(programme, requested, period)
    buyers = {
        str(row.id): str(row.merged_into_id) for row in companies.values() if row.merged_into_id
    }
    numbers, rows, records = [], [], []
    for figure in requested:
        own = changes[figure.key]
        counted = {id: own[id] for id in companies if id in own and own[id].counted}
        number = report_number(figure, counted, companies=len(own), among=requested)
        numbers.append(with_buyers(number, buyers))
        rows += [
            (companies[id].display_name, number.name, start_of(each), each.now / 100)
            for id, each in counted.items()
        ]
        records += [str(companies[id].participation_id) for id in counted]
    columns = ("company", "figure", "at_the_start", "now")
    return ReportSection(
        key="figures", numbers=numbers, columns=columns, rows=rows, records=records
    )


def start_of(change: FigureChange) -> float | str:
    """Return the start of a figure for its list: one that adds up has none."""
    return "" if change.before is None else change.before / 100


def report_number(
    figure: Figure,
    changes: Mapping[UUID, FigureChange],
    *,
    companies: int,
    among: Sequence[Figure] = (),
) -> ReportNumber:
    """Add up the changes that count of so many companies; per cents are averaged."""
    share = len(changes) if figure.is_share and changes else 1
    before = round(sum(each.before or 0 for each in changes.values()) / share)
    closed = [str(id) for id, each in changes.items() if each.closed and not each.now]
    return ReportNumber(
        key=f"figure.{figure.key}",
        name=asdict(in_both(distinct_name(figure, among))),
        unit=UNITS.get(figure.unit, "hundredths"),
        before=None if figure.total is FigureTotal.SUM else before,
        value=round(sum(each.now for each in changes.values()) / share),
        who={str(id): [each.before, each.now] for id, each in changes.items()},
        asked=companies,
        closed=closed,
        public=False,
        checks_ends=True,
        recalls_closed=True,
        omits_closed=figure.is_share,
    )


def with_buyers(number: ReportNumber, buyers: Mapping[str, str]) -> ReportNumber:
    """Give a buyer the shares of those it took over: it knows them, so they hide nobody from it."""
    who = joint_shares(number.who, buyers)
    going_on = {buyers.get(id, id) for id in number.who if id not in number.closed}
    asked = number.asked - (len(number.who) - len(who))
    return replace(number, who=who, asked=asked, closed=[id for id in who if id not in going_on])


def participants(programme: Programme) -> Mapping[UUID, ResultRow]:
    """Return the companies in the order of their first requests, with their last participation."""
    statement = (
        select(Organisation.id, Organisation.display_name, Organisation.merged_into_id)
        .add_columns(FigureRequest.participation_id)
        .join(FigureRequest.organisation)
        .where(is_of_participant(programme))
        .order_by(FigureRequest.as_of, FigureRequest.id)
    )
    return {row.id: row for row in db.session.execute(statement)}


def changes_by_company(
    programme: Programme, requested: Sequence[Figure], period: ReportPeriod
) -> Mapping[str, Mapping[UUID, FigureChange]]:
    """Compare the start with the last day of a report, by key of the figure and company."""
    by_key = {figure.key: figure for figure in requested}
    statement = select_starts_and_nows(
        programme, requested, today=period.today, until=period.to_on, actor=TEAM
    )
    rows = db.session.execute(statement.add_columns(First.organisation_id))
    changes: dict[str, dict[UUID, FigureChange]] = defaultdict(dict)
    for key, turned_down, *columns, company in rows:
        if not turned_down:
            figure, answers = by_key[key], [start_and_now(columns)]
            changes[key][company] = compare_start_and_now(
                answers, figure.total, is_share=figure.is_share
            )
    return changes
