"""How a letter about a delegate is put together, for the delegate and for who registered them."""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from portal.core import clock
from portal.core.wording import N_, Bilingual, InZone, Money, Sentence
from portal.events.presentation.calendars import delegate_entry
from portal.events.queries.delegates import current_address, is_blocked, is_given_up
from portal.events.queries.events import contact_of
from portal.events.rules import link_purpose, offers_end, purpose_of
from portal.models import (
    ACTIVE_STATES,
    Delegate,
    DelegateState,
    Event,
    Person,
    UnconfirmedRegistration,
)
from portal.platform import language, mail, tokens
from portal.platform.calendar import CalendarEntry
from portal.platform.mail import Letter

OPEN_OWN = Sentence(N_("Open your registration"))
OPEN = Sentence(N_("Open the registration"))
ANSWER = Sentence(N_("Accept or decline the place"))
OPEN_EVENT = Sentence(N_("Open the event"))
YOURS = Sentence(N_("You get this because you are registered for this event."))
WERE = Sentence(N_("You get this because you were registered for this event."))
WHY = N_("Why: %(reason)s")
COORDINATES = Sentence(N_("You get this because you registered people for this event."))


@dataclass(frozen=True)
class LetterTemplate:
    """The subject and the paragraphs of a letter, not yet filled in.

    `with_entry` brings the place along for the reader's calendar.
    """

    subject: str
    paragraphs: tuple[str, ...]
    with_entry: bool = False


def name_place(event: Event) -> str:
    """Return the town where an event is, with the hall or street if that is known."""
    address = " ".join(event.address.split())
    return f"{event.place} ({address})" if address else event.place


def name_contact(event: Event) -> str | Sentence:
    """Return whom a letter says to ask: the contact, or the office once they have left it."""
    contact = contact_of(event, now=clock.now())
    return contact.name if contact else Sentence(N_("us"))


def about_event(event: Event) -> dict[str, object]:
    """Return what letters say of an event."""
    return {
        "event": Bilingual.of(event, "title"),
        "place": name_place(event),
        "starts": InZone(event.starts_at, event.zone),
        "ends": InZone(event.ends_at, event.zone),
        "closes": InZone(event.registration_closes_at, event.zone),
        "offers_end": InZone(offers_end(event), event.zone),
        "hours": Sentence(
            N_("one hour") if event.offer_hours == 1 else N_("%(number)s hours"),
            {"number": event.offer_hours},
        ),
    }


def placeholders(delegate: Delegate, **more: object) -> dict[str, object]:
    """Return what letters say of a delegate."""
    values, by = about_event(delegate.event), delegate.registration.registered_by
    values |= {
        "name": delegate.name,
        "organisation": delegate.organisation_name,
        "by": by.name if by else "",
        "address": by.email if by else "",
        "reason": delegate.quote_reason(delegate.closed_reason),
        "ticket": Bilingual.of(delegate.ticket, "name"),
    }
    if delegate.price_ore:
        values["price"] = Money(delegate.price_ore, delegate.currency)
    if delegate.ticket.aid_ore:
        values["aid"] = Money(delegate.ticket.aid_ore)
    if delegate.offer_expires_at:
        values["until"] = InZone(delegate.offer_expires_at, delegate.event.zone)
    return values | more


def reader(delegate: Delegate) -> mail.Recipient:
    """Return whom a letter to a delegate goes to, whether we know them or not."""
    if person := delegate.person:
        return {**mail.to(person), "address": current_address(delegate)}
    return {
        "address": delegate.email,
        "name": delegate.name,
        "language": delegate.registration.language,
    }


def offer_token(delegate: Delegate) -> str:
    """Return what lets the reader of a letter answer the offer in it."""
    return tokens.sign_id(delegate.id, purpose=purpose_of(delegate))


def link_token(registration: Delegate | UnconfirmedRegistration) -> str:
    """Return what shows somebody their registration, and lets them withdraw, without an account."""
    return tokens.sign_id(registration.id, purpose=link_purpose(registration.email))


def own_link(registration: Delegate | UnconfirmedRegistration) -> str:
    """Return the path that a letter prints for somebody's own registration."""
    return f"/events/registrations/by-link/{link_token(registration)}"


def entry_for(delegate: Delegate) -> CalendarEntry:
    """Return a place as an entry for a calendar, in the language of whoever has it."""
    with language.in_language(reader(delegate)["language"]):
        return delegate_entry(delegate, base=mail.link(""), with_name=False)


def to_delegate(
    delegate: Delegate, words: LetterTemplate, *, values: Mapping[str, object]
) -> Letter:
    """Write to the delegate.

    To whom a place is offered, the button leads to where it is answered, without signing in. Who
    has no account sees and withdraws their registration by the link alone.
    """
    has_account = delegate.person is not None and delegate.person.merged_into_id is None
    path = f"/events/delegates/{delegate.id}" if has_account else own_link(delegate)
    button = OPEN_OWN
    if delegate.state is DelegateState.OFFERED:
        button, path = ANSWER, f"/events/offers/{offer_token(delegate)}"
    return Letter(
        **reader(delegate),
        subject=Sentence(words.subject, values),
        paragraphs=tuple(Sentence(text, values) for text in words.paragraphs),
        button=(button, mail.link(path)),
        why=YOURS if delegate.state in ACTIVE_STATES else WERE,
        entry=entry_for(delegate) if words.with_entry else None,
    )


def to_holder(
    delegate: Delegate, words: LetterTemplate, *, values: Mapping[str, object]
) -> list[Letter]:
    """Write to the delegate, unless they have left the organisation whose place it is.

    That it has ended they hear all the same: the letter strikes it from their calendar. A blocked
    account keeps its place, and hears only what its calendar has to follow.
    """
    has_left = is_given_up(delegate)
    if has_left and delegate.state in ACTIVE_STATES:
        return []
    if is_blocked(delegate) and not words.with_entry:
        return []
    letter = to_delegate(delegate, words, values=values)
    return [replace(letter, button=None) if has_left else letter]  # its page is no longer theirs


def is_held_by(delegate: Delegate, person: Person) -> bool:
    """Tell whether a place is somebody's own, by whichever of their addresses."""
    return delegate.person_id == person.id or delegate.email == person.email


def to_coordinator(
    delegate: Delegate, words: LetterTemplate, *, values: Mapping[str, object]
) -> list[Letter]:
    """Write to whoever registered the delegate, unless they are the same or have left."""
    coordinator = delegate.registration.registered_by
    if coordinator is None or is_held_by(delegate, coordinator):
        return []
    if not delegate.registration.coordinates_still:
        return []
    letter = Letter(
        **mail.to(coordinator),
        subject=Sentence(words.subject, values),
        paragraphs=tuple(Sentence(text, values) for text in words.paragraphs),
        button=(OPEN, mail.link(f"/events/delegates/{delegate.id}")),
        why=COORDINATES,
    )
    return [letter]


def stayed_behind(delegate: Delegate) -> bool:
    """Tell whether a place stayed with a duplicate, where the kept organisation cannot open it."""
    return bool(delegate.organisation and delegate.organisation.merged_into_id)


def to_representative(
    delegate: Delegate, person: Person, words: LetterTemplate, **more: object
) -> Letter:
    """Write of a place to somebody who binds the organisation that has it."""
    values = placeholders(delegate, **more)
    button = (OPEN, mail.link(f"/events/delegates/{delegate.id}"))
    if stayed_behind(delegate):
        button = (OPEN_EVENT, mail.link(f"/events/{delegate.event.slug}"))
    return Letter(
        **mail.to(person),
        subject=Sentence(words.subject, values),
        paragraphs=tuple(Sentence(text, values) for text in words.paragraphs),
        button=button,
        why=Sentence(N_("You get this because you may act for %(organisation)s."), values),
    )


def to_both(
    delegate: Delegate, own: LetterTemplate, other: LetterTemplate, **more: object
) -> list[Letter]:
    """Write to the delegate, and of the delegate to whoever registered them."""
    values = placeholders(delegate, **more)
    return [
        *to_holder(delegate, own, values=values),
        *to_coordinator(delegate, other, values=values),
    ]
