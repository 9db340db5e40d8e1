"""Letters to people who come by themselves, before they are registered."""

from dataclasses import replace

from portal.core.wording import N_, InZone, Sentence
from portal.events.mails.letters import (
    LetterTemplate,
    about_event,
    name_contact,
    own_link,
    placeholders,
    reader,
    to_delegate,
)
from portal.events.mails.registrations import OTHERWISE, WHERE
from portal.models import GUESTS_KEPT, Delegate, UnconfirmedRegistration
from portal.platform import mail
from portal.platform.mail import Letter

CONFIRM = Sentence(N_("Go on to the registration"))
SOMEBODY = Sentence(N_("You get this because somebody gave this address to register for an event."))


def to_confirm(pending: UnconfirmedRegistration) -> Letter:
    """Send the link that takes a place. The name that was typed does not go along.

    Anybody may have typed it, for anybody's address.
    """
    values = about_event(pending.event) | {
        "until": InZone(pending.expires_at, pending.event.zone),
        "days": GUESTS_KEPT.days,
    }
    paragraphs = (
        N_("You are nearly registered for “%(event)s”, which begins on %(starts)s in %(place)s."
           " Press the button, and then the one on the page that opens."),
        N_("No place is held before that. The link works until %(until)s."),
        N_("Was it not you? Then do nothing, and we write no more. We delete what we know of people"
           " who come without an account %(days)s days after the event."),
    )  # fmt: skip
    return Letter(
        address=pending.email,
        language=pending.language,
        subject=Sentence(N_("Confirm that you come to “%(event)s”"), values),
        paragraphs=tuple(Sentence(text, values) for text in paragraphs),
        button=(CONFIRM, mail.link(own_link(pending))),
        why=SOMEBODY,
        secret=True,
        urgent=True,
    )


def registered_already(delegate: Delegate) -> Letter:
    """Lead somebody who registers once more to the registration that there is."""
    words = LetterTemplate(
        N_("You are registered for “%(event)s” already"),
        (
            N_(
                "You need not register again: the button shows how you stand. If you"
                " want another ticket, write to %(contact)s."
            ),
            WHERE,
            OTHERWISE,
        ),
    )
    values = placeholders(delegate, contact=name_contact(delegate.event))
    return replace(to_delegate(delegate, words, values=values), urgent=True)


def place_left_behind(delegate: Delegate) -> Letter:
    """Tell somebody that their address is still on a place of the organisation that they left."""
    values = placeholders(delegate, contact=name_contact(delegate.event))
    text = N_(
        "Your address still stands on a place that stayed with the organisation that you have left."
        " Write to %(contact)s. Once that place is passed on or withdrawn, you can register."
    )
    return Letter(
        **reader(delegate),
        subject=Sentence(N_("You cannot register for “%(event)s” yet"), values),
        paragraphs=(Sentence(text, values),),
        why=SOMEBODY,
        urgent=True,
    )
