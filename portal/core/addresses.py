"""Addresses of mail and of the web, as people type them and as they are kept."""

import re
from collections.abc import Iterator
from urllib.parse import urlsplit

from portal.config.addresses import ascii_host
from portal.core.legible import legible

#: “Kari Moe <kari@firma.no>”, as mail programs copy it.
WITH_NAME = re.compile(r"([^<>]*)<([^<>]*)>[\s;,.]*")
#: The name of a host on the web, as it travels.
HOST = re.compile(r"(\w([\w-]*\w)?\.)+[a-z][a-z0-9-]*[a-z0-9]", re.ASCII | re.IGNORECASE)


def email_address(text: str | None) -> str:
    """Return an e-mail address as it is kept: alone, and in lower case."""
    typed = legible(text or "").strip()
    named = WITH_NAME.fullmatch(typed)
    address = (named[2] if named else typed).strip().lower().removeprefix("mailto:")
    return decode_punycode(address.strip("<>;,. "))


def decode_punycode(address: str) -> str:
    """Return an address or a domain with “blåbær.no” for “xn--blbr-roah.no”.

    What is typed as the first, Chrome sends as the second, and other browsers as it is.
    """
    local, at, domain = address.rpartition("@")
    if "xn--" not in domain:
        return address
    from idna import decode  # noqa: PLC0415 - large tables, for few names

    try:
        spelled = decode(domain)
    except UnicodeError:
        return address
    return local + at + spelled if spelled == legible(spelled).lower() else address


def name_beside(text: str | None) -> str:
    """Return the name that a mail program copied along with an e-mail address, if any.

    Some write the last name first: “Moe, Kari”.
    """
    named = WITH_NAME.fullmatch(legible(text or "").strip())
    last, _comma, first = named[1].strip(" \"'").partition(",") if named else ("", "", "")
    return " ".join(f"{first} {last}".split())


def split_people(text: str) -> Iterator[str]:
    """Yield each person of a list: one a line, or as mail programs copy it.

    A comma divides only after an address: “Moe, Kari <kari@firma.no>” is one person.
    """
    for part in re.split(r"[;\n]", legible(text)):
        person = ""
        for piece in part.split(","):
            person = f"{person},{piece}".strip(", ")
            if "@" in piece:
                yield person
                person = ""
        if person:
            yield person


def web_address(text: str | None) -> str:
    """Return the address of a page with how it begins, which people leave out.

    What is no such address comes back as it was typed.
    """
    typed = legible(text or "").strip()
    whole = typed if "://" in typed else f"https://{typed}"
    return whole if is_web_address(whole) else typed


def is_web_address(address: str) -> bool:
    """Tell whether this is the address of a page on the web, whatever letters its host has."""
    try:
        parts = urlsplit(address)
        host, port = ascii_host(parts.hostname or ""), parts.port
    except ValueError:
        return False
    plain = "@" not in parts.netloc and " " not in address and address.isprintable()
    named = HOST.fullmatch(host) is not None and port != 0
    return parts.scheme in {"http", "https"} and plain and named
