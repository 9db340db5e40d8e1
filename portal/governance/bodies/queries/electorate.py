"""Members in good standing: who of them has a vote in the assembly."""

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, case, exists, func, literal, or_, select

from portal.extensions import db
from portal.models import (
    Membership,
    MembershipPeriod,
    MembershipTerms,
    MembershipTier,
    Organisation,
    VotesCounted,
    was_suspended,
)
from portal.models.members.membership import counts_now, is_latest
from portal.models.members.membership_changes import members_on
from portal.platform import cluster


def is_member(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition for an organisation that is a member in good standing at a moment."""
    members = members_on(*cluster.counting_days(now=now))
    return members.where(Membership.organisation_id == Organisation.id).exists()


def was_member(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition for an organisation whose membership lapsed or ended, and is over."""
    today, grace_since = cluster.counting_days(now=now)
    any_of = exists().where(Membership.organisation_id == Organisation.id)
    goes_on = any_of.where(
        or_(Membership.ends_on.is_(None), Membership.ends_on > today),
        MembershipPeriod.membership_id == Membership.id,
        MembershipPeriod.to_on > grace_since,
    )
    return any_of & ~goes_on


def is_former_member(organisation_id: UUID | None, *, now: datetime) -> bool:
    """Tell whether an organisation's membership is over."""
    former = select(Organisation.id).where(Organisation.id == organisation_id, was_member(now=now))
    return db.session.scalar(former) is not None


def select_voting_members(day: date) -> Select[UUID, int]:
    """Select the members in good standing on a day, with their votes.

    A kind of membership without votes has none, whatever the statutes say of the others.
    """
    counting_rule = select(MembershipTerms.votes_counted).limit(1).scalar_subquery()
    weight = case((counting_rule == VotesCounted.BY_TIER, MembershipTier.votes), else_=literal(1))
    return (
        select(Membership.organisation_id, func.max(weight).label("weight"))
        .join(MembershipPeriod, MembershipPeriod.membership_id == Membership.id)
        .join(MembershipTier, MembershipTier.id == MembershipPeriod.tier_id)
        .where(*counts_now(day, day - cluster.grace()), is_latest(day), ~was_suspended(day))
        .where(MembershipTier.votes > 0)
        .group_by(Membership.organisation_id)
    )
