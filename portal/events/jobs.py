"""What the portal does by itself with events when a date or a free place demands it."""

import logging
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import TypeVar
from uuid import UUID

from portal.core import clock
from portal.core.errors import require_found
from portal.events import checks
from portal.events.queries import due
from portal.events.service import notifications, reminders, waiting_list
from portal.extensions import db
from portal.models import Delegate, Event
from portal.platform import jobs
from portal.platform.database import transaction

log = logging.getLogger("portal.jobs")
T = TypeVar("T", Delegate, Event)


@jobs.job("events.expire", every=timedelta(minutes=1))
def expire_offers() -> None:
    """Let offers end whose time is up; their places go to the next."""
    now = clock.now()
    with transaction(writing=False):
        offers = due.overdue_offers(now=now)
    jobs.for_each(offers, on_row(Delegate, waiting_list.expire_offer, now=now))


@jobs.job("events.promote", every=timedelta(minutes=5))
def offer_free_places() -> None:
    """Offer free places that were not offered when they became free."""
    now = clock.now()
    with transaction(writing=False):
        events = due.events_with_free_places(now=now)
    jobs.for_each(events, on_row(Event, waiting_list.offer_free_places, now=now))


@jobs.job("events.remind", every=timedelta(minutes=10))
def send_reminders() -> None:
    """Remind of offers that end, of registration that closes, and of events that begin soon."""
    now = clock.now()
    with transaction(writing=False):
        offers, events = due.offers_ending_soon(now=now), due.events_closing_soon(now=now)
        expected = due.delegates_expected_soon(now=now)
    jobs.for_each_of(
        (offers, on_row(Delegate, reminders.remind_of_offer, now=now)),
        (events, on_row(Event, reminders.remind_of_closing, now=now)),
        (expected, on_row(Delegate, reminders.remind_of_start, now=now)),
    )


@jobs.job(notifications.NOTIFY)
def notify_delegates(event: str, rule: str) -> None:
    """Tell everybody of an event that it moved or is cancelled, a few letters at a time."""
    with transaction(writing=False):
        if db.session.get(Event, UUID(event)) is None:  # unpublished and thrown away since
            return
        rule = notifications.latest_rule(UUID(event), rule)
    number = 1
    while number:
        with transaction():
            number = notifications.notify_some(UUID(event), rule, now=clock.now())


@jobs.job("events.audit", every=timedelta(days=1))
def check_places() -> None:
    """Recompute every invariant of places, and say so in the log when one does not hold."""
    with transaction(writing=False):
        findings = checks.check_places(now=clock.now())
    for finding in findings:
        row = {"subject": finding.subject_type, "row": str(finding.subject_id)}
        log.error("places do not agree: %s", finding.about.text, extra=row)


def on_row(model: type[T], action: Callable[..., object], *, now: datetime) -> jobs.RowAction:
    """Return what finds a row by its id, without a permission check, and applies an action."""
    return lambda id: action(require_found(db.session.get(model, id)), now=now)
