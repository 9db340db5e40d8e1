"""Pages on which people are registered, several in one go, and see at once how each stands."""

from collections.abc import Iterable
from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid.service.declarations import declare_for_aid
from portal.events import policy, rules
from portal.events.forms.registrations import OneselfForm, RegisterForForm, RegisterForm
from portal.events.presentation.waiting_list import describe_state
from portal.events.queries import events, registrations as queries
from portal.events.queries.delegates import vacant_among
from portal.events.queries.eligibility import obstacles, places_left, withheld_tickets
from portal.events.service import registrations as service
from portal.events.views.blueprint import bp
from portal.models import Event, Registration, TicketType
from portal.platform.language import localized_text
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import warn_if_unconfirmed


@bp.route("/<slug>/register", methods=["GET", "POST"])
@allows(policy.reads_terms, on=events.event, form=RegisterForm, once=True)
def register(event: Event, form: RegisterForm) -> ResponseReturnValue:
    """Register colleagues, or oneself. Whoever cannot reads why before there is a form."""
    actor, now = current_actor(), request_time()
    if form.accepted:
        booking = form.booking(form.organisation_id)
        registration_id = service.register_delegates(event, booking, actor=actor, now=now)
        if form.brings_aid():
            declare_for_aid(form.organisation_id, actor=actor, now=now)
        return redirect(url_for(".registration", id=registration_id))
    if policy.event_staff(actor) and not actor.standings:
        return redirect(url_for(".register_for", slug=event.slug))
    closed = rules.not_open(event, now=now)
    by_standing = {} if closed else obstacles(event, actor=actor, now=now)
    barred = {standing for standing, obstacle in by_standing.items() if obstacle}
    if not closed and (form.chosen is None or form.chosen in barred):
        return form.page("events/registrations/choose.html", event=event, obstacles=by_standing)
    alone = isinstance(form, OneselfForm)
    several = len(by_standing) + event.open_to_all > 1
    left = {} if closed else places_left(event, form.tickets, form.organisation_id)
    page = "events/registrations/register.html"
    return form.page(page, event=event, closed=closed, alone=alone, several=several, left=left)


@bp.route("/<slug>/register-for", methods=["GET", "POST"])
@allows(policy.registers_on_behalf, on=events.event, form=RegisterForForm, once=True)
def register_for(event: Event, form: RegisterForForm) -> ResponseReturnValue:
    """Register people of an organisation that is on the phone: within every limit, in turn."""
    if form.accepted:
        booking = form.booking(form.organisation_id)
        registration_id = service.register_delegates(
            event, booking, actor=current_actor(), now=request_time()
        )
        ticket_ids = {attendee.ticket_id for attendee in booking.people}
        tickets = [ticket for ticket in event.tickets if ticket.id in ticket_ids]
        warn_if_for_members(event, tickets, form.organisation_id)
        warn_if_unconfirmed(form.organisation.found)
        return redirect(url_for(".registration", id=registration_id))
    closed = rules.not_held(event, now=request_time())
    return form.page("events/registrations/register_for.html", event=event, closed=closed)


def warn_if_for_members(
    event: Event, tickets: Iterable[TicketType], organisation_id: UUID | None
) -> None:
    """Tell staff, who give out any ticket, that one for members went to somebody else."""
    for ticket in withheld_tickets(event, tickets, organisation_id, now=request_time()):
        name = localized_text(ticket, "name")
        text = _("You gave “%(ticket)s” to somebody who is not a member.", ticket=name)
        if event.tiers:
            text = _("You gave “%(ticket)s” to somebody whom this event is not for.", ticket=name)
        flash(text, "wait")


@bp.get("/registrations/<uuid:id>")
@sees(on=queries.registration)
def registration(registration: Registration) -> ResponseReturnValue:
    """Tell how each of those who were registered in one go stands, and why."""
    event, now = registration.event, request_time()
    people = {
        delegate: describe_state(delegate, ahead=ahead, now=now)
        for delegate, ahead in queries.people(registration)
    }
    page = "events/registrations/registration.html"
    return render_template(page, registration=registration, event=event, people=people)


@bp.get("/registrations")
@signed_in
def registrations() -> ResponseReturnValue:
    """List the places of one's organisation, or of oneself."""
    actor, mark = current_actor(), request.args.get("mark")
    by_id = {str(each.organisation_id): each for each in actor.standings}
    standing = by_id.get(request.args.get("for", ""), actor.acting)
    organisation_id = standing.organisation_id if standing else None
    binds = actor.represents(organisation_id)
    whole, past = binds and request.args.get("whose") != "own", "past" in request.args
    whose = organisation_id if whole else None
    page = queries.own_delegates(whose, mark, past=past, actor=actor, now=request_time())
    return render_template(
        "events/registrations/registrations.html",
        page=page,
        vacant=vacant_among(page.rows) if whole and not past else (),
        whole=whole,
        past=past,
        of=standing if binds else None,
    )
