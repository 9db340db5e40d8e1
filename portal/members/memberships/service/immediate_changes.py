"""What one of the staff does with a membership alone, where the kind does not take two."""

from datetime import date, datetime

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.members.memberships.mails.applications import application_approved
from portal.members.memberships.queries import terms, tier_requests
from portal.members.memberships.service import applications
from portal.members.memberships.service.application_steps import applicant_recipients
from portal.members.memberships.service.memberships import (
    Span,
    change_tier,
    renew_membership,
    start_membership,
)
from portal.members.memberships.service.status_changes import (
    announce_return,
    note_return,
    status_of,
)
from portal.members.memberships.service.tier_changes import announce_tier
from portal.members.memberships.service.tier_requests import (
    announce_grant,
    close_fulfilled,
    is_given,
)
from portal.members.organisations.rules.memberships import covers
from portal.models import (
    Actor,
    Membership,
    MembershipPeriod,
    MembershipStatus,
    MembershipTier,
    Organisation,
    TierRequest,
    TierRequestTakes,
)
from portal.platform import cluster, mail

TWO = Sentence(
    N_("Here two people approve a new member: the organisation applies, and one of you approves it"
       " after the other.")
)  # fmt: skip
TWO_FOR_KIND = Sentence(
    N_("Two people decide about this kind of membership: the member asks for it, and one of you"
       " agrees after the other.")
)  # fmt: skip


def start_at_once(
    organisation: Organisation,
    tier: MembershipTier,
    *,
    from_on: date,
    to_on: date,
    actor: Actor,
    now: datetime,
) -> Membership:
    """Make an organisation a member without an application: not where that takes two."""
    if terms.tier_requires_two(tier):
        raise Mistake("tier", TWO)
    span = {"from_on": from_on, "to_on": to_on}
    membership = start_membership(organisation, tier, **span, actor=actor, now=now)
    is_back = len(membership.periods) > 1
    is_notified = is_back and answer_request(membership.periods[-1], actor=actor, now=now)
    is_notified |= answer_application(membership, (from_on, to_on), actor=actor, now=now)
    if is_back and not is_notified:
        announce_return(membership, from_on, now=now)
    return membership


def answer_application(membership: Membership, span: Span, *, actor: Actor, now: datetime) -> bool:
    """Close the application of a new member, and welcome those who sent it; tell if any did."""
    if row := applications.close_fulfilled(membership, actor=actor, now=now):
        readers, number = applicant_recipients(row), membership.number
        mail.queue(*application_approved(row, number=number, period=span, readers=readers))
        note_return(membership, span[0], now=now)
    return row is not None


def answer_request(period: MembershipPeriod, *, actor: Actor, now: datetime) -> bool:
    """Grant the request that a new period fulfils, and say so to the member; tell if any was."""
    granted = grant_requests(period, actor=actor, now=now)
    for request in granted:
        note_return(period.membership, period.from_on, now=now)
        announce_grant(request, period.from_on, now=now)
    return bool(granted)


def grant_requests(period: MembershipPeriod, *, actor: Actor, now: datetime) -> list[TierRequest]:
    """Grant the requests that a new period fulfils: nobody asks for an earlier or a past one."""
    day, tier_ids = cluster.today(now=now), {period.membership_id: period.tier_id}
    if period is not period.membership.periods[-1] or period.to_on <= day:
        return []
    granted = close_fulfilled(tier_ids, actor=actor, now=now)
    if covers(period, day):
        for late in close_fulfilled(tier_ids, takes=TierRequestTakes.AT_ONCE, actor=actor, now=now):
            late.price_ore = None  # it was that of the period before
            granted.append(late)
    return granted


def renew_at_once(
    membership: Membership,
    tier: MembershipTier,
    *,
    from_on: date,
    to_on: date,
    actor: Actor,
    now: datetime,
) -> MembershipPeriod:
    """Add a period of the same kind, or of another that takes no two."""
    require_one_approver(membership, tier, from_on)
    span = {"from_on": from_on, "to_on": to_on}
    had_lapsed = status_of(membership, now=now) is MembershipStatus.LAPSED
    period = renew_membership(membership, tier, **span, actor=actor, now=now)
    is_notified = answer_request(period, actor=actor, now=now)
    is_notified |= answer_application(membership, (from_on, to_on), actor=actor, now=now)
    if had_lapsed and not is_notified:
        announce_return(membership, from_on, now=now)
    return period


def change_tier_at_once(
    membership: Membership, tier: MembershipTier, *, from_on: date, actor: Actor, now: datetime
) -> None:
    """Give a membership another tier that takes no two, and tell its people."""
    require_one_approver(membership, tier, from_on)
    change_tier(membership, tier, from_on=from_on, actor=actor, now=now)
    request = tier_requests.latest_request(membership)
    if request and is_given(request, now=now):
        close_fulfilled({membership.id: tier.id}, takes=request.takes, actor=actor, now=now)
    announce_tier(membership, tier, from_on, now=now)


def require_one_approver(membership: Membership, tier: MembershipTier, day: date) -> None:
    """Let nobody give a membership alone what two decide about; it keeps what it has."""
    begun = [period for period in membership.periods if period.from_on <= day]
    has = max(begun, key=lambda period: period.from_on).tier_id if begun else None
    if has != tier.id and terms.tier_requires_two(tier):
        raise Mistake("tier", TWO_FOR_KIND)
