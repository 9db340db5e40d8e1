"""Registering people for an event: several of one organisation in one go."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import select
from uuid_utils.compat import uuid7

from portal.core.addresses import email_address
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.legible import WEB_ADDRESS
from portal.core.wording import N_, Bilingual, Sentence
from portal.events import policy, rules
from portal.events.audit_actions import DelegateAction
from portal.events.mails import registrations as letters
from portal.events.queries.delegates import (
    find_registered,
    is_given_up,
    owners_of,
    registered_addresses,
)
from portal.events.queries.eligibility import active_by_ticket, outside_tiers, withheld_tickets
from portal.events.service import capacity, place_aid
from portal.events.service.delegate_history import add_history_row
from portal.events.service.waiting_list import fill_places, is_free, join_waiting_list
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Delegate,
    DelegateState,
    Event,
    Organisation,
    Person,
    PersonState,
    Registration,
    TicketType,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.organisations import require_unmerged

#: As many people as one form takes.
MOST = 100

SENT_BEFORE = Sentence(
    N_("This form reached us before you changed it. That registration stands, without your"
       " changes. To register more people, leave only those here and send it again.")
)  # fmt: skip
TOKEN_USED = Sentence(N_("This form was sent before, for something else. Open it afresh."))
NOBODY = Sentence(N_("Say who is to be registered."))
TOO_MANY = Sentence(N_("Register at most %(most)s people at once."), {"most": MOST})
ONE_AT_MOST = N_("One organisation can register at most one person for this event. Left: %(left)s.")
NO_ORGANISATION = Sentence(N_("Choose the organisation that these people come from."))
NOT_MEANT = Sentence(N_("This event is for members of other kinds than this organisation."))
NOT_FOR_ALL = Sentence(N_("People register for an organisation here. Choose yours."))
ONESELF_ONLY = Sentence(
    N_("You can register yourself. Ask a representative of your organisation to register"
       " colleagues.")
)  # fmt: skip
NOT_FREE = Sentence(
    N_("This ticket has a price, which we invoice to organisations. Choose one that is free.")
)
FOR_MEMBERS = Sentence(N_("This ticket is only for members. Choose another."))
NO_TICKET = Sentence(N_("Choose a ticket."))
NOT_ON_SALE = Sentence(N_("This ticket is not given out any more. Choose another."))
NO_REFERENCE = Sentence(N_("Give the reference that your invoice should carry."))
NO_NAME = Sentence(N_("Write the name."))
NOT_A_NAME = Sentence(N_("Write a name, without a web address."))
NO_ADDRESS = Sentence(N_("Write the e-mail address."))
TWICE = Sentence(N_("This e-mail address is here twice. Everybody has their own."))
LEFT_BEHIND = Sentence(
    N_("This address still stands on a vacant place of an organisation that its owner has left."
       " That organisation or the events team has to pass the place on or withdraw it first.")
)  # fmt: skip
REGISTERED = Sentence(N_("Somebody with this e-mail address is registered for this event already."))


@dataclass(frozen=True, kw_only=True)
class Attendee:
    """Somebody to be registered. Who has an account with this e-mail address finds it there.

    `id` is the key that their registration gets, where a link in a letter has it already.
    """

    name: str
    email: str
    ticket_id: UUID
    phone: str = ""
    title: str = ""
    id: UUID | None = None

    @property
    def address(self) -> str:
        """The e-mail address as it is stored."""
        return email_address(self.email)


@dataclass(frozen=True, kw_only=True)
class Booking:
    """Several people of one organisation, or somebody who comes by themselves.

    The token makes sending it twice the same as once. `language` is what those are written to in
    whom we do not know: without it, that of whoever registers them. `coordinator_id` is who hears
    of them in place of that person. One `from_form` may have been edited since it was first sent.
    """

    organisation_id: UUID | None
    client_token: str
    people: tuple[Attendee, ...]
    purchase_reference: str = ""
    note: str = ""
    deed: DelegateAction = DelegateAction.REGISTERED
    language: str = ""
    coordinator_id: UUID | None = None
    from_form: bool = False


def register_delegates(event: Event, wanted: Booking, *, actor: Actor, now: datetime) -> UUID:
    """Register people, each confirmed, waiting or awaiting approval, in the order given.

    Staff register on behalf of an organisation, also outside the window; never past a quota, a
    maximum or somebody who waits. Sent again, it changes nothing. Returns the registration's id.
    """
    place_aid.lock_companies(place_aid.waits_at(event.id), also=wanted.organisation_id)
    if wanted.organisation_id and wanted.deed is not DelegateAction.REINSTATED:
        require_unmerged(wanted.organisation_id)  # before the event, as a merge locks them
    owners = owners_of([attendee.address for attendee in wanted.people], lock=True)
    event = capacity.lock_event(event.id)
    by_id = wanted.coordinator_id or actor.id
    registered_by = None if actor is PORTAL else db.session.get_one(Person, by_id)
    sent = select(Registration).where(Registration.client_token == wanted.client_token)
    if earlier := db.session.scalar(sent):
        if earlier.event_id != event.id or earlier.registered_by is not registered_by:
            raise Refused(TOKEN_USED)
        if wanted.from_form:
            require_unedited(wanted, earlier)
        return earlier.id
    waiting = fill_places(event, now=now)
    organisation = check_booking(event, wanted, owners, actor=actor, now=now)
    registration = Registration(
        event=event,
        organisation=organisation,
        registered_by=registered_by,
        client_token=wanted.client_token,
        purchase_reference=wanted.purchase_reference,
        note=wanted.note,
        language=wanted.language or actor.language,
    )
    registration.delegates = [
        new_delegate(registration, attendee, owners.get(attendee.address), now=now)
        for attendee in wanted.people
    ]
    staff_decide = rules.asks_staff(event, organisation) and not policy.event_staff(actor)
    if not staff_decide:
        give_places(registration, waiting, now=now)
    save_registration(registration, wanted.deed, actor=actor, now=now)
    place_aid.grant_all(registration, actor=actor, now=now)
    return registration.id


def require_unedited(wanted: Booking, earlier: Registration) -> None:
    """Refuse a form that was changed and sent again, as when its answer never arrived."""
    delegates = db.session.scalars(select(Delegate).filter_by(registration_id=earlier.id))
    saved = {(each.name, each.email, each.ticket_id) for each in delegates}
    sent = {(" ".join(each.name.split()), each.address, each.ticket_id) for each in wanted.people}
    before = (saved, earlier.organisation_id, earlier.purchase_reference, earlier.note)
    if before != (sent, wanted.organisation_id, wanted.purchase_reference, wanted.note):
        raise Mistake("client_token", SENT_BEFORE)


def new_delegate(
    registration: Registration, attendee: Attendee, person: Person | None, *, now: datetime
) -> Delegate:
    """Return a delegate who asks for a place, with the price of today."""
    event, organisation = registration.event, registration.organisation
    [ticket] = [each for each in event.tickets if each.id == attendee.ticket_id]
    return Delegate(
        id=attendee.id or uuid7(),
        event=event,
        ticket=ticket,
        organisation=organisation,
        organisation_name=organisation.display_name if organisation else "",
        organisation_key=organisation.name_key if organisation else "",
        person=person if person and person.state is PersonState.ACTIVE else None,
        name=" ".join(attendee.name.split()),
        email=attendee.address,
        phone=attendee.phone,
        title=attendee.title,
        price_ore=ticket.price_ore,
        currency=ticket.currency,
        vat_code=ticket.vat_code,
        state=DelegateState.REQUESTED,
        updated_at=now,
    )


def give_places(registration: Registration, waiting: list[Delegate], *, now: datetime) -> None:
    """Confirm those for whom there is a place and nobody waits; the others join the list."""
    late: list[Delegate] = []
    for delegate in registration.delegates:
        if is_free(delegate.ticket.quotas, [*waiting, *late]):
            delegate.state = DelegateState.CONFIRMED
            capacity.take_places(delegate.ticket.quotas)
        else:
            delegate.state = DelegateState.WAITLISTED
            late.append(delegate)
    if late:
        join_waiting_list(late, registration.event, now=now)


def save_registration(
    registration: Registration, action: DelegateAction, *, actor: Actor, now: datetime
) -> None:
    """Save what was registered, with its history, its line in the audit trail and its letters."""
    db.session.add(registration)
    db.session.flush()
    for delegate in registration.delegates:
        add_history_row(delegate, "register", before=None, actor=actor, now=now)
    organisation_id = registration.organisation_id
    about = AuditContext(
        organisation_id=organisation_id,
        on_behalf_of_id=None if actor.belongs_to(organisation_id) else organisation_id,
        details={"people": len(registration.delegates)},
    )
    audit.record(action, registration, actor=actor, now=now, about=about)
    again = action is DelegateAction.REINSTATED
    mail.queue(*letters.registration_letters(registration, again=again))


def check_booking(
    event: Event,
    booking: Booking,
    owners: Mapping[str, Person],
    *,
    actor: Actor,
    now: datetime,
) -> Organisation | None:
    """Require all that the event asks of those who register. Returns their organisation, if any."""
    staff = policy.event_staff(actor)
    closed = rules.not_held if staff else rules.not_open
    if reason := closed(event, now=now):
        raise Refused(reason)
    organisation = require_organisation(event, booking.organisation_id, actor=actor)
    require_own_address(booking, actor=actor)
    if organisation and not staff and outside_tiers(event, [organisation.id], now=now):
        raise Refused(NOT_MEANT)
    check_people(event, booking, owners, any_ticket=staff)
    tickets = {ticket.id: ticket for ticket in event.tickets}
    counts = Counter(tickets[attendee.ticket_id] for attendee in booking.people)
    if any(ticket.needs_purchase_reference for ticket in counts):
        require_reference(booking.purchase_reference)
    if organisation:
        require_maximum(event, organisation.id, counts)
    elif not staff and any(ticket.price_ore for ticket in counts):
        raise Mistake("people-0-ticket_id", NOT_FREE)
    if not staff:
        require_membership(event, booking, counts, now=now)
    return organisation


def require_membership(
    event: Event, booking: Booking, tickets: Iterable[TicketType], *, now: datetime
) -> None:
    """Require that tickets for members go to members."""
    withheld = withheld_tickets(event, tickets, booking.organisation_id, now=now)
    ids = {ticket.id for ticket in withheld}
    for number, attendee in enumerate(booking.people):
        if attendee.ticket_id in ids:
            raise Mistake(f"people-{number}-ticket_id", FOR_MEMBERS)


def require_organisation(
    event: Event, organisation_id: UUID | None, *, actor: Actor
) -> Organisation | None:
    """Return where people come from. Where everybody may come, they need no organisation."""
    if organisation_id is None:
        if not policy.comes_alone(actor, event):
            raise Refused(NOT_FOR_ALL)
        return None
    organisation = db.session.get(Organisation, organisation_id)
    if organisation is None or not policy.registers_own_people(actor, organisation.id):
        raise Mistake("organisation_id", NO_ORGANISATION)
    return organisation


def require_own_address(booking: Booking, *, actor: Actor) -> None:
    """Let people register themselves, and those who bind the organisation register colleagues."""
    if actor is PORTAL or policy.registers_colleagues(actor, booking.organisation_id):
        return
    if any(attendee.address != actor.email for attendee in booking.people):
        raise NotAllowed(ONESELF_ONLY)


def check_people(
    event: Event, booking: Booking, owners: Mapping[str, Person], *, any_ticket: bool
) -> None:
    """Require a name, an address of their own and a ticket for everybody."""
    if not booking.people:
        raise Refused(NOBODY)
    if len(booking.people) > MOST:
        raise Refused(TOO_MANY)
    addresses = [attendee.address for attendee in booking.people]
    registered = registered_addresses(event.id, addresses, owners)
    for number, attendee in enumerate(booking.people):
        check_name(attendee.name, field=f"people-{number}-name")
        check_address(number, addresses, registered, event=event)
        check_ticket(event, attendee.ticket_id, f"people-{number}-ticket_id", any_ticket=any_ticket)
    require_one_each(addresses, owners)


def check_name(name: str, *, field: str) -> None:
    """Require a name without links: letters to the delegate carry it."""
    if not name.strip():
        raise Mistake(field, NO_NAME)
    if WEB_ADDRESS.search(name):
        raise Mistake(field, NOT_A_NAME)


def check_address(
    number: int, addresses: Sequence[str], registered: Collection[str], *, event: Event
) -> None:
    """Require an address that nobody else in the form has, and nobody who is registered."""
    address, field = addresses[number], f"people-{number}-email"
    if "@" not in address:
        raise Mistake(field, NO_ADDRESS)
    if address in addresses[:number]:
        raise Mistake(field, TWICE)
    if address in registered:
        raise Mistake(field, why_taken(event.id, address))


def why_taken(event_id: UUID, address: str) -> Sentence:
    """Say why an address that stands on a place cannot have another."""
    place = find_registered(event_id, address)
    return LEFT_BEHIND if place and is_given_up(place) else REGISTERED


def require_one_each(addresses: Sequence[str], owners: Mapping[str, Person]) -> None:
    """Require that nobody stands in a form twice, by two addresses that both are theirs."""
    seen: set[Person] = set()
    for number, address in enumerate(addresses):
        person = owners.get(address)
        if person in seen:
            raise Mistake(f"people-{number}-email", REGISTERED)
        seen |= {person} if person else set()


def check_ticket(event: Event, ticket_id: UUID, field: str, *, any_ticket: bool) -> TicketType:
    """Return a ticket of this event that is given out; staff give out any."""
    ticket = next((each for each in event.tickets if each.id == ticket_id), None)
    if ticket is None or not ticket.quotas:
        raise Mistake(field, NO_TICKET)
    if not (ticket.on_sale or any_ticket):
        raise Mistake(field, NOT_ON_SALE)
    return ticket


def require_reference(reference: str) -> None:
    """Require a purchase reference, where a ticket asks for one."""
    if not reference.strip():
        raise Mistake("purchase_reference", NO_REFERENCE)


def require_maximum(event: Event, organisation_id: UUID, more: Counter[TicketType]) -> None:
    """Require that an organisation keeps within what it may have, in all and of each ticket."""
    most = event.max_per_organisation
    if most is None and all(ticket.max_per_organisation is None for ticket in more):
        return
    active = active_by_ticket(event.id, organisation_id)
    if most is not None and active.total() + more.total() > most:
        text = N_("One organisation can register at most %(most)s people for this event. Left:"
                  " %(left)s.")  # fmt: skip
        text = ONE_AT_MOST if most == 1 else text
        left = max(0, most - active.total())
        raise Mistake("people", Sentence(text, {"most": most, "left": left}))
    for ticket, number in more.items():
        require_ticket_maximum(ticket, number, active=active[ticket.id])


def require_ticket_maximum(ticket: TicketType, more: int, *, active: int) -> None:
    """Require that so many more of a ticket are not too many for one organisation."""
    limit = ticket.max_per_organisation
    if limit is not None and active + more > limit:
        text = N_("One organisation can have at most %(most)s of the ticket “%(ticket)s”. Left:"
                  " %(left)s.")  # fmt: skip
        name = Bilingual.of(ticket, "name")
        values = {"most": limit, "ticket": name, "left": max(0, limit - active)}
        raise Mistake("ticket_id", Sentence(text, values))
