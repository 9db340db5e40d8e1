"""Reports to funders, and the budget that they tell of."""

from flask import Response, abort, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import BudgetLine, FunderReport, Programme, ReportState
from portal.programmes import policy
from portal.programmes.forms.funder_reports import (
    BudgetLineForm,
    ExpenseForm,
    HandOverForm,
    NewBudgetLineForm,
    ReportForm,
)
from portal.programmes.presentation import funder_copies as copies, funder_reports as presentation
from portal.programmes.queries import funder_reports as queries, programmes as programme_queries
from portal.programmes.service import funder_reports as service
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time
from portal.web.exports import download
from portal.web.forms.form import Form


@bp.route("/manage/programmes/<uuid:id>/reports", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.programme, form=ReportForm)
def funder_reports(programme: Programme, form: ReportForm) -> ResponseReturnValue:
    """List the reports on a programme, and ask for another."""
    if form.accepted:
        first, last, key = form.from_on.data, form.to_on.data, form.key.data
        actor, now = current_actor(), request_time()
        report = service.begin_report(programme, first, last, key=key, actor=actor, now=now)
        return redirect(url_for(".funder_report", id=report.id))
    reports = queries.reports(programme, actor=current_actor())
    return form.page("programmes/reports/reports.html", programme=programme, reports=reports)


@bp.get("/manage/reports/<uuid:id>")
@allows(policy.manages_report, on=queries.report, form=HandOverForm)
def funder_report(report: FunderReport, form: HandOverForm) -> ResponseReturnValue:
    """Show a report with the list behind each number, or how far it has come."""
    if report.state is ReportState.MAKING:
        return render_template(
            "programmes/reports/working.html", report=report, steps=service.STEPS
        )
    return page_of(report, form)


def page_of(report: FunderReport, form: HandOverForm) -> ResponseReturnValue:
    """Show a report that is made, with the form to hand it over."""
    return form.page(
        "programmes/reports/report.html",
        report=report,
        sections=presentation.sections_of(report),
        earlier=queries.disclosed_before(report),
        closed={*queries.closed_records(actor=current_actor()), *queries.removed_records(report)},
        gaps=presentation.describe_gaps(report),
        presentation=presentation,
    )


@bp.post("/manage/reports/<uuid:id>/hand-over")
@allows(policy.manages_report, on=queries.report, form=HandOverForm)
def hand_over_report(report: FunderReport, form: HandOverForm) -> ResponseReturnValue:
    """Hand a report over: from then on it stays as it is."""
    if not form.accepted:
        return page_of(report, form)
    comment = form.comment.data or ""
    service.hand_over(report, comment=comment, actor=current_actor(), now=request_time())
    flash(_("The report stays as it is now. Send its document and its workbook to the funder."))
    return redirect(url_for(".funder_report", id=report.id))


@bp.post("/manage/reports/<uuid:id>/discard")
@allows(policy.manages_report, on=queries.report, form=Form)
def discard_report(report: FunderReport, form: Form) -> ResponseReturnValue:
    """Throw away a report that nobody was given."""
    programme_id = report.programme_id
    service.discard_report(report, actor=current_actor(), now=request_time())
    flash(_("The report is gone."))
    return redirect(url_for(".funder_reports", id=programme_id))


@bp.post("/manage/reports/<uuid:id>/again")
@allows(policy.manages_report, on=queries.report, form=Form)
def make_report_again(report: FunderReport, form: Form) -> ResponseReturnValue:
    """Make a report that nobody was given from the records as they are now."""
    new_report = service.make_again(report, actor=current_actor(), now=request_time())
    return redirect(url_for(".funder_report", id=new_report.id))


@bp.get("/manage/reports/<uuid:id>/copy")
@allows(policy.manages_report, on=queries.report)
def report_copy(report: FunderReport) -> ResponseReturnValue:
    """Send the funder's copy: a document, or a workbook."""
    if report.state is ReportState.MAKING:
        abort(404)
    earlier = queries.disclosed_before(report)
    name = copies.name_file(report)
    if request.args.get("kind") == "xlsx":
        numbers, sheets = copies.write_workbook(report, earlier)
        made_at = report.handed_over_at or request_time()
        return download(
            "xlsx", name, numbers, first_sheet=_("Numbers"), more_sheets=sheets, at=made_at
        )
    content = copies.write_document(report, earlier, now=request_time())
    response = Response(content, content_type="application/pdf")
    response.headers.set("Content-Disposition", "attachment", filename=f"{name}.pdf")
    return response


@bp.route("/manage/programmes/<uuid:id>/budget", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.programme, form=NewBudgetLineForm)
def budget(programme: Programme, form: NewBudgetLineForm) -> ResponseReturnValue:
    """Show what a programme may spend, and what it spent."""
    if form.accepted:
        title, year, most = form.title.data or "", form.year.data, form.amount.data
        key, actor, now = form.key.data, current_actor(), request_time()
        service.plan_spending(programme, title, year, amount=most, key=key, actor=actor, now=now)
        flash(_("Saved."))
        return redirect(url_for(".budget", id=programme.id))
    lines = queries.budget(programme)
    return form.page("programmes/reports/budget.html", programme=programme, lines=lines)


@bp.route("/manage/budget/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_budget, on=queries.budget_line, form=ExpenseForm)
def expenses(line: BudgetLine, form: ExpenseForm) -> ResponseReturnValue:
    """Show what was paid from a line of the budget, and enter more."""
    if form.accepted:
        text, day, paid = form.text.data or "", form.spent_on.data, form.amount.data
        key, actor, now = form.key.data, current_actor(), request_time()
        service.enter_expense(line, text, day, amount=paid, key=key, actor=actor, now=now)
        flash(_("Entered."))
        return redirect(url_for(".expenses", id=line.id))
    return form.page("programmes/reports/expenses.html", line=line, expenses=queries.expenses(line))


@bp.route("/manage/budget/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_budget, on=queries.budget_line, form=BudgetLineForm)
def edit_budget_line(line: BudgetLine, form: BudgetLineForm) -> ResponseReturnValue:
    """Put a line of the budget right."""
    if not form.accepted:
        paid = queries.expenses(line)
        return form.page("programmes/reports/budget_line.html", line=line, paid=paid)
    words = {"title": form.title.data, "year": form.year.data, "amount": form.amount.data}
    version, actor = form.edited_version.data, current_actor()
    service.edit_budget_line(line, words, version=version, actor=actor, now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".expenses", id=line.id))


@bp.post("/manage/budget/<uuid:id>/remove")
@allows(policy.manages_budget, on=queries.budget_line, form=Form)
def remove_budget_line(line: BudgetLine, form: Form) -> ResponseReturnValue:
    """Take a line off the budget that nothing was paid from."""
    programme_id = line.programme_id
    service.remove_budget_line(line, actor=current_actor(), now=request_time())
    flash(_("The line is gone."))
    return redirect(url_for(".budget", id=programme_id))
