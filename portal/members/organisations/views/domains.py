"""The pages about domains: an organisation's own, all of them for staff, and the offer to ask."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.blueprint import bp
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.forms.domains import DomainForm
from portal.members.organisations.forms.organisations import AskForm
from portal.members.organisations.queries import domains as domains_queries, organisations
from portal.members.organisations.service import domains as domains_service, join_requests
from portal.models import Organisation, OrganisationDomain
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


@bp.route("/organisations/<slug>/domains", methods=["GET", "POST"])
@allows(organisations_policy.edits_organisation, on=organisations.own_organisation, form=DomainForm)
def domains(organisation: Organisation, form: DomainForm) -> ResponseReturnValue:
    """List the domains of an organisation, and name another."""
    actor = current_actor()
    if form.accepted:
        row = domains_service.add_domain(
            organisation, form.domain.data or "", actor=actor, now=request_time()
        )
        flash(_("The domain is confirmed.") if row.verified_at else _("We look at it soon."))
        return redirect(url_for(".domains", slug=organisation.slug))
    rows = domains_queries.domains_of(organisation.id, actor=actor)
    return form.page(
        "members/domains/domains.html",
        organisation=organisation,
        found=rows,
        verifiable={row.id for row in rows if organisations_policy.verifies_domain(actor, row)},
    )


@bp.post("/organisations/<slug>/domains/<uuid:id>/verify")
@allows(organisations_policy.verifies_domain, on=domains_queries.domain, form=Form)
def verify_domain(row: OrganisationDomain, form: Form) -> ResponseReturnValue:
    """Confirm a domain that an organisation named."""
    domains_service.verify_domain(row, actor=current_actor(), now=request_time())
    flash(_("The domain is confirmed."))
    return redirect(url_for(".domains", slug=row.organisation.slug))


@bp.post("/organisations/<slug>/domains/<uuid:id>/remove")
@allows(organisations_policy.manages_domain, on=domains_queries.domain, form=Form)
def remove_domain(row: OrganisationDomain, form: Form) -> ResponseReturnValue:
    """Name a domain no longer."""
    slug = row.organisation.slug
    domains_service.remove_domain(row, actor=current_actor(), now=request_time())
    flash(_("The domain is removed."))
    return redirect(url_for(".domains", slug=slug))


@bp.get("/admin/domains")
@signed_in(may=accounts_policy.membership_staff)
def every_domain() -> ResponseReturnValue:
    """List all domains, for staff."""
    page = domains_queries.every_domain(request.args.get("mark"), actor=current_actor())
    return render_template("members/domains/every.html", found=page)


@bp.route("/organisations/offered/<slug>", methods=["GET", "POST"])
@sees(on=domains_queries.offered_organisation, form=AskForm)
def ask_by_domain(organisation: Organisation, form: AskForm) -> ResponseReturnValue:
    """Ask to belong to an organisation at whose domain one has an address."""
    if form.accepted:
        message = form.message.data or ""
        join_requests.ask_to_join(organisation, message, actor=current_actor(), now=request_time())
        flash(_("We have passed your request on. You get an e-mail when it is answered."))
        return redirect(url_for("site.desk"))
    closed = join_requests.why_not_again(organisation, actor=current_actor())
    return form.page("members/ask_to_join.html", organisation=organisation, closed=closed)
