"""Whether those who sent invitations may still invite, for lists of many."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, exists, select

from portal.extensions import db
from portal.models import (
    Affiliation,
    AffiliationRole,
    Invitation,
    InvitationState,
    Person,
    PersonState,
    StaffRole,
)
from portal.platform.auth.roles import in_force, select_staff_ids


def is_from_inviter(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of an invitation whose sender may still let people in.

    A second factor that is overdue is not looked at: the sender can mend that at once.
    """
    of_office = Invitation.invited_by_id.in_(select_staff_ids(StaffRole.MEMBERSHIP, now=now))
    administers = exists().where(
        Affiliation.person_id == Invitation.invited_by_id,
        Affiliation.organisation_id == Invitation.organisation_id,
        Affiliation.role == AffiliationRole.ADMINISTRATOR,
        *in_force(Affiliation, now=now),
    )
    can_act = (Person.state == PersonState.ACTIVE) & Person.verified_at.is_not(None)
    return Invitation.invited_by.has(can_act) & (of_office | administers)


def former_senders(organisation_id: UUID, *, now: datetime) -> Collection[UUID]:
    """Return who sent invitations that wait in an organisation, and may not invite any more."""
    waiting = select(Invitation.invited_by_id).filter_by(
        organisation_id=organisation_id, state=InvitationState.PENDING
    )
    return set(db.session.scalars(waiting.where(~is_from_inviter(now=now))))
