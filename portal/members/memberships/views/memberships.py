"""Memberships: kinds, periods, endings, suspensions."""

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.memberships import (
    AgreementForm,
    EndMembershipForm,
    PeriodForm,
    SuspendForm,
    TierForm,
)
from portal.members.memberships.queries import terms as terms_queries, tiers as tiers_queries
from portal.members.memberships.service import (
    immediate_changes,
    memberships,
    tiers as tiers_service,
)
from portal.members.memberships.service.status_changes import status_of
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.queries import organisations
from portal.models import Membership, MembershipStatus, MembershipTier, Organisation
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form


@bp.route("/admin/tiers/new", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=TierForm)
def new_tier(form: TierForm) -> ResponseReturnValue:
    """Add a kind of membership."""
    if form.accepted:
        save_tier(form, None)
        return redirect(url_for(".tiers"))
    return form.page("members/tier.html", tier=None)


@bp.route("/admin/tiers/<uuid:id>", methods=["GET", "POST"])
@allows(memberships_policy.manages_tier, on=tiers_queries.tier, form=TierForm)
def edit_tier(tier: MembershipTier, form: TierForm) -> ResponseReturnValue:
    """Change what a kind of membership is called. Its code stays."""
    if form.accepted:
        save_tier(form, tier)
        return redirect(url_for(".tiers"))
    assembly = terms_queries.assembly_without_minutes(now=request_time())
    return form.page("members/tier.html", tier=tier, assembly=assembly)


def save_tier(form: TierForm, tier: MembershipTier | None) -> None:
    """Add or change a kind of membership."""
    tiers_service.save_tier(
        tier,
        form.code.data or "",
        names=(form.name_en.data or "", form.name_nb.data or ""),
        rank=form.rank.data,
        open_to_apply=form.open_to_apply.data,
        terms=form.terms(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."))


def redirect_to_membership(slug: str) -> ResponseReturnValue:
    """Go back to the page of the membership."""
    return redirect(url_for(".membership", slug=slug))


@bp.route("/organisations/<slug>/membership/start", methods=["GET", "POST"])
@allows(
    organisations_policy.manages_membership,
    on=organisations.own_organisation,
    form=PeriodForm,
    fresh=True,
)
def start_membership(organisation: Organisation, form: PeriodForm) -> ResponseReturnValue:
    """Make an organisation a member."""
    if not form.accepted:
        return form.page("members/period.html", organisation=organisation, renewing=False)
    immediate_changes.start_at_once(
        organisation,
        form.chosen_tier(),
        from_on=form.from_on.data,
        to_on=form.chosen_end(),
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("%(name)s is a member.", name=organisation.display_name))
    return redirect_to_membership(organisation.slug)


@bp.route("/organisations/<slug>/membership/renew", methods=["GET", "POST"])
@allows(memberships_policy.changes_membership, on=tiers_queries.membership, form=PeriodForm)
def renew(membership: Membership, form: PeriodForm) -> ResponseReturnValue:
    """Add a period to a membership."""
    organisation = membership.organisation
    if not form.accepted:
        has_lapsed = status_of(membership, now=request_time()) is MembershipStatus.LAPSED
        return form.page(
            "members/period.html", organisation=organisation, renewing=True, has_lapsed=has_lapsed
        )
    immediate_changes.renew_at_once(
        membership,
        form.chosen_tier(),
        from_on=form.from_on.data,
        to_on=form.chosen_end(membership.ends_on),
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("The membership is renewed."))
    return redirect_to_membership(organisation.slug)


@bp.post("/organisations/<slug>/membership/periods/<uuid:id>/take-back")
@allows(memberships_policy.changes_membership, on=tiers_queries.membership_with_period, form=Form)
def take_back_period(membership: Membership, form: Form) -> ResponseReturnValue:
    """Take back a period that was entered by mistake."""
    period_id, slug = (request.view_args or {})["id"], membership.organisation.slug
    memberships.take_back_period(membership, period_id, actor=current_actor(), now=request_time())
    flash(_("The period is taken back."))
    if memberships.notice_outlasts_periods(membership):
        flash(_("The notice keeps its last day, and a run can renew the member until then. To let"
                " it go sooner, enter that end."), "wait")  # fmt: skip
    return redirect_to_membership(slug)


@bp.route("/organisations/<slug>/membership/end", methods=["GET", "POST"])
@allows(
    memberships_policy.changes_membership,
    on=tiers_queries.membership,
    form=EndMembershipForm,
    fresh=True,
)
def end_membership(membership: Membership, form: EndMembershipForm) -> ResponseReturnValue:
    """End a membership on a day."""
    if not form.accepted:
        about = {"organisation": membership.organisation, "membership": membership}
        return form.page("members/end_membership.html", **about)
    details = {"reason": form.reason.data, "version": form.edited_version.data}
    memberships.end_membership(
        membership, form.ends_on.data, **details, actor=current_actor(), now=request_time()
    )
    flash(_("The membership ends as you said."))
    return redirect_to_membership(membership.organisation.slug)


@bp.route("/organisations/<slug>/membership/suspend", methods=["GET", "POST"])
@allows(memberships_policy.changes_membership, on=tiers_queries.membership, form=SuspendForm)
def suspend(membership: Membership, form: SuspendForm) -> ResponseReturnValue:
    """Suspend a membership."""
    if not form.accepted:
        return form.page("members/suspend.html", organisation=membership.organisation)
    first, after = form.from_on.data, form.to_on.data
    memberships.suspend_membership(
        membership, first, to_on=after, actor=current_actor(), now=request_time()
    )
    flash(_("The suspension is noted."))
    return redirect_to_membership(membership.organisation.slug)


@bp.route("/organisations/<slug>/membership/agreement", methods=["GET", "POST"])
@allows(memberships_policy.changes_membership, on=tiers_queries.membership, form=AgreementForm)
def note_agreement(membership: Membership, form: AgreementForm) -> ResponseReturnValue:
    """Note when a member signed its agreement on paper."""
    if not form.accepted:
        return form.page("members/memberships/agreement.html", organisation=membership.organisation)
    day, actor, now = form.agreement_on.data, current_actor(), request_time()
    memberships.note_agreement(membership, day, actor=actor, now=now)
    flash(_("Noted."))
    return redirect_to_membership(membership.organisation.slug)


@bp.post("/organisations/<slug>/membership/lift")
@allows(memberships_policy.changes_membership, on=tiers_queries.membership, form=Form)
def lift_suspension(membership: Membership, form: Form) -> ResponseReturnValue:
    """Let a suspended membership count again."""
    memberships.lift_suspension(membership, actor=current_actor(), now=request_time())
    flash(_("The suspension is lifted."))
    return redirect_to_membership(membership.organisation.slug)


@bp.post("/organisations/<slug>/membership/suspension/take-back")
@allows(memberships_policy.changes_membership, on=tiers_queries.membership, form=Form)
def take_back_suspension(membership: Membership, form: Form) -> ResponseReturnValue:
    """Take back a suspension that was entered by mistake."""
    memberships.take_back_suspension(membership, actor=current_actor(), now=request_time())
    flash(_("The suspension is taken back."))
    return redirect_to_membership(membership.organisation.slug)
