"""Who may do what with events and delegates."""

from uuid import UUID

from portal.models import (
    PORTAL,
    Actor,
    Delegate,
    Event,
    Quota,
    StaffRole,
    TicketType,
)


def event_staff(actor: Actor) -> bool:
    """Staff who look after events."""
    return actor.works_on(StaffRole.EVENTS)


def manages_event(actor: Actor, _event: Event) -> bool:
    """Staff who look after events."""
    return event_staff(actor)


def manages_quota(actor: Actor, _quota: Quota) -> bool:
    """Staff who look after events."""
    return event_staff(actor)


def manages_ticket(actor: Actor, _ticket: TicketType) -> bool:
    """Staff who look after events."""
    return event_staff(actor)


def comes_alone(actor: Actor, event: Event) -> bool:
    """Everybody with a proven address, where no organisation is needed; and staff on the phone."""
    return event_staff(actor) or (event.open_to_all and (actor is PORTAL or actor.verified))


def reads_terms(_actor: Actor, _event: Event) -> bool:
    """Everybody who is signed in: whoever cannot register reads why."""
    return True


def registers_on_behalf(actor: Actor, _sheet: object) -> bool:
    """Staff who look after events, for an organisation that is on the phone."""
    return event_staff(actor)


def registers_colleagues(actor: Actor, organisation_id: UUID | None) -> bool:
    """Those who bind the organisation, and staff on its behalf."""
    return actor.represents(organisation_id) or event_staff(actor)


def registers_own_people(actor: Actor, organisation_id: UUID) -> bool:
    """Everybody who belongs to the organisation, and staff on its behalf."""
    return actor.belongs_to(organisation_id) or event_staff(actor)


def manages_delegate(actor: Actor, _delegate: Delegate) -> bool:
    """Staff who look after events."""
    return event_staff(actor)


def is_the_portal(actor: Actor, _delegate: Delegate) -> bool:
    """The portal itself, when a date or a free place demands it."""
    return actor is PORTAL


def portal_or_staff(actor: Actor, delegate: Delegate) -> bool:
    """The portal when a place becomes free, and staff who look after events."""
    return actor is PORTAL or manages_delegate(actor, delegate)


def binds_delegate(actor: Actor, delegate: Delegate) -> bool:
    """Those who bind the delegate's organisation, and staff on its behalf."""
    return actor.represents(delegate.organisation_id) or event_staff(actor)


def speaks_for_delegate(actor: Actor, delegate: Delegate) -> bool:
    """The delegate, those who bind the organisation, and staff on its behalf."""
    is_it = delegate.person_id is not None and delegate.person_id == actor.id
    return is_it or binds_delegate(actor, delegate)


def answers_for_delegate(actor: Actor, delegate: Delegate) -> bool:
    """Those who speak for the delegate, and the portal for whoever has our letter to them."""
    return actor is PORTAL or speaks_for_delegate(actor, delegate)
