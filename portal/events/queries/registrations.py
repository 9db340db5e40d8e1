"""Finding registrations, and whom an organisation can register."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from sqlalchemy import Row, exists, func, select
from sqlalchemy.orm import contains_eager, joinedload

from portal.core.errors import require_found
from portal.events.queries.waiting_list import people_ahead
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    Actor,
    Affiliation,
    Delegate,
    Event,
    Field,
    Person,
    PersonState,
    PersonVisibility,
    Registration,
    TicketType,
    Viewer,
)
from portal.models.members.visibility import visible_column
from portal.platform.auth.roles import in_force
from portal.platform.organisations import MOST_PEOPLE
from portal.platform.paging import Order, PageOfRows, page


class Colleague(Protocol):
    """A row of `colleagues`: somebody of an organisation who can be registered."""

    id: UUID
    name: str
    email: str
    phone: str
    title: str


def registration(id: UUID, *, actor: Actor) -> Registration:
    """Return what was registered in one go. Raises Missing otherwise."""
    query = Registration.visible_to(actor).where(Registration.id == id)
    whole = joinedload(Registration.event), joinedload(Registration.organisation)
    return require_found(db.session.scalar(query.options(*whole)))


def people(registration: Registration) -> Sequence[Row[Delegate, int]]:
    """Return the delegates of a registration, each with how many wait before them."""
    query = (
        select(Delegate, people_ahead())
        .where(Delegate.registration_id == registration.id)
        .options(joinedload(Delegate.ticket).selectinload(TicketType.quotas))
        .order_by(Delegate.id)
        .limit(100)
    )
    return db.session.execute(query).all()


def own_delegates(
    organisation_id: UUID | None, mark: str | None, *, past: bool, actor: Actor, now: datetime
) -> PageOfRows:
    """Return a page of an organisation's delegates, or of somebody's own places.

    Those for events to come, the next first, or those for events that are over, the latest first.
    """
    own = Delegate.person_id == actor.id
    whose = Delegate.organisation_id == organisation_id if organisation_id else own
    query = (
        Delegate.visible_to(actor)
        .join(Delegate.event)
        .where(whose, Event.ends_at <= now if past else Event.ends_at > now)
        .options(contains_eager(Delegate.event), joinedload(Delegate.ticket))
    )
    return page(query, Order(Event.starts_at, Delegate.id, descending=past), mark)


def colleagues(
    organisation_id: UUID, event: Event, *, besides: UUID | None = None, now: datetime
) -> Sequence[Colleague]:
    """Return who belongs to an organisation now, and is not registered for an event yet.

    With what its representatives may see of them. `besides` is a place that does not count.
    """
    comes = exists().where(
        Delegate.event_id == event.id, Delegate.state.in_(ACTIVE_STATES), Delegate.id != besides
    )
    query = (
        select(
            Person.id,
            Person.name,
            visible_column(Field.EMAIL, viewer=Viewer.KEEPER).label("email"),
            func.coalesce(visible_column(Field.PHONE, viewer=Viewer.KEEPER), "").label("phone"),
            Affiliation.title,
        )
        .join(Affiliation, Affiliation.person_id == Person.id)
        .outerjoin(PersonVisibility, PersonVisibility.person_id == Person.id)
        .where(
            Affiliation.organisation_id == organisation_id,
            *in_force(Affiliation, now=now),
            Person.state == PersonState.ACTIVE,
            ~comes.where(Delegate.email == Person.email),
            ~comes.where(Delegate.person_id == Person.id),
        )
        .order_by(Person.name_key, Person.id)
        .limit(MOST_PEOPLE)
    )
    return db.session.execute(query).all()
