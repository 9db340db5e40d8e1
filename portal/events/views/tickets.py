"""Pages on which staff say how many places there are and which tickets take them."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.events import policy, rules
from portal.events.forms.tickets import (
    EditQuotaForm,
    EditTicketForm,
    NewQuotaForm,
    NewTicketForm,
)
from portal.events.queries import events, tickets as queries
from portal.events.service import tickets as service
from portal.events.views.blueprint import bp
from portal.models import Event, Quota, TicketType
from portal.web.access import allows, current_actor, request_time


def redirect_to_tickets(event: Event) -> ResponseReturnValue:
    """Go back to the page of the event."""
    return redirect(url_for(".manage_event", slug=event.slug))


@bp.route("/<slug>/quotas/new", methods=["GET", "POST"])
@allows(policy.manages_event, on=events.event, form=NewQuotaForm)
def add_quota(event: Event, form: NewQuotaForm) -> ResponseReturnValue:
    """Add a quota."""
    if not form.accepted:
        closed = rules.why_not_editable(event, now=request_time())
        return form.page("events/manage/add_quota.html", event=event, closed=closed)
    key, actor = form.key.data, current_actor()
    service.add_quota(event, form.terms(), key=key, actor=actor, now=request_time())
    flash(_("The quota is added."), "good")
    return redirect_to_tickets(event)


@bp.route("/quotas/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_quota, on=queries.quota, form=EditQuotaForm)
def edit_quota(quota: Quota, form: EditQuotaForm) -> ResponseReturnValue:
    """Change how many places there are; more places go to those who wait."""
    if not form.accepted:
        closed = rules.why_not_editable(quota.event, now=request_time())
        return form.page("events/manage/edit_quota.html", quota=quota, closed=closed)
    version = form.edited_version.data
    service.edit_quota(
        quota, form.terms(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect_to_tickets(quota.event)


@bp.post("/quotas/<uuid:id>/remove")
@allows(policy.manages_quota, on=queries.quota)
def remove_quota(quota: Quota) -> ResponseReturnValue:
    """Remove a quota that no ticket takes from."""
    event = quota.event
    service.remove_quota(quota, actor=current_actor(), now=request_time())
    flash(_("The quota is removed."), "good")
    return redirect_to_tickets(event)


@bp.route("/<slug>/tickets/new", methods=["GET", "POST"])
@allows(policy.manages_event, on=events.event, form=NewTicketForm)
def add_ticket(event: Event, form: NewTicketForm) -> ResponseReturnValue:
    """Add a kind of ticket."""
    if not form.accepted:
        closed = rules.why_not_editable(event, now=request_time())
        return form.page("events/manage/add_ticket.html", event=event, closed=closed)
    key, actor = form.key.data, current_actor()
    service.add_ticket(event, form.terms(), key=key, actor=actor, now=request_time())
    flash(_("The ticket is added."), "good")
    return redirect_to_tickets(event)


@bp.route("/tickets/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_ticket, on=queries.ticket, form=EditTicketForm)
def edit_ticket(ticket: TicketType, form: EditTicketForm) -> ResponseReturnValue:
    """Change a kind of ticket; what was taken keeps its price."""
    if not form.accepted:
        closed = rules.why_not_editable(ticket.event, now=request_time())
        return form.page("events/manage/edit_ticket.html", ticket=ticket, closed=closed)
    version = form.edited_version.data
    service.edit_ticket(
        ticket, form.terms(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect_to_tickets(ticket.event)


@bp.post("/tickets/<uuid:id>/remove")
@allows(policy.manages_ticket, on=queries.ticket)
def remove_ticket(ticket: TicketType) -> ResponseReturnValue:
    """Remove a kind of ticket that nobody took."""
    event = ticket.event
    service.remove_ticket(ticket, actor=current_actor(), now=request_time())
    flash(_("The ticket is removed."), "good")
    return redirect_to_tickets(event)


@bp.post("/quotas/<uuid:id>/raise")
@allows(policy.manages_quota, on=queries.quota)
def raise_quota(quota: Quota) -> ResponseReturnValue:
    """Put a quota one place further up."""
    service.move_part(quota, up=True, actor=current_actor(), now=request_time())
    return redirect(url_for(".manage_event", slug=quota.event.slug, _anchor=str(quota.id)))


@bp.post("/tickets/<uuid:id>/raise")
@allows(policy.manages_ticket, on=queries.ticket)
def raise_ticket(ticket: TicketType) -> ResponseReturnValue:
    """Put a ticket one place further up."""
    service.move_part(ticket, up=True, actor=current_actor(), now=request_time())
    return redirect(url_for(".manage_event", slug=ticket.event.slug, _anchor=str(ticket.id)))
