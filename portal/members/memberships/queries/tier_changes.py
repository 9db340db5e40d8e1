"""The last change of the kind of a membership: taken back, or undone by a request."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select

from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships.rules.periods import period_on
from portal.members.organisations.rules.memberships import CORRECTED_WITHIN
from portal.models import AuditEvent, Membership, MembershipPeriod, MembershipTier, TierRequest
from portal.platform import cluster

#: A change, and then its taking back.
ACTIONS = (MemberAction.TIER_OF_MEMBER_CHANGED.value, MemberAction.TIER_CHANGE_TAKEN_BACK.value)


def change_to_take_back(
    membership: Membership, periods: Sequence[MembershipPeriod], *, now: datetime
) -> AuditEvent | None:
    """Return the last change while it may be a mistake: later, others have built on it.

    A period that was added since was agreed to for the new kind: it is taken back first.
    """
    rows = select(AuditEvent).where(
        AuditEvent.subject_type == Membership.__tablename__,
        AuditEvent.subject_id == membership.id,
        AuditEvent.action.in_(ACTIONS),
    )
    last = db.session.scalar(rows.order_by(AuditEvent.seq.desc()).limit(1))
    if last is None or "former" not in last.details or now - last.at >= CORRECTED_WITHIN:
        return None
    first, former = last.details["from_on"], last.details["former"]
    changed = {str(period.from_on) for period in periods if str(period.from_on) >= first}
    entered_anew = any(
        str(each.from_on) in former and each.created_at > last.at for each in periods
    )
    return last if changed <= {first, *former} and not entered_anew else None


def tier_undone_by(request: TierRequest) -> MembershipTier | None:
    """Return the kind that a request would replace, if the member did not have it when asking."""
    periods = request.membership.periods
    if not periods or periods[-1].tier_id == request.tier_id:
        return None
    since = select(AuditEvent.action).where(
        AuditEvent.subject_type == Membership.__tablename__,
        AuditEvent.subject_id == request.membership_id,
        AuditEvent.action.in_(ACTIONS),
        AuditEvent.at > request.created_at,
    )
    actions = tuple(db.session.scalars(since.order_by(AuditEvent.seq)))
    is_unchanged = actions == ACTIONS * (len(actions) // 2)  # each change was taken back
    last, running = periods[-1], period_on(periods, cluster.today(now=request.created_at))
    is_other = running is not None and running.tier_id != last.tier_id
    return last.tier if is_other or not is_unchanged else None
