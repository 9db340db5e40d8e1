"""What members can ask for: the list, each thing's page, and asking for it."""

from uuid import UUID

from flask import Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid.service.declarations import declare_for_aid
from portal.initiatives import policy, rules
from portal.initiatives.forms.catalogue import EditItemForm, NewItemForm
from portal.initiatives.forms.requests import AskForm
from portal.initiatives.presentation import year_rows
from portal.initiatives.queries import (
    catalogue as queries,
    figures,
    initiatives as initiative_queries,
)
from portal.initiatives.service import catalogue as service, requests as request_service
from portal.initiatives.views.blueprint import bp
from portal.models import CatalogueItem, Initiative
from portal.platform.cluster import today
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)
from portal.web.exports import download


@bp.get("")
@everyone
def index() -> ResponseReturnValue:
    """List what can be asked for, and the initiatives."""
    actor = find_actor_if_known()
    items = queries.catalogue(actor=None)  # what is on offer, without what staff see beside it
    return render_template(
        "initiatives/index.html",
        groups=queries.by_giver(items),
        initiatives=initiative_queries.initiatives(actor=actor),
        is_office=bool(actor and policy.programme_staff(actor)),
    )


@bp.get("/catalogue/office")
@signed_in(may=policy.programme_staff)
def office() -> ResponseReturnValue:
    """Show what the office offers itself, and what came of it year by year."""
    return render_template(
        "initiatives/office.html",
        items=queries.office_items(actor=current_actor()),
        years=figures.latest_years(None, today=today(now=request_time())),
    )


@bp.get("/catalogue/office/file")
@signed_in(may=policy.programme_staff)
def export_office_figures() -> Response:
    """Return what came of the office's own offers, year by year, as a file."""
    return download(request.args.get("kind", "csv"), "office", year_rows(figures.years(None)))


@bp.get("/catalogue/<uuid:id>")
@sees(on=queries.item, public=True)
def item(item: CatalogueItem) -> ResponseReturnValue:
    """Tell what something is, who may have it, what it costs and how soon there is an answer."""
    actor = find_actor_if_known()
    return render_template(
        "initiatives/item.html",
        item=item,
        is_offered=rules.is_offered(item),
        closed=queries.why_not(item, actor=actor, now=request_time()) if actor else None,
        benefit=queries.benefit_of(item),
        may_keep=bool(actor and policy.manages_item(actor, item)),
    )


@bp.route("/catalogue/<uuid:id>/ask", methods=["GET", "POST"])
@allows(policy.requests_help, on=queries.item, form=AskForm)
def ask(item: CatalogueItem, form: AskForm) -> ResponseReturnValue:
    """Ask for something."""
    if not form.accepted:
        closed = queries.why_not(item, actor=current_actor(), now=request_time())
        benefit = queries.benefit_of(item)
        return form.page("initiatives/ask.html", item=item, closed=closed, benefit=benefit)
    actor, now = current_actor(), request_time()
    company = queries.own_organisation(UUID(form.organisation_id.data), actor=actor)
    requested, key = form.requested_help(), form.key.data
    help_request = request_service.make_request(
        item, company, requested, key=key, actor=actor, now=now
    )
    if "declares" in form:
        declare_for_aid(company.id, actor=actor, now=now)
    flash(_("They have it. You get an answer by the day that stands below."), "good")
    return redirect(url_for(".help_request", id=help_request.id))


@bp.route("/catalogue/new", methods=["GET", "POST"])
@signed_in(may=policy.programme_staff, form=NewItemForm)
def add_office_item(form: NewItemForm) -> ResponseReturnValue:
    """Offer something of the office's own."""
    return add_from_form(None, form)


@bp.route("/<slug>/catalogue/new", methods=["GET", "POST"])
@allows(policy.leads_initiative, on=initiative_queries.initiative, form=NewItemForm)
def add_item(initiative: Initiative, form: NewItemForm) -> ResponseReturnValue:
    """Offer something of an initiative."""
    return add_from_form(initiative, form)


def add_from_form(initiative: Initiative | None, form: NewItemForm) -> ResponseReturnValue:
    """Add an item to the catalogue."""
    if not form.accepted:
        return form.page("initiatives/edit_item.html", item=None, initiative=initiative)
    terms, key = form.terms(), form.key.data
    new_item = service.add_item(
        initiative, terms, key=key, actor=current_actor(), now=request_time()
    )
    return show_saved(new_item)


def show_saved(item: CatalogueItem) -> ResponseReturnValue:
    """Lead to the page of something, as companies see it if they do."""
    is_offered = rules.is_offered(item)
    flash(_("Saved. This is how companies see it.") if is_offered else _("Saved."))
    return redirect(url_for(".item", id=item.id))


@bp.route("/catalogue/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_item, on=queries.item, form=EditItemForm)
def edit_item(item: CatalogueItem, form: EditItemForm) -> ResponseReturnValue:
    """Change the terms of something, or take it from the list."""
    if not form.accepted:
        return form.page("initiatives/edit_item.html", item=item, initiative=item.initiative)
    service.edit_item(
        item,
        form.terms(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    return show_saved(item)
