"""Finding tickets and quotas, and what is left of each ticket."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import ScalarSelect, select
from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import require_found
from portal.events.queries.waiting_list import MOST_COUNTED
from portal.events.rules import for_anybody
from portal.extensions import db
from portal.models import (
    Actor,
    Delegate,
    DelegateState,
    Event,
    Quota,
    ResultRow,
    TicketType,
    ticket_quota,
)
from portal.platform.paging import select_count

#: As many who wait for one ticket are counted.
MOST_WAITING = 100


@dataclass(frozen=True, kw_only=True)
class Availability:
    """What is left of a ticket, None being no limit, and how many wait for one of its quotas."""

    left: int | None
    waiting: int
    waited_for: Sequence[Quota]

    @property
    def has_room(self) -> bool:
        """Whether somebody who registers now has a place at once."""
        return not self.waiting and (self.left is None or self.left > 0)


def quota(id: UUID, *, actor: Actor) -> Quota:
    """Return a quota with its event. Raises Missing otherwise."""
    query = Quota.visible_to(actor).where(Quota.id == id).options(joinedload(Quota.event))
    return require_found(db.session.scalar(query))


def ticket(id: UUID, *, actor: Actor) -> TicketType:
    """Return a kind of ticket with its quotas and its event. Raises Missing otherwise."""
    query = TicketType.visible_to(actor).where(TicketType.id == id)
    whole = joinedload(TicketType.event), selectinload(TicketType.quotas)
    return require_found(db.session.scalar(query.options(*whole)))


def quotas_of(event_id: UUID) -> Sequence[Quota]:
    """Return the quotas of an event, in order."""
    query = select(Quota).where(Quota.event_id == event_id)
    return db.session.scalars(query.order_by(Quota.position, Quota.id).limit(50)).all()


def tickets_of(event_id: UUID) -> dict[TicketType, Availability]:
    """Return the tickets of an event in order, with what is left of each."""
    waits = select(Delegate.id).where(
        Delegate.ticket_id == TicketType.id, Delegate.state == DelegateState.WAITLISTED
    )
    waiting_count = select_count(waits.correlate(TicketType), up_to=MOST_WAITING + 1)
    query = (
        select(TicketType, waiting_count.scalar_subquery())
        .where(TicketType.event_id == event_id)
        .options(selectinload(TicketType.quotas))
        .order_by(TicketType.position, TicketType.id)
        .limit(50)
    )
    waiting = {ticket: number for ticket, number in db.session.execute(query)}
    return {ticket: availability(ticket, waiting) for ticket in waiting}


def free_tickets(event: Event) -> dict[TicketType, Availability]:
    """Return the tickets for people without an organisation: nobody else gets an invoice."""
    tickets = tickets_of(event.id)
    return {ticket: places for ticket, places in tickets.items() if for_anybody(ticket)}


def availability(ticket: TicketType, waiting: Mapping[TicketType, int]) -> Availability:
    """Return what is left of a ticket: who waits for any of its quotas comes first."""
    remaining = [quota.size - quota.held for quota in ticket.quotas if quota.size is not None]
    before = {
        other: number
        for other, number in waiting.items()
        if number and not set(other.quotas).isdisjoint(ticket.quotas)
    }
    waited_for = {quota for other in before for quota in other.quotas}
    return Availability(
        left=min(remaining, default=None),
        waiting=sum(before.values()),
        waited_for=[quota for quota in ticket.quotas if quota in waited_for],
    )


def quota_numbers(event_id: UUID) -> Sequence[ResultRow]:
    """Return how each quota of an event stands: held, waiting, asked for, and offered."""
    query = (
        select(
            Quota.id, Quota.name_en, Quota.name_nb, Quota.size, Quota.held,
            number_in(DelegateState.WAITLISTED).label("waiting"),
            number_in(DelegateState.REQUESTED).label("requested"),
            number_in(DelegateState.OFFERED).label("offered"),
        )
        .where(Quota.event_id == event_id)
        .order_by(Quota.position, Quota.id)
        .limit(50)
    )  # fmt: skip
    return db.session.execute(query).all()


def number_in(state: DelegateState) -> ScalarSelect[int]:
    """Count the delegates in a state who need a quota, whatever their ticket, up to many."""
    query = (
        select(Delegate.id)
        .join(ticket_quota, ticket_quota.c.ticket_id == Delegate.ticket_id)
        .where(ticket_quota.c.quota_id == Quota.id, Delegate.state == state)
    )
    return select_count(query.correlate(Quota), up_to=MOST_COUNTED + 1).scalar_subquery()
