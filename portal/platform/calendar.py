"""Times as calendars read them: RFC 5545, by which an app knows what moved or fell away."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Protocol
from uuid import UUID

from portal.config.addresses import ascii_host

if TYPE_CHECKING:
    from icalendar import Event

#: How often programmes may ask again.
AGAIN = timedelta(hours=1)
PRODUCT = "-//Portal//Events//EN"
#: What a letter asks a calendar to do (RFC 5546): take in or change, and strike out.
REQUEST, CANCEL = "REQUEST", "CANCEL"


@dataclass(frozen=True, kw_only=True)
class CalendarEntry:
    """One time in a calendar.

    `uid` never changes. `sequence` grows with what matters to whoever goes; `changed_at` is when
    the row was changed, never the present, so that the same calendar is the same file. `sure` is
    False while a place is not certain.
    """

    uid: str
    title: str
    starts_at: datetime
    ends_at: datetime
    place: str
    text: str
    url: str
    sequence: int
    changed_at: datetime
    cancelled: bool = False
    sure: bool = True


class OwnEntries(Protocol):
    """What a room has to say in somebody's own calendar."""

    def __call__(self, person_id: UUID, *, base: str, now: datetime) -> Iterable[CalendarEntry]:
        """Return their entries, in the language in force; `base` is the portal's own address."""


#: Who adds to the calendar that somebody follows by a secret address.
OWN: list[OwnEntries] = []


def uid(kind: str, id: object) -> str:
    """Return what an entry is known by for good, also when the portal moves to another host."""
    return f"{kind}-{id}@portal"


def write_invitation(entry: CalendarEntry, *, organiser: str, guest: str) -> str:
    """Write one time as a letter brings it: the reader's calendar then follows it by its `uid`."""
    from icalendar import Calendar, vCalAddress  # noqa: PLC0415 - as below

    calendar = Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("calscale", "GREGORIAN")
    calendar.add("method", CANCEL if entry.cancelled else REQUEST)
    event = component(entry)
    event.add("organizer", vCalAddress(mailto(organiser)))
    event.add("attendee", vCalAddress(mailto(guest)), parameters={"RSVP": "FALSE"})
    calendar.add_component(event)
    text: str = calendar.to_ical().decode()
    return text


def mailto(address: str) -> str:
    """Return an address as a URI, with its domain as in the letter that brings the invitation."""
    local, at, domain = address.rpartition("@")
    return f"mailto:{local}{at}{ascii_host(domain)}"


def method_of(invitation: str) -> str:
    """Return what an invitation asks a calendar to do, which its letter says once more."""
    return CANCEL if f"METHOD:{CANCEL}" in invitation else REQUEST


def write_calendar(entries: Sequence[CalendarEntry], *, name: str, feed: bool = True) -> bytes:
    """Write a calendar; a feed also says what it is called and how often to ask again."""
    from icalendar import Calendar  # noqa: PLC0415 - heavy, and only where calendars are written

    calendar = Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("calscale", "GREGORIAN")
    calendar.add("method", "PUBLISH")
    if feed:
        calendar.add("x-wr-calname", name)
        calendar.add("name", name)
        calendar.add("refresh-interval", AGAIN, parameters={"VALUE": "DURATION"})
        calendar.add("x-published-ttl", "PT1H")
    for entry in entries:
        calendar.add_component(component(entry))
    content: bytes = calendar.to_ical()
    return content


def component(entry: CalendarEntry) -> "Event":
    """Write one entry."""
    from icalendar import Event  # noqa: PLC0415 - as above

    event = Event()
    event.add("uid", entry.uid)
    event.add("dtstamp", entry.changed_at)
    event.add("last-modified", entry.changed_at)
    event.add("sequence", entry.sequence)
    event.add("summary", entry.title)
    event.add("dtstart", entry.starts_at.astimezone(UTC))  # Outlook reads no zone with RDATE
    event.add("dtend", entry.ends_at.astimezone(UTC))
    event.add("location", entry.place)
    event.add("description", entry.text)
    event.add("url", entry.url)
    event.add("status", status(entry))
    event.add("transp", "OPAQUE" if entry.sure and not entry.cancelled else "TRANSPARENT")
    return event


def status(entry: CalendarEntry) -> str:
    """Say whether an entry stands."""
    if entry.cancelled:
        return "CANCELLED"
    return "CONFIRMED" if entry.sure else "TENTATIVE"


def last_modified(entries: Sequence[CalendarEntry]) -> datetime | None:
    """Return when a calendar last changed."""
    return max((entry.changed_at for entry in entries), default=None)
