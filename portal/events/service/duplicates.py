"""Drafting an event again for next year."""

import re
from datetime import datetime, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from uuid_utils.compat import uuid7

from portal.events.audit_actions import EventAction
from portal.events.queries.events import contact_of
from portal.events.service.events import address_for, notify_contact, require_staff, shift_by_days
from portal.extensions import db
from portal.models import Actor, Event, Quota, TicketType
from portal.platform import audit
from portal.platform.audit import AuditContext

#: 52 weeks, so that a fair begins on the same weekday.
LATER = timedelta(weeks=52)
OF_AN_EVENT = (
    "show", "standfirst_en", "standfirst_nb", "text_en", "text_nb",
    "place", "address", "country", "zone", "contact_id", "open_to_all", "needs_approval",
    "max_per_organisation", "offer_hours",
)  # fmt: skip
MOMENTS = ("starts_at", "ends_at", "registration_opens_at", "registration_closes_at")
OF_A_TICKET = (
    "position", "name_en", "name_nb", "about_en", "about_nb", "price_ore", "currency", "vat_code",
    "needs_purchase_reference", "max_per_organisation", "members_only", "on_sale", "aid_ore",
    "aid_scheme_id",
)  # fmt: skip


def duplicate_event(event: Event, *, key: UUID | None = None, actor: Actor, now: datetime) -> Event:
    """Draft the same event a year later, with empty tickets and quotas, once for each key."""
    require_staff(actor=actor)
    if key and (existing := db.session.get(Event, key)):
        return existing
    title_en, title_nb = next_titles(event)
    copy = Event(id=key or uuid7(), slug=address_for(title_en or title_nb), updated_at=now)
    copy.title_en, copy.title_nb = title_en, title_nb
    for name in OF_AN_EVENT:
        setattr(copy, name, getattr(event, name))
    for name in MOMENTS:
        setattr(copy, name, shift_by_days(getattr(event, name), LATER, zone=event.zone))
    if event.offers_end_at:
        copy.offers_end_at = shift_by_days(event.offers_end_at, LATER, zone=event.zone)
    copy.tiers = list(event.tiers)
    db.session.add(copy)
    quotas = {quota.id: copy_quota(quota, copy) for quota in event.quotas}
    for ticket in event.tickets:
        another = TicketType(**{name: getattr(ticket, name) for name in OF_A_TICKET})
        db.session.add(another)
        another.event = copy
        another.quotas = [quotas[quota.id] for quota in ticket.quotas]
    about = AuditContext(details={"after": str(event.id)})
    audit.record(EventAction.DUPLICATED, copy, actor=actor, now=now, about=about)
    if contact_of(event, now=now):
        notify_contact(copy, actor=actor)
    return copy


def next_titles(event: Event) -> list[str]:
    """Return the titles with the event's year counted on: the copy's address is made of them."""
    year = event.starts_at.astimezone(ZoneInfo(event.zone)).year
    own_year = re.compile(rf"(?<!\d)(?<!\d{{4}}[/–-]){year}(?![/–-]?\d)")  # not in a span of years
    return [own_year.sub(str(year + 1), title) for title in (event.title_en, event.title_nb)]


def copy_quota(quota: Quota, event: Event) -> Quota:
    """Return a quota of the same size, with nobody in it."""
    copy = Quota(
        event=event,
        position=quota.position,
        name_en=quota.name_en,
        name_nb=quota.name_nb,
        size=quota.size,
    )
    db.session.add(copy)
    return copy
