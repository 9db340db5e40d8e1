"""The pages of staff about prices, and about what is promised to new members."""

from uuid import UUID

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.prices import EndPriceForm, PriceForm, PromiseForm
from portal.members.memberships.queries import prices as prices_queries, tiers
from portal.members.memberships.rules import applications
from portal.members.memberships.service import prices as prices_service
from portal.models import MembershipTier, TierPrice
from portal.platform import language
from portal.platform.cluster import today
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form


def warn_of_gap(tier_id: UUID) -> None:
    """Say that nothing follows a price that ends: the one before it does not come back."""
    prices = prices_queries.prices_of(tier_id)
    if day := applications.first_day_without_price(prices, today=today(now=request_time())):
        text = _(
            "From %(day)s a price is missing. Add the one that follows.", day=language.day(day)
        )
        flash(text, "warning")


@bp.route("/admin/tiers/<uuid:id>/prices", methods=["GET", "POST"])
@allows(memberships_policy.manages_prices, on=tiers.tier, form=PriceForm)
def tier_prices(tier: MembershipTier, form: PriceForm) -> ResponseReturnValue:
    """Show what a kind of membership costs, costed and will cost, and add a price."""
    if not form.accepted:
        day = today(now=request_time())
        prices = prices_queries.prices_of(tier.id)
        now = {row.id for row in prices if applications.in_force(row, today=day)}
        new = {row.id for row in prices if applications.is_new_price(row, today=day)}
        shown = {"tier": tier, "prices": prices, "in_force": now, "new": new, "day": day}
        return form.page("members/applications/prices.html", **shown)
    prices_service.add_price(tier, form.terms(), actor=current_actor(), now=request_time())
    flash(_("The price is set."))
    warn_of_gap(tier.id)
    return redirect(url_for(".tier_prices", id=tier.id))


@bp.route("/admin/prices/<uuid:id>", methods=["GET", "POST"])
@allows(memberships_policy.manages_price, on=prices_queries.price, form=EndPriceForm)
def end_price(price: TierPrice, form: EndPriceForm) -> ResponseReturnValue:
    """Say until when a price holds."""
    if not form.accepted:
        return form.page("members/applications/end_price.html", price=price)
    prices_service.end_price(price, form.to_on.data, actor=current_actor(), now=request_time())
    flash(_("The price ends as you said."))
    warn_of_gap(price.tier_id)
    return redirect(url_for(".tier_prices", id=price.tier_id))


@bp.post("/admin/prices/<uuid:id>/take-away")
@allows(memberships_policy.manages_price, on=prices_queries.price, form=Form)
def take_away_price(price: TierPrice, form: Form) -> ResponseReturnValue:
    """Take away a price that was entered by mistake."""
    tier_id = price.tier_id
    prices_service.take_away_price(price, actor=current_actor(), now=request_time())
    flash(_("The price is taken away."))
    warn_of_gap(tier_id)
    return redirect(url_for(".tier_prices", id=tier_id))


@bp.route("/admin/joining/terms", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=PromiseForm)
def joining_terms(form: PromiseForm) -> ResponseReturnValue:
    """Change what is promised to those who would like to join."""
    if not form.accepted:
        return form.page("members/applications/terms.html")
    row = prices_queries.terms(actor=current_actor())
    version = form.edited_version.data
    prices_service.save_promise(
        row, form.terms(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."))
    return redirect(url_for(".tiers"))
