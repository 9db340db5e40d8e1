"""What the events say on pages of others: the menu, home, desks, organisations, the sitemap."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime
from typing import Any

from flask import url_for

from portal.core.hooks import hook_into
from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.events import policy, rules
from portal.events.queries import desk, events as queries
from portal.events.service.events import PICTURE_OWNER
from portal.models import Actor, Delegate, DelegateState, Organisation, ResultRow
from portal.web import files, navigation, panels
from portal.web.navigation import Item
from portal.web.panels import AdminEntry, DeskItem, Panel

ON_HOME, BESIDE_DESK = 4, 5
ENTRY = AdminEntry(
    label=N_("Events"),
    about=N_("What we hold and go to, with tickets, places and delegates."),
    endpoint="events.manage",
    rank=2,
    may=policy.event_staff,
)
ACCEPT = (
    N_("A place at %(event)s for %(name)s"),
    N_("It is held for a while. Accept it in time, or it goes to the next in line."),
)
GO = (N_("You go to %(event)s"), N_("%(place)s, from %(when)s."))
APPROVE = (
    N_("To approve for %(event)s: %(number)s"),
    N_("They hold no place before you approve them."),
)
BY_HAND = (
    N_("Waiting for a place at %(event)s: %(number)s"),
    N_("A place is free, and is not offered by itself any more. Offer it."),
)
NONE_FREE = N_("No place is free. If one becomes free, you offer it yourself.")
CLOSES = (
    N_("Registration for %(event)s closes"),
    N_("People can register until %(when)s."),
)
EXPIRE = (
    N_("Offered places at %(event)s: %(number)s"),
    N_("An offer that is not accepted in time goes to the next in line."),
)
OUTSIDER = (
    N_("Check who comes to %(event)s from %(organisations)s"),
    N_("It or their ticket is for members, and their membership does not cover it any more. They"
       " keep their places until you cancel them."),
)  # fmt: skip


def init_app() -> None:
    """Put the events in the menu and on the pages of others."""
    navigation.add(Item(key="events", label=N_("Events"), endpoint="events.index", rank=25))
    files.OWNERS[PICTURE_OWNER] = queries.sees_picture
    hook_into(panels.DESK, desk_lines)
    hook_into(panels.DESK_PANELS, beside_desk)
    hook_into(panels.HOME, on_home)
    hook_into(panels.ORGANISATION, of_organisation)
    hook_into(panels.SITEMAP, addresses)
    hook_into(panels.ADMINISTRATION, ENTRY)


def on_home(*, now: datetime) -> Panel:
    """Show on the public home what comes next."""
    return next_events(now=now, most=ON_HOME, rank=12)


def beside_desk(*, actor: Actor, now: datetime) -> Panel | None:
    """Show whoever may go there what comes next: one statement."""
    if not (actor.standings or policy.event_staff(actor)):
        return None
    return next_events(now=now, most=BESIDE_DESK, rank=30)


def next_events(*, now: datetime, most: int, rank: int) -> Panel:
    """Return a panel with the next few events."""
    events = queries.next_events(now=now, most=most)
    context = {"events": events, "phase_of": lambda event: rules.phase(event, now=now)}
    return Panel(template="events/panels/next.html", rank=rank, context=context)


def of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Show at which events an organisation has a place: which, and not who."""
    events = queries.events_of_organisation(organisation.id)
    if not events:
        return None
    return Panel(template="events/panels/taken_part.html", rank=50, context={"events": events})


def addresses(*, now: datetime) -> Iterable[str]:
    """Return the pages of the events that search engines may list."""
    yield url_for("events.index")
    yield url_for("events.past")
    for slug in queries.public_slugs():
        yield url_for("events.event", slug=slug)


def desk_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return what waits for this person: one statement, for staff one more."""
    if actor.verified:
        for delegate in desk.own_places(actor=actor, now=now):
            is_offered = delegate.state is DelegateState.OFFERED
            yield offer_line(delegate) if is_offered else place_line(delegate, now=now)
    if policy.event_staff(actor):
        for row in desk.events_to_decide(now=now):
            yield from lines_to_decide(row, now=now)
            yield from lines_of_ends(row, now=now)


def event_values(event: object, **more: object) -> dict[str, object]:
    """Return the placeholder values of a desk line about an event."""
    return {"event": Bilingual.of(event, "title"), **more}


def offer_line(delegate: Delegate) -> DeskItem:
    """Return the line about an offered place."""
    values = event_values(delegate.event, name=delegate.name)
    return DeskItem(
        title=Sentence(ACCEPT[0], values),
        why=Sentence(ACCEPT[1]),
        endpoint="events.delegate",
        values={"id": delegate.id},
        due=delegate.offer_expires_at,
    )


def place_line(delegate: Delegate, *, now: datetime) -> DeskItem:
    """Return the line about an event that somebody goes to."""
    event = delegate.event
    values = event_values(event, place=event.place, when=InZone(event.starts_at, event.zone))
    return DeskItem(
        title=Sentence(GO[0], values),
        why=Sentence(GO[1], values),
        endpoint="events.delegate",
        values={"id": delegate.id},
        due=event.starts_at if event.starts_at > now else None,
        waits=False,
    )


def lines_to_decide(row: Any, *, now: datetime) -> Iterator[DeskItem]:
    """Return the lines about an event that staff have to decide something for."""
    if row.requested:
        yield staff_line(APPROVE, row, number=row.requested, state=DelegateState.REQUESTED)
    by_hand = row.promotion_paused or rules.offers_end(row) <= now
    if row.waiting and by_hand:
        line = staff_line(BY_HAND, row, number=row.waiting, state=DelegateState.WAITLISTED)
        yield line if row.can_offer else replace(line, why=Sentence(NONE_FREE), waits=False)
    if row.outsiders:
        yield DeskItem(
            title=Sentence(OUTSIDER[0], event_values(row, organisations=row.outsiders)),
            why=Sentence(OUTSIDER[1]),
            endpoint="events.delegates",
            values={"slug": row.slug},
            waits=False,
        )


def lines_of_ends(row: ResultRow, *, now: datetime) -> Iterator[DeskItem]:
    """Return the lines about what ends soon by itself: offers, and the time to register."""
    if row.next_end:
        offers = staff_line(EXPIRE, row, number=row.offered, state=DelegateState.OFFERED)
        yield replace(offers, due=row.next_end, waits=False)
    closes = row.registration_closes_at
    if now < closes <= now + desk.CLOSES_SOON:
        values = event_values(row, when=InZone(closes, row.zone))
        yield DeskItem(
            title=Sentence(CLOSES[0], values),
            why=Sentence(CLOSES[1], values),
            endpoint="events.delegates",
            values={"slug": row.slug},
            due=closes,
            waits=False,
        )


def staff_line(
    words: tuple[str, str], row: ResultRow, *, number: int, state: DelegateState
) -> DeskItem:
    """Return a line that leads to the delegates of an event in one state."""
    several = f"{desk.MANY}+" if number > desk.MANY else str(number)
    values = event_values(row, number=several)
    return DeskItem(
        title=Sentence(words[0], values),
        why=Sentence(words[1], values),
        endpoint="events.delegates",
        values={"slug": row.slug, "state": state.value},
    )
