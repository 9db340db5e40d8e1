"""Reminders, each sent once: offers that end, registration that closes, events that begin soon."""

from datetime import datetime

from sqlalchemy import func, select

from portal.events import rules
from portal.events.audit_actions import DelegateAction, EventAction
from portal.events.mails import delegates, events
from portal.events.queries import due
from portal.events.queries.delegates import is_erased
from portal.events.service.capacity import lock_event
from portal.events.service.notifications import owners_of_vacancy, people_for_vacancy
from portal.extensions import db
from portal.models import (
    PORTAL,
    Delegate,
    DelegateHistory,
    DelegateState,
    Event,
    EventState,
    Reminder,
)
from portal.platform import audit, mail
from portal.platform.reminders import was_reminded

#: What is written shortly before an event, by the state of the delegate.
BEFORE_START = {
    DelegateState.CONFIRMED: delegates.starts_soon,
    DelegateState.WAITLISTED: delegates.without_place,
    DelegateState.REQUESTED: delegates.undecided,
}


def remind_of_offer(delegate: Delegate, *, now: datetime) -> bool:
    """Remind of an offer that ends soon. Returns whether a letter was written."""
    lock_event(delegate.event_id)
    db.session.refresh(delegate)
    until = delegate.offer_expires_at
    if delegate.state is not DelegateState.OFFERED or until is None:
        return False
    if was_reminded(delegate.id, due.OFFER_RULE):
        return False
    if not rules.should_remind(offered_at(delegate), until, now=now):
        return False
    db.session.add(Reminder(subject_id=delegate.id, rule=due.OFFER_RULE, sent_at=now))
    audit.record(DelegateAction.OFFER_REMINDED, delegate, actor=PORTAL, now=now)
    mail.queue(*delegates.offer_ends(delegate, people_for_vacancy(delegate, now=now)))
    return True


def remind_of_start(delegate: Delegate, *, now: datetime) -> bool:
    """Tell somebody when and where it is, or why they have no place; or whose place is vacant.

    Returns whether a letter was written.
    """
    event = lock_event(delegate.event_id)
    db.session.refresh(delegate)
    if event.starts_at > now + rules.STARTS_SOON:  # moved meanwhile
        return False
    rule = f"{due.START_RULE}:{event.starts_at:%Y-%m-%d}"  # anew when the event moves
    if delegate.state not in due.EXPECTANT or was_reminded(delegate.id, rule):
        return False
    db.session.add(Reminder(subject_id=delegate.id, rule=rule, sent_at=now))
    audit.record(DelegateAction.START_REMINDED, delegate, actor=PORTAL, now=now)
    mail.queue(*BEFORE_START[delegate.state](delegate))
    if delegate.state is DelegateState.CONFIRMED:
        owners, erased = owners_of_vacancy(delegate, now=now), is_erased(delegate)
        mail.queue(*(delegates.vacancy_letter(delegate, each, erased=erased) for each in owners))
    return True


def remind_of_closing(event: Event, *, now: datetime) -> bool:
    """Remind coordinators and staff that registration closes. Returns whether it was time."""
    lock_event(event.id)
    if event.state is not EventState.PUBLISHED or now >= event.registration_closes_at:
        return False
    if event.registration_closes_at > now + rules.CLOSING_SOON:  # extended meanwhile
        return False
    rule = due.closing_rule(event)
    if was_reminded(event.id, rule):
        return False
    db.session.add(Reminder(subject_id=event.id, rule=rule, sent_at=now))
    audit.record(EventAction.CLOSING_REMINDED, event, actor=PORTAL, now=now)
    requested = number_in(event, DelegateState.REQUESTED)
    waiting = number_in(event, DelegateState.WAITLISTED)
    mail.queue(
        *(
            events.closes_soon_for_staff(event, requested=requested, waiting=waiting, reader=person)
            for person in due.staff_to_remind(event, now=now)
        ),
        *(events.closes_soon(event, person) for person in due.active_coordinators(event)),
    )
    return True


def offered_at(delegate: Delegate) -> datetime:
    """Return when the place was offered that somebody has not answered yet."""
    query = select(func.max(DelegateHistory.at)).where(
        DelegateHistory.delegate_id == delegate.id, DelegateHistory.move == "promote"
    )
    return db.session.execute(query).scalar_one()


def number_in(event: Event, state: DelegateState) -> int:
    """Return how many delegates of an event are in a state."""
    query = select(func.count()).where(Delegate.event_id == event.id, Delegate.state == state)
    return db.session.scalar(query) or 0
