"""Which organisations may register people for an event, and what keeps the others from it."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from enum import StrEnum
from uuid import UUID

from sqlalchemy import ColumnElement, Select, func, or_, select

from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    Actor,
    Delegate,
    Event,
    Membership,
    MembershipPeriod,
    Organisation,
    Standing,
    TicketType,
)
from portal.models.members.membership import counts_now, is_latest
from portal.platform import cluster

#: The organisation for whose maximum a delegate counts: theirs, or the one it was merged into.
COUNTS_FOR = func.coalesce(Organisation.merged_into_id, Organisation.id)


class Obstacle(StrEnum):
    """What keeps an organisation from registering people."""

    OTHER_MEMBERS = "other_members"
    MAXIMUM = "maximum"


def obstacles(event: Event, *, actor: Actor, now: datetime) -> dict[Standing, Obstacle | None]:
    """Return what keeps each organisation of somebody from registering people, if anything."""
    ids = actor.organisation_ids
    not_meant, full = outside_tiers(event, ids, now=now), with_maximum(event, ids)
    by_standing: dict[Standing, Obstacle | None] = {}
    for standing in actor.standings:
        by_standing[standing] = None
        if standing.organisation_id in full:
            by_standing[standing] = Obstacle.MAXIMUM
        if standing.organisation_id in not_meant:
            by_standing[standing] = Obstacle.OTHER_MEMBERS
    return by_standing


def outside_tiers(event: Event, ids: Collection[UUID], *, now: datetime) -> set[UUID]:
    """Return which organisations are no members of the kinds that an event is for."""
    return set(ids) - members_among(event, ids, now=now) if event.tiers and ids else set()


def members_among(event: Event, ids: Collection[UUID], *, now: datetime) -> set[UUID]:
    """Return which organisations are members today, of the kinds that an event is for if any."""
    today, grace_since = cluster.counting_days(now=now)
    members = (
        select(Membership.organisation_id)
        .join(MembershipPeriod, MembershipPeriod.membership_id == Membership.id)
        .where(Membership.organisation_id.in_(ids), *counts_now(today, grace_since))
    )
    if event.tiers:
        kinds = [tier.id for tier in event.tiers]
        members = members.where(MembershipPeriod.tier_id.in_(kinds), is_latest(today))
    return set(db.session.scalars(members))


def withheld_tickets(
    event: Event, tickets: Iterable[TicketType], organisation_id: UUID | None, *, now: datetime
) -> Sequence[TicketType]:
    """Return which tickets an organisation cannot have: those for members, where it is none."""
    for_members = [ticket for ticket in tickets if ticket.members_only]
    if for_members and organisation_id and members_among(event, [organisation_id], now=now):
        return ()
    return for_members


def is_of(ids: Collection[UUID] | Select[UUID | None]) -> ColumnElement[bool]:
    """Return the condition for the delegates of some organisations.

    Those of an organisation that was merged into one of them, and could not move, count too.
    """
    merged = select(Organisation.id).where(Organisation.merged_into_id.in_(ids)).correlate(None)
    return or_(Delegate.organisation_id.in_(ids), Delegate.organisation_id.in_(merged))


def with_maximum(event: Event, ids: Collection[UUID]) -> set[UUID]:
    """Return which organisations have as many people at an event as they may."""
    if not (event.max_per_organisation and ids):
        return set()
    full = (
        select(COUNTS_FOR)
        .join_from(Delegate, Organisation)
        .where(Delegate.event_id == event.id, is_of(ids), Delegate.state.in_(ACTIVE_STATES))
        .group_by(COUNTS_FOR)
        .having(func.count() >= event.max_per_organisation)
    )
    return {id for id in db.session.scalars(full) if id}


def active_by_ticket(event_id: UUID, organisation_id: UUID) -> Counter[UUID]:
    """Count an organisation's active delegates at an event by ticket; after a merge, of both."""
    survivor = select(COUNTS_FOR).where(Organisation.id == organisation_id).correlate(None)
    query = (
        select(Delegate.ticket_id, func.count())
        .where(
            Delegate.event_id == event_id,
            is_of(survivor),
            Delegate.state.in_(ACTIVE_STATES),
        )
        .group_by(Delegate.ticket_id)
    )
    return Counter({ticket_id: number for ticket_id, number in db.session.execute(query)})


def places_left(
    event: Event, tickets: Iterable[TicketType], organisation_id: UUID | None
) -> dict[Event | TicketType, int]:
    """Return how many more people an organisation may register: in all, and with each ticket.

    Only where there is a maximum.
    """
    all_limits: list[Event | TicketType] = [event, *tickets]
    limits = {each: each.max_per_organisation for each in all_limits if each.max_per_organisation}
    if not (limits and organisation_id):
        return {}
    active = active_by_ticket(event.id, organisation_id)
    active[event.id] = active.total()
    return {each: max(0, most - active[each.id]) for each, most in limits.items()}
