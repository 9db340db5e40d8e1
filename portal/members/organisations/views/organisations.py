"""Organisations: registering one, asking to join one, what its own people see and change."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import NotAllowed, require_found
from portal.members.accounts.views.redirects import next_path, redirect_from_former, url_with_next
from portal.members.blueprint import bp
from portal.members.organisations import policy
from portal.members.organisations.forms.companies import ChooseCompanyForm, CompanySearch
from portal.members.organisations.forms.organisations import (
    AskForm,
    NumberForm,
    OrganisationForm,
    RegisterForm,
)
from portal.members.organisations.panels import OF_MEMBER
from portal.members.organisations.queries import (
    company_figures,
    contact_notes,
    organisations as organisations_queries,
    profile,
    staff_tasks,
)
from portal.members.organisations.queries.timeline import organisation_timeline
from portal.members.organisations.service import (
    company_records,
    join_requests,
    organisations as organisations_service,
)
from portal.members.organisations.service.organisations import CONFIRM_FIRST
from portal.members.organisations.service.registered_companies import facts_of, registration_of
from portal.members.organisations.workflow import REQUEST
from portal.models import Actor, AffiliationRole, JoinRequest, NumberKind, Organisation, Viewer
from portal.platform import cluster, language
from portal.web import panels
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.arrivals import lead_on
from portal.web.forms.form import Form
from portal.web.panels import Panel


def require_confirmed_email(*, actor: Actor) -> None:
    """Send people whose address is not proven away before they fill in a form for nothing."""
    if not actor.verified:
        raise NotAllowed(CONFIRM_FIRST)


@bp.route("/organisations/new", methods=["GET", "POST"])
@signed_in(form=NumberForm)
def new_organisation(form: NumberForm) -> ResponseReturnValue:
    """Ask for the number first: an organisation that is here already is joined, not made twice."""
    require_confirmed_email(actor=current_actor())
    if not form.accepted:
        search = CompanySearch.of_request()
        return form.page("members/new_organisation.html", search=search, next=next_path())
    registration = form.registration()
    if registration.number and organisations_service.organisation_by_number(
        registration.country, registration.number
    ):
        ask = url_for(".ask_to_join", country=registration.country, number=registration.number)
        return redirect(ask)
    return redirect(
        url_to_details(registration.number_kind, registration.number, country=registration.country)
    )


def url_to_details(kind: NumberKind, number: str | None, *, country: str | None = None) -> str:
    """Return where one writes by hand what no register told, beginning with the name looked for."""
    name = request.args.get("name") or None
    return url_with_next(".register", kind=kind.value, number=number, country=country, name=name)


@bp.post("/organisations/new/company")
@signed_in(form=ChooseCompanyForm)
def choose_company(form: ChooseCompanyForm) -> ResponseReturnValue:
    """Register a company as its register has it, and go on to where its person was heading."""
    actor, now = current_actor(), request_time()
    require_confirmed_email(actor=actor)
    company = form.registered_company
    number = company.number if company else form.company.data or ""
    if here := organisations_service.organisation_by_number("NO", number):
        if actor.belongs_to(here.id):  # as after a double click
            return redirect(next_path() or url_for(".organisation", slug=here.slug))
        return redirect(url_for(".ask_to_join", country="NO", number=number))
    if company is None or not form.accepted:
        return redirect(url_to_details(NumberKind.NORWEGIAN, number))
    facts = facts_of(company, language=language.current())
    organisation = organisations_service.create_organisation(
        registration_of(company), facts, actor=actor, now=now
    )
    company_records.store_record(organisation, company, now=now)
    flash(_("%(name)s is registered. We look at it soon.", name=organisation.display_name))
    own = url_for(".organisation", slug=organisation.slug)
    return redirect(lead_on(next_path() or own, organisation))


@bp.route("/organisations/new/details", methods=["GET", "POST"])
@signed_in(form=RegisterForm)
def register(form: RegisterForm) -> ResponseReturnValue:
    """Register an organisation; whoever does becomes its administrator."""
    require_confirmed_email(actor=current_actor())
    if not form.accepted:
        return form.page("members/register.html", registration=form.registration())
    organisation = organisations_service.create_organisation(
        form.registration(),
        form.facts(),
        tags=form.chosen_tags(),
        logo=form.logo.upload,
        key=form.key.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("%(name)s is registered. We look at it soon.", name=organisation.display_name))
    own = url_for(".organisation", slug=organisation.slug)
    return redirect(lead_on(next_path() or own, organisation))


def known_by_number(country: str, number: str, *, actor: Actor) -> Organisation:
    """Find the organisation with a number, for whoever knows the number and proved who they are.

    The number is what is needed to ask: nothing but the name is shown.
    """
    require_confirmed_email(actor=actor)
    return require_found(organisations_service.organisation_by_number(country, number))


@bp.route("/organisations/join/<country>/<path:number>", methods=["GET", "POST"])
@sees(on=known_by_number, form=AskForm)
def ask_to_join(organisation: Organisation, form: AskForm) -> ResponseReturnValue:
    """Ask to belong to an organisation that is here already."""
    if form.accepted:
        message = form.message.data or ""
        join_requests.ask_to_join(organisation, message, actor=current_actor(), now=request_time())
        flash(_("We have passed your request on. You get an e-mail when it is answered."))
        return redirect(url_for("site.desk"))
    closed = join_requests.why_not_again(organisation, actor=current_actor())
    return form.page("members/ask_to_join.html", organisation=organisation, closed=closed)


@bp.route("/requests/<uuid:id>/withdraw", methods=["GET", "POST"])
@allows(policy.withdraws_request, on=organisations_queries.join_request, form=Form)
def withdraw_request(row: JoinRequest, form: Form) -> ResponseReturnValue:
    """Show where somebody asked to join; let them ask no longer."""
    if not form.accepted:
        closed = REQUEST.why_closed("withdraw", row, actor=current_actor())
        return form.page("members/asked_to_join.html", row=row, closed=closed)
    join_requests.withdraw_request(row, actor=current_actor(), now=request_time())
    flash(_("Your request is withdrawn."))
    return redirect(url_for("site.desk"))


@bp.get("/organisations/<slug>")
@sees(on=organisations_queries.own_organisation)
def organisation(organisation: Organisation) -> ResponseReturnValue:
    """Show an organisation to its own people and to staff: how it stands, what happened."""
    if to_itself := redirect_from_former(organisation, "members.organisation"):
        return to_itself
    actor, now, mark = current_actor(), request_time(), request.args.get("mark")
    about = membership_facts(organisation, actor=actor, now=now)
    return render_template(
        "members/organisation.html",
        organisation=organisation,
        seen=organisations_service.fingerprint(organisation),
        **about,
        today=cluster.today(now=now),
        **organisation_permissions(organisation, actor=actor),
        timeline=organisation_timeline(organisation.id, mark, actor=actor, now=now),
        beside=panels_beside(organisation, is_member=about["membership"] is not None, now=now),
        figures=company_figures.company_figures(organisation, actor=actor),
        **staff_tasks.people_to_name(organisation.id),
        talks=contact_notes.latest_notes(organisation, actor=actor),
    )


def membership_facts(
    organisation: Organisation, *, actor: Actor, now: datetime
) -> dict[str, object]:
    """Return an organisation's membership, how it stands, and the one that follows it."""
    row, following = organisations_queries.membership_and_next(organisation.id, actor=actor)
    status = row and organisations_queries.status_today(row, now=now)
    return {"membership": row, "status": status, "following": following}


def organisation_permissions(organisation: Organisation, *, actor: Actor) -> dict[str, bool]:
    """Return what this person may do here, by the names that the page knows."""
    return {
        "may_edit": policy.edits_organisation(actor, organisation),
        "may_confirm": policy.confirms_organisation(actor, organisation),
        "may_keep_membership": policy.manages_membership(actor, organisation),
    }


def panels_beside(organisation: Organisation, *, is_member: bool, now: datetime) -> Sequence[Panel]:
    """Return the panels beside an organisation's page."""
    actor, shown = current_actor(), [*(OF_MEMBER if is_member else ()), *panels.OWN_ORGANISATION]
    return panels.sort_panels(show(organisation, actor=actor, now=now) for show in shown)


@bp.route("/organisations/<slug>/edit", methods=["GET", "POST"])
@allows(policy.edits_organisation, on=organisations_queries.own_organisation, form=OrganisationForm)
def edit_organisation(organisation: Organisation, form: OrganisationForm) -> ResponseReturnValue:
    """Change what an organisation tells of itself, and what of it is public."""
    if not form.accepted:
        return form.page("members/edit_organisation.html", organisation=organisation)
    save_changes(organisation, form)
    flash(_("The page is saved."))
    if organisations_service.proposes_names(organisation, form.facts(), actor=current_actor()):
        flash(_("The new name is shown once the cluster’s staff have checked it."))
    return redirect(url_for(".preview", slug=organisation.slug))


def save_changes(organisation: Organisation, form: OrganisationForm) -> None:
    """Keep what was changed."""
    organisations_service.edit_organisation(
        organisation,
        form.facts(),
        shown=form.visibility(),
        tags=form.chosen_tags(),
        logo=form.logo.upload,
        removes_logo=bool(form.removes_logo.data),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )


@bp.get("/organisations/<slug>/preview")
@sees(on=organisations_queries.own_organisation)
def preview(organisation: Organisation) -> ResponseReturnValue:
    """Show an organisation's public page to its own people, as others see it.

    It may be public yet or not.
    """
    now, viewer = request_time(), chosen_viewer(AS)
    actor = actor_as_viewer(viewer, organisation, actor=current_actor())
    own_profile = profile.profile(organisation, viewer=viewer, now=now)
    own_panels = [
        replace(panel, context={**panel.context, "has_public_page": own_profile.public})
        for panel in panels.of_organisation(organisation, actor=actor, now=now)
    ]
    return render_template(
        "members/show.html",
        organisation=organisation,
        profile=own_profile,
        panels=own_panels,
        preview=viewer,
        viewers=AS,
    )


#: The kinds of viewer that the preview offers.
AS = (Viewer.PUBLIC, Viewer.MEMBER, Viewer.COLLEAGUE, Viewer.STAFF)


def chosen_viewer(among: Sequence[Viewer]) -> Viewer:
    """Read from the address who is looking; by default everybody."""
    value = request.args.get("viewer", "")
    return next((each for each in among if each.value == value), Viewer.PUBLIC)


def actor_as_viewer(viewer: Viewer, organisation: Organisation, *, actor: Actor) -> Actor | None:
    """Return somebody with the rights of a kind of viewer, never with more than this person's."""
    if viewer is Viewer.PUBLIC:
        return None
    own = [s for s in actor.standings if s.organisation_id == organisation.id]
    if viewer is Viewer.COLLEAGUE and own:
        as_member = replace(own[0], role=AffiliationRole.MEMBER)
        return replace(actor, staff=frozenset(), standings=(as_member,))
    return replace(actor, staff=frozenset(), standings=())
