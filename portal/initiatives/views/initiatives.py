"""The public page of an initiative, and the pages of those who look after it."""

from flask import Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.initiatives import policy
from portal.initiatives.forms.initiatives import (
    ColleagueForm,
    ContractForm,
    EditContractForm,
    EditInitiativeForm,
    EditRoleForm,
    EditStoriesForm,
    NewInitiativeForm,
    PartnerForm,
)
from portal.initiatives.presentation import year_rows
from portal.initiatives.queries import (
    catalogue as catalogue_queries,
    figures,
    initiatives as queries,
)
from portal.initiatives.service import initiatives as service
from portal.initiatives.views.blueprint import bp
from portal.initiatives.workflow import INITIATIVE
from portal.models import (
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativePerson,
    InitiativeRole,
)
from portal.platform import audit
from portal.platform.cluster import today
from portal.web.access import (
    allows,
    current_actor,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)
from portal.web.exports import download
from portal.web.flashes import flash_people_notified


def back_to(initiative: Initiative) -> ResponseReturnValue:
    """Lead to the page on which an initiative is looked after."""
    return redirect(url_for(".manage", slug=initiative.slug))


@bp.get("/<slug>")
@sees(on=queries.initiative, public=True)
def initiative(initiative: Initiative) -> ResponseReturnValue:
    """Tell what an initiative is, who carries it, and what it can be asked for."""
    actor, now = find_actor_if_known(), request_time()
    return render_template(
        "initiatives/initiative.html",
        initiative=initiative,
        partners=queries.partners(initiative, now=now),
        items=catalogue_queries.catalogue(actor=actor, whose=initiative),
        articles=queries.newest_articles(initiative, actor=actor, now=now),
        events=queries.nearest_events(initiative, actor=actor, now=now),
        employers=queries.named_employers(initiative, actor=actor),
        may_lead=bool(actor and policy.leads_initiative(actor, initiative)),
    )


@bp.route("/new", methods=["GET", "POST"])
@signed_in(may=policy.programme_staff, form=NewInitiativeForm)
def make(form: NewInitiativeForm) -> ResponseReturnValue:
    """Begin an initiative."""
    if not form.accepted:
        return form.page("initiatives/edit.html", initiative=None)
    words, key = form.words(), form.key.data
    draft = service.make_initiative(words, key=key, actor=current_actor(), now=request_time())
    flash(_("It is kept. Only its people and you see it until it is published."))
    return back_to(draft)


@bp.get("/<slug>/manage")
@allows(policy.leads_initiative, on=queries.initiative)
def manage(initiative: Initiative) -> ResponseReturnValue:
    """Show those who look after an initiative all that belongs to it, and what it did."""
    actor, day = current_actor(), today(now=request_time())
    return render_template(
        "initiatives/manage.html",
        initiative=initiative,
        partners=queries.partners(initiative, now=request_time()),
        contracts=queries.contracts(initiative, actor=actor),
        items=catalogue_queries.catalogue(actor=actor, whose=initiative),
        years=figures.latest_years(initiative, today=day),
        today=day,
        moves=INITIATIVE.open_to(initiative, actor=actor),
        may_discard=INITIATIVE.offers("publish", initiative, actor=actor),
        history=audit.timeline(initiative, request.args.get("mark"), internal=True, most=10),
    )


@bp.get("/<slug>/figures.<any(csv, xlsx):kind>")
@allows(policy.leads_initiative, on=queries.initiative_to_export)
def export_figures(initiative: Initiative) -> Response:
    """Return what an initiative did, year by year, as a file."""
    kind = (request.view_args or {})["kind"]
    return download(kind, initiative.slug, year_rows(figures.years(initiative)))


@bp.route("/<slug>/edit", methods=["GET", "POST"])
@allows(policy.leads_initiative, on=queries.initiative, form=EditInitiativeForm)
def edit(initiative: Initiative, form: EditInitiativeForm) -> ResponseReturnValue:
    """Change what an initiative says of itself."""
    if not form.accepted:
        return form.page("initiatives/edit.html", initiative=initiative)
    service.edit_initiative(
        initiative,
        form.words(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."))
    return back_to(initiative)


@bp.post("/<slug>/<any(publish, revise, end, resume):move>")
@allows(policy.manages_initiative, on=queries.initiative_to_move)
def move(initiative: Initiative) -> ResponseReturnValue:
    """Publish an initiative, take that back, end it, or let it go on."""
    name = (request.view_args or {})["move"]
    service.move_initiative(initiative, name, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return back_to(initiative)


@bp.post("/<slug>/discard")
@allows(policy.manages_initiative, on=queries.initiative)
def discard(initiative: Initiative) -> ResponseReturnValue:
    """Throw a draft away that was begun by mistake."""
    service.discard_initiative(initiative, actor=current_actor(), now=request_time())
    flash(_("The draft is gone."))
    return redirect(url_for(".index"))


@bp.route("/<slug>/partners/new", methods=["GET", "POST"])
@allows(policy.leads_initiative, on=queries.initiative, form=PartnerForm)
def add_partner(initiative: Initiative, form: PartnerForm) -> ResponseReturnValue:
    """Add a partner."""
    if not form.accepted:
        return form.page("initiatives/add_partner.html", initiative=initiative)
    name, role = form.name.data or "", form.role.data
    service.add_partner(initiative, name, role, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return back_to(initiative)


@bp.post("/partners/<uuid:id>/end")
@allows(policy.leads_part, on=queries.partner)
def end_partner(partner: InitiativePartner) -> ResponseReturnValue:
    """Let a partner leave."""
    service.end_partner(partner, actor=current_actor(), now=request_time())
    flash(_("They are no longer a partner. Their contracts are kept."))
    return back_to(partner.initiative)


@bp.route("/partners/<uuid:id>/contract", methods=["GET", "POST"])
@allows(policy.leads_part, on=queries.partner, form=ContractForm)
def add_contract(partner: InitiativePartner, form: ContractForm) -> ResponseReturnValue:
    """Add a contract with a partner."""
    if not form.accepted:
        return form.page("initiatives/contract.html", partner=partner, contract=None)
    terms, key = form.terms(), form.key.data
    service.add_contract(partner, terms, key=key, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return back_to(partner.initiative)


@bp.route("/contracts/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_contract, on=queries.contract, form=EditContractForm)
def edit_contract(contract: InitiativeContract, form: EditContractForm) -> ResponseReturnValue:
    """Change a contract, or note that it may end."""
    if not form.accepted:
        return form.page("initiatives/contract.html", partner=contract.partner, contract=contract)
    service.edit_contract(
        contract,
        form.terms(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."))
    return back_to(contract.partner.initiative)


@bp.route("/<slug>/people/new", methods=["GET", "POST"])
@allows(policy.leads_initiative, on=queries.initiative, form=ColleagueForm)
def add_person(initiative: Initiative, form: ColleagueForm) -> ResponseReturnValue:
    """Let somebody work in an initiative."""
    if not form.accepted:
        return form.page("initiatives/add_person.html", initiative=initiative)
    actor, now = current_actor(), request_time()
    added = service.add_person(initiative, form.colleague(), actor=actor, now=now)
    flash_people_notified([added.person.email], _("Saved. We have written to them."))
    return back_to(initiative)


@bp.route("/people/<uuid:id>", methods=["GET", "POST"])
@allows(policy.leads_part, on=queries.current_role, form=EditRoleForm)
def change_person(person: InitiativePerson, form: EditRoleForm) -> ResponseReturnValue:
    """Change what somebody does in an initiative, and whether the public reads it."""
    if not form.accepted:
        return form.page("initiatives/change_person.html", row=person)
    actor, title, listed = current_actor(), form.title.data or "", bool(form.listed.data)
    role, seen, now = form.role.data, form.seen.data, request_time()
    service.change_person(person, role, title=title, listed=listed, seen=seen, actor=actor, now=now)
    flash(_("Saved."))
    if (
        person.person_id == actor.id
        and role is not InitiativeRole.LEAD
        and not policy.programme_staff(actor)
    ):
        return redirect(url_for(".index"))
    return back_to(person.initiative)


@bp.post("/people/<uuid:id>/end")
@allows(policy.leads_part, on=queries.current_role)
def end_person(person: InitiativePerson) -> ResponseReturnValue:
    """Let somebody work in an initiative no more."""
    actor = current_actor()
    service.end_person(person, actor=actor, now=request_time())
    flash(_("Saved."))
    if person.person_id == actor.id and not policy.programme_staff(actor):
        return redirect(url_for(".index"))
    return back_to(person.initiative)


@bp.route("/<slug>/stories", methods=["GET", "POST"])
@allows(policy.leads_initiative, on=queries.initiative, form=EditStoriesForm)
def stories(initiative: Initiative, form: EditStoriesForm) -> ResponseReturnValue:
    """Choose which news and events stand on the page of an initiative."""
    if not form.accepted:
        return form.page("initiatives/stories.html", initiative=initiative)
    service.choose_stories(
        initiative,
        articles=form.articles.data or (),
        events=form.events.data or (),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."))
    return back_to(initiative)
