"""Kinds of membership, and the membership that staff work on."""

from uuid import UUID

from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.organisations.queries.organisations import (
    membership_of,
    next_membership,
    own_organisation,
    running_first,
)
from portal.models import (
    Actor,
    Membership,
    MembershipTier,
    Organisation,
)
from portal.platform.auth.who import request_time
from portal.platform.cluster import today


def tier(id: UUID, *, actor: Actor) -> MembershipTier:
    """Find a kind of membership."""
    return require_found(db.session.get(MembershipTier, id))


def membership(slug: str, *, actor: Actor) -> Membership:
    """Find the membership of an organisation that goes on, or ends on a day to come."""
    still = Membership.ends_on.is_(None) | (Membership.ends_on > today(now=request_time()))
    rows = (
        Membership.visible_to(actor)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .where(Organisation.slug == slug, still)
        .order_by(*running_first())
        .limit(1)
        .options(selectinload(Membership.periods), joinedload(Membership.organisation))
    )
    return require_found(db.session.scalar(rows))


def membership_with_period(slug: str, period_id: UUID, *, actor: Actor) -> Membership:
    """Find the membership that a period belongs to: the one that is shown, or the one after it."""
    shown = membership(slug, actor=actor)
    following = next_membership(shown)
    if following and any(period.id == period_id for period in following.periods):
        return following
    return shown


def last_membership(slug: str, *, actor: Actor) -> Membership:
    """Find the membership of an organisation, also one that is over."""
    return require_found(membership_of(own_organisation(slug, actor=actor).id, actor=actor))
