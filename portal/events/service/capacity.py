"""How many places of an event are taken. Every change of places locks the event first."""

from collections.abc import Iterable
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from portal.core.errors import require_found
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import HOLDING_STATES, Event, Quota, TicketType
from portal.platform.database import is_writing


def lock_event(event_id: UUID) -> Event:
    """Load an event with its tickets and quotas, and keep others from its places until the commit.

    On SQLite, where rows have no locks, whoever writes is alone. Raises RuntimeError in a
    transaction that only reads, where the lock would not last.
    """
    if not is_writing():
        raise RuntimeError("places are given in a transaction that writes")
    locked = (
        select(Event)
        .where(Event.id == event_id)
        .options(selectinload(Event.tickets).selectinload(TicketType.quotas))
        .with_for_update(key_share=True)
        .execution_options(populate_existing=True)
    )
    return require_found(db.session.scalar(locked))


def has_room(quotas: Iterable[Quota]) -> bool:
    """Tell whether each of these quotas has a place left."""
    return all(quota.size is None or quota.held < quota.size for quota in quotas)


def take_places(quotas: Iterable[Quota]) -> None:
    """Count a place as taken in each of these quotas."""
    for quota in quotas:
        quota.held += 1


def release_places(quotas: Iterable[Quota]) -> None:
    """Count a place as free again in each of these quotas."""
    for quota in quotas:
        quota.held -= 1


def follow_step(quotas: Iterable[Quota], step: Step) -> None:
    """Take or release places where a delegate's step begins or ends holding them."""
    held_before, holds_after = step.before in HOLDING_STATES, step.after in HOLDING_STATES
    if holds_after and not held_before:
        take_places(quotas)
    if held_before and not holds_after:
        release_places(quotas)
