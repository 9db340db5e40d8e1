"""An event as search engines read it: schema.org, as JSON-LD."""

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

from portal.events import rules
from portal.events.queries.tickets import Availability
from portal.models import Event, EventPhase, EventState, TicketType
from portal.platform import language
from portal.platform.auth.who import request_time

SCHEMA = "https://schema.org/"
AVAILABLE = {EventPhase.ANNOUNCED: "PreOrder", EventPhase.OPEN: "InStock"}


def event_data(
    event: Event, tickets: Mapping[TicketType, Availability], *, url: str, of: str, base: str
) -> dict[str, object]:
    """Return the data of a public event; `of` is who holds it, `base` the portal's address."""
    picture = f"{base}/files/{event.picture_id}" if event.picture_id else None
    data: dict[str, object] = {
        "@context": "https://schema.org",
        "@type": "BusinessEvent",
        "@id": url,
        "url": url,
        "name": language.localized_text(event, "title"),
        "description": language.localized_text(event, "standfirst"),
        "inLanguage": language.current(),
        "startDate": local_timestamp(event.starts_at, event.zone),
        "endDate": local_timestamp(event.ends_at, event.zone),
        **status(event),
        "eventAttendanceMode": f"{SCHEMA}OfflineEventAttendanceMode",
        "location": location(event),
        "organizer": {"@type": "Organization", "name": of, "url": base},
    }
    if picture:
        data["image"] = [picture]
    if event.show:
        data["superEvent"] = {"@type": "BusinessEvent", "name": event.show}
    if tickets and event.state is not EventState.CANCELLED:
        data["offers"] = [
            offer_data(event, ticket, places, url=url) for ticket, places in tickets.items()
        ]
    return data


def local_timestamp(moment: datetime, zone: str) -> str:
    """Write a moment with the UTC offset of its time zone."""
    return str(moment.astimezone(ZoneInfo(zone)).isoformat(timespec="seconds"))


def status(event: Event) -> dict[str, str]:
    """Say whether an event takes place as it was announced."""
    if event.state is EventState.CANCELLED:
        return {"eventStatus": f"{SCHEMA}EventCancelled"}
    if event.previous_starts_at and event.previous_starts_at != event.starts_at:
        before = local_timestamp(event.previous_starts_at, event.previous_zone or event.zone)
        return {"eventStatus": f"{SCHEMA}EventRescheduled", "previousStartDate": before}
    return {"eventStatus": f"{SCHEMA}EventScheduled"}


def location(event: Event) -> dict[str, object]:
    """Say where an event is."""
    address = {
        "@type": "PostalAddress",
        "addressLocality": event.place,
        "addressCountry": event.country,
    }
    if event.address:
        address["streetAddress"] = " ".join(event.address.split())
    return {"@type": "Place", "name": event.place, "address": address}


def offer_data(
    event: Event, ticket: TicketType, places: Availability, *, url: str
) -> dict[str, object]:
    """Say what a ticket costs and whether there is one."""
    phase = rules.phase(event, now=request_time())
    available = AVAILABLE.get(phase) if places.has_room and ticket.on_sale else None
    return {
        "@type": "Offer",
        "name": language.localized_text(ticket, "name"),
        "url": url,
        "price": str(Decimal(ticket.price_ore or 0) / 100),
        "priceCurrency": ticket.currency,
        "availability": SCHEMA + (available or "SoldOut"),
        "validFrom": local_timestamp(event.registration_opens_at, event.zone),
        "availabilityEnds": local_timestamp(event.registration_closes_at, event.zone),
    }
