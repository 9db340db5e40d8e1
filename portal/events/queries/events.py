"""Finding events: for everybody, and for those who look after them."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, and_, select
from sqlalchemy.orm import defer, joinedload, selectinload

from portal.core import clock
from portal.core.errors import require_found
from portal.events import rules
from portal.extensions import db
from portal.models import (
    Actor,
    Delegate,
    DelegateState,
    Event,
    EventState,
    Person,
    PersonState,
    StaffRole,
    TicketType,
)
from portal.platform.auth.roles import select_staff_ids
from portal.platform.paging import Order, PageOfRows, page

NEXT_FIRST = Order(Event.starts_at, Event.id)
LATEST_FIRST = Order(Event.starts_at, Event.id, descending=True)


def select_events(state: EventState, *, actor: Actor | None = None) -> Select[Event]:
    """Select the events in a state that a visitor may see, without their long texts."""
    query = Event.visible_to(actor).where(Event.state == state)
    return query.options(defer(Event.text_en), defer(Event.text_nb))


def coming_events(*, now: datetime, state: EventState = EventState.PUBLISHED) -> Select[Event]:
    """Select the events that are on or to come."""
    return select_events(state).where(Event.starts_at > now - rules.LONGEST, Event.ends_at > now)


def coming_page(mark: str | None, *, now: datetime) -> PageOfRows:
    """Return a page of the events that are on or to come, the next first."""
    return page(coming_events(now=now), NEXT_FIRST, mark)


def next_events(*, now: datetime, most: int) -> Sequence[Event]:
    """Return the next few events."""
    query = coming_events(now=now).order_by(Event.starts_at, Event.id).limit(most)
    return db.session.scalars(query).all()


def past_page(mark: str | None, *, now: datetime) -> PageOfRows:
    """Return a page of the events that are over, the latest first."""
    past = select_events(EventState.PUBLISHED).where(Event.starts_at <= now, Event.ends_at <= now)
    return page(past, LATEST_FIRST, mark)


def cancelled_events(*, now: datetime) -> Sequence[Event]:
    """Return the events that were cancelled and would be on or to come."""
    query = coming_events(now=now, state=EventState.CANCELLED)
    return db.session.scalars(query.order_by(Event.starts_at, Event.id).limit(10)).all()


def public_slugs() -> Sequence[str]:
    """Return the addresses of the events that search engines may list."""
    query = select(Event.slug).where(Event.state == EventState.PUBLISHED)
    return db.session.scalars(query.order_by(Event.starts_at.desc(), Event.id).limit(1000)).all()


def events_of_organisation(organisation_id: UUID) -> Sequence[Event]:
    """Return the last events that people of an organisation have a place at."""
    confirmed = select(Delegate.event_id).where(
        Delegate.organisation_id == organisation_id, Delegate.state == DelegateState.CONFIRMED
    )
    query = select_events(EventState.PUBLISHED).where(Event.id.in_(confirmed))
    return db.session.scalars(query.order_by(Event.starts_at.desc(), Event.id).limit(10)).all()


def sees_picture(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may see an event, and so its picture."""
    query = Event.visible_to(actor).where(Event.id == id).with_only_columns(Event.id)
    return db.session.scalar(query) is not None


def event(slug: str, *, actor: Actor | None) -> Event:
    """Return an event by its address, with its contact. Raises Missing otherwise."""
    query = Event.visible_to(actor).where(Event.slug == slug).options(joinedload(Event.contact))
    return require_found(db.session.scalar(query))


def find_event(id: UUID, *, actor: Actor) -> Event | None:
    """Return the event with an id, if there is one."""
    return db.session.scalar(Event.visible_to(actor).where(Event.id == id))


def public_event(slug: str, *, actor: Actor | None) -> Event:
    """Return an event with all that its page says. Raises Missing otherwise.

    It comes without a contact once that person has left the team.
    """
    query = Event.visible_to(actor).where(Event.slug == slug)
    contact = joinedload(Event.contact.and_(is_of_team(now=clock.now())))
    whole = contact, joinedload(Event.picture_file), selectinload(Event.tiers)
    return require_found(db.session.scalar(query.options(*whole)))


def whole_event(slug: str, *, actor: Actor) -> Event:
    """Return an event with its tickets, quotas and tiers. Raises Missing otherwise."""
    query = Event.visible_to(actor).where(Event.slug == slug)
    whole = (
        joinedload(Event.contact),
        selectinload(Event.quotas),
        selectinload(Event.tickets).selectinload(TicketType.quotas),
        selectinload(Event.tickets).joinedload(TicketType.aid_scheme),
        selectinload(Event.tiers),
    )
    return require_found(db.session.scalar(query.options(*whole)))


def managed_page(state: EventState, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the events in a state for staff, the one that begins last first."""
    return page(select_events(state, actor=actor), LATEST_FIRST, mark)


def drafts(*, actor: Actor) -> Sequence[Event]:
    """Return the events that nobody else sees yet, the newest first."""
    query = select_events(EventState.DRAFT, actor=actor)
    return db.session.scalars(query.order_by(Event.starts_at.desc(), Event.id).limit(500)).all()


def is_of_team(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of the people who look after events at this moment."""
    granted = select_staff_ids(StaffRole.EVENTS, now=now)
    return and_(Person.id.in_(granted), Person.state == PersonState.ACTIVE)


def team(*, now: datetime) -> Sequence[Row[UUID, str]]:
    """Return the ids and names of the people who look after events at this moment."""
    people = select(Person.id, Person.name).where(is_of_team(now=now))
    return db.session.execute(people.order_by(Person.name_key, Person.id)).all()


def contact_of(event: Event, *, now: datetime) -> Person | None:
    """Return whom to ask about an event: nobody once its contact has left the team."""
    query = select(Person).where(Person.id == event.contact_id, is_of_team(now=now))
    return db.session.scalar(query)
