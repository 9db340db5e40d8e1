"""Pages about successors, and about who was what."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.extensions import db
from portal.members.blueprint import bp
from portal.members.organisations import policy
from portal.members.organisations.forms.successions import SuccessorForm
from portal.members.organisations.queries import organisations, successions
from portal.members.organisations.service import handovers
from portal.models import Organisation, Person, Succession, SuccessionState
from portal.platform import language
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


@bp.route("/organisations/<slug>/successors/<uuid:id>", methods=["GET", "POST"])
@allows(policy.names_successor, on=successions.succession, form=SuccessorForm, fresh=True)
def hand_over(row: Succession, form: SuccessorForm) -> ResponseReturnValue:
    """Name a successor: a colleague at once, or somebody who is invited."""
    if not form.accepted:
        waits = row.state is SuccessionState.OPEN
        still = handovers.holder_affiliation(row)
        page = "members/succession/hand_over.html"
        return form.page(page, row=row, waits=waits, still=still)
    apply_choice(row, form)
    actor = current_actor()
    if row.person_id == actor.id and not actor.is_staff_of_any:  # who may have left by this
        return redirect(url_for("site.desk"))
    return redirect(url_for(".people", slug=row.organisation.slug))


def apply_choice(row: Succession, form: SuccessorForm) -> None:
    """Hand the role to the chosen colleague, or invite the address."""
    actor, now = current_actor(), request_time()
    if id := form.chosen_successor_id():
        successor = db.session.get_one(Person, id)
        handovers.hand_over(row, successor, ends=form.ends.data, actor=actor, now=now)
        flash(_("%(name)s has taken over.", name=successor.name))
        return
    email = form.email.data
    handovers.invite_successor(row, email, language=language.current(), actor=actor, now=now)
    flash(_("The invitation is on its way to %(email)s.", email=email))


@bp.post("/organisations/<slug>/successors/<uuid:id>/drop")
@allows(policy.names_successor, on=successions.succession, form=Form)
def drop_succession(row: Succession, form: Form) -> ResponseReturnValue:
    """Say that nobody is needed."""
    handovers.drop_succession(row, actor=current_actor(), now=request_time())
    flash(_("Noted: nobody is needed in this role."))
    return redirect(url_for(".people", slug=row.organisation.slug))


@bp.get("/organisations/<slug>/people/history")
@allows(policy.manages_people, on=organisations.own_organisation)
def people_history(organisation: Organisation) -> ResponseReturnValue:
    """List who was what in an organisation, and when."""
    page = successions.role_history(organisation, request.args.get("mark"), actor=current_actor())
    return render_template("members/succession/history.html", organisation=organisation, found=page)
