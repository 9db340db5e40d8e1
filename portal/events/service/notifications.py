"""Letters to everybody about an event that moved or was cancelled: by jobs, a few at a time.

The job is a row of the transaction that moves or cancels. What was told to whom is kept, so that
a job that is done twice tells nobody twice.
"""

from collections.abc import Callable, Sequence
from datetime import datetime
from uuid import UUID

from portal.events.mails import delegates, events
from portal.events.queries import due
from portal.events.queries.delegates import is_given_up
from portal.extensions import db
from portal.models import Delegate, Event, Person, Reminder
from portal.platform import jobs, mail
from portal.platform.mail import Letter
from portal.platform.organisations import people_who_bind

NOTIFY = "events.tell"
#: How many letters are written in one transaction: SQLite has one writer.
AT_ONCE = 25

TO_DELEGATES: dict[str, Callable[[Delegate], list[Letter]]] = {
    "moved": delegates.event_moved,
    "cancelled": delegates.event_cancelled,
}
OF_VACANT_PLACES: dict[str, Callable[[Delegate, Person], Letter]] = {
    "moved": delegates.vacant_place_moved,
    "cancelled": delegates.vacant_place_cancelled,
}
TO_COORDINATORS: dict[str, Callable[[Event, Person], Letter]] = {
    "moved": events.move_letter,
    "cancelled": events.cancellation_letter,
}


def notify_everybody(event: Event, change: str) -> None:
    """Have everybody told that an event moved or is cancelled, once this is committed."""
    db.session.flush()
    rule = f"{change}:{event.sequence}"
    arguments = {"event": str(event.id), "rule": rule}
    jobs.enqueue(NOTIFY, arguments, key=f"{NOTIFY}:{event.id}:{rule}")


def latest_rule(event_id: UUID, rule: str) -> str:
    """Return under which rule a change is told now: moves that wait together are one letter."""
    if not rule.startswith("moved:"):
        return rule
    return f"moved:{db.session.get_one(Event, event_id).sequence}"


def notify_some(event_id: UUID, rule: str, *, now: datetime) -> int:
    """Tell the next few who were not told yet. Returns how many there were."""
    change = rule.partition(":")[0]
    event = db.session.get_one(Event, event_id)
    if change == "moved" and event.ends_at <= now:  # the worker comes too late
        return 0
    delegates = due.delegates_to_notify(event, change, rule, most=AT_ONCE)
    for delegate in delegates:
        record_notification(delegate.id, rule, now=now)
        mail.queue(*TO_DELEGATES[change](delegate))
        for person in people_for_vacancy(delegate, now=now):
            mail.queue(OF_VACANT_PLACES[change](delegate, person))
    if delegates:
        return len(delegates)
    return notify_coordinators(event, change, rule, now=now)


def owners_of_vacancy(delegate: Delegate, *, now: datetime) -> Sequence[Person]:
    """Return who binds the organisation that has a place, if its holder has left."""
    if not (is_given_up(delegate) and (company := delegate.organisation)):
        return []
    return people_who_bind(company.merged_into_id or company.id, now=now)


def people_for_vacancy(delegate: Delegate, *, now: datetime) -> Sequence[Person]:
    """Return who hears in place of a holder who has left: those who were asked who comes instead.

    Whoever of them registered the holder is told as a coordinator, while they still are one.
    """
    people = owners_of_vacancy(delegate, now=now)
    if not (people and delegate.registration.coordinates_still):
        return people
    return [each for each in people if each.id != delegate.registration.registered_by_id]


def notify_coordinators(event: Event, change: str, rule: str, *, now: datetime) -> int:
    """Tell those who registered people, once all the people are told."""
    coordinators: Sequence[Person] = due.coordinators_to_notify(event, change, rule, most=AT_ONCE)
    for person in coordinators:
        record_notification(person.id, f"{rule}:{event.id}", now=now)
        mail.queue(TO_COORDINATORS[change](event, person))
    return len(coordinators)


def record_notification(subject_id: UUID, rule: str, *, now: datetime) -> None:
    """Record that somebody was notified."""
    db.session.add(Reminder(subject_id=subject_id, rule=rule, sent_at=now))
