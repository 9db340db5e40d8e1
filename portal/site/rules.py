"""What the site takes and what it turns away."""

from collections.abc import Mapping
from urllib.parse import urlsplit
from uuid import UUID

from portal.core import paths
from portal.core.legible import HIDDEN
from portal.core.wording import N_, Sentence

#: The groups of a set-up code have so many letters.
GROUP = 5
MORNING, AFTERNOON, EVENING = 5, 12, 17
UNCHANGED = Sentence(N_("Nothing is different from what is published already."))


def greeting(hour: int) -> Sentence:
    """Greet somebody as one does at this hour."""
    if MORNING <= hour < AFTERNOON:
        return Sentence(N_("Good morning"))
    if AFTERNOON <= hour < EVENING:
        return Sentence(N_("Good afternoon"))
    return Sentence(N_("Good evening"))


def tidy_code(typed: str) -> str:
    """Write a set-up code as it was printed, however capitals, spaces and dashes were typed."""
    letters = "".join(typed.replace("-", "").split()).lower()
    return "-".join(letters[at : at + GROUP] for at in range(0, len(letters), GROUP))


def nothing_new(stored: Mapping[str, str], written: Mapping[str, str]) -> Sentence | None:
    """Return why a text need not be published again."""
    return UNCHANGED if dict(stored) == dict(written) else None


def own_path(address: str) -> str:
    """Return the path of an address in the portal, or the home page for any other."""
    parts = urlsplit(paths.own_path(address, "/"))
    if parts.scheme or parts.netloc:
        return "/"
    return f"{parts.path}?{parts.query}" if parts.query else parts.path


def came_from_us(headers: Mapping[str, str], hosts: frozenset[str]) -> bool:
    """Tell whether a request was sent by a page of ours, by what browsers say of its origin.

    `asked` are the headers of the request; `hosts` are the names under which we can be reached.
    """
    if site := headers.get("Sec-Fetch-Site"):
        return site == "same-origin"
    origin = headers.get("Origin") or headers.get("Referer") or ""
    try:
        return urlsplit(origin).netloc in hosts
    except ValueError:
        return False


def redacted_arguments(arguments: Mapping[str, object]) -> Mapping[str, str]:
    """Return what a job was told, without anything that may say who it is about."""
    return {name: redact_value(value) for name, value in arguments.items()}


def redact_value(value: object) -> str:
    """Return a key or a number as it is, and anything else only as a mark."""
    if isinstance(value, bool | int | float):
        return str(value)
    try:
        return str(UUID(str(value)))
    except ValueError:
        return HIDDEN
