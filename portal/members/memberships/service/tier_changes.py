"""A change of the kind of a membership that was a mistake: staff take it back."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships.mails import memberships as mails
from portal.members.memberships.queries import exclusions, tier_changes
from portal.members.memberships.service.memberships import (
    audit_membership,
    lock_membership,
    lock_organisation,
    periods_of,
    require_membership_staff,
)
from portal.members.organisations.service import seats
from portal.models import Actor, Membership, MembershipPeriod, MembershipTier
from portal.platform import mail

NO_CHANGE = Sentence(
    N_("There is no change to take back. Only the last one is, within a month, and before the next"
       " period is added.")
)  # fmt: skip


def take_back_tier_change(membership: Membership, *, actor: Actor, now: datetime) -> None:
    """Give a membership the kind back that it had, as if it had never been changed."""
    require_membership_staff(actor=actor)
    lock_organisation(membership.organisation)
    lock_membership(membership, now=now)
    periods = periods_of(membership)
    change = tier_changes.change_to_take_back(membership, periods, now=now)
    if change is None:
        raise Refused(NO_CHANGE)
    first, former = date.fromisoformat(change.details["from_on"]), change.details["former"]
    tier = require_found(db.session.get(MembershipTier, UUID(former[min(former)])))
    try:
        seats.require_seats_for_people(membership.organisation_id, tier)
    except Mistake as wrong:
        raise Refused(wrong.reason) from wrong  # the page asks for nothing
    restore_tiers(periods, first, former)
    db.session.flush()
    db.session.expire(membership, ["periods"])
    audit_membership(
        MemberAction.TIER_CHANGE_TAKEN_BACK, membership, tier=tier, actor=actor, now=now
    )
    announce_tier(membership, tier, first, is_back=True, now=now)


def restore_tiers(
    periods: Sequence[MembershipPeriod], first: date, former: Mapping[str, str]
) -> None:
    """Give periods the kinds back that they had, and join the one that was split that day."""
    for period in periods:
        if tier_id := former.get(str(period.from_on)):
            period.tier_id = UUID(tier_id)
        elif period.from_on == first:
            next(each for each in periods if each.to_on == first).to_on = period.to_on
            db.session.delete(period)


def announce_tier(
    membership: Membership,
    tier: MembershipTier,
    first: date,
    *,
    is_back: bool = False,
    now: datetime,
) -> None:
    """Write to the people of a member which kind of membership it has from a day on."""
    id = membership.organisation_id
    people = exclusions.people_to_notify([id], now=now).get(id, [])
    mail.queue(
        *(mails.tier_changed(membership, tier, first, is_back=is_back, to=each) for each in people)
    )
