"""What members ask for, as staff answer it: another year, another kind of membership."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.approval_messages import first_approval_message
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.terms import AgreeForm, RefuseForm
from portal.members.memberships.queries import tier_requests as tier_requests_queries
from portal.members.memberships.queries.applications import handlers
from portal.members.memberships.queries.tier_changes import tier_undone_by
from portal.members.memberships.rules import periods as periods_rules
from portal.members.memberships.service import tier_requests as tier_requests_service
from portal.members.memberships.workflow import TIER_REQUEST
from portal.models import TierRequest, TierRequestState
from portal.platform import audit, cluster
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.flashes import flash_written_to


def redirect_to_queue() -> ResponseReturnValue:
    """Go back to what waits."""
    return redirect(url_for(".tier_requests"))


@bp.get("/admin/membership/requests")
@signed_in(may=accounts_policy.membership_staff)
def tier_requests() -> ResponseReturnValue:
    """List what members ask for, the oldest first."""
    page = tier_requests_queries.open_requests(request.args.get("mark"), actor=current_actor())
    handler_ids = {person.id for person in handlers(now=request_time())}
    return render_template("members/memberships/requests.html", found=page, handler_ids=handler_ids)


@bp.route("/admin/membership/requests/<uuid:id>", methods=["GET", "POST"])
@allows(memberships_policy.answers_tier_request, on=tier_requests_queries.request, form=AgreeForm)
def tier_request(row: TierRequest, form: AgreeForm) -> ResponseReturnValue:
    """Show what a member asks for, and agree to it."""
    if not form.accepted:
        return show_request(row, form)
    day = form.from_on.data if "from_on" in form else None
    before = row.first_approved_by
    if tier_requests_service.grant_request(row, day, actor=current_actor(), now=request_time()):
        text = _("Agreed. The membership is changed, and its people get an e-mail.")
        flash_written_to(row.membership.organisation_id, text)
    else:
        flash(first_approval_message(before))
    return redirect_to_queue()


def show_request(row: TierRequest, form: AgreeForm) -> ResponseReturnValue:
    """Show a request with what it would change."""
    actor, now = current_actor(), request_time()
    periods, today = row.membership.periods, cluster.today(now=now)
    return form.page(
        "members/memberships/request.html",
        row=row,
        organisation=row.membership.organisation,
        present=periods_rules.period_on(periods, today),
        undone=tier_undone_by(row),
        begins_on=tier_requests_service.begins_on(row, periods, now=now),
        waits_for_first=tier_requests_service.waits_for_first(row, now=now),
        is_first_approver=tier_requests_service.is_first_approver(row, actor=actor),
        moves={move.name for move in TIER_REQUEST.open_to(row, actor=actor)},
        timeline=audit.timeline(row, request.args.get("mark"), internal=True),
    )


@bp.route("/admin/membership/requests/<uuid:id>/decline", methods=["GET", "POST"])
@allows(memberships_policy.answers_tier_request, on=tier_requests_queries.request, form=RefuseForm)
def decline_tier_request(row: TierRequest, form: RefuseForm) -> ResponseReturnValue:
    """Do not agree to what a member asks for, with a reason."""
    if not form.accepted:
        if row.state is not TierRequestState.ASKED and not form.is_submitted():
            return redirect(url_for(".tier_request", id=row.id))
        organisation = row.membership.organisation
        return form.page("members/memberships/decline.html", row=row, organisation=organisation)
    tier_requests_service.decline_request(
        row,
        form.reason.data or "",
        by_language=form.reason_by_language(),
        actor=current_actor(),
        now=request_time(),
    )
    flash_written_to(row.membership.organisation_id, _("It is declined, and the member knows why."))
    return redirect_to_queue()
