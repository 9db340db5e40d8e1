"""Who belongs to an organisation: invitations, requests, roles."""

from flask import flash, make_response, redirect, render_template, request, session, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts.forms.accounts import INTRODUCED
from portal.members.accounts.views.redirects import next_path
from portal.members.blueprint import bp
from portal.members.organisations import policy
from portal.members.organisations.forms.people import (
    AcceptRequestForm,
    AskAgainForm,
    InviteForm,
    RoleForm,
)
from portal.members.organisations.queries import organisations, seats, senders
from portal.members.organisations.service import affiliations, invitations, join_requests
from portal.models import Affiliation, Invitation, InvitationState, JoinRequest, Organisation
from portal.web.access import allows, current_actor, find_actor_if_known, request_time, sees
from portal.web.forms.form import Form, KeyedButton


@bp.get("/organisations/<slug>/people")
@sees(on=organisations.own_organisation)
def people(organisation: Organisation) -> ResponseReturnValue:
    """List who belongs to an organisation, who is invited, and who asks."""
    actor = current_actor()
    manages = policy.manages_people(actor, organisation)
    invited = organisations.invitations(organisation.id, actor=actor) if manages else ()
    return render_template(
        "members/people.html",
        organisation=organisation,
        people=organisations.active_people(organisation.id, actor=actor),
        invitations=invited,
        former_senders=senders.former_senders(organisation.id, now=request_time())
        if invited
        else (),
        requests=organisations.join_requests(organisation.id, actor=actor) if manages else (),
        manages=manages,
        resend=KeyedButton(),
        seats=seats.seats(organisation.id, now=request_time()),
        now=request_time(),
    )


@bp.route("/organisations/<slug>/people/invite", methods=["GET", "POST"])
@allows(policy.manages_people, on=organisations.own_organisation, form=InviteForm, fresh=True)
def invite(organisation: Organisation, form: InviteForm) -> ResponseReturnValue:
    """Invite somebody by mail, and go back to where colleagues were missed."""
    back = next_path() or url_for(".people", slug=organisation.slug)
    if form.accepted:
        invitations.invite_person(
            organisation, form.invitee(), actor=current_actor(), now=request_time()
        )
        flash(_("The invitation is on its way to %(email)s.", email=form.email.data))
        return redirect(back)
    return form.page("members/invite.html", organisation=organisation, back=back)


@bp.post("/organisations/<slug>/invitations/<uuid:id>/resend")
@allows(policy.manages_invitation, on=organisations.pending_invitation, form=KeyedButton)
def resend_invitation(invitation: Invitation, form: KeyedButton) -> ResponseReturnValue:
    """Send an invitation once more."""
    invitations.resend_invitation(
        invitation, key=form.key.data, actor=current_actor(), now=request_time()
    )
    flash(_("The invitation is on its way again. The first e-mail no longer works."))
    return redirect(url_for(".people", slug=invitation.organisation.slug))


@bp.post("/organisations/<slug>/invitations/<uuid:id>/revoke")
@allows(policy.manages_invitation, on=organisations.pending_invitation, form=Form)
def revoke_invitation(invitation: Invitation, form: Form) -> ResponseReturnValue:
    """Take an invitation back."""
    invitations.revoke_invitation(invitation, actor=current_actor(), now=request_time())
    flash(_("The invitation is withdrawn."))
    return redirect(url_for(".people", slug=invitation.organisation.slug))


@bp.get("/invitations/<key>")
@sees(on=organisations.invitation, public=True)
def invitation(row: Invitation) -> ResponseReturnValue:
    """Show an invitation to whoever holds its letter, and the buttons to whom it is meant for."""
    actor = find_actor_if_known()
    if actor is None:
        session[INTRODUCED] = {"email": row.email}
    page = render_template(
        "members/invitation.html",
        invitation=row,
        key=(request.view_args or {})["key"],
        waiting=row.state is InvitationState.PENDING,
        expired=request_time() >= row.expires_at,
        stands=invitations.sender_may_invite(row, now=request_time()),
        no_seat=invitations.why_no_seat(row, now=request_time()),
        meant=actor is not None and (actor.email == row.email or actor.id == row.holder_id),
        may_answer=actor is not None and policy.is_invited(actor, row),
    )
    response = make_response(page)
    response.headers["Cache-Control"] = "no-store"
    return response


@bp.post("/invitations/<key>/again")
@sees(on=organisations.old_invitation, form=AskAgainForm, public=True)
def ask_for_invitation(row: Invitation | None, form: AskAgainForm) -> ResponseReturnValue:
    """Send the letter of an invitation that expired again. The answer is the same for any."""
    invitations.ask_again(row, now=request_time())
    flash(_("If the invitation still stands, a new e-mail is on its way to the invited address."))
    return redirect(url_for("site.desk"))


@bp.post("/invitations/<key>/accept")
@allows(policy.is_invited, on=organisations.invitation, form=Form)
def accept_invitation(row: Invitation, form: Form) -> ResponseReturnValue:
    """Join the organisation that invites."""
    invitations.accept_invitation(row, actor=current_actor(), now=request_time())
    flash(_("You belong to %(name)s now.", name=row.organisation.display_name))
    return redirect(url_for(".organisation", slug=row.organisation.slug))


@bp.post("/invitations/<key>/decline")
@allows(policy.is_invited, on=organisations.invitation, form=Form)
def decline_invitation(row: Invitation, form: Form) -> ResponseReturnValue:
    """Turn an invitation down."""
    invitations.decline_invitation(row, actor=current_actor(), now=request_time())
    flash(_("You have declined the invitation."))
    return redirect(url_for("site.desk"))


@bp.route("/organisations/<slug>/people/<uuid:id>/role", methods=["GET", "POST"])
@allows(policy.changes_affiliation, on=organisations.affiliation, form=RoleForm, fresh=True)
def change_role(affiliation: Affiliation, form: RoleForm) -> ResponseReturnValue:
    """Make somebody something else in an organisation."""
    if form.accepted:
        affiliations.change_role(
            affiliation, form.role.data, actor=current_actor(), now=request_time()
        )
        flash(_("The role is changed."))
        return redirect(url_for(".people", slug=affiliation.organisation.slug))
    closed = affiliations.why_ended(affiliation)
    return form.page("members/role.html", affiliation=affiliation, closed=closed)


@bp.route("/organisations/<slug>/people/<uuid:id>/end", methods=["GET", "POST"])
@allows(policy.ends_affiliation, on=organisations.affiliation, form=Form, fresh=True)
def end_affiliation(affiliation: Affiliation, form: Form) -> ResponseReturnValue:
    """End what somebody is in an organisation."""
    actor = current_actor()
    if not form.accepted:
        ended = affiliations.why_ended(affiliation)
        closed = ended or affiliations.why_must_stay(affiliation, actor=actor)
        return form.page("members/end_affiliation.html", affiliation=affiliation, closed=closed)
    affiliations.end_affiliation(affiliation, actor=actor, now=request_time())
    flash(_("The role has ended."))
    if affiliation.person_id == actor.id and not actor.is_staff_of_any:
        return redirect(url_for("site.desk"))
    return redirect(url_for(".people", slug=affiliation.organisation.slug))


@bp.route("/requests/<uuid:id>", methods=["GET", "POST"])
@allows(policy.answers_request, on=organisations.join_request, form=AcceptRequestForm, fresh=True)
def answer_request(row: JoinRequest, form: AcceptRequestForm) -> ResponseReturnValue:
    """Show a request to join, and let the person in."""
    if form.accepted:
        join_requests.accept_request(row, form.role.data, actor=current_actor(), now=request_time())
        flash(_("%(name)s belongs to the organisation now.", name=row.person.name))
        return redirect(url_for(".people", slug=row.organisation.slug))
    return form.page("members/request.html", row=row)


@bp.post("/requests/<uuid:id>/decline")
@allows(policy.answers_request, on=organisations.join_request, form=Form)
def decline_request(row: JoinRequest, form: Form) -> ResponseReturnValue:
    """Do not let somebody join."""
    join_requests.decline_request(row, actor=current_actor(), now=request_time())
    flash(_("The request is declined."))
    return redirect(url_for(".people", slug=row.organisation.slug))
