"""Addresses in settings: what is well formed, what leads to this machine, what may be shown."""

import ipaddress
import re
from pathlib import Path
from urllib.parse import urlsplit, urlunsplit

from sqlalchemy import make_url
from sqlalchemy.exc import ArgumentError

#: Ports that nobody writes out, browsers least of all.
USUAL_PORTS = {"http": 80, "https": 443}
#: A name without the signs that are left over from a list, a quotation or a template.
HOST = re.compile(r"""[^\s,;"'\\${}<>]+""")


def ascii_host(host: str) -> str:
    """Return the name of a host as it travels, whatever letters it has (IDNA 2008, UTS 46).

    Python’s own codec is of 2003 and leads to another host: it takes “ß” for “ss”. Raises
    UnicodeError for what is no name.
    """
    if host.isascii():
        return host.lower()
    from idna import encode  # noqa: PLC0415 - large tables, for few names

    return encode(host, uts46=True).decode()


def as_browsers_write(url: str) -> str:
    """Return an address of the web with its host as it travels, and without a usual port.

    Raises UnicodeError for a host that cannot be.
    """
    parts = urlsplit(url)
    host = ascii_host(parts.hostname or "")
    host = f"[{host}]" if ":" in host else host
    port = "" if parts.port in (None, USUAL_PORTS.get(parts.scheme)) else f":{parts.port}"
    return urlunsplit((parts.scheme, f"{host}{port}", parts.path, parts.query, parts.fragment))


def has_host(url: str) -> bool:
    """Tell whether a URL names a machine, and no port that there cannot be."""
    try:
        parts = urlsplit(url)
        return bool(HOST.fullmatch(parts.hostname or "")) and parts.port != 0
    except ValueError:
        return False


def sqlite_url(file: Path) -> str:
    """Return the URL of an SQLite file, in whose path ? and % must not be read as a URL's."""
    return "sqlite:///" + str(file).replace("%", "%25").replace("?", "%3F")


def sqlite_file(url: str) -> Path | None:
    """Return the file that a database URL leads to; nothing for a server."""
    return Path(make_url(url).database or "") if url.startswith("sqlite:") else None


def names_database(url: str) -> bool:
    """Tell whether a URL leads to a database; without a host it means a socket on this machine.

    After a bare @ in a password, the rest of the password would be taken for the host.
    """
    try:
        parts = make_url(url)
    except (ArgumentError, ValueError):
        return False
    has_port = parts.port is None or 0 < parts.port <= 65535
    return has_port and bool(parts.database) and "@" not in f"{parts.host}{parts.database}"


def names_mail_server(url: str) -> bool:
    """Tell whether a URL leads to a mail server, and not to what stands before a password."""
    if not (url.startswith(("smtp://", "smtps://")) and has_host(url)):
        return False
    parts = urlsplit(url)
    return "@" not in parts.path + parts.query.partition("=")[0] + parts.fragment


def without_password(url: str) -> str:
    """Return an address as it may stand on a screen, also one that is too wrong to be parsed."""
    url = re.sub(r"(?i)(password\s*=).*", r"\1…", url)
    url = re.sub(r":(?!//).*@", ":…@", url)
    return re.sub(r"(://[^:/\[]*:)(?!\d+(/|$))[^@]+$", r"\1…", url)  # cut off before its host


def reachable_host(host: str) -> str:
    """Return the name to write in a link for a server that listens there."""
    if host in ("0.0.0.0", "::", "::1"):  # noqa: S104 - compared, not bound
        return "[::1]" if host == "::1" else "127.0.0.1"
    return f"[{host}]" if ":" in host else host


def is_loopback(host: str) -> bool:
    """Tell whether a name or an address means this very machine."""
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost" or host.endswith(".localhost")


def is_local(host: str, base_url: str, *, proxies: int) -> bool:
    """Tell whether nobody but this machine can reach the portal, as far as one can know."""
    return is_loopback(host) and is_loopback(urlsplit(base_url).hostname or "") and not proxies
