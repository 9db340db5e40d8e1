"""Exclusions that were proposed, and who hears of what becomes of a membership."""

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    Exclusion,
    ExclusionState,
    Membership,
    Organisation,
    Person,
    StaffRole,
)
from portal.models.members.people import is_notified
from portal.platform.auth.roles import in_force
from portal.platform.staff import people_who_work_on

#: Who hears what becomes of their organisation's membership.
NOTIFIED_ROLES = (AffiliationRole.ADMINISTRATOR, AffiliationRole.REPRESENTATIVE)


def exclusion(id: UUID, *, actor: Actor) -> Exclusion:
    """Find an exclusion that was proposed."""
    rows = Exclusion.visible_to(actor).where(Exclusion.id == id)
    organisation = joinedload(Exclusion.membership).joinedload(Membership.organisation)
    return require_found(
        db.session.scalar(rows.options(organisation, joinedload(Exclusion.proposed_by)))
    )


def proposed_exclusions(*, actor: Actor) -> Sequence[Row[UUID, datetime, date, str, str]]:
    """Return the exclusions that wait for a decision, the oldest first."""
    rows = (
        Exclusion.visible_to(actor)
        .join(Membership, Membership.id == Exclusion.membership_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .join(Person, Person.id == Exclusion.proposed_by_id)
        .where(Exclusion.state == ExclusionState.PROPOSED)
        .with_only_columns(
            Exclusion.id,
            Exclusion.created_at,
            Exclusion.from_on,
            Organisation.display_name,
            Person.name.label("who"),
        )
        .order_by(Exclusion.created_at)
        .limit(100)
    )
    return db.session.execute(rows).all()


def waiting_exclusion(membership: Membership, *, actor: Actor) -> Exclusion | None:
    """Return the exclusion of a member that waits for a decision, if this person sees it."""
    if not actor.works_on(StaffRole.MEMBERSHIP):
        return None
    rows = Exclusion.visible_to(actor).where(
        Exclusion.membership_id == membership.id, Exclusion.state == ExclusionState.PROPOSED
    )
    return db.session.scalar(rows)


def people_to_notify(
    organisation_ids: Sequence[UUID], *conditions: ColumnElement[bool], now: datetime
) -> dict[UUID, list[Person]]:
    """Return who hears of the membership of each organisation, as far as they meet `conditions`."""
    rows = (
        select(Affiliation.organisation_id, Person)
        .join(Person, Person.id == Affiliation.person_id)
        .where(
            Affiliation.organisation_id.in_(organisation_ids),
            Affiliation.role.in_(NOTIFIED_ROLES),
            *is_notified(),
            *conditions,
            *in_force(Affiliation, now=now),
        )
        .order_by(Person.id)
    )
    recipients: dict[UUID, list[Person]] = {}
    for id, person in db.session.execute(rows):
        recipients.setdefault(id, []).append(person)
    return recipients


def membership_staff(*, now: datetime) -> Sequence[Person]:
    """Return the staff who look after membership, or the administrators where nobody does."""
    return people_who_work_on(StaffRole.MEMBERSHIP, now=now)
