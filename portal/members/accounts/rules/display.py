"""How browsers and addresses are called, for people."""

from datetime import date, timedelta
from urllib.parse import urlsplit

from portal.core.paths import own_path as own_path

#: User-agent tokens, the most specific first: most browsers claim to be several.
BROWSERS = (("Edg", "Edge"), ("OPR", "Opera"), ("Firefox", "Firefox"), ("Chrome", "Chrome"),
            ("FxiOS", "Firefox"), ("CriOS", "Chrome"), ("Safari", "Safari"))  # fmt: skip
SYSTEMS = (("iPhone", "iPhone"), ("iPad", "iPad"), ("Android", "Android"), ("Windows", "Windows"),
           ("Mac OS", "Mac"), ("CrOS", "Chromebook"), ("Linux", "Linux"))  # fmt: skip


def browser_name(user_agent: str) -> str:
    """Name a browser and its system as its owner would: “Firefox, Windows”."""
    names = [
        next((name for mark, name in known if mark in user_agent), "")
        for known in (BROWSERS, SYSTEMS)
    ]
    return ", ".join(name for name in names if name) or user_agent[:40] or "?"


def host_of(address: str) -> str:
    """Return the name of a website, without what stands around it."""
    return urlsplit(address).netloc.removeprefix("www.") or address


def day_before(day: date) -> date:
    """Return the last day of a period that is stored with an exclusive end."""
    return day - timedelta(days=1)
