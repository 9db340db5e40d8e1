"""A member asks for another year or another kind of membership; staff agree, or say why not."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import MembershipAction
from portal.members.memberships.mails import memberships as memberships_mails
from portal.members.memberships.queries import exclusions, terms as terms_queries, tier_requests
from portal.members.memberships.queries.period_prices import next_period_start
from portal.members.memberships.rules import periods as periods_rules
from portal.members.memberships.service import applications
from portal.members.memberships.service.memberships import (
    change_tier,
    lock_membership,
    lock_organisation,
    periods_of,
    renew_membership,
)
from portal.members.memberships.service.status_changes import note_return
from portal.members.memberships.workflow import TIER_REQUEST
from portal.members.organisations.rules import memberships as memberships_rules
from portal.members.organisations.service import seats
from portal.models import (
    Actor,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Person,
    StaffRole,
    TierRequest,
    TierRequestState,
    TierRequestTakes,
)
from portal.platform import audit, cluster, mail
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.staff import people_who_work_on

ASKED_ALREADY = Sentence(
    N_("You have asked for something already. Take that back first, or wait for the answer.")
)
APPLIED = Sentence(
    N_("You have applied for membership already. Withdraw that first, or wait for the answer.")
)
NOTICE = Sentence(N_("Notice was given: the membership ends. Take the notice back first."))
ANOTHER = Sentence(N_("You have approved this already. Somebody else has to approve it too."))
RENEW_FIRST = Sentence(N_("No period runs today. Renew the membership first, on its page."))
NOT_BEFORE_TODAY = Sentence(N_("Choose today or a later day."))


@dataclass(frozen=True, kw_only=True)
class RequestedTier:
    """What a member would like: which kind, from when, and what it says about it."""

    tier: MembershipTier
    takes: TierRequestTakes
    message: str = ""


def request_tier(
    membership: Membership, request: RequestedTier, *, actor: Actor, now: datetime
) -> TierRequest:
    """Ask for another year or another kind. The price is kept as it is today for that day."""
    if not policy.requests_tier(actor, membership):
        raise NotAllowed
    lock_membership(membership, now=now)
    require_possible(membership, request, now=now)
    day = periods_rules.first_day(
        request.takes,
        periods_of(membership),
        today=cluster.today(now=now),
        grace=cluster.grace(),
    )
    row = TierRequest(
        membership=membership,
        tier=request.tier,
        takes=request.takes,
        message=request.message,
        price_ore=tier_requests.prices(membership.organisation, day=day).get(request.tier.id),
        asked_by_id=actor.id,
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    audit_request(MembershipAction.REQUEST_SENT, row, note=request.message, actor=actor, now=now)
    others = people_who_work_on(StaffRole.MEMBERSHIP, outside=membership.organisation_id, now=now)
    mail.queue(*(memberships_mails.tier_requested(row, who=actor, to=each) for each in others))
    return row


def require_possible(membership: Membership, request: RequestedTier, *, now: datetime) -> None:
    """Refuse what could not be agreed to."""
    if reason := why_no_request(membership):
        raise Refused(reason)
    today, periods = cluster.today(now=now), periods_of(membership)
    if wrong := periods_rules.cannot_request(request.takes, request.tier.id, periods, today=today):
        raise Mistake("tier", wrong)
    if not keeps_tier(request, periods, today=today):
        seats.require_seats_for_people(membership.organisation_id, request.tier)


def keeps_tier(request: RequestedTier, periods: Sequence[MembershipPeriod], *, today: date) -> bool:
    """Tell whether a member that has not lapsed asks for another year of the kind that it has."""
    if request.takes is not TierRequestTakes.NEXT_PERIOD or not periods:
        return False
    lapses_on = memberships_rules.lapses_on(periods, today=today, grace=cluster.grace())
    return periods[-1].tier_id == request.tier.id and today < lapses_on


def why_no_request(membership: Membership) -> Sentence | None:
    """Say why nothing can be asked for: notice is given, or a request or application waits."""
    if membership.ends_on is not None:
        return NOTICE
    if tier_requests.has_open_request(membership):
        return ASKED_ALREADY
    application = applications.open_application(membership.organisation)
    return APPLIED if application and application.submitted_at else None


def grant_request(row: TierRequest, from_on: date | None, *, actor: Actor, now: datetime) -> bool:
    """Agree to what a member asked for; return whether it is done.

    Where two decide about such a kind, the first is kept, and the second, who is somebody else,
    carries it out; a first who may not agree any more is none. `from_on` is the day of a change at
    once; today, if none is given.
    """
    lock_organisation(row.membership.organisation)  # before the membership, as by who renews it
    lock_request(row)
    if waits_for_first(row, now=now):
        step = TIER_REQUEST.make("approve_first", row, actor=actor, now=now)
        row.first_approved_by_id, row.first_approved_at = actor.id, now
        audit_request(MembershipAction.REQUEST_FIRST, row, step, actor=actor, now=now)
        return False
    if is_first_approver(row, actor=actor):
        raise Refused(ANOTHER)
    step = TIER_REQUEST.make("grant", row, actor=actor, now=now)
    row.decided_by_id, row.decided_at = actor.id, now
    try:
        first = apply_request(row, from_on, actor=actor, now=now)
    except Mistake as wrong:
        if wrong.field == "from_on" and row.takes is TierRequestTakes.AT_ONCE:
            raise
        raise Refused(wrong.reason) from wrong  # the page asks for nothing else
    audit_request(MembershipAction.REQUEST_GRANTED, row, step, actor=actor, now=now)
    applications.close_fulfilled(row.membership, actor=actor, now=now)  # a draft, if there is one
    note_return(row.membership, first, now=now)
    announce_grant(row, first, now=now)
    return True


def announce_grant(row: TierRequest, first: date, *, now: datetime) -> None:
    """Tell the people of a member that it has what it asked for, from a day on."""
    people = people_to_notify(row, now=now)
    mail.queue(*(memberships_mails.tier_request_granted(row, first, to=each) for each in people))


def close_fulfilled(
    tier_ids: Mapping[UUID, UUID],
    *,
    actor: Actor,
    now: datetime,
    takes: TierRequestTakes = TierRequestTakes.NEXT_PERIOD,
) -> list[TierRequest]:
    """Grant the requests for the tiers that these memberships just got, at once or next.

    One that is locked is being answered, by somebody who waits for the membership's lock.
    """
    waiting = select(TierRequest).where(
        TierRequest.membership_id.in_(tier_ids),
        TierRequest.state == TierRequestState.ASKED,
        TierRequest.takes == takes,
    )
    requests = db.session.scalars(
        waiting.order_by(TierRequest.id).with_for_update(skip_locked=True)
    )
    fulfilled = [
        row
        for row in requests.all()
        if row.tier_id == tier_ids[row.membership_id] and policy.answers_tier_request(actor, row)
    ]
    for row in fulfilled:
        step = TIER_REQUEST.make("grant", row, actor=actor, now=now)
        row.decided_by_id, row.decided_at = actor.id, now
        audit_request(MembershipAction.REQUEST_GRANTED, row, step, actor=actor, now=now)
    return fulfilled


def waits_for_first(row: TierRequest, *, now: datetime) -> bool:
    """Tell whether two have to approve, and no valid first approval exists."""
    first = row.first_approved_by_id
    return terms_queries.tier_requires_two(row.tier) and not still_counts(
        first, policy.answers_tier_request, row, now=now
    )


def is_first_approver(row: TierRequest, *, actor: Actor) -> bool:
    """Tell whether two have to approve, and this person gave the first approval."""
    return terms_queries.tier_requires_two(row.tier) and row.first_approved_by_id == actor.id


def begins_on(row: TierRequest, periods: Sequence[MembershipPeriod], *, now: datetime) -> date:
    """Return the first day of what was asked for: that period may have begun before the answer."""
    today, grace = cluster.today(now=now), cluster.grace()
    if row.takes is TierRequestTakes.NEXT_PERIOD:
        meant = next_period_start(periods, asked_at=row.created_at)
        if any(period.year_from_on == meant and today < period.to_on for period in periods):
            return meant
    return periods_rules.first_day(row.takes, periods, today=today, grace=grace)


def is_given(row: TierRequest, *, now: datetime) -> bool:
    """Tell whether the year that a request is about goes on in the kind that was asked for."""
    periods = periods_of(row.membership)
    meant = periods_rules.period_covering(periods, begins_on(row, periods, now=now))
    year = [each for each in periods if meant and each.year_from_on == meant.year_from_on]
    return bool(year) and year[-1].tier_id == row.tier_id


def apply_request(row: TierRequest, from_on: date | None, *, actor: Actor, now: datetime) -> date:
    """Change the kind, or renew the membership; return the first day of it."""
    membership, today = row.membership, cluster.today(now=now)
    lock_membership(membership, now=now)
    if membership.ends_on is not None:
        raise Refused(NOTICE)
    periods = periods_of(membership)
    first = begins_on(row, periods, now=now)
    period = periods_rules.period_covering(periods, first)
    if wrong := periods_rules.cannot_change(row.takes, row.tier_id, period):
        raise Refused(wrong if period else RENEW_FIRST)
    if row.takes is TierRequestTakes.AT_ONCE:
        first = from_on or today
        if first < today:
            raise Mistake("from_on", NOT_BEFORE_TODAY)
        change_tier(membership, row.tier, from_on=first, actor=actor, now=now)
    elif any(period.from_on == first for period in periods):
        change_tier(membership, row.tier, from_on=first, actor=actor, now=now)
    else:
        first, after = memberships_rules.next_span(first, row.tier.year)
        renew_membership(membership, row.tier, from_on=first, to_on=after, actor=actor, now=now)
    return first


def decline_request(
    row: TierRequest,
    reason: str,
    *,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Do not agree, and say why."""
    lock_request(row)
    step = TIER_REQUEST.make("decline", row, actor=actor, now=now)
    row.decided_by_id, row.decided_at, row.answer = actor.id, now, reason
    row.save_reason(by_language)
    audit_request(MembershipAction.REQUEST_DECLINED, row, step, note=reason, actor=actor, now=now)
    mail.queue(
        *(
            memberships_mails.tier_request_declined(row, to=each)
            for each in people_to_notify(row, now=now)
        )
    )


def withdraw_request(row: TierRequest, *, actor: Actor, now: datetime) -> None:
    """Take back what was asked for."""
    lock_request(row)
    step = TIER_REQUEST.make("withdraw", row, actor=actor, now=now)
    row.decided_by_id, row.decided_at = actor.id, now
    audit_request(MembershipAction.REQUEST_WITHDRAWN, row, step, actor=actor, now=now)


def lock_request(row: TierRequest) -> None:
    """Lock a request until the transaction ends."""
    db.session.execute(select(TierRequest.id).where(TierRequest.id == row.id).with_for_update())
    db.session.refresh(row)


def people_to_notify(row: TierRequest, *, now: datetime) -> list[Person]:
    """Return who hears of the answer."""
    organisation_id = row.membership.organisation_id
    return exclusions.people_to_notify([organisation_id], now=now).get(organisation_id, [])


def audit_request(
    action: MembershipAction,
    row: TierRequest,
    step: Step | None = None,
    *,
    note: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """Record an action in the timelines of the request and of the organisation."""
    about = AuditContext(
        organisation_id=row.membership.organisation_id,
        step=step,
        note=note,
        internal=action is MembershipAction.REQUEST_FIRST,
        details=audit.in_both("part", Bilingual.of(row.tier, "name")),
    )
    audit.record(action, row, actor=actor, now=now, about=about)
