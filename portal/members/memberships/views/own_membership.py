"""A membership as its own people see it: how it stands, what it brings, asking, leaving."""

from collections.abc import Sequence
from datetime import date

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.dates import months_after
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.applications import InvoicesForm
from portal.members.memberships.forms.own_membership import AskForm, ResignForm, StayForm
from portal.members.memberships.queries import (
    benefits,
    exclusions,
    period_prices,
    terms as terms_queries,
    tier_changes,
    tier_requests as tier_requests_queries,
    tiers,
)
from portal.members.memberships.rules import periods
from portal.members.memberships.service import (
    memberships as memberships_service,
    resignations,
    tier_requests as tier_requests_service,
)
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.queries import organisations
from portal.members.organisations.rules import memberships
from portal.models import (
    Membership,
    MembershipStatus,
    Organisation,
    TierRequest,
)
from portal.platform import cluster
from portal.web.access import allows, current_actor, request_time, sees
from portal.web.forms.form import Form


def redirect_to_membership(membership: Membership) -> ResponseReturnValue:
    """Go back to the page of the membership."""
    return redirect(url_for(".membership", slug=membership.organisation.slug))


@bp.get("/organisations/<slug>/membership")
@sees(on=organisations.own_organisation)
def membership(organisation: Organisation) -> ResponseReturnValue:
    """Show an organisation's membership: how it stands, what it brings, what was used of it."""
    row, later = organisations.membership_and_next(organisation.id, actor=current_actor())
    if row is None:
        return render_template("members/memberships/none.html", organisation=organisation)
    status = organisations.status_today(row, now=request_time())
    return render_template(
        "members/memberships/membership.html",
        organisation=organisation,
        membership=row,
        status=status,
        tier_request=tier_requests_queries.latest_request(row, actor=current_actor()),
        **following_period(later),
        **membership_dates(row, status=status),
        **period_details(row, status=status),
        **permissions(row, organisation),
    )


def following_period(later: Membership | None) -> dict[str, object]:
    """Return the first period of the membership that follows, and which can be taken back."""
    now = request_time()
    coming = later.periods if later else ()
    return {
        "next_period": next(iter(coming), None),
        "next_entered": memberships.period_to_take_back(
            coming, today=cluster.today(now=now), now=now
        ),
    }


def membership_dates(row: Membership, *, status: MembershipStatus | None) -> dict[str, object]:
    """Return what a page tells of a membership; of one that lapsed, until when it may come back."""
    today = cluster.today(now=request_time())
    over = max((period.to_on for period in row.periods), default=today)
    lapses = memberships.lapses_on(row.periods, today=today, grace=cluster.grace())
    lapsed, terms = status is MembershipStatus.LAPSED, terms_queries.terms()
    return {
        "terms": terms,
        "today": today,
        "soon_over": over if today < over <= today + memberships.RENEWAL_NOTICE else None,
        "since": min((period.from_on for period in row.periods), default=None),
        "lapses_on": lapses,
        "was_suspended_lately": memberships.has_suspension_to_take_back(row, today=today),
        "entered": memberships.period_to_take_back(row.periods, today=today, now=request_time()),
        "back_until": lapsed and months_after(lapses, terms.reinstatement_months),
        "used": benefits.ledger(row, request.args.get("mark")),
        "exclusion": exclusions.waiting_exclusion(row, actor=current_actor()),
    }


def period_details(row: Membership, *, status: MembershipStatus | None) -> dict[str, object]:
    """Return a membership's period with its price and benefits: of today, or of its first day."""
    today = cluster.today(now=request_time())
    begins_on = periods.next_start(row.periods, today)
    day = begins_on if begins_on and status is MembershipStatus.UPCOMING else today
    current = periods.shown_period(row.periods, day, ends_on=row.ends_on)
    return {
        "begins_on": begins_on,
        "current": current,
        "price": current and period_prices.price_of(row, current, today=today),
        "promised": () if status is MembershipStatus.LAPSED else benefits_on(row, day),
    }


def benefits_on(row: Membership, day: date) -> Sequence[object]:
    """Return what a membership brings on a day: nothing once it has ended."""
    return () if row.ends_on and row.ends_on <= day else benefits.promised_benefits(row, today=day)


def permissions(row: Membership, organisation: Organisation) -> dict[str, bool]:
    """Return what this person may do with a membership."""
    actor, today = current_actor(), cluster.today(now=request_time())
    live = row.ends_on is None or row.ends_on > today
    may_keep = live and memberships_policy.changes_membership(actor, row)
    return {
        "may_take_back": memberships_policy.requests_tier(actor, row),
        "may_ask": row.ends_on is None and memberships_policy.requests_tier(actor, row),
        "may_resign": live and row.ends_on is None and memberships_policy.gives_notice(actor, row),
        "may_withdraw": memberships_policy.gives_notice(actor, row)
        and resignations.may_stay(row, actor=actor, now=request_time()),
        "may_keep": may_keep,
        "may_take_back_tier": may_keep
        and tier_changes.change_to_take_back(row, row.periods, now=request_time()) is not None,
        "may_change_invoices": live and memberships_policy.changes_invoices(actor, row),
        "may_record": live and memberships_policy.records_use(actor, row),
        "may_exclude": live and memberships_policy.proposes_exclusion(actor, row),
        "may_start": not live and organisations_policy.manages_membership(actor, organisation),
    }


@bp.route("/organisations/<slug>/membership/resign", methods=["GET", "POST"])
@allows(memberships_policy.gives_notice, on=tiers.membership, form=ResignForm)
def resign(membership: Membership, form: ResignForm) -> ResponseReturnValue:
    """Give notice for a member."""
    if not form.accepted:
        return notice_page(membership, form)
    why, shown = form.why.data or "", form.shown.data or None
    resignations.give_notice(
        membership, why, shown=shown, actor=current_actor(), now=request_time()
    )
    if resignations.is_over(membership, now=request_time()):
        flash(_("Notice is given, and the membership has ended."))
    else:
        flash(_("Notice is given. You can take it back until the membership ends."))
    return redirect_to_membership(membership)


def notice_page(membership: Membership, form: ResignForm) -> ResponseReturnValue:
    """Show when a notice would end a membership, and let the form remember it."""
    given_on = cluster.today(now=request_time())
    ends_on = memberships.resignation_takes_effect(
        membership.periods, given_on, terms=terms_queries.terms()
    )
    form.shown.render_kw = {"value": ends_on.isoformat()}
    page, at_once = "members/memberships/resign.html", ends_on <= given_on
    return form.page(page, membership=membership, ends_on=ends_on, at_once=at_once)


@bp.post("/organisations/<slug>/membership/withdraw-notice")
@allows(memberships_policy.gives_notice, on=tiers.last_membership, form=StayForm)
def withdraw_notice(membership: Membership, form: StayForm) -> ResponseReturnValue:
    """Take back that a member leaves."""
    shown = form.shown.data or None
    resignations.withdraw_notice(membership, shown=shown, actor=current_actor(), now=request_time())
    if resignations.has_lapsed(membership, now=request_time()):
        flash(_("It is taken back. The membership counts again once it is renewed."))
    else:
        flash(_("It is taken back. The membership goes on."))
    return redirect_to_membership(membership)


@bp.route("/organisations/<slug>/membership/invoices", methods=["GET", "POST"])
@allows(memberships_policy.changes_invoices, on=tiers.membership, form=InvoicesForm)
def change_invoices(membership: Membership, form: InvoicesForm) -> ResponseReturnValue:
    """Say where the invoices of a member go."""
    if not form.accepted:
        return form.page("members/memberships/invoices.html", organisation=membership.organisation)
    version, actor, now = form.edited_version.data, current_actor(), request_time()
    memberships_service.change_invoices(
        membership, form.words(), version=version, actor=actor, now=now
    )
    flash(_("Saved."))
    return redirect_to_membership(membership)


@bp.route("/organisations/<slug>/membership/ask", methods=["GET", "POST"])
@allows(memberships_policy.requests_tier, on=tiers.membership, form=AskForm)
def ask_about_membership(membership: Membership, form: AskForm) -> ResponseReturnValue:
    """Ask for another year, or for another kind of membership."""
    if not form.accepted:
        return form.page(
            "members/memberships/ask.html",
            organisation=membership.organisation,
            closed=tier_requests_service.why_no_request(membership),
        )
    tier_requests_service.request_tier(
        membership, form.requested_tier(), actor=current_actor(), now=request_time()
    )
    flash(_("We have it, and write as soon as it is decided."))
    return redirect_to_membership(membership)


@bp.post("/organisations/<slug>/membership/requests/<uuid:id>/withdraw")
@allows(memberships_policy.withdraws_tier_request, on=tier_requests_queries.own_request, form=Form)
def withdraw_tier_request(row: TierRequest, form: Form) -> ResponseReturnValue:
    """Take back what was asked for."""
    tier_requests_service.withdraw_request(row, actor=current_actor(), now=request_time())
    flash(_("Taken back. The membership stays as it is."))
    return redirect_to_membership(row.membership)
