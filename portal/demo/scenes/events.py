"""Events are drafted, published, filled, changed, held and called off."""

from collections.abc import Callable
from datetime import datetime, timedelta
from uuid import UUID

from portal.demo import fairs
from portal.demo.content import Entry, folder, organisation_entry, texts
from portal.demo.scenes.organisations import address_of
from portal.demo.steps import Demo, one
from portal.events.service import (
    delegates,
    events,
    guests,
    notifications,
    registrations,
    reminders,
    ticket_changes,
    tickets,
    waiting_list,
)
from portal.events.service.events import EventTerms
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Delegate,
    Event,
    MembershipTier,
    Registration,
    UnconfirmedRegistration,
    VatCode,
)

#: Who looks after events.
TEAM = "events"
OPTIONAL_TERMS = ("show", "place", "address", "country", "zone", "open_to_all", "needs_approval",
                  "max_per_organisation", "offer_hours")  # fmt: skip
#: When coordinators are reminded that registration closes, before it does.
REMINDED = timedelta(days=3)


def schedule(demo: Demo) -> None:
    """Add every event with all that happened to it."""
    at = demo.calendar.at
    for script in folder("events"):
        entry = script["event"]
        demo.add(at(entry["made"]), make_event, script)
        if "published" in entry:
            demo.add(at(entry["published"]), publish_event, entry["key"])
        for booking in script.get("booking", ()):
            demo.add(at(booking["at"]), register_people, entry["key"], booking)
        for guest in script.get("guest", ()):
            demo.add(at(guest["at"]), register_guest, entry["key"], guest)
        for step in script.get("step", ()):
            demo.add(at(step["at"]), STEPS[step["do"]], entry["key"], step)
        closes = fairs.dates(entry, demo.calendar)["registration_closes_at"]
        if "cancelled" in entry:
            demo.add(at(entry["cancelled"]), cancel_event, entry)
        else:
            demo.add(closes - REMINDED + timedelta(minutes=10), remind_of_closing, entry["key"])


def make_event(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Draft an event, with its quotas and its tickets."""
    entry, actor = script["event"], demo.actor(TEAM, now=now)
    tiers = [one(MembershipTier, code=code).id for code in entry.get("tiers", ())]
    terms = EventTerms(
        contact_id=demo.people[TEAM],
        tier_ids=tuple(tiers),
        **texts(entry, "title", "standfirst", "text"),
        **{name: entry[name] for name in OPTIONAL_TERMS if name in entry},
        **fairs.dates(entry, demo.calendar),
    )
    event = events.make_event(terms, actor=actor, now=now)
    demo.events[entry["key"]] = event
    quotas = {}
    for quota in script["quota"]:
        quota_terms = tickets.QuotaTerms(**texts(quota, "name"), size=quota.get("size"))
        quotas[quota["key"]] = tickets.add_quota(event, quota_terms, actor=actor, now=now).id
    for ticket in script["ticket"]:
        row = tickets.add_ticket(event, ticket_terms(ticket, quotas), actor=actor, now=now)
        demo.tickets[entry["key"], ticket["key"]] = row.id


def ticket_terms(ticket: Entry, quotas: dict[str, UUID]) -> tickets.TicketTerms:
    """Return what a ticket is called, costs, and takes places from."""
    price = ticket.get("price")
    return tickets.TicketTerms(
        **texts(ticket, "name"),
        about_en=ticket.get("about_en", ""),
        about_nb=ticket.get("about_nb", ""),
        price_ore=price and price * 100,
        vat_code=VatCode.STANDARD if price else None,
        needs_purchase_reference=bool(price),
        quota_ids=tuple(quotas[key] for key in ticket["quotas"]),
    )


def publish_event(demo: Demo, key: str, *, now: datetime) -> None:
    """Make an event public."""
    events.publish_event(demo.events[key], actor=demo.actor(TEAM, now=now), now=now)


def register_people(demo: Demo, key: str, entry: Entry, *, now: datetime) -> None:
    """Let an organisation register people."""
    organisation = entry["organisation"]
    people = tuple(
        attendee(demo, key, organisation, name=name, ticket=ticket, title=title)
        for name, ticket, *rest in entry["people"]
        for title in (rest or [title_of(organisation, name)])
    )
    booking = registrations.Booking(
        organisation_id=demo.organisations[organisation].id,
        client_token=f"demo {key} {organisation} {entry['at']}",
        people=people,
        purchase_reference=entry.get("reference", ""),
        note=entry.get("note", ""),
    )
    actor = demo.actor(entry["by"], now=now)
    registration_id = registrations.register_delegates(
        demo.events[key], booking, actor=actor, now=now
    )
    for delegate in db.session.get_one(Registration, registration_id).delegates:
        demo.delegates[key, delegate.name] = delegate


def register_guest(demo: Demo, key: str, entry: Entry, *, now: datetime) -> None:
    """Let somebody without an account register, and confirm it by the link in the letter."""
    event, email = demo.events[key], entry["email"]
    guest = registrations.Attendee(
        name=entry["name"], email=email, ticket_id=demo.tickets[key, entry["ticket"]]
    )
    guests.send_link(event, guest, language="nb", now=now)
    guests.confirm_guest(one(UnconfirmedRegistration, email=email), now=now)


def attendee(
    demo: Demo, key: str, organisation: str, *, name: str, ticket: str, title: str
) -> registrations.Attendee:
    """Return somebody to be registered: at their own address when they have an account."""
    return registrations.Attendee(
        name=name,
        email=email_of(demo, organisation, name),
        title=title,
        ticket_id=demo.tickets[key, ticket],
    )


def email_of(demo: Demo, organisation: str, name: str) -> str:
    """Return the address of somebody: that of their account, or one at their organisation."""
    return demo.person(name).email if name in demo.people else address_of(name, organisation)


def title_of(organisation: str, name: str) -> str:
    """Return what somebody does at an organisation, where the demo says so already."""
    people = organisation_entry(organisation)["people"]
    return next((title for who, title, *_rest in people if who == name), "")


def cancel_event(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Cancel an event, and tell everybody at once."""
    event: Event = demo.events[entry["key"]]
    actor = demo.actor(TEAM, now=now)
    events.cancel_event(event, reason=entry["reason"], actor=actor, now=now)
    while notifications.notify_some(event.id, f"cancelled:{event.sequence}", now=now):
        pass


def remind_of_closing(demo: Demo, key: str, *, now: datetime) -> None:
    """Let the portal remind of the end of registration."""
    reminders.remind_of_closing(demo.events[key], now=now)


def delegate_step(action: Callable[..., None]) -> Callable[..., None]:
    """Make a step that applies an action to every delegate whom its entry names."""

    def step(demo: Demo, key: str, entry: Entry, *, now: datetime) -> None:
        actor = demo.actor(entry["by"], now=now) if "by" in entry else PORTAL
        for name in entry["who"]:
            action(demo, demo.delegates[key, name], entry, actor=actor, now=now)

    return step


def expire_offer(
    _demo: Demo, delegate: Delegate, _entry: Entry, *, actor: Actor, now: datetime
) -> None:
    """Let the portal end an offer that nobody answered."""
    waiting_list.expire_offer(delegate, now=now)


def move_delegate(
    _demo: Demo, delegate: Delegate, entry: Entry, *, actor: Actor, now: datetime
) -> None:
    """Accept, approve or withdraw."""
    action = {
        "accept": delegates.accept_offer,
        "approve": delegates.approve_delegate,
        "withdraw": delegates.withdraw_delegate,
    }[entry["do"]]
    action(delegate, actor=actor, now=now)


def refuse_delegate(
    _demo: Demo, delegate: Delegate, entry: Entry, *, actor: Actor, now: datetime
) -> None:
    """Reject or cancel, with a reason."""
    action = delegates.reject_delegate if entry["do"] == "reject" else delegates.cancel_delegate
    action(delegate, reason=entry["reason"], actor=actor, now=now)


def substitute_delegate(
    demo: Demo, delegate: Delegate, entry: Entry, *, actor: Actor, now: datetime
) -> None:
    """Let a colleague come instead."""
    organisation = next(
        key for key, row in demo.organisations.items() if row.id == delegate.organisation_id
    )
    new = delegates.Substitute(
        name=entry["new"],
        email=email_of(demo, organisation, entry["new"]),
        title=title_of(organisation, entry["new"]),
    )
    delegates.substitute_delegate(delegate, new, actor=actor, now=now)


def change_ticket(
    demo: Demo, delegate: Delegate, entry: Entry, *, actor: Actor, now: datetime
) -> None:
    """Give somebody another ticket."""
    key = next(key for key, row in demo.events.items() if row.id == delegate.event_id)
    ticket = demo.tickets[key, entry["ticket"]]
    ticket_changes.change_ticket(delegate, ticket, actor=actor, now=now)


STEPS = {
    "accept": delegate_step(move_delegate),
    "approve": delegate_step(move_delegate),
    "cancel": delegate_step(refuse_delegate),
    "change_ticket": delegate_step(change_ticket),
    "expire": delegate_step(expire_offer),
    "reject": delegate_step(refuse_delegate),
    "substitute": delegate_step(substitute_delegate),
    "withdraw": delegate_step(move_delegate),
}
