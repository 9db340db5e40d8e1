"""Organisations as staff see them: all of them, those to confirm, one for somebody by phone."""

from datetime import date, datetime

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.service import staff_roles
from portal.members.blueprint import bp
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.forms.organisations import RegisterForForm
from portal.members.organisations.queries import (
    organisations as organisations_queries,
    staff_organisations as staff_organisations_queries,
)
from portal.members.organisations.service import organisations as organisations_service
from portal.members.organisations.service.affiliations import administrators_of
from portal.models import Organisation, Person
from portal.platform import cluster, language
from portal.web import exports
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.flashes import flash_read_by
from portal.web.forms.form import Form


@bp.get("/admin/organisations")
@signed_in(may=accounts_policy.membership_staff)
def staff_organisations() -> ResponseReturnValue:
    """List organisations, perhaps those alone that nobody confirmed or can act for."""
    search, show = request.args.get("begins", "").strip(), request.args.get("show", "")
    page = staff_organisations_queries.organisations(
        search,
        show == "unconfirmed",
        mark=request.args.get("mark"),
        actor=current_actor(),
        without=days_without(show),
    )
    return render_template(
        "members/staff_organisations.html",
        found=page,
        search=search,
        show=show if show in ("unconfirmed", "unrepresented") else "",
    )


def days_without(show: str) -> tuple[date, date] | None:
    """Return the days that decide who is a member, where only those without anybody are shown."""
    return cluster.counting_days(now=request_time()) if show == "unrepresented" else None


@bp.get("/admin/organisations/export")
@signed_in(may=accounts_policy.membership_staff, fresh=True)
def export_organisations() -> ResponseReturnValue:
    """Give the list as a file for a spreadsheet, narrowed like the page."""
    wanted, show = request.args.get("begins", "").strip(), request.args.get("show", "")
    rows = staff_organisations_queries.organisations_for_export(
        wanted, show == "unconfirmed", actor=current_actor(), without=days_without(show)
    )
    kind = request.args.get("kind", "csv")
    return exports.download(kind, "organisations", [headings(), *(cells(row) for row in rows)])


def headings() -> list[str]:
    """Name the columns."""
    return [
        _("Name"),
        _("Full legal name"),
        _("Number"),
        _("Country"),
        _("Kind"),
        _("Size"),
        _("Town"),
        _("Website"),
        _("Registered"),
        _("Confirmed"),
    ]


def cells(row: Organisation) -> list[str | datetime | None]:
    """Put an organisation into the reader's language."""
    return [
        row.display_name,
        row.legal_name,
        row.number,
        row.country,
        _(row.kind.label),
        _(row.size.label) if row.size else "",
        row.place,
        row.website,
        row.created_at,
        row.confirmed_at,
    ]


@bp.route("/admin/organisations/new", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=RegisterForForm)
def register_for(form: RegisterForForm) -> ResponseReturnValue:
    """Register an organisation on behalf of somebody who becomes its administrator."""
    if not form.accepted:
        return form.page("members/register_for.html")
    organisation = register_organisation(form)
    flash(_("%(name)s is registered.", name=organisation.display_name))
    return redirect(url_for(".organisation", slug=organisation.slug))


def register_organisation(form: RegisterForForm) -> Organisation:
    """Register the organisation for the person."""
    return organisations_service.create_organisation(
        form.registration(),
        form.facts(),
        tags=form.chosen_tags(),
        logo=form.logo.upload,
        person=find_or_add_holder(form),
        key=form.key.data,
        actor=current_actor(),
        now=request_time(),
    )


def find_or_add_holder(form: RegisterForForm) -> Person:
    """Find the person, or add them."""
    name, email = form.person_name.data or "", form.person_email.data
    speaks = language.current()
    return staff_roles.find_or_add(
        name, email, language=speaks, actor=current_actor(), now=request_time()
    )


@bp.post("/organisations/<slug>/confirm")
@allows(
    organisations_policy.confirms_organisation, on=organisations_queries.own_organisation, form=Form
)
def confirm(organisation: Organisation, form: Form) -> ResponseReturnValue:
    """Confirm an organisation as checked by staff."""
    seen, actor = request.form.get("seen"), current_actor()
    organisations_service.confirm_organisation(
        organisation, seen=seen, actor=actor, now=request_time()
    )
    text = _("The organisation is confirmed, and its administrators get an e-mail.")
    flash_read_by(administrators_of(organisation.id), text)
    return redirect(url_for(".organisation", slug=organisation.slug))


@bp.get("/admin/requests")
@signed_in(may=accounts_policy.membership_staff)
def staff_requests() -> ResponseReturnValue:
    """List the requests to join an organisation that nobody answered."""
    page = staff_organisations_queries.waiting_requests(
        request.args.get("mark"), actor=current_actor()
    )
    return render_template("members/staff_requests.html", found=page)
