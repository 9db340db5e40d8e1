"""Letters about what was registered in one go."""

from dataclasses import replace

from portal.core.wording import N_, Bilingual, Money, Sentence
from portal.events.mails.letters import (
    COORDINATES,
    OPEN,
    LetterTemplate,
    about_event,
    is_held_by,
    placeholders,
    to_delegate,
)
from portal.events.queries.delegates import is_blocked
from portal.models import Delegate, DelegateState, Person, Registration
from portal.platform import mail
from portal.platform.mail import Letter

WHERE = N_("“%(event)s” begins on %(starts)s in %(place)s. Your ticket: %(ticket)s.")
OTHERWISE = N_("If you cannot come, withdraw in good time, so that somebody else gets the place.")
FOLLOWS = N_("The time comes with this letter, and your calendar follows it.")
WAITS = N_(
    "Every place for your ticket is held, or others wait for it. When it is your turn, we offer"
    " you a place by e-mail, and you have %(hours)s to accept it."
)
APPROVAL = N_(
    "The event team reads this registration and approves it or not. This is not the waiting list:"
    " you hear from us when it is decided."
)
UNCONFIRMED = N_(
    "Nobody has confirmed %(organisation)s yet. Until we have, the event team approves each of its"
    " registrations, and no place is held before that."
)

OWN = {
    DelegateState.CONFIRMED: LetterTemplate(
        N_("You have a place at “%(event)s”"), (WHERE, FOLLOWS, OTHERWISE), with_entry=True
    ),
    DelegateState.WAITLISTED: LetterTemplate(
        N_("You are on the waiting list for “%(event)s”"), (WAITS, WHERE)
    ),
    DelegateState.REQUESTED: LetterTemplate(
        N_("We received your registration for “%(event)s”"), (APPROVAL, WHERE)
    ),
}
REGISTERED_YOU = N_("%(by)s registered you for “%(event)s”, on behalf of %(organisation)s.")
SOMEBODY_REGISTERED_YOU = N_(
    "%(address)s registered you for “%(event)s”. We have not looked at their organisation yet."
)
SUMMARY = N_("You registered people of %(organisation)s for “%(event)s”")
SUMMARY_ALONE = N_("You registered somebody for “%(event)s”")
REGISTERED_AGAIN = N_("The event team has registered you for “%(event)s” again.")
SUMMARY_AGAIN = N_("The event team has registered somebody for “%(event)s” again")
ONE = N_("%(name)s: %(state)s. %(ticket)s")
PRICED = N_("%(name)s: %(state)s. %(ticket)s, %(price)s excluding VAT")
REFERENCE = N_("Your purchase reference: %(reference)s")
THEY_WAIT = N_(
    "When it is the turn of somebody who waits, they and you get an e-mail, and %(hours)s to"
    " accept the place."
)


def registration_letters(registration: Registration, *, again: bool = False) -> list[Letter]:
    """Tell everybody how they stand, and whoever registered them how all of them do.

    `again` says that the event team did it, in the name of whoever registered them at first.
    """
    coordinator = registration.registered_by
    letters = [
        first_letter(delegate, again=again)
        for delegate in registration.delegates
        if OWN[delegate.state].with_entry or not is_blocked(delegate)
    ]
    if coordinator and any(map(was_registered_by_another, registration.delegates)):
        letter = summary(registration, coordinator)
        subject = Sentence(SUMMARY_AGAIN, about_event(registration.event))
        letters.append(replace(letter, subject=subject) if again else letter)
    return letters


def was_registered_by_another(delegate: Delegate) -> bool:
    """Tell whether somebody else registered a delegate."""
    coordinator = delegate.registration.registered_by
    return coordinator is not None and not is_held_by(delegate, coordinator)


def first_letter(delegate: Delegate, *, again: bool = False) -> Letter:
    """Tell a delegate that they are registered, and by whom if it was somebody else.

    Of an organisation that nobody confirmed no name goes along: it could be an advertisement.
    """
    words = OWN[delegate.state]
    if again:
        words = replace(words, paragraphs=(REGISTERED_AGAIN, *words.paragraphs))
    elif was_registered_by_another(delegate) and delegate.organisation:
        is_confirmed = delegate.organisation.confirmed_at is not None
        by = REGISTERED_YOU if is_confirmed else SOMEBODY_REGISTERED_YOU
        words = replace(words, paragraphs=(by, *words.paragraphs))
    words = replace(words, paragraphs=(*words.paragraphs, *describe_price(delegate)))
    return to_delegate(delegate, words, values=placeholders(delegate))


def describe_price(delegate: Delegate) -> tuple[str, ...]:
    """Say what a place costs, unless it is free."""
    return (N_("The place costs %(price)s excluding VAT."),) if delegate.price_ore else ()


def describe_registration(delegate: Delegate) -> Sentence:
    """Say how somebody stands, with which ticket, and what it costs."""
    values = {
        "name": delegate.name, "state": delegate.state,
        "ticket": Bilingual.of(delegate.ticket, "name"),
    }  # fmt: skip
    if not delegate.price_ore:
        return Sentence(ONE, values)
    price = Money(delegate.price_ore, delegate.currency)
    return Sentence(PRICED, values | {"price": price})


def summary(registration: Registration, coordinator: Person) -> Letter:
    """Tell whoever registered people how each of them stands."""
    organisation = registration.organisation
    values = about_event(registration.event) | {
        "organisation": organisation.display_name if organisation else ""
    }
    delegates = registration.delegates
    lines = [describe_registration(each) for each in delegates]
    if registration.purchase_reference:
        lines.append(Sentence(REFERENCE, {"reference": registration.purchase_reference}))
    if any(each.state is DelegateState.WAITLISTED for each in delegates):
        lines.append(Sentence(THEY_WAIT, values))
    is_asking = any(each.state is DelegateState.REQUESTED for each in delegates)
    if is_asking and organisation and organisation.confirmed_at is None:
        lines.append(Sentence(UNCONFIRMED, values))
    return Letter(
        **mail.to(coordinator),
        subject=Sentence(SUMMARY if organisation else SUMMARY_ALONE, values),
        paragraphs=tuple(lines),
        button=(OPEN, mail.link(f"/events/registrations/{registration.id}")),
        why=COORDINATES,
    )
