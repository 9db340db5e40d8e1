"""Reports to funders, and budgets, as staff look them up."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from uuid import UUID

from sqlalchemy import exists, func, select, union_all
from sqlalchemy.orm import joinedload, load_only

from portal.aid.queries.ledger import join_organisation, links_and_merges
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    AidEntry,
    BudgetLine,
    Expense,
    FigureRequest,
    FunderReport,
    Organisation,
    Programme,
    ReportState,
    ResultRow,
    StaffRole,
)
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.programmes.queries.portfolio_scope import is_of_any_place
from portal.programmes.queries.report_sections import came_with_a_place
from portal.programmes.rules.funder_reports import (
    ReportSection,
    Shares,
    add_disclosed,
    follow_merges,
)


def any_report(id: UUID) -> FunderReport | None:
    """Return a report to the worker, locked, unless it was thrown away."""
    statement = select(FunderReport).where(FunderReport.id == id).with_for_update()
    return db.session.scalar(statement)


def report(id: UUID, *, actor: Actor) -> FunderReport:
    """Return a report with its programme. Raises Missing otherwise."""
    statement = FunderReport.visible_to(actor).where(FunderReport.id == id)
    return require_found(db.session.scalar(statement.options(joinedload(FunderReport.programme))))


def reports(programme: Programme, *, actor: Actor) -> Sequence[FunderReport]:
    """Return the reports on a programme without their content, the latest time first."""
    statement = FunderReport.visible_to(actor).where(FunderReport.programme_id == programme.id)
    short = load_only(
        FunderReport.from_on,
        FunderReport.to_on,
        FunderReport.state,
        FunderReport.made_at,
        FunderReport.handed_over_at,
    )
    latest = statement.order_by(FunderReport.to_on.desc(), FunderReport.id.desc())
    return db.session.scalars(latest.options(short).limit(100)).all()


def last_handed_over(report: FunderReport) -> FunderReport | None:
    """Return the report that was handed over last before this one, if any was."""
    statement = select(FunderReport).where(
        FunderReport.programme_id == report.programme_id,
        FunderReport.state == ReportState.HANDED_OVER,
        FunderReport.id != report.id,
    )
    return db.session.scalar(statement.order_by(FunderReport.handed_over_at.desc()).limit(1))


def changes_of_older_aid(report: FunderReport, last: FunderReport) -> Sequence[tuple[str, int]]:
    """Return by company the cents that were entered or taken back since the `last` report.

    Only for days that an earlier report told of and this one does not: its own list has the rest.
    """
    is_reported = exists().where(
        FunderReport.programme_id == report.programme_id,
        FunderReport.state == ReportState.HANDED_OVER,
        AidEntry.granted_on.between(FunderReport.from_on, FunderReport.to_on),
    )
    is_new = ~is_reported.where(FunderReport.made_at >= AidEntry.created_at)
    cents = func.sum(AidEntry.cents)
    statement = (
        select(Organisation.display_name, cents)
        .select_from(AidEntry)
        .where(came_with_a_place(report.programme), is_reported, is_new)
        .where(AidEntry.created_at > last.made_at)
        .where(~AidEntry.granted_on.between(report.from_on, report.to_on))
        .group_by(Organisation.id)
        .having(cents != 0)
        .order_by(Organisation.name_key, Organisation.id)
    )
    return [(name, int(total)) for name, total in db.session.execute(join_organisation(statement))]


def handed_over() -> Sequence[FunderReport]:
    """Return the reports that were handed over, in that order and locked."""
    statement = select(FunderReport).where(FunderReport.state == ReportState.HANDED_OVER)
    in_order = statement.order_by(FunderReport.handed_over_at, FunderReport.id)
    return db.session.scalars(in_order.with_for_update()).all()


def disclosed_before(report: FunderReport) -> Mapping[str, Sequence[Shares]]:
    """Return what funders had read of each number before this report, in all others."""
    statement = select(FunderReport.content).where(
        FunderReport.state == ReportState.HANDED_OVER, FunderReport.id != report.id
    )
    if report.handed_over_at:
        statement = statement.where(FunderReport.handed_over_at < report.handed_over_at)
    disclosed: defaultdict[str, list[Shares]] = defaultdict(list)
    for content in db.session.scalars(statement.order_by(FunderReport.handed_over_at)):
        add_disclosed(disclosed, content)
    follow_merges(disclosed, report.content.get("merged", {}))
    return disclosed


def merged_companies() -> Mapping[str, str]:
    """Return the id of the company that was kept, by that of each one that was merged into it."""
    _links, merged = links_and_merges()
    return {str(part): str(kept) for part, kept in merged.items()}


def closed_records(*, actor: Actor) -> Collection[str]:
    """Return what one of the programme team cannot open of all that reports list.

    That is applications that a conflict of interest keeps them from, and what their own
    organisations were asked for.
    """
    own = select(FigureRequest.id).where(FigureRequest.organisation_id.in_(actor.own_ids))
    return {
        str(id) for id in db.session.scalars(union_all(select_conflicted_applications(actor), own))
    }


def removed_records(report: FunderReport) -> Collection[str]:
    """Return the requests for figures and the budget lines that a draft lists and that are gone."""
    if report.state is ReportState.HANDED_OVER:
        return ()  # it links to nothing
    sections = map(ReportSection.of, report.content.get("sections", ()))
    listed = {id for each in sections if each.key in ("answers", "money") for id in each.records}
    requests = select(FigureRequest.id).where(is_of_any_place(report.programme))
    lines = select(BudgetLine.id).where(BudgetLine.programme_id == report.programme_id)
    return listed - {str(id) for id in db.session.scalars(union_all(requests, lines))}


def budget(programme: Programme) -> Sequence[ResultRow]:
    """Return the lines of a programme's budget, each with what was spent, the last year first."""
    spent = (
        select(func.coalesce(func.sum(Expense.amount), 0))
        .where(Expense.line_id == BudgetLine.id)
        .scalar_subquery()
    )
    statement = (
        select(
            BudgetLine.id, BudgetLine.year, BudgetLine.title, BudgetLine.amount,
            spent.label("spent"),
        )
        .where(BudgetLine.programme_id == programme.id)
        .order_by(BudgetLine.year.desc(), BudgetLine.title, BudgetLine.id)
    )  # fmt: skip
    return db.session.execute(statement).all()


def budget_line(id: UUID, *, actor: Actor) -> BudgetLine:
    """Return a line of a budget with its programme. Raises Missing otherwise."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return require_found(None)
    statement = select(BudgetLine).where(BudgetLine.id == id)
    return require_found(db.session.scalar(statement.options(joinedload(BudgetLine.programme))))


def is_paid(line: BudgetLine, text: str, spent_on: date, *, amount: int) -> bool:
    """Tell whether an identical expense is entered on a line, and not cancelled with a minus."""
    same = select(func.sum(Expense.amount)).filter_by(line_id=line.id, text=text, spent_on=spent_on)
    balance = db.session.scalar(same.where(Expense.amount.in_((amount, -amount))))
    return (balance or 0) * amount > 0


def expenses(line: BudgetLine) -> Sequence[Expense]:
    """Return what was paid from a line, the latest first."""
    statement = select(Expense).where(Expense.line_id == line.id)
    return db.session.scalars(statement.order_by(Expense.spent_on.desc(), Expense.id)).all()
