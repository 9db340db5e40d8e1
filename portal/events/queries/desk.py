"""What desks show of the events: places that are offered, where somebody goes, what needs staff."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, ScalarSelect, and_, case, exists, false, func, or_, select
from sqlalchemy.orm import contains_eager

from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    PENDING_STATES,
    Actor,
    Delegate,
    DelegateState,
    Event,
    EventState,
    Membership,
    MembershipPeriod,
    Quota,
    ResultRow,
    TicketType,
    event_tier,
    ticket_quota,
)
from portal.models.members.membership import counts_now, is_latest
from portal.platform import cluster
from portal.platform.paging import select_count

#: Counts are capped at this number.
MANY = 99
#: So long before registration closes the team finds it among what comes next.
CLOSES_SOON = timedelta(days=14)
#: The next so many events are looked at in any case; of all, a desk tells of so many at most.
NEXT, MOST = 20, 100


def own_places(*, actor: Actor, now: datetime) -> Sequence[Delegate]:
    """Return the places offered to somebody or to whom they bind, and where they go.

    Offers come first, the one that ends next before the others.
    """
    mine = Delegate.person_id == actor.id
    bound = Delegate.organisation_id.in_(actor.represented_ids)
    offer_is_open, going = Delegate.offer_expires_at > now, Event.ends_at > now
    # A CASE keeps SQLite from choosing the index on state, which matches too many rows.
    concerns = case(
        (Delegate.state == DelegateState.OFFERED, and_(offer_is_open, or_(mine, bound))),
        (Delegate.state == DelegateState.CONFIRMED, and_(going, mine)),
        else_=false(),
    )
    query = (
        Delegate.visible_to(actor)
        .join(Delegate.event)
        .where(concerns)
        .options(contains_eager(Delegate.event))
        .order_by(Delegate.offer_expires_at.is_(None), Delegate.offer_expires_at, Event.starts_at)
        .limit(20)
    )
    return db.session.scalars(query).all()


def events_to_decide(*, now: datetime) -> Sequence[ResultRow]:
    """Return the next events with how many await approval, wait and are offered a place."""
    next_end = (
        select(Delegate.offer_expires_at)
        .where(
            Delegate.event_id == Event.id,
            Delegate.state == DelegateState.OFFERED,
            Delegate.offer_expires_at > now,
        )
        .order_by(Delegate.offer_expires_at)
        .limit(1)
        .correlate(Event)
        .scalar_subquery()
    )
    query = (
        select(
            Event.slug, Event.title_en, Event.title_nb, Event.starts_at, Event.zone,
            Event.promotion_paused, Event.registration_closes_at, Event.offers_end_at,
            number_in(DelegateState.REQUESTED).label("requested"),
            number_in(DelegateState.WAITLISTED).label("waiting"),
            number_in(DelegateState.OFFERED).label("offered"), next_end.label("next_end"),
            former_member_names(now=now).label("outsiders"), can_offer().label("can_offer"),
        )
        .where(Event.state == EventState.PUBLISHED, Event.ends_at > now, may_need_staff(now=now))
        .order_by(Event.ends_at, Event.id)
        .limit(MOST)
    )  # fmt: skip
    return db.session.execute(query).all()


def may_need_staff(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition for an event that is near, closes soon, or keeps somebody waiting."""
    coming = select(Event.id).where(Event.state == EventState.PUBLISHED, Event.ends_at > now)
    return or_(
        Event.id.in_(coming.order_by(Event.ends_at, Event.id).limit(NEXT).correlate(None)),
        Event.registration_closes_at.between(now, now + CLOSES_SOON),
        exists().where(Delegate.event_id == Event.id, Delegate.state.in_(PENDING_STATES)),
    )


def can_offer() -> ColumnElement[bool]:
    """Return the condition for an event where somebody is next for a ticket with no full quota."""
    is_full = exists().where(
        ticket_quota.c.ticket_id == TicketType.id,
        ticket_quota.c.quota_id == Quota.id,
        Quota.held >= Quota.size,
    )
    is_next = next_ticket_id() == TicketType.id
    return exists().where(TicketType.event_id == Event.id, ~is_full, is_next)


def next_ticket_id() -> ScalarSelect[UUID]:
    """Select the ticket of whoever has waited longest for a quota of the enclosing ticket."""
    own, others = ticket_quota.alias(), ticket_quota.alias()
    sharing = (
        select(others.c.ticket_id)
        .join(own, own.c.quota_id == others.c.quota_id)
        .where(own.c.ticket_id == TicketType.id)
        .correlate(TicketType)
    )
    return (
        select(Delegate.ticket_id)
        .where(Delegate.event_id == TicketType.event_id, Delegate.ticket_id.in_(sharing))
        .where(Delegate.state == DelegateState.WAITLISTED)
        .order_by(Delegate.waiting_number)
        .limit(1)
        .correlate(TicketType)
        .scalar_subquery()
    )


def former_member_names(*, now: datetime) -> ScalarSelect[str]:
    """Select the names of registered companies whose membership no longer covers the event.

    Where the event is for all, any kind covers a ticket for members. Whom staff registered though
    the company never was such a member is meant to come.
    """
    today, grace_since = cluster.counting_days(now=now)
    tiers = select(event_tier.c.tier_id).where(event_tier.c.event_id == Event.id).correlate(Event)
    for_members = exists().where(TicketType.id == Delegate.ticket_id, TicketType.members_only)
    any_kind = and_(~tiers.exists(), for_members.correlate(Delegate))
    covers = (
        select(MembershipPeriod.id)
        .join(Membership, Membership.id == MembershipPeriod.membership_id)
        .where(or_(MembershipPeriod.tier_id.in_(tiers), any_kind))
        .where(Membership.organisation_id == Delegate.organisation_id)
        .correlate(Event, Delegate)
    )
    query = (
        select(Delegate.organisation_name)
        .where(Delegate.event_id == Event.id, Delegate.state.in_(ACTIVE_STATES))
        .where(covers.where(MembershipPeriod.from_on <= today).exists())
        .where(~covers.where(*counts_now(today, grace_since), is_latest(today)).exists())
        .distinct()
        .order_by(Delegate.organisation_name)
        .limit(5)
    )
    names = query.correlate(Event).subquery()
    return select(func.aggregate_strings(names.c.organisation_name, ", ")).scalar_subquery()


def number_in(state: DelegateState) -> ScalarSelect[int]:
    """Count the delegates of an event in a state, up to many."""
    query = select(Delegate.id).where(Delegate.event_id == Event.id, Delegate.state == state)
    return select_count(query.correlate(Event), up_to=MANY + 1).scalar_subquery()
