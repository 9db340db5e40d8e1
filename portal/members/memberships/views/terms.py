"""Memberships as staff keep them: terms, another kind within the year, exclusions."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.approval_messages import first_approval_message
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.terms import ChangeTierForm, ExcludeForm, TermsForm
from portal.members.memberships.queries import (
    exclusions as exclusions_queries,
    terms as terms_queries,
    tiers,
)
from portal.members.memberships.rules import periods
from portal.members.memberships.service import (
    exclusions as exclusions_service,
    immediate_changes,
    terms as terms_service,
    tier_changes,
)
from portal.members.memberships.views.own_membership import redirect_to_membership
from portal.models import Exclusion, ExclusionState, Membership
from portal.platform import cluster
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import flash_written_to
from portal.web.forms.form import Form


@bp.route("/admin/membership/terms", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=TermsForm)
def membership_terms(form: TermsForm) -> ResponseReturnValue:
    """Say what the statutes say of membership."""
    if not form.accepted:
        assembly = terms_queries.assembly_without_minutes(now=request_time())
        return form.page("members/memberships/terms.html", assembly=assembly)
    version, actor = form.edited_version.data, current_actor()
    terms_service.save_terms(form.terms(), version=version, actor=actor, now=request_time())
    flash(_("Saved. It holds from now on, for every membership."))
    return redirect(url_for(".membership_terms"))


@bp.route("/organisations/<slug>/membership/kind", methods=["GET", "POST"])
@allows(memberships_policy.changes_membership, on=tiers.membership, form=ChangeTierForm)
def change_tier(membership: Membership, form: ChangeTierForm) -> ResponseReturnValue:
    """Give a membership another tier from a day on."""
    if not form.accepted:
        organisation = membership.organisation
        return form.page("members/memberships/change_tier.html", organisation=organisation)
    immediate_changes.change_tier_at_once(
        membership,
        form.chosen_tier(),
        from_on=form.from_on.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("The kind of membership is changed. The earlier period keeps its own."))
    return redirect_to_membership(membership)


@bp.post("/organisations/<slug>/membership/kind/take-back")
@allows(memberships_policy.changes_membership, on=tiers.membership, form=Form)
def take_back_tier_change(membership: Membership, form: Form) -> ResponseReturnValue:
    """Take back a change of the kind of membership that was a mistake."""
    tier_changes.take_back_tier_change(membership, actor=current_actor(), now=request_time())
    flash(_("The change is taken back. The membership has the kind that it had."))
    return redirect_to_membership(membership)


@bp.route("/organisations/<slug>/membership/exclude", methods=["GET", "POST"])
@allows(memberships_policy.proposes_exclusion, on=tiers.membership, form=ExcludeForm, fresh=True)
def exclude(membership: Membership, form: ExcludeForm) -> ResponseReturnValue:
    """Propose to exclude a member, or exclude it where one person may."""
    if not form.accepted:
        two, organisation = terms_queries.terms().two_exclude, membership.organisation
        closed = exclusions_service.why_not_again(membership, actor=current_actor())
        return form.page(
            "members/memberships/exclude.html", organisation=organisation, two=two, closed=closed
        )
    row = exclusions_service.exclude_member(
        membership,
        form.reason.data or "",
        by_language=form.reason_by_language(),
        from_on=form.from_on.data,
        actor=current_actor(),
        now=request_time(),
    )
    if row.state is ExclusionState.DECIDED:
        flash_written_to(membership.organisation_id, _("The member is excluded."))
    else:
        flash(_("Proposed. A second person decides it."))
    return redirect_to_membership(membership)


@bp.get("/admin/exclusions")
@signed_in(may=accounts_policy.membership_staff)
def exclusions_list() -> ResponseReturnValue:
    """List the exclusions that wait for a decision."""
    rows = exclusions_queries.proposed_exclusions(actor=current_actor())
    return render_template("members/memberships/exclusions.html", rows=rows)


@bp.get("/admin/exclusions/<uuid:id>")
@sees(on=exclusions_queries.exclusion)
def exclusion(row: Exclusion) -> ResponseReturnValue:
    """Show an exclusion that was proposed."""
    actor = current_actor()
    another = periods.needs_another(row, actor.id, two=terms_queries.terms().two_exclude)
    return render_template(
        "members/memberships/exclusion.html",
        row=row,
        today=cluster.today(now=request_time()),
        waits=row.state is ExclusionState.PROPOSED,
        may_decide=memberships_policy.decides_exclusion(actor, row) and not another,
        may_drop=memberships_policy.decides_exclusion(actor, row),
    )


@bp.post("/admin/exclusions/<uuid:id>/decide")
@allows(
    memberships_policy.decides_exclusion, on=exclusions_queries.exclusion, form=Form, fresh=True
)
def decide_exclusion(row: Exclusion, form: Form) -> ResponseReturnValue:
    """Exclude a member as somebody else proposed."""
    before = row.proposed_by
    if exclusions_service.decide_exclusion(row, actor=current_actor(), now=request_time()):
        text = _("The member is excluded, and its representatives get an e-mail.")
        flash_written_to(row.membership.organisation_id, text)
    else:
        flash(first_approval_message(before))
    return redirect(url_for(".exclusions_list"))


@bp.post("/admin/exclusions/<uuid:id>/drop")
@allows(memberships_policy.decides_exclusion, on=exclusions_queries.exclusion, form=Form)
def drop_exclusion(row: Exclusion, form: Form) -> ResponseReturnValue:
    """Let a member stay."""
    exclusions_service.drop_exclusion(row, actor=current_actor(), now=request_time())
    flash(_("The exclusion is dropped. The member stays."))
    return redirect(url_for(".exclusions_list"))
