"""What the terms of events, offers and prices say. Each rule returns the reason it refuses."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from portal.core.wording import N_, InZone, Sentence
from portal.models import (
    ACTIVE_STATES,
    Delegate,
    DelegateState,
    Event,
    EventPhase,
    EventState,
    Organisation,
    TicketType,
    UnconfirmedRegistration,
)

#: No event lasts longer, so none that began before is still to come.
LONGEST = timedelta(days=60)
#: So long before registration closes people are reminded of it.
CLOSING_SOON = timedelta(days=3)
#: So long before an event begins its delegates hear when and where it is.
STARTS_SOON = timedelta(days=3)
NOT_PUBLISHED = Sentence(N_("This event is not published yet."))
IS_CANCELLED = Sentence(N_("This event is cancelled."))
IS_OVER = Sentence(N_("This event is over."))
IS_SETTLED = Sentence(N_("This event is over or cancelled. It stays as it was."))
#: So long before its end people are reminded of an offer.
OFFER_ENDS_SOON = timedelta(hours=24)
#: So long after its end an offer is left alone, for an answer that arrived in time and waits.
ANSWER_GRACE = timedelta(minutes=2)


NO_ALTERNATIVE = Sentence(
    N_("Describe the picture for those who do not see it, or say that it is only decoration.")
)
BOTH = Sentence(N_("A picture that is only decoration has no description. Choose one of the two."))
NO_FREE_TICKET = Sentence(
    N_("Add a ticket without a price for people who come by themselves: we invoice organisations.")
)


def phase(event: Event, *, now: datetime) -> EventPhase:
    """Say where an event stands. Ends are exclusive."""
    if event.state is not EventState.PUBLISHED:
        return EventPhase.of(event.state.value)
    if now >= event.ends_at:
        return EventPhase.PAST
    if now >= event.starts_at:
        return EventPhase.RUNNING
    if now < event.registration_opens_at:
        return EventPhase.ANNOUNCED
    return EventPhase.OPEN if now < event.registration_closes_at else EventPhase.CLOSED


def not_held(event: Event, *, now: datetime) -> Sentence | None:
    """Say why nothing can be done with places at an event any more, or yet."""
    if event.state is EventState.DRAFT:
        return NOT_PUBLISHED
    if event.state is EventState.CANCELLED:
        return IS_CANCELLED
    return IS_OVER if now >= event.ends_at else None


def not_open(event: Event, *, now: datetime) -> Sentence | None:
    """Say why nobody can register at this moment."""
    if reason := not_held(event, now=now):
        return reason
    if now < event.registration_opens_at:
        opens = InZone(event.registration_opens_at, event.zone)
        return Sentence(N_("Registration opens on %(when)s."), {"when": opens})
    if now >= event.registration_closes_at:
        closed = InZone(event.registration_closes_at, event.zone)
        return Sentence(N_("Registration closed on %(when)s."), {"when": closed})
    return None


def why_not_editable(event: Event, *, now: datetime) -> Sentence | None:
    """Say why an event may not be edited any more."""
    over = event.state is EventState.PUBLISHED and now >= event.ends_at
    return IS_SETTLED if over or event.state is EventState.CANCELLED else None


def offers_end(event: Event) -> datetime:
    """Return until when free places are offered by themselves."""
    return event.offers_end_at or event.registration_closes_at


def promotes_automatically(event: Event, *, now: datetime) -> bool:
    """Tell whether free places go to those who wait by themselves at this moment."""
    offers = event.registration_opens_at <= now < offers_end(event)
    return offers and not event.promotion_paused and not_held(event, now=now) is None


def offers_by_hand(event: Event, *, now: datetime) -> bool:
    """Tell whether staff have to offer places that become free at an event that is still held."""
    ended = event.promotion_paused or now >= offers_end(event)
    return ended and not_held(event, now=now) is None


def offer_until(event: Event, *, now: datetime) -> datetime:
    """Return when a place that is offered now is offered no longer."""
    return min(now + timedelta(hours=event.offer_hours), event.ends_at)


def wrong_dates(starts_at: datetime, ends_at: datetime) -> Sentence | None:
    """Say why an event cannot begin and end so."""
    if ends_at <= starts_at:
        return Sentence(N_("The event must end after it begins."))
    if ends_at - starts_at > LONGEST:
        return Sentence(N_("An event lasts at most 60 days. Choose an earlier end."))
    return None


def moved_back(before: datetime, starts_at: datetime, *, now: datetime) -> Sentence | None:
    """Say that an event cannot be moved into the past, where nobody could move it from again."""
    if starts_at != before and starts_at <= now:
        return Sentence(N_("That has passed already. Choose when it begins now."))
    return None


def wrong_window(opens_at: datetime, closes_at: datetime, ends_at: datetime) -> Sentence | None:
    """Say why registration cannot open and close so."""
    if closes_at <= opens_at:
        return Sentence(N_("Registration must close after it opens."))
    if closes_at > ends_at:
        return Sentence(N_("Registration must close before the event is over."))
    return None


def wrong_offers_end(
    until: datetime | None, opens_at: datetime, ends_at: datetime
) -> Sentence | None:
    """Say why free places cannot be offered until a moment."""
    if until is not None and not opens_at < until <= ends_at:
        return Sentence(N_("Choose a time after registration opens and before the event is over."))
    return None


def for_anybody(ticket: TicketType) -> bool:
    """Tell whether people without an organisation can have a ticket."""
    return not (ticket.price_ore or ticket.members_only)


def is_open_to_guests(ticket: TicketType) -> bool:
    """Tell whether people without an organisation can get a ticket now."""
    return ticket.on_sale and for_anybody(ticket)


def has_free_ticket(event: Event) -> bool:
    """Tell whether there is a ticket for people without an organisation."""
    return any(map(is_open_to_guests, event.tickets))


def takes_guests(event: Event, tickets: Iterable[TicketType]) -> bool:
    """Tell whether people without an organisation can get one of an event's tickets."""
    return event.open_to_all and any(map(is_open_to_guests, tickets))


def publishing_obstacles(event: Event, *, now: datetime) -> list[Sentence]:
    """Return everything that keeps an event from being published, in the order to mend it."""
    reasons = []
    if not event.tickets:
        reasons.append(Sentence(N_("Add a ticket: nobody could register.")))
    if any(not ticket.quotas for ticket in event.tickets):
        reasons.append(Sentence(N_("Say for every ticket which quotas it takes places from.")))
    if event.tickets and event.open_to_all and not has_free_ticket(event):
        reasons.append(NO_FREE_TICKET)
    if not (event.standfirst_en or event.standfirst_nb):
        reasons.append(Sentence(N_("Write in a sentence what this event is.")))
    if now >= event.registration_closes_at:
        reasons.append(Sentence(N_("Registration would have closed already. Give a later time.")))
    return reasons


def not_ready(event: Event, *, now: datetime) -> Sentence | None:
    """Say what lacks first before an event can be published."""
    return next(iter(publishing_obstacles(event, now=now)), None)


def why_over(event: Event, *, now: datetime) -> Sentence | None:
    """Say that an event is over, which then cannot be cancelled or moved."""
    return IS_OVER if now >= event.ends_at else None


def got_no_place(state: DelegateState, event: Event, *, now: datetime) -> bool:
    """Tell whether somebody still asked or waited for a place when the event was over."""
    return state in ACTIVE_STATES and state is not DelegateState.CONFIRMED and now >= event.ends_at


def asks_staff(event: Event, organisation: Organisation | None) -> bool:
    """Tell whether staff are asked before anybody has a place.

    Always when nobody confirmed the organisation: with made-up ones, any maximum could be passed.
    """
    unconfirmed = organisation is not None and organisation.confirmed_at is None
    return event.needs_approval or unconfirmed


def why_expired(delegate: Delegate, *, now: datetime) -> Sentence | None:
    """Say that an offered place is offered no longer: its end is exclusive."""
    until = delegate.offer_expires_at
    if until is not None and now >= until:
        values = {"when": InZone(until, delegate.event.zone)}
        return Sentence(N_("This offer expired on %(when)s."), values)
    return None


def purpose_of(delegate: Delegate) -> str:
    """Return the purpose that signs an offer's link, so that it fails for a later holder."""
    return f"answer the offer to {delegate.email}"


def link_purpose(email: str) -> str:
    """Return the purpose that signs a registration's link, so that it fails for a former holder."""
    return f"see the registration of {email}"


def why_unacceptable(delegate: Delegate, *, now: datetime) -> Sentence | None:
    """Say why an offered place cannot be taken: the event is over, or the offer has ended."""
    return too_late(delegate, now=now) or why_expired(delegate, now=now)


def not_expired(delegate: Delegate, *, now: datetime) -> Sentence | None:
    """Say that an offer still stands, to a portal that would let it expire."""
    if delegate.offer_expires_at is None or now < delegate.offer_expires_at:
        return Sentence(N_("This offer is still open."))
    return None


def too_late(delegate: Delegate, *, now: datetime) -> Sentence | None:
    """Say that nothing changes any more once the event is over."""
    return IS_OVER if now >= delegate.event.ends_at else None


def too_old(pending: UnconfirmedRegistration, *, now: datetime) -> Sentence | None:
    """Say why a registration cannot be confirmed any more."""
    if reason := not_open(pending.event, now=now):
        return reason
    if now >= pending.expires_at:
        return Sentence(N_("This link is too old. Register again, and we send you a new one."))
    ticket = pending.ticket
    if not (pending.event.open_to_all and is_open_to_guests(ticket)):
        return Sentence(N_("This ticket is not given out any more. See what there is now."))
    return None


def should_remind(offered_at: datetime, until: datetime, *, now: datetime) -> bool:
    """Tell whether to remind of an offer; not if it was made only recently."""
    soon = until - OFFER_ENDS_SOON
    return offered_at < soon <= now < until


def why_undescribed(decorative: bool, texts: Sequence[str]) -> Sentence | None:
    """Say what is wrong with the words for a picture; one language is enough."""
    written = any(text.strip() for text in texts)
    if decorative:
        return BOTH if written else None
    return None if written else NO_ALTERNATIVE
