"""Memberships in a merge of organisations: one ends, and the other takes over its renewals."""

from collections.abc import Sequence
from datetime import date, datetime
from itertools import pairwise

from sqlalchemy import or_, select

from portal.core import clock
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships.service.immediate_changes import answer_request
from portal.members.memberships.service.memberships import (
    add_period,
    audit_membership,
    end_membership,
    lock_membership,
)
from portal.members.organisations.rules.memberships import status
from portal.models import (
    Actor,
    EndReason,
    Membership,
    MembershipPeriod,
    MembershipStatus,
    Organisation,
)
from portal.platform import cluster
from portal.platform.cluster import today


def unite_memberships(
    survivor: Organisation, duplicate: Organisation, *, actor: Actor, now: datetime
) -> None:
    """End one of two memberships, and renew the other for the periods that come along."""
    if not (found := membership_ending(survivor, duplicate, now=now)):
        return
    ending, day = found
    going_on = other_membership(ending, survivor, duplicate, now=now)
    for membership in sorted((ending, going_on), key=lambda row: row.id):
        lock_membership(membership, now=now)
    for period in periods_to_carry(ending, going_on, day=day):
        carried = add_period(going_on, period.tier, (period.from_on, period.to_on))
        audit_membership(
            MemberAction.MEMBERSHIP_RENEWED, going_on, tier=period.tier, actor=actor, now=now
        )
        answer_request(carried, actor=actor, now=now)
    end_membership(ending, day, reason=EndReason.MERGED, actor=actor, now=now)


def latest_memberships(*both: Organisation, day: date) -> list[Membership]:
    """Return the latest membership that is not over of each organisation that has one."""
    rows = select(Membership).where(
        Membership.organisation_id.in_([each.id for each in both]),
        or_(Membership.ends_on.is_(None), Membership.ends_on > day),
    )
    in_order = rows.order_by(Membership.ends_on.asc().nulls_last())
    latest = {row.organisation_id: row for row in db.session.scalars(in_order)}
    return [latest[each.id] for each in both if each.id in latest]


def second_membership(survivor: Organisation, duplicate: Organisation) -> Membership | None:
    """Return the membership that ends where both have one.

    That is the duplicate's, unless the survivor's has lapsed or ends sooner.
    """
    day = today(now=clock.now())
    both = latest_memberships(duplicate, survivor, day=day)
    return min(both, key=lambda row: lasts_until(row, day)) if len(both) > 1 else None


def membership_ending(
    survivor: Organisation, duplicate: Organisation, *, now: datetime
) -> tuple[Membership, date] | None:
    """Return the second membership with the day on which a merge ends it.

    That is today, unless the other begins later: then it fills the time until then, if it lasts.
    """
    ending, day = second_membership(survivor, duplicate), today(now=now)
    if ending is None:
        return None
    both = latest_memberships(duplicate, survivor, day=day)
    begins = {row: row.periods[0].from_on if row.periods else day for row in both}
    other_on = max(begins.values())
    if other_on <= max(day, begins[ending]) or lasts_until(ending, day) == day:
        return ending, day
    return (ending, other_on) if other_on < lasts_until(ending, day) else None


def lasts_until(membership: Membership, day: date) -> date:
    """Return when a membership ends, as it stands on a day: a lapsed or empty one, on that day."""
    standing = status(membership, membership.periods, today=day, grace=cluster.grace())
    is_void = standing is MembershipStatus.LAPSED or not membership.periods
    return day if is_void else membership.ends_on or date.max


def other_membership(ending: Membership, *both: Organisation, now: datetime) -> Membership:
    """Return the one of two memberships that goes on."""
    return next(row for row in latest_memberships(*both, day=today(now=now)) if row is not ending)


def periods_to_carry(
    ending: Membership, going_on: Membership, *, day: date
) -> Sequence[MembershipPeriod]:
    """Return the periods of a membership that continue another's, in the same tier.

    Another tier, other days or a notice would change what the member pays: staff decide that.
    """
    if ending.ends_on or going_on.ends_on or not going_on.periods:
        return []
    last = going_on.periods[-1]
    later = [each for each in ending.periods if each.to_on > max(day, last.to_on)]
    follow_on = all(
        (after.from_on, after.tier_id) == (before.to_on, before.tier_id)
        for before, after in pairwise([last, *later])
    )
    return later if follow_on else []


def outlasts(ending: Membership, going_on: Membership, *, day: date) -> bool:
    """Tell whether a membership has days to come for which another has no period."""
    covered = max((each.to_on for each in going_on.periods), default=day)
    last = max((each.to_on for each in ending.periods), default=day)
    return min(last, ending.ends_on or last) > max(day, covered)
