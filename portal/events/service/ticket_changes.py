"""Giving a delegate another ticket."""

from datetime import datetime
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.events import policy, rules
from portal.events.audit_actions import DelegateAction
from portal.events.mails import delegates as letters
from portal.events.queries.eligibility import active_by_ticket, withheld_tickets
from portal.events.service import capacity, place_aid, registrations
from portal.events.service.delegate_history import add_change, record_action
from portal.events.service.delegates import lock_event_of, require_holder, require_right
from portal.events.service.notifications import people_for_vacancy
from portal.events.service.waiting_list import fill_places, is_free
from portal.extensions import db
from portal.models import (
    Actor,
    Delegate,
    DelegateState,
    Event,
    Registration,
    TicketType,
)
from portal.platform import mail

NOT_NOW = Sentence(N_("The ticket can be changed of a confirmed place and of a request."))
ASK_THE_TEAM = Sentence(N_("The event team decides who gets this ticket. Ask them to change it."))
SAME_TICKET = Sentence(N_("This is the ticket already. Choose another."))
FULL = Sentence(N_("This ticket is full, or others wait for it. You keep the ticket you have."))


def change_ticket(
    delegate: Delegate,
    ticket_id: UUID,
    *,
    purchase_reference: str = "",
    seen: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """Give somebody another ticket: its places are taken before the old ones are released."""
    event = lock_event_of(delegate)
    waiting = fill_places(event, now=now)
    require_right(delegate, policy.binds_delegate, actor=actor, now=now)
    require_holder(delegate, seen)
    ticket = new_ticket(event, delegate, ticket_id, actor=actor, now=now)
    save_reference(delegate, ticket, purchase_reference)
    old, new = set(delegate.ticket.quotas), set(ticket.quotas)
    confirmed = delegate.state is DelegateState.CONFIRMED
    if confirmed:
        if not is_free(new - old, waiting):
            raise Refused(FULL)
        capacity.take_places(new - old)
        capacity.release_places(old - new)
        place_aid.take_back(delegate, why=place_aid.OTHER_TICKET, actor=actor, now=now)
    delegate.ticket, delegate.price_ore = ticket, ticket.price_ore
    delegate.currency, delegate.vat_code = ticket.currency, ticket.vat_code
    add_change(delegate, "change_ticket", before=delegate.state.value, actor=actor, now=now)
    record_action(DelegateAction.TICKET_CHANGED, delegate, actor=actor, now=now)
    mail.queue(*letters.ticket_changed(delegate, people_for_vacancy(delegate, now=now)))
    if confirmed:
        place_aid.grant_place_aid(delegate, actor=actor, now=now)
        fill_places(event, now=now)


def new_ticket(
    event: Event, delegate: Delegate, ticket_id: UUID, *, actor: Actor, now: datetime
) -> TicketType:
    """Return the ticket that was chosen, if this delegate may have it."""
    if delegate.state not in {DelegateState.CONFIRMED, DelegateState.REQUESTED}:
        raise Refused(NOT_NOW)
    if ticket_id == delegate.ticket_id:
        raise Mistake("ticket_id", SAME_TICKET)
    staff = policy.event_staff(actor)
    ticket = registrations.check_ticket(event, ticket_id, "ticket_id", any_ticket=staff)
    if not staff and withheld_tickets(event, [ticket], delegate.organisation_id, now=now):
        raise Mistake("ticket_id", registrations.FOR_MEMBERS)
    if not staff and bypasses_approval(delegate, ticket):
        raise Mistake("ticket_id", ASK_THE_TEAM)
    if ticket.max_per_organisation is not None and delegate.organisation_id:
        active = active_by_ticket(event.id, delegate.organisation_id)
        registrations.require_ticket_maximum(ticket, 1, active=active[ticket.id])
    return ticket


def bypasses_approval(delegate: Delegate, ticket: TicketType) -> bool:
    """Tell whether a ticket would give somebody a scarce place, or aid, that nobody approved."""
    asks_staff = rules.asks_staff(delegate.event, delegate.organisation)
    if not (asks_staff and delegate.state is DelegateState.CONFIRMED):
        return False
    other_places = set(ticket.quotas) - set(delegate.ticket.quotas)
    return bool(ticket.aid_ore) or any(quota.size is not None for quota in other_places)


def save_reference(delegate: Delegate, ticket: TicketType, reference: str) -> None:
    """Save a new purchase reference, and require one where the ticket asks for it."""
    registration = delegate.registration
    reference = reference.strip() or registration.purchase_reference
    if ticket.needs_purchase_reference:
        registrations.require_reference(reference)
    others_pay = any(each.price_ore for each in registration.delegates if each is not delegate)
    if others_pay and reference != registration.purchase_reference:
        delegate.registration = copy_registration(registration)  # their invoice keeps its reference
    delegate.registration.purchase_reference = reference


def copy_registration(registration: Registration) -> Registration:
    """Return a registration made by the same person at the same time, with nobody in it yet."""
    copy = Registration(
        event_id=registration.event_id,
        organisation=registration.organisation,
        registered_by=registration.registered_by,
        created_at=registration.created_at,
        client_token=f"copied:{uuid7()}",
        note=registration.note,
        language=registration.language,
    )
    db.session.add(copy)
    db.session.flush()
    return copy
