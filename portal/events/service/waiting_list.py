"""The waiting list: who gets a place that is free, in the transaction that frees it.

First come, first served, for each quota: nobody passes somebody who waits longer for one of the
same quotas, also while that person cannot be served because another of their quotas is full.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.events import rules
from portal.events.audit_actions import DelegateAction
from portal.events.mails import delegates as letters
from portal.events.service import capacity, place_aid
from portal.events.service.delegate_history import add_change, make_step, record_action
from portal.events.service.notifications import people_for_vacancy
from portal.extensions import db
from portal.models import PORTAL, Actor, Delegate, DelegateState, Event, Quota, TicketType
from portal.platform import mail

NOT_NEXT = Sentence(N_("Somebody waits longer for the same places. Their turn comes first."))
NO_ROOM = Sentence(N_("Every place is held. Nothing was changed."))


def lock_to_offer(event_id: UUID) -> Event:
    """Lock an event, and before it the companies to which an offer may be aid."""
    place_aid.lock_companies(place_aid.waits_at(event_id))
    return capacity.lock_event(event_id)


def offer_free_places(event: Event, *, now: datetime) -> None:
    """Offer what is free at an event: the regular check, and after a pause."""
    fill_places(lock_to_offer(event.id), now=now)


def fill_places(event: Event, *, now: datetime) -> list[Delegate]:
    """End the offers whose time is up, and offer every free place to whoever is next for it.

    The event is locked. Returns who then waits longest for each ticket.
    """
    for delegate in overdue_offers(event, now=now):
        end_offer(delegate, now=now)
    return serve_waiting(event, now=now)


def serve_waiting(event: Event, *, now: datetime) -> list[Delegate]:
    """Offer every free place of a locked event; return who then waits longest for each ticket."""
    waiting = longest_waiting(event)
    while rules.promotes_automatically(event, now=now) and (following := next_to_serve(waiting)):
        make_offer(following, actor=PORTAL, now=now)
        waiting = longest_waiting(event)
    return waiting


def overdue_offers(event: Event, *, now: datetime) -> Sequence[Delegate]:
    """Return the delegates whose offer has run out, the earliest first."""
    overdue = select(Delegate).where(
        Delegate.event_id == event.id,
        Delegate.state == DelegateState.OFFERED,
        Delegate.offer_expires_at <= now - rules.ANSWER_GRACE,
    )
    ordered = overdue.order_by(Delegate.offer_expires_at, Delegate.id)
    return db.session.scalars(ordered.execution_options(populate_existing=True)).all()


def longest_waiting(event: Event) -> list[Delegate]:
    """Return who waits longest for each ticket, in order: nobody else can be next."""
    first = (
        select(Delegate.id)
        .where(Delegate.event_id == event.id, Delegate.ticket_id == TicketType.id)
        .where(Delegate.state == DelegateState.WAITLISTED)
        .order_by(Delegate.waiting_number)
        .limit(1)
        .correlate(TicketType)
        .scalar_subquery()
    )
    waiting = select(Delegate).where(
        Delegate.id.in_(select(first).where(TicketType.event_id == event.id))
    )
    ordered = waiting.order_by(Delegate.waiting_number)
    return list(db.session.scalars(ordered.execution_options(populate_existing=True)))


def next_to_serve(waiting: Iterable[Delegate]) -> Delegate | None:
    """Return the longest waiter whose quotas have room and are not awaited by an earlier one."""
    blocked: set[Quota] = set()
    for delegate in waiting:
        quotas = delegate.ticket.quotas
        if blocked.isdisjoint(quotas) and capacity.has_room(quotas):
            return delegate
        blocked.update(quotas)
    return None


def is_waited_for(quotas: Collection[Quota], waiting: Iterable[Delegate]) -> bool:
    """Tell whether any of these people waits for one of these quotas."""
    return any(not set(quotas).isdisjoint(each.ticket.quotas) for each in waiting)


def is_free(quotas: Collection[Quota], waiting: Iterable[Delegate]) -> bool:
    """Tell whether a newcomer may have a place in each quota: there is room and nobody waits."""
    return capacity.has_room(quotas) and not is_waited_for(quotas, waiting)


def join_waiting_list(delegates: Sequence[Delegate], event: Event, *, now: datetime) -> None:
    """Give people the last positions, in this order."""
    last = select(func.max(Delegate.waiting_number)).where(Delegate.event_id == event.id)
    following = (db.session.scalar(last) or 0) + 1
    for number, delegate in enumerate(delegates, start=following):
        delegate.waitlisted_at, delegate.waiting_number = now, number


def make_offer(delegate: Delegate, *, actor: Actor, now: datetime) -> None:
    """Offer a place to somebody who waits, and say until when they can accept it."""
    until = rules.offer_until(delegate.event, now=now)
    step = make_step(delegate, "promote", actor=actor, now=now, offer_expires_at=until)
    record_action(DelegateAction.OFFERED, delegate, actor=actor, now=now, step=step)
    mail.queue(*letters.offer_letters(delegate))
    for person in people_for_vacancy(delegate, now=now):
        mail.queue(letters.vacant_place_offered(delegate, person))


def end_offer(delegate: Delegate, *, now: datetime) -> None:
    """Let an offer end that nobody answered in time."""
    step = make_step(delegate, "expire", actor=PORTAL, now=now)
    record_action(DelegateAction.EXPIRED, delegate, actor=PORTAL, now=now, step=step)
    if now < delegate.event.ends_at:
        mail.queue(*letters.expiry_letters(delegate, people_for_vacancy(delegate, now=now)))


def offer_place(delegate: Delegate, *, actor: Actor, now: datetime) -> None:
    """Offer the free place by hand: also while that is paused or closed, never out of turn."""
    event = lock_to_offer(delegate.event_id)
    db.session.refresh(delegate)
    waiting = fill_places(event, now=now)
    if delegate.state is DelegateState.WAITLISTED:
        quotas, number = delegate.ticket.quotas, delegate.waiting_number or 0
        if is_waited_for(quotas, [each for each in waiting if (each.waiting_number or 0) < number]):
            raise Refused(NOT_NEXT)
        if not capacity.has_room(quotas):
            raise Refused(NO_ROOM)
    make_offer(delegate, actor=actor, now=now)


def expire_offer(delegate: Delegate, *, now: datetime) -> None:
    """Let an offer end that nobody answered; the place goes to the next.

    Other offers are left for their own turn: hundreds may end in the same minute.
    """
    event = lock_to_offer(delegate.event_id)
    db.session.refresh(delegate)
    end_offer(delegate, now=now)
    serve_waiting(event, now=now)


def shorten_offers(event: Event, *, now: datetime) -> None:
    """Let no offer outlast an event that was moved, and tell those who have less time to answer."""
    beyond = select(Delegate).where(
        Delegate.event_id == event.id,
        Delegate.state == DelegateState.OFFERED,
        Delegate.offer_expires_at > event.ends_at,
    )
    for delegate in db.session.scalars(beyond.order_by(Delegate.id)).all():
        delegate.offer_expires_at = event.ends_at
        add_change(
            delegate,
            "shorten",
            before=delegate.state.value,
            offer_expires_at=event.ends_at,
            actor=PORTAL,
            now=now,
        )
        if now < event.ends_at:
            mail.queue(*letters.offer_ends(delegate, people_for_vacancy(delegate, now=now)))
