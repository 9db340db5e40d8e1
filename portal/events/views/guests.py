"""Pages for people without an account: to register by themselves, and what our letters lead to."""

from flask import redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from portal.core.wording import N_, Sentence
from portal.events import rules
from portal.events.forms.guests import GuestForm
from portal.events.mails.letters import link_token, offer_token
from portal.events.presentation.waiting_list import describe_state
from portal.events.queries import delegates as queries, events
from portal.events.queries.tickets import MOST_WAITING, tickets_of
from portal.events.queries.waiting_list import ahead_of
from portal.events.service import delegates, guests
from portal.events.views.blueprint import bp
from portal.events.views.calendars import entry_file
from portal.models import (
    ACTIVE_STATES,
    GUESTS_KEPT,
    PORTAL,
    Delegate,
    Event,
    UnconfirmedRegistration,
)
from portal.platform import language
from portal.web.access import find_actor_if_known, request_time, sees
from portal.web.forms.form import Form
from portal.web.headers import for_one_reader

NO_TICKET = Sentence(N_("No ticket is on offer at the moment."))


@bp.route("/<slug>/register-yourself", methods=["GET", "POST"])
@sees(on=events.event, form=GuestForm, public=True)
def register_guest(event: Event, form: GuestForm) -> ResponseReturnValue:
    """Let anybody register with a name and an address, where everybody may come.

    What is shown then does not tell whether the address is registered already.
    """
    actor, now = find_actor_if_known(), request_time()
    if form.accepted:
        if form.may_write:
            guests.send_link(event, form.guest(), language=language.current(), now=now)
        page = "events/registrations/link_sent.html"
        return render_template(page, event=event, address=form.email.data)
    if actor and actor.verified:
        return redirect(url_for(".register", slug=event.slug))
    closed = rules.not_open(event, now=now)
    if not (closed or any(ticket.on_sale for ticket in tickets_of(event.id))):
        closed = NO_TICKET
    return form.page(
        "events/registrations/register_guest.html",
        event=event,
        closed=closed,
        guests_kept=GUESTS_KEPT.days,
    )


@bp.route("/registrations/by-link/<token>", methods=["GET", "POST"])
@sees(on=queries.registration_by_link, form=Form, public=True)
def registration_by_link(
    row: Delegate | UnconfirmedRegistration, form: Form
) -> ResponseReturnValue:
    """Let whoever has the letter confirm their registration, see how they stand, and withdraw.

    Mail scanners open links, so each takes a button.
    """
    now, answer = request_time(), request.form.get("answer")
    if form.accepted:
        if isinstance(row, UnconfirmedRegistration):
            guests.confirm_guest(row, now=now)
        elif answer == "withdraw" and row.state in ACTIVE_STATES:
            delegates.withdraw_delegate(row, actor=PORTAL, now=now)
        return redirect(url_for(".registration_by_link", **(request.view_args or {})))
    if isinstance(row, UnconfirmedRegistration):
        return for_one_reader(confirmation_page(row, form))
    page = form.page(
        "events/registrations/by_link.html",
        delegate=row,
        event=row.event,
        contact=events.contact_of(row.event, now=now),
        token=link_token(row),
        why=describe_state(row, ahead=ahead_of(row), now=now),
        active=row.state in ACTIVE_STATES and not rules.too_late(row, now=now),
        answer=url_for(".answer_offer", token=offer_token(row)),
    )
    return for_one_reader(page)


def confirmation_page(pending: UnconfirmedRegistration, form: Form) -> ResponseReturnValue:
    """Ask whether somebody comes, and say whether there is a place or a waiting list."""
    return form.page(
        "events/registrations/confirm.html",
        registration=pending,
        event=pending.event,
        contact=events.contact_of(pending.event, now=request_time()),
        places=tickets_of(pending.event_id)[pending.ticket],
        most_waiting=MOST_WAITING,
        closed=rules.too_old(pending, now=request_time()),
    )


@bp.get("/registrations/by-link/<token>/calendar.ics")
@sees(on=queries.delegate_by_link, public=True)
def calendar_by_link(delegate: Delegate) -> ResponseReturnValue:
    """Give the entry for a calendar to whoever has the letter."""
    return for_one_reader(entry_file(delegate))
