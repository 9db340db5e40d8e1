"""Benefits: what a tier promises, and what a member used of it, as staff keep both."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.blueprint import bp
from portal.members.memberships import policy
from portal.members.memberships.forms.benefits import BenefitForm, UseForm
from portal.members.memberships.queries import benefits as benefits_queries, tiers
from portal.members.memberships.service import benefits as benefits_service
from portal.models import Benefit, BenefitUse, Membership, MembershipTier
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


@bp.get("/admin/tiers/<uuid:id>/benefits")
@allows(policy.manages_benefits, on=tiers.tier)
def benefits(tier: MembershipTier) -> ResponseReturnValue:
    """List what a tier promises."""
    tier_benefits = benefits_queries.benefits(tier)
    return render_template("members/memberships/benefits.html", tier=tier, benefits=tier_benefits)


@bp.route("/admin/tiers/<uuid:id>/benefits/new", methods=["GET", "POST"])
@allows(policy.manages_benefits, on=tiers.tier, form=BenefitForm)
def new_benefit(tier: MembershipTier, form: BenefitForm) -> ResponseReturnValue:
    """Let a tier promise something."""
    if not form.accepted:
        return form.page("members/memberships/benefit.html", tier=tier, benefit=None)
    key, promise = form.key.data or "", form.promise()
    benefits_service.add_benefit(tier, key, promise, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".benefits", id=tier.id))


@bp.route("/admin/benefits/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_benefit, on=benefits_queries.benefit, form=BenefitForm)
def edit_benefit(benefit: Benefit, form: BenefitForm) -> ResponseReturnValue:
    """Change what a benefit is, or withdraw it."""
    if not form.accepted:
        return form.page("members/memberships/benefit.html", tier=benefit.tier, benefit=benefit)
    benefits_service.change_benefit(
        benefit,
        form.promise(),
        withdrawn=form.withdrawn.data,
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."))
    return redirect(url_for(".benefits", id=benefit.tier_id))


@bp.route("/organisations/<slug>/membership/benefits", methods=["GET", "POST"])
@allows(policy.records_use, on=tiers.membership, form=UseForm)
def use_benefit(membership: Membership, form: UseForm) -> ResponseReturnValue:
    """Note that a member used some of a benefit."""
    if not form.accepted:
        used = benefits_queries.ledger(membership, request.args.get("mark"))
        organisation = membership.organisation
        return form.page("members/memberships/use.html", organisation=organisation, used=used)
    actor, now = current_actor(), request_time()
    benefit = benefits_queries.benefit(UUID(form.benefit.data), actor=actor)
    use, key = form.use(), form.key.data
    benefits_service.use_benefit(membership, benefit, use, key=key, actor=actor, now=now)
    flash(_("Noted."))
    return redirect(url_for(".use_benefit", slug=membership.organisation.slug))


@bp.post("/organisations/<slug>/membership/benefits/<uuid:id>/take-back")
@allows(policy.reverses_use, on=benefits_queries.benefit_use, form=Form)
def take_back(use: BenefitUse, form: Form) -> ResponseReturnValue:
    """Take back that a benefit was used."""
    benefits_service.reverse_use(use, actor=current_actor(), now=request_time())
    flash(_("Taken back. Both lines stay in the list."))
    slug = (request.view_args or {})["slug"]
    return redirect(url_for(".use_benefit", slug=slug))
