"""Queries for what is due, for jobs: a few hundred rows at once; the next run continues."""

from collections.abc import Sequence
from datetime import UTC, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import joinedload

from portal.events.rules import ANSWER_GRACE, CLOSING_SOON, OFFER_ENDS_SOON, STARTS_SOON
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    Delegate,
    DelegateHistory,
    DelegateState,
    EmailAddress,
    Event,
    EventState,
    Person,
    Quota,
    Registration,
    Reminder,
    StaffGrant,
    StaffRole,
    ticket_quota,
)
from portal.models.members.addresses import Delivery, is_reachable
from portal.models.members.people import is_notified
from portal.platform.auth.roles import in_force
from portal.platform.organisations import select_affiliated

AT_ONCE = 500
OFFER_RULE = "event-offer-ends"
CLOSING_RULE = "event-closes"
START_RULE = "event-starts"
#: Who hears before an event that they have a place, or that they have none.
EXPECTANT = (DelegateState.CONFIRMED, DelegateState.WAITLISTED, DelegateState.REQUESTED)
#: Who was reminded of an end of registration so short a time ago is not reminded of a later one.
LATELY = 2 * CLOSING_SOON
#: More delegates whose letters come back than one event has.
MOST_NAMED = 30


def overdue_offers(*, now: datetime) -> Sequence[UUID]:
    """Return the delegates whose offer has run out."""
    query = select(Delegate.id).where(
        Delegate.state == DelegateState.OFFERED, Delegate.offer_expires_at <= now - ANSWER_GRACE
    )
    ordered = query.order_by(Delegate.offer_expires_at, Delegate.id).limit(AT_ONCE)
    return db.session.scalars(ordered).all()


def events_with_free_places(*, now: datetime) -> Sequence[UUID]:
    """Return the events where somebody waits for a quota that has a place left."""
    waits = (
        select(Delegate.id)
        .join(ticket_quota, ticket_quota.c.ticket_id == Delegate.ticket_id)
        .join(Quota, Quota.id == ticket_quota.c.quota_id)
        .where(Delegate.event_id == Event.id, Delegate.state == DelegateState.WAITLISTED)
        .where(Quota.size.is_(None) | (Quota.held < Quota.size))
    )
    query = select(Event.id).where(
        Event.state == EventState.PUBLISHED,
        Event.registration_opens_at <= now,
        func.coalesce(Event.offers_end_at, Event.registration_closes_at) > now,
        Event.promotion_paused.is_(False),
        waits.exists(),
    )
    return db.session.scalars(query.order_by(Event.id).limit(AT_ONCE)).all()


def offers_ending_soon(*, now: datetime) -> Sequence[UUID]:
    """Return the delegates whose offer ends soon and who were not reminded of it."""
    sent = exists().where(Reminder.subject_id == Delegate.id, Reminder.rule == OFFER_RULE)
    query = select(Delegate.id).where(
        Delegate.state == DelegateState.OFFERED,
        Delegate.offer_expires_at > now,
        Delegate.offer_expires_at <= now + OFFER_ENDS_SOON,
        ~sent,
    )
    ordered = query.order_by(Delegate.offer_expires_at, Delegate.id).limit(AT_ONCE)
    return db.session.scalars(ordered).all()


def closing_rule(event: Event) -> str:
    """Name the reminder that registration closes: one for each day, which sort by their days."""
    return f"{CLOSING_RULE}:{event.registration_closes_at.astimezone(UTC):%Y-%m-%d}"


def events_closing_soon(*, now: datetime) -> Sequence[UUID]:
    """Return the events whose registration closes soon and that nobody was reminded of lately."""
    sent = exists().where(
        Reminder.subject_id == Event.id,
        Reminder.rule.startswith(CLOSING_RULE),
        Reminder.sent_at > now - LATELY,
    )
    query = select(Event.id).where(
        Event.state == EventState.PUBLISHED,
        Event.registration_opens_at <= now - CLOSING_SOON,
        Event.registration_closes_at > now,
        Event.registration_closes_at <= now + CLOSING_SOON,
        ~sent,
    )
    return db.session.scalars(query.order_by(Event.id).limit(AT_ONCE)).all()


def delegates_expected_soon(*, now: datetime) -> Sequence[UUID]:
    """Return the delegates whose event begins soon, with a place or still without.

    Who registered only now, or was just reminded or told that it moved, knows when and where.
    """
    was_notified = exists().where(
        Reminder.subject_id == Delegate.id,
        Reminder.rule.startswith(START_RULE) | Reminder.rule.startswith("moved:"),
        Reminder.sent_at > now - STARTS_SOON,
    )
    query = (
        select(Delegate.id)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            Event.state == EventState.PUBLISHED,
            Event.starts_at > now,
            Event.starts_at <= now + STARTS_SOON,
            Delegate.state.in_(EXPECTANT),
            Delegate.created_at <= now - STARTS_SOON,
            ~was_notified,
        )
    )
    ordered = query.order_by(Event.starts_at, Delegate.id).limit(AT_ONCE)
    return db.session.scalars(ordered).all()


def delegates_to_notify(event: Event, change: str, rule: str, *, most: int) -> Sequence[Delegate]:
    """Return the next delegates who were not told yet of a move or a cancellation."""
    notified = exists().where(Reminder.subject_id == Delegate.id, Reminder.rule == rule)
    query = (
        select(Delegate)
        .where(is_concerned(event, change), ~notified)
        .options(
            joinedload(Delegate.event).joinedload(Event.contact),
            joinedload(Delegate.ticket),
            joinedload(Delegate.person),
            joinedload(Delegate.registration).joinedload(Registration.registered_by),
        )
        .order_by(Delegate.id)
        .limit(most)
    )
    return db.session.scalars(query).all()


def names_not_reached(*which: ColumnElement[bool]) -> Sequence[str]:
    """Return the names of those among some delegates whose letters are known to come back."""
    bounced = select(EmailAddress.address).where(EmailAddress.delivery == Delivery.UNREACHABLE)
    query = select(Delegate.name).where(
        *which, Delegate.email.in_(bounced), ~Delegate.person.has(is_reachable())
    )
    return db.session.scalars(query.order_by(Delegate.name).limit(MOST_NAMED)).all()


def holder_not_reached(delegate: Delegate, *, for_staff: bool, now: datetime) -> Sequence[str]:
    """Name a delegate whose letters come back. Others than staff learn it only of colleagues."""
    if for_staff:
        return names_not_reached(Delegate.id == delegate.id)
    if delegate.organisation_id is None:
        return ()
    colleagues = select_affiliated(delegate.organisation_id, now=now).with_only_columns(Person.id)
    return names_not_reached(Delegate.id == delegate.id, Delegate.person_id.in_(colleagues))


def coordinators_to_notify(event: Event, change: str, rule: str, *, most: int) -> Sequence[Person]:
    """Return the next people who registered somebody else and were not told yet."""
    notified = exists().where(
        Reminder.subject_id == Person.id, Reminder.rule == f"{rule}:{event.id}"
    )
    query = select(Person).where(Person.id.in_(registered_others(event, change)), ~notified)
    return db.session.scalars(query.order_by(Person.id).limit(most)).all()


def active_coordinators(event: Event) -> Sequence[Person]:
    """Return those who registered somebody else who still comes or waits."""
    query = select(Person).where(Person.id.in_(registered_others(event, "moved")))
    return db.session.scalars(query.order_by(Person.id)).all()


def staff_to_remind(event: Event, *, now: datetime) -> Sequence[Person]:
    """Return the contact of an event; if they left the team, the team, else the administrators."""
    roles = (StaffRole.EVENTS, StaffRole.ADMINISTRATOR)
    staff = (
        select(StaffGrant.role, Person)
        .join(Person, Person.id == StaffGrant.person_id)
        .where(StaffGrant.role.in_(roles), *in_force(StaffGrant, now=now), *is_notified())
    )
    rows = db.session.execute(staff.order_by(Person.id)).all()
    people = [person for _role, person in rows]
    if event.contact in people:
        return [event.contact]
    return [person for role, person in rows if role is StaffRole.EVENTS] or people


def registered_others(event: Event, change: str) -> Select[UUID]:
    """Select who registered somebody else whom a change of the event concerns."""
    return (
        select(Person.id)
        .join(Registration, Registration.registered_by_id == Person.id)
        .join(Delegate, Delegate.registration_id == Registration.id)
        .where(is_concerned(event, change), Person.email != Delegate.email)
        .where(Delegate.person_id.is_distinct_from(Person.id))
        .where(Registration.coordinates_still)
    )


def is_concerned(event: Event, change: str) -> ColumnElement[bool]:
    """Return the condition for a delegate whom a move or a cancellation concerns.

    Cancelled with the event were those whose last step was made at the very moment.
    """
    own = Delegate.event_id == event.id
    if change == "moved":
        return own & Delegate.state.in_(ACTIVE_STATES)
    with_the_event = exists().where(
        DelegateHistory.delegate_id == Delegate.id,
        DelegateHistory.move == "cancel",
        DelegateHistory.at == event.cancelled_at,
    )
    return own & (Delegate.state == DelegateState.CANCELLED) & with_the_event
