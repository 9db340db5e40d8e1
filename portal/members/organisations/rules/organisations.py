"""Organisation numbers, addresses on the web, and how long an invitation is good."""

import re
from datetime import datetime

from portal.core import slugs
from portal.core.alphabet import HYPHENS
from portal.core.wording import N_, Sentence
from portal.models import Invitation, NumberKind

NORWAY = "NO"
#: What stands before a town in Norwegian addresses.
POSTCODE = re.compile(r"\A\d{4}\s+(?=\S)")
FOREIGN = re.compile(r"[0-9A-Z][0-9A-Z./ -]{2,29}\Z")

NOT_NORWEGIAN = Sentence(
    N_("This is not a Norwegian organisation number: it has nine digits, and the last one checks"
       " the others. Look for a slip of the keys.")
)  # fmt: skip
NOT_A_NUMBER = Sentence(
    N_("Write the number as your register gives it: letters, digits, spaces, dots and dashes.")
)
NO_NUMBER = Sentence(N_("Write the number, or choose “Not registered yet”."))
WRONG_COUNTRY = Sentence(N_("A foreign registration number needs a country other than Norway."))
EXPIRED = Sentence(
    N_("This invitation has expired. Ask the person who sent it to send it once more.")
)


def tidy_number(kind: NumberKind, number: str) -> str | None:
    """Write a number as it is stored: a Norwegian one bare, a foreign one with its separators."""
    if kind is NumberKind.NONE:
        return None
    if kind is NumberKind.NORWEGIAN:
        return re.sub(r"[\s.\u00a0]|^NO|MVA$", "", number.upper())
    return re.sub(f"[{HYPHENS}]", "-", " ".join(number.upper().split()))


def wrong_number(kind: NumberKind, number: str, country: str) -> Sentence | None:
    """Say what is wrong with an organisation number: Norwegian ones carry a check digit, mod 11."""
    if kind is NumberKind.NONE:
        return None
    tidy = tidy_number(kind, number)
    if not tidy:
        return NO_NUMBER
    if kind is NumberKind.NORWEGIAN:
        return None if is_norwegian(tidy) else NOT_NORWEGIAN
    if country == NORWAY:
        return WRONG_COUNTRY
    return None if FOREIGN.match(tidy) else NOT_A_NUMBER


def is_norwegian(number: str) -> bool:
    """Tell whether nine digits check as a Norwegian organisation number."""
    from stdnum.no import orgnr  # noqa: PLC0415 - only where organisations are registered

    return number.isascii() and bool(orgnr.is_valid(number))


def norwegian_number(text: str) -> str:
    """Return the Norwegian organisation number that a text is, or nothing."""
    number = tidy_number(NumberKind.NORWEGIAN, text) or ""
    return number if is_norwegian(number) else ""


def town_of(place: str, country: str) -> str:
    """Return the town of a place: with its postcodes, one would be many in the list of members."""
    return POSTCODE.sub("", place) if country == NORWAY else place


def slug_of(name: str) -> str:
    """Return a name as it stands in an address."""
    return slugs.slug(name) or "organisation"


def invitation_is_over(invitation: Invitation, *, now: datetime) -> Sentence | None:
    """Say that an invitation is too old to be accepted."""
    return EXPIRED if now >= invitation.expires_at else None
