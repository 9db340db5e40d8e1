"""Pages about names and numbers of organisations."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.blueprint import bp
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.forms.identity_proposals import DeclineForm, IdentityForm
from portal.members.organisations.queries import (
    company_records,
    identity_proposals as identity_proposals_queries,
    organisations,
)
from portal.members.organisations.service import identity_proposals as identity_proposals_service
from portal.members.organisations.workflow import PROPOSAL
from portal.models import Organisation, OrganisationProposal
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import flash_read_by
from portal.web.forms.form import Form


@bp.route("/organisations/<slug>/name-and-number", methods=["GET", "POST"])
@allows(
    organisations_policy.edits_organisation, on=organisations.own_organisation, form=IdentityForm
)
def identity(organisation: Organisation, form: IdentityForm) -> ResponseReturnValue:
    """Propose another name or number; staff, who have checked it, change it at once."""
    at_once = organisations_policy.checks_identity(current_actor(), organisation)
    if not form.accepted:
        page = "members/proposals/identity.html"
        waits = identity_proposals_queries.open_proposal_id(organisation)
        has_record = company_records.has_record(organisation)
        return form.page(
            page, organisation=organisation, at_once=at_once, waits=waits, has_record=has_record
        )
    save_identity(organisation, form, at_once=at_once)
    return redirect(url_for(".organisation", slug=organisation.slug))


def save_identity(organisation: Organisation, form: IdentityForm, *, at_once: bool) -> None:
    """Make the change, or pass it on to staff."""
    actor, now, new_identity = current_actor(), request_time(), form.identity()
    if at_once:
        identity_proposals_service.change_identity(
            organisation, new_identity, version=form.edited_version.data, actor=actor, now=now
        )
        flash(_("The change is made."))
        return
    message = form.message.data or ""
    identity_proposals_service.propose_identity(
        organisation, new_identity, message=message, actor=actor, now=now
    )
    flash(_("The cluster’s staff look at it. You get an e-mail when they have."))


@bp.get("/organisations/<slug>/proposals/<uuid:id>")
@sees(on=identity_proposals_queries.proposal, form=DeclineForm)
def proposal(row: OrganisationProposal, form: DeclineForm) -> ResponseReturnValue:
    """Show what an organisation asks for, beside what is kept."""
    return show_proposal(row, form)


def show_proposal(row: OrganisationProposal, form: DeclineForm) -> ResponseReturnValue:
    """Draw the page, with what this person may do."""
    answers = organisations_policy.answers_proposal(current_actor(), row)
    return form.page(
        "members/proposals/proposal.html",
        row=row,
        moves={move.name for move in PROPOSAL.open_to(row, actor=current_actor())},
        taken=identity_proposals_queries.holder_of_number(row) if answers else None,
    )


@bp.post("/organisations/<slug>/proposals/<uuid:id>/accept")
@allows(organisations_policy.answers_proposal, on=identity_proposals_queries.proposal, form=Form)
def accept_proposal(row: OrganisationProposal, form: Form) -> ResponseReturnValue:
    """Make the change."""
    identity_proposals_service.accept_proposal(row, actor=current_actor(), now=request_time())
    readers = identity_proposals_service.people_to_notify(row)
    flash_read_by(readers, _("The change is made, and they get an e-mail."))
    return redirect(url_for(".organisation", slug=row.organisation.slug))


@bp.post("/organisations/<slug>/proposals/<uuid:id>/decline")
@allows(
    organisations_policy.answers_proposal, on=identity_proposals_queries.proposal, form=DeclineForm
)
def decline_proposal(row: OrganisationProposal, form: DeclineForm) -> ResponseReturnValue:
    """Leave the organisation as it is."""
    if not form.accepted:
        return show_proposal(row, form)
    reason = form.reason.data or ""
    identity_proposals_service.decline_proposal(
        row, reason, actor=current_actor(), now=request_time()
    )
    readers = identity_proposals_service.people_to_notify(row)
    flash_read_by(readers, _("It stays as it is, and they get an e-mail with your reason."))
    return redirect(url_for(".organisation", slug=row.organisation.slug))


@bp.post("/organisations/<slug>/proposals/<uuid:id>/withdraw")
@allows(organisations_policy.withdraws_proposal, on=identity_proposals_queries.proposal, form=Form)
def withdraw_proposal(row: OrganisationProposal, form: Form) -> ResponseReturnValue:
    """Ask for it no longer."""
    identity_proposals_service.withdraw_proposal(row, actor=current_actor(), now=request_time())
    flash(_("You have taken it back."))
    return redirect(url_for(".organisation", slug=row.organisation.slug))


@bp.get("/admin/proposals")
@signed_in(may=accounts_policy.membership_staff)
def proposals() -> ResponseReturnValue:
    """List the changes that wait for staff."""
    page = identity_proposals_queries.open_proposals(
        request.args.get("mark"), actor=current_actor()
    )
    return render_template("members/proposals/proposals.html", found=page)
