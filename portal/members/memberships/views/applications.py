"""The pages of those who apply: begin, write, send, see where it stands, answer, withdraw."""

from datetime import date

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import require_found
from portal.members.blueprint import bp
from portal.members.memberships import policy
from portal.members.memberships.forms.applications import (
    AnswerForm,
    BeginForm,
    DraftForm,
    SendForm,
    WithdrawForm,
)
from portal.members.memberships.queries import (
    applications as applications_queries,
    prices,
    prices as prices_queries,
)
from portal.members.memberships.queries.applications import queue_position
from portal.members.memberships.queries.tiers import tier
from portal.members.memberships.rules import applications as applications_rules
from portal.members.memberships.service import applications as applications_service
from portal.members.memberships.service.application_review import appeal_of
from portal.members.memberships.views.application_progress import describe_next_step, stages
from portal.members.memberships.workflow import JOINING
from portal.models import JoiningState, MembershipApplication, TierPrice
from portal.platform import audit
from portal.platform.cluster import today
from portal.web.access import allows, current_actor, request_time, sees, signed_in


@bp.route("/join/apply", methods=["GET", "POST"])
@signed_in(form=BeginForm)
def begin_joining(form: BeginForm) -> ResponseReturnValue:
    """Begin an application for one's organisation, or go on with the one that it has."""
    actor = current_actor()
    if not form.accepted:
        tier_code = request.args.get("tier") or None
        back = url_for(".begin_joining", tier=tier_code)
        return form.page(
            "members/applications/begin.html", may=policy.applies_for_membership(actor), back=back
        )
    organisation = applications_queries.organisation(form.chosen_organisation_id(), actor=actor)
    kind = require_found(prices_queries.tier_by_code(str(form.tier.data)))
    row = applications_service.begin_application(
        organisation, kind, actor=actor, now=request_time()
    )
    return redirect(url_for(".edit_joining", id=row.id))


@bp.get("/join/applications")
@signed_in
def joinings() -> ResponseReturnValue:
    """List the applications of one's organisations."""
    applications = applications_queries.own_applications(actor=current_actor())
    return render_template("members/applications/applications.html", rows=applications)


@bp.get("/join/applications/<uuid:id>")
@sees(on=applications_queries.application)
def joining(row: MembershipApplication) -> ResponseReturnValue:
    """Tell where an application stands, what happens next, and when."""
    actor = current_actor()
    if policy.handles_application(actor, row) and not policy.speaks_for_applicant(actor, row):
        return redirect(url_for(".handle_joining", id=row.id))
    return render_template(
        "members/applications/application.html",
        row=row,
        handler=applications_queries.handler_of(row, now=request_time()),
        next=describe_next_step(row, now=request_time()),
        stages=stages(row),
        appeal=appeal_of(prices.joining_terms()) if row.state is JoiningState.DECLINED else None,
        place=queue_position(row) if applications_rules.waits_for_us(row) else None,
        messages=applications_queries.messages(row.id),
        timeline=audit.timeline(row, request.args.get("mark"), internal=False),
        price=price_of(row),
        period=period_of(row),
        moves={move.name for move in JOINING.open_to(row, actor=actor)},
    )


def price_of(row: MembershipApplication) -> MembershipApplication | TierPrice | None:
    """Return what a year costs: as it was when it was sent, else as it is today."""
    if row.state is not JoiningState.DRAFT:
        return row if row.price_ore is not None else None
    prices = prices_queries.prices_of(row.tier_id)
    return applications_rules.price_for(
        prices, row.organisation.size, today=today(now=request_time())
    )


def period_of(row: MembershipApplication) -> tuple[date, date]:
    """Return what the first price pays for: the first period, or the one that would begin today."""
    if row.membership and row.decided_at:
        approved_on, periods = today(now=row.decided_at), row.membership.periods
        for period in periods:  # a member who came back has earlier ones
            if period.to_on > approved_on:
                parts = [each for each in periods if each.year_from_on == period.year_from_on]
                return parts[0].from_on, parts[-1].to_on  # a change of kind splits it
    return applications_rules.first_period(row.tier.year, today(now=request_time()))


@bp.route("/join/applications/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.speaks_for_applicant, on=applications_queries.application, form=DraftForm)
def edit_joining(row: MembershipApplication, form: DraftForm) -> ResponseReturnValue:
    """Write a draft; it is looked over before it is sent."""
    if row.state is not JoiningState.DRAFT and not form.is_submitted():
        return redirect(url_for(".joining", id=row.id))
    if not form.accepted:
        return form.page("members/applications/edit.html", row=row)
    actor = current_actor()
    draft = form.draft(tier(form.tier_id(), actor=actor))
    version = form.edited_version.data
    applications_service.edit_draft(row, draft, version=version, actor=actor, now=request_time())
    return redirect(url_for(".send_joining", id=row.id))


@bp.route("/join/applications/<uuid:id>/send", methods=["GET", "POST"])
@allows(policy.speaks_for_applicant, on=applications_queries.application, form=SendForm)
def send_joining(row: MembershipApplication, form: SendForm) -> ResponseReturnValue:
    """Look a draft over with its price, and send it."""
    if form.accepted:
        shown = form.shown.data or None
        applications_service.submit_application(
            row, shown=shown, actor=current_actor(), now=request_time()
        )
        flash(_("Your application is here. An e-mail confirms it."))
        return redirect(url_for(".joining", id=row.id))
    if row.state is not JoiningState.DRAFT:
        return redirect(url_for(".joining", id=row.id))
    return show_offer(row, form)


def show_offer(row: MembershipApplication, form: SendForm) -> ResponseReturnValue:
    """Show what is accepted by sending a draft, and let the form remember it."""
    offer = applications_service.offer_to(row, now=request_time())
    form.show(offer.mark)
    return form.page(
        "members/applications/send.html",
        row=row,
        lacks=applications_rules.missing_answers(row),
        price=offer.price,
        period=period_of(row),
        promise=prices_queries.joining_terms(),
        terms=offer.terms,
    )


@bp.route("/join/applications/<uuid:id>/answer", methods=["GET", "POST"])
@allows(policy.speaks_for_applicant, on=applications_queries.application, form=AnswerForm)
def answer_joining(row: MembershipApplication, form: AnswerForm) -> ResponseReturnValue:
    """Answer the question that holds an application up."""
    if not form.accepted:
        messages = applications_queries.messages(row.id)
        may = row.state is JoiningState.ASKED
        return form.page("members/applications/answer.html", row=row, messages=messages, may=may)
    applications_service.answer_question(
        row, form.text.data or "", actor=current_actor(), now=request_time()
    )
    flash(_("Your answer is here. We go on with the application."))
    return redirect(url_for(".joining", id=row.id))


@bp.route("/join/applications/<uuid:id>/withdraw", methods=["GET", "POST"])
@allows(policy.speaks_for_applicant, on=applications_queries.application, form=WithdrawForm)
def withdraw_joining(row: MembershipApplication, form: WithdrawForm) -> ResponseReturnValue:
    """Withdraw an application, whether it was sent or not."""
    actor = current_actor()
    if not form.accepted:
        may = JOINING.offers("withdraw", row, actor=actor)
        return form.page("members/applications/withdraw.html", row=row, may=may)
    applications_service.withdraw_application(
        row, form.reason.data or "", actor=actor, now=request_time()
    )
    flash(_("The application is withdrawn."))
    return redirect(url_for(".joining", id=row.id))
