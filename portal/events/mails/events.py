"""Letters about an event as a whole, to coordinators and to whoever answers for it."""

from portal.core.wording import N_, Sentence
from portal.events import rules
from portal.events.mails.letters import COORDINATES, OPEN_EVENT, WHY, LetterTemplate, about_event
from portal.models import Event, Person
from portal.platform import mail
from portal.platform.mail import Letter

CONTACT = Sentence(N_("You get this because delegates are told to ask you about this event."))
NO_CONTACT = Sentence(
    N_("You get this because the contact person of this event no longer looks after events.")
)


#: What happens with free places once registration is closed, by whether they are offered longer.
AFTER = {
    True: N_("Places that become free later are offered to those who wait until %(offers_end)s."),
    False: N_("Places that become free later are not offered by themselves any more."),
}


def until_later(event: Event) -> bool:
    """Tell whether free places are offered longer than people can register."""
    return rules.offers_end(event) > event.registration_closes_at and not event.promotion_paused


def to_coordinator(event: Event, person: Person, words: LetterTemplate, **more: object) -> Letter:
    """Write to somebody who registered people for an event."""
    values = about_event(event) | more
    return Letter(
        **mail.to(person),
        subject=Sentence(words.subject, values),
        paragraphs=tuple(Sentence(text, values) for text in words.paragraphs),
        button=(OPEN_EVENT, mail.link(f"/events/{event.slug}")),
        why=COORDINATES,
    )


def contact_notice(event: Event, contact: Person) -> Letter:
    """Tell somebody of the team that they answer for an event from now on."""
    values = about_event(event)
    text = N_("Your name and address stand on the page of “%(event)s”, and delegates write to you.")
    return Letter(
        **mail.to(contact),
        subject=Sentence(N_("You answer for “%(event)s” now"), values),
        paragraphs=(Sentence(text, values),),
        button=(OPEN_EVENT, mail.link(f"/events/{event.slug}/manage")),
        why=CONTACT,
    )


def move_letter(event: Event, person: Person) -> Letter:
    """Tell a coordinator that an event has moved."""
    words = LetterTemplate(
        N_("“%(event)s” has moved"),
        (
            N_("“%(event)s” now begins on %(starts)s, ends on %(ends)s, and takes place in"
               " %(place)s. The people you registered are told, and their registrations stand."),
            WHY,
            N_("If somebody cannot come now, withdraw them or give the place to a colleague."),
        ),
    )  # fmt: skip
    return to_coordinator(event, person, words, reason=event.quote_reason(event.move_reason))


def cancellation_letter(event: Event, person: Person) -> Letter:
    """Tell a coordinator that an event is cancelled."""
    words = LetterTemplate(
        N_("“%(event)s” is cancelled"),
        (
            N_("“%(event)s” does not take place. The people you registered are told, and their"
               " registrations have ended."),
            WHY,
        ),
    )  # fmt: skip
    return to_coordinator(event, person, words, reason=event.quote_reason(event.cancel_reason))


def closes_soon(event: Event, person: Person) -> Letter:
    """Remind a coordinator that registration is about to close."""
    words = LetterTemplate(
        N_("Registration for “%(event)s” closes on %(closes)s"),
        (
            N_("Registration is open until then."),
            AFTER[until_later(event)],
        ),
    )
    return to_coordinator(event, person, words)


def closes_soon_for_staff(
    event: Event, *, requested: int, waiting: int, reader: Person | None = None
) -> Letter:
    """Remind whoever answers for an event what is open when registration closes."""
    reader = reader or event.contact
    values = about_event(event) | {"requested": requested, "waiting": waiting}
    return Letter(
        **mail.to(reader),
        subject=Sentence(N_("Registration for “%(event)s” closes on %(closes)s"), values),
        paragraphs=(
            Sentence(N_("Awaiting approval: %(requested)s. Waiting: %(waiting)s."), values),
            Sentence(AFTER[until_later(event)], values),
        ),
        button=(
            Sentence(N_("Open the delegates")),
            mail.link(f"/events/{event.slug}/delegates"),
        ),
        why=CONTACT if reader is event.contact else NO_CONTACT,
    )
