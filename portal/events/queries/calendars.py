"""What calendars are made of: the public events, one delegate, all of one person."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import or_, select
from sqlalchemy.orm import contains_eager, joinedload

from portal.core.errors import require_found
from portal.events.queries.events import select_events
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    Actor,
    CalendarFeed,
    Delegate,
    Event,
    EventState,
    FormerDelegate,
    Person,
    PersonState,
)
from portal.platform import tokens

MOST = 500
#: How long cancelled or withdrawn entries stay in a calendar.
KEPT = timedelta(days=60)


def public_events(*, now: datetime) -> Sequence[Event]:
    """Return the events that everybody knows of, and those that were cancelled not long ago."""
    since = now - KEPT
    coming = select_events(EventState.PUBLISHED).where(Event.ends_at > since)
    cancelled = select_events(EventState.CANCELLED).where(
        Event.ends_at > since, Event.cancelled_at > since
    )
    return [
        event
        for query in (coming, cancelled)
        for event in db.session.scalars(query.order_by(Event.ends_at, Event.id).limit(MOST))
    ]


def entry(id: UUID, *, actor: Actor) -> Delegate:
    """Return one delegate's entry. Raises Missing otherwise."""
    query = Delegate.visible_to(actor).where(Delegate.id == id)
    return require_found(db.session.scalar(query.options(joinedload(Delegate.event))))


def places_of(person_id: UUID, *, now: datetime) -> Sequence[Delegate]:
    """Return the places of one person; not one that ended where they have another."""
    since = now - KEPT
    query = (
        select(Delegate)
        .join(Delegate.event)
        .where(
            Delegate.person_id == person_id,
            Event.ends_at > since,
            or_(Delegate.state.in_(ACTIVE_STATES), Delegate.updated_at > since),
        )
        .options(contains_eager(Delegate.event))
        .order_by(Event.starts_at, Delegate.id)
        .limit(MOST)
    )
    places = db.session.scalars(query).all()
    going = {each.event_id for each in places if each.state in ACTIVE_STATES}
    return [each for each in places if each.state in ACTIVE_STATES or each.event_id not in going]


def former_places_of(person_id: UUID, *, now: datetime) -> Sequence[tuple[FormerDelegate, Event]]:
    """Return the places that somebody had and a colleague has now, each once, with its event."""
    since = now - KEPT
    query = (
        select(FormerDelegate, Event)
        .join(Delegate, Delegate.id == FormerDelegate.delegate_id)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            FormerDelegate.person_id == person_id,
            FormerDelegate.left_at > since,
            Event.ends_at > since,
            Delegate.person_id.is_distinct_from(FormerDelegate.person_id),
        )
        .order_by(Event.starts_at, FormerDelegate.delegate_id, FormerDelegate.sequence)
        .limit(MOST)
    )
    rows = db.session.execute(query)
    return list({former.delegate_id: (former, event) for former, event in rows}.values())


def feed_holder(token: str, *, actor: Actor | None) -> Person:
    """Return whose calendar a secret opens. Raises Missing for one that opens none."""
    query = (
        select(Person)
        .join(CalendarFeed, CalendarFeed.person_id == Person.id)
        .where(
            CalendarFeed.token_hash == tokens.digest(token),
            Person.state == PersonState.ACTIVE,
            Person.verified_at.is_not(None),
        )
    )
    return require_found(db.session.scalar(query))


def find_feed(*, actor: Actor) -> CalendarFeed | None:
    """Return somebody's own feed, if they have made one."""
    return db.session.scalar(CalendarFeed.visible_to(actor))


def own_feed(*, actor: Actor) -> CalendarFeed:
    """Return somebody's own feed. Raises Missing for who has none."""
    return require_found(find_feed(actor=actor))
