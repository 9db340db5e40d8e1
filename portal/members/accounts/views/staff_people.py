"""People as staff see them: accounts, roles, sessions."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy
from portal.members.accounts.forms.staff_roles import GrantForm, InviteStaffForm, UnlockForm
from portal.members.accounts.forms.throttling import PREFIXES, TRIES
from portal.members.accounts.queries import people
from portal.members.accounts.service import sessions, staff_roles
from portal.members.accounts.workflow import PERSON
from portal.members.blueprint import bp
from portal.models import Person, StaffGrant, StaffRole
from portal.platform import audit
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.flashes import flash_people_notified
from portal.web.forms.form import Form


@bp.get("/admin/people")
@signed_in(may=policy.membership_staff)
def staff_people() -> ResponseReturnValue:
    """List people; who is throttled stands above."""
    actor = current_actor()
    search = request.args.get("begins", "").strip()
    page = people.people(search, request.args.get("mark"), actor=actor)
    locked = people.locked_people(PREFIXES, most=TRIES, now=request_time(), actor=actor)
    return render_template(
        "members/staff_people.html",
        found=page,
        search=search,
        locked=locked,
        administers=policy.administrator(actor),
    )


@bp.route("/admin/people/invite", methods=["GET", "POST"])
@signed_in(may=policy.administrator, form=InviteStaffForm, fresh=True)
def invite_staff(form: InviteStaffForm) -> ResponseReturnValue:
    """Give a new colleague a role, and write to them how to begin."""
    if not form.accepted:
        return form.page("members/invite_staff.html")
    actor, now = current_actor(), request_time()
    person = staff_roles.invite_staff(
        form.invitee(), form.role.data, key=form.key.data, actor=actor, now=now
    )
    text = _("The role is given, and %(name)s gets an e-mail.", name=person.name)
    flash_people_notified([person.email], text)
    return redirect(url_for(".staff_person", id=person.id))


@bp.get("/admin/people/<uuid:id>")
@allows(policy.looks_into_person, on=people.person)
def staff_person(person: Person) -> ResponseReturnValue:
    """Show what somebody is, where they are signed in, and what happened."""
    actor, now = current_actor(), request_time()
    return render_template(
        "members/staff_person.html",
        person=person,
        affiliations=people.affiliations(person.id, actor=actor),
        grants=people.staff_grants(person.id, actor=actor),
        sessions=people.live_sessions(person.id, now=now, actor=actor),
        locked=people.is_locked(person.id, PREFIXES, most=TRIES, now=now),
        kinds=people.kinds_of_factors(person.id),
        moves=PERSON.open_to(person, actor=actor),
        timeline=audit.timeline(person, request.args.get("mark"), internal=True),
        administers=policy.administrator(actor),
    )


@bp.post("/admin/people/<uuid:id>/<any('block', 'unblock'):move>")
@allows(
    policy.manages_account,
    on=lambda id, _move, *, actor: people.person(id, actor=actor),
    form=Form,
    fresh=True,
)
def run_account(person: Person, form: Form) -> ResponseReturnValue:
    """Block somebody, which ends their sessions at once, or let them in again."""
    action = (
        staff_roles.block_person if request.path.endswith("/block") else staff_roles.unblock_person
    )
    action(person, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".staff_person", id=person.id))


@bp.post("/admin/people/<uuid:id>/unlock")
@allows(policy.manages_account, on=people.person, form=UnlockForm)
def unlock(person: Person, form: UnlockForm) -> ResponseReturnValue:
    """Let somebody try to sign in again before the wait is over."""
    staff_roles.record_unlock(person, actor=current_actor(), now=request_time())
    flash(_("They can try to sign in again."))
    return redirect(url_for(".staff_person", id=person.id))


@bp.post("/admin/people/<uuid:id>/end-sessions")
@allows(policy.manages_account, on=people.person, form=Form)
def end_sessions(person: Person, form: Form) -> ResponseReturnValue:
    """Sign somebody out everywhere."""
    sessions.end_other_sessions(person, actor=current_actor(), now=request_time())
    flash(_("They are signed out everywhere."))
    return redirect(url_for(".staff_person", id=person.id))


@bp.route("/admin/people/<uuid:id>/grant", methods=["GET", "POST"])
@allows(policy.gives_grants, on=people.person, form=GrantForm, fresh=True)
def give_grant(person: Person, form: GrantForm) -> ResponseReturnValue:
    """Give somebody a role in the staff."""
    if form.accepted:
        staff_roles.give_role(person, form.role.data, actor=current_actor(), now=request_time())
        if person.verified_at:
            flash(_("The role is given, from this moment on."))
        else:
            flash(_("The role is given. It counts once they have confirmed their address."))
        return redirect(url_for(".staff_person", id=person.id))
    return form.page("members/grant.html", person=person)


@bp.post("/admin/grants/<uuid:id>/end")
@allows(policy.ends_grant, on=people.staff_grant, form=Form, fresh=True)
def end_grant(grant: StaffGrant, form: Form) -> ResponseReturnValue:
    """End a role in the staff, at once."""
    actor = current_actor()
    staff_roles.end_grant(grant, actor=actor, now=request_time())
    flash(_("The role has ended."))
    if grant.person_id == actor.id and grant.role is StaffRole.ADMINISTRATOR:
        return redirect(url_for("site.desk"))
    return redirect(url_for(".staff_person", id=grant.person_id))
