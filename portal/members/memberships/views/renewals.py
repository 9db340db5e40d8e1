"""Runs of renewals: begun, seen through, started, watched, stopped."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.rules.display import day_before
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.renewals import RenewalsForm, StartForm
from portal.members.memberships.queries import renewals as renewals_queries
from portal.members.memberships.queries.tier_requests import other_kind_is_asked
from portal.members.memberships.rules import periods
from portal.members.memberships.service import renewals as renewals_service
from portal.models import (
    RenewalLine,
    RenewalOutcome,
    RenewalRun,
    RenewalState,
    RenewalVerdict,
    ResultRow,
)
from portal.platform.language import localized_text, translate_sentence
from portal.web import exports
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form

WORKING = (RenewalState.GATHERING, RenewalState.RUNNING)


def redirect_to_run(run: RenewalRun) -> ResponseReturnValue:
    """Go to the page of a run."""
    return redirect(url_for(".renewal_run", id=run.id))


@bp.get("/admin/renewals")
@signed_in(may=accounts_policy.membership_staff)
def renewals() -> ResponseReturnValue:
    """List the runs of renewals, the newest first."""
    page = renewals_queries.runs(request.args.get("mark"), actor=current_actor())
    return render_template("members/memberships/renewals.html", found=page)


@bp.route("/admin/renewals/new", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=RenewalsForm)
def new_renewals(form: RenewalsForm) -> ResponseReturnValue:
    """Choose the members of a new run; nobody is renewed yet."""
    if not form.accepted:
        return form.page("members/memberships/renewals_new.html")
    run = renewals_service.begin_run(
        form.last_from.data,
        form.last_until.data,
        tier=form.chosen_tier(),
        key=form.key.data,
        actor=current_actor(),
        now=request_time(),
    )
    return redirect_to_run(run)


@bp.get("/admin/renewals/<uuid:id>")
@sees(on=renewals_queries.run, form=StartForm)
def renewal_run(run: RenewalRun, form: StartForm) -> ResponseReturnValue:
    """Show how far a run has come: its preview, its progress or its result."""
    if run.state in WORKING:
        total = periods.renewal_count(run.tallies)
        return render_template("members/memberships/renewals_working.html", run=run, total=total)
    show = request.args.get("show", "")
    return render_template(
        "members/memberships/renewal_run.html",
        run=run,
        form=form,
        show=show,
        found=renewals_queries.renewal_lines(run, show, request.args.get("mark")),
        to_renew=periods.renewal_count(run.tallies),
        other_kind_is_asked=other_kind_is_asked(run),
        change_since_run=periods.change_since_run,
    )


@bp.get("/admin/renewals/<uuid:id>/export")
@sees(on=renewals_queries.run, fresh=True)
def export_renewals(run: RenewalRun) -> ResponseReturnValue:
    """Give a run as a file to write invoices from, narrowed like the page."""
    rows = renewals_queries.lines_for_export(run, request.args.get("show", ""))
    lines = (line_cells(row) for row in rows)
    name = f"renewals-{run.last_from.isoformat()}"
    return exports.download(request.args.get("kind", "csv"), name, [line_headings(), *lines])


def line_headings() -> list[str]:
    """Name the columns of the file of a run."""
    return [
        _("Number"),
        _("Member organisation"),
        _("Organisation number"),
        _("Kind of membership"),
        _("First day"),
        _("Last day"),
        _("What was done"),
        _("Price in kroner, excluding VAT"),
        _("VAT"),
        _("Invoice address"),
        _("Invoice reference"),
        _("Changed since"),
    ]


def line_cells(row: ResultRow) -> list[object]:
    """Put a line into the reader's language. Who is not renewed, or no longer, has no price."""
    renewed = row.verdict is RenewalVerdict.RENEW and row.outcome is not RenewalOutcome.SKIPPED
    costs = renewed and row.price_ore is not None and not periods.is_void(row)
    change = periods.change_since_run(row)
    return [
        *(row.number, row.display_name, row.organisation_number, localized_text(row, "name")),
        *(row.from_on, day_before(row.to_on), _((row.outcome or row.verdict).label)),
        *((row.price_ore / 100, _(row.vat_code.label)) if costs else ("", "")),
        *(row.billing_email, row.invoice_reference, translate_sentence(change) if change else ""),
    ]


@bp.post("/admin/renewals/<uuid:id>/start")
@allows(memberships_policy.runs_renewals, on=renewals_queries.run, form=StartForm)
def start_renewals(run: RenewalRun, form: StartForm) -> ResponseReturnValue:
    """Have the members of a run renewed as its preview says."""
    if form.accepted:
        renewals_service.start_run(
            run, form.edited_version.data, actor=current_actor(), now=request_time()
        )
    return redirect_to_run(run)


@bp.post("/admin/renewals/<uuid:id>/stop")
@allows(memberships_policy.runs_renewals, on=renewals_queries.run, form=Form)
def stop_renewals(run: RenewalRun, form: Form) -> ResponseReturnValue:
    """Stop a run."""
    renewals_service.stop_run(run, actor=current_actor(), now=request_time())
    flash(_("The run is stopped. Who is renewed stays so; it can go on from there."))
    return redirect_to_run(run)


@bp.post("/admin/renewals/<uuid:id>/discard")
@allows(memberships_policy.runs_renewals, on=renewals_queries.run, form=Form)
def discard_renewals(run: RenewalRun, form: Form) -> ResponseReturnValue:
    """Throw a run away."""
    renewals_service.discard_run(run, actor=current_actor(), now=request_time())
    flash(_("The run is thrown away. Nobody was renewed."))
    return redirect(url_for(".renewals"))


@bp.post("/admin/renewals/<uuid:id>/lines/<uuid:line_id>/leave-out")
@allows(memberships_policy.selects_renewals, on=renewals_queries.renewal_line, form=Form)
def leave_out(line: RenewalLine, form: Form) -> ResponseReturnValue:
    """Leave a member out of a run by hand."""
    renewals_service.leave_out(line, out=True, actor=current_actor(), now=request_time())
    return redirect_to_line(line)


@bp.post("/admin/renewals/<uuid:id>/lines/<uuid:line_id>/take-in")
@allows(memberships_policy.selects_renewals, on=renewals_queries.renewal_line, form=Form)
def take_in(line: RenewalLine, form: Form) -> ResponseReturnValue:
    """Take a member that was left out by hand into a run again."""
    renewals_service.leave_out(line, out=False, actor=current_actor(), now=request_time())
    return redirect_to_line(line)


def redirect_to_line(line: RenewalLine) -> ResponseReturnValue:
    """Go back to the line of a run at which a button was pressed."""
    show, mark, row = request.args.get("show"), request.args.get("mark"), str(line.id)
    return redirect(url_for(".renewal_run", id=line.run_id, show=show, mark=mark, _anchor=row))
