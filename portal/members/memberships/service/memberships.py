"""Membership: a number, and dated periods in a tier."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select, update
from sqlalchemy.exc import IntegrityError

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.rules import display
from portal.members.audit_actions import MemberAction
from portal.members.memberships.policy import changes_invoices
from portal.members.memberships.queries import terms
from portal.members.memberships.queries.period_prices import next_period_start
from portal.members.organisations.queries.organisations import next_membership
from portal.members.organisations.rules import memberships
from portal.members.organisations.rules.memberships import AFTER_END, OUTSIDE, SAME_TIER, TOO_LATE
from portal.members.organisations.service import seats
from portal.models import (
    PORTAL,
    Actor,
    EndReason,
    FormerSuspension,
    Membership,
    MembershipPeriod,
    MembershipStatus,
    MembershipTier,
    Organisation,
    RenewalLine,
    TierRequest,
    TierRequestState,
    TierRequestTakes,
)
from portal.platform import audit, cluster, counters
from portal.platform.audit import AuditContext
from portal.platform.organisations import require_unmerged
from portal.platform.versions import require_version

NUMBERS = "membership"
MEMBER_ALREADY = Sentence(N_("This organisation is a member already. Renew its membership."))
MEMBER_UNTIL = N_(
    "This organisation is a member until %(day)s. A new membership begins after that."
)
OVER = Sentence(N_("This membership has ended."))
NUMBER_AT_STAKE = Sentence(
    N_("By then it has lost its member number. Choose an earlier day, or enter it on that day.")
)
NOT_LAST = Sentence(
    N_("This period stays. Only the last one is taken back, within a month of being entered.")
)
#: Why staff end a membership by hand; exclusions have a page of their own, and lapses come by date.
BY_HAND = (EndReason.RESIGNED, EndReason.MERGED, EndReason.DISSOLVED)
NEXT_BEGINS = N_("A new membership follows on %(day)s. Choose that day at the latest.")
NOT_SUSPENDED = Sentence(N_("This membership is not suspended."))

Span = tuple[date, date]


def require_membership_staff(*, actor: Actor) -> None:
    """Let only staff who look after membership, or the portal itself, go on."""
    if actor is not PORTAL and not policy.membership_staff(actor):
        raise NotAllowed


def next_number() -> int:
    """Give the next membership number; none is given twice."""
    return counters.take_next_number(NUMBERS)


def start_membership(
    organisation: Organisation,
    tier: MembershipTier,
    *,
    from_on: date,
    to_on: date,
    actor: Actor,
    now: datetime,
) -> Membership:
    """Make an organisation a member. `to_on` is the first day after the period.

    Who lapsed not too long ago comes back with the number they had; after that with a new one.
    """
    require_membership_staff(actor=actor)
    lock_organisation(organisation)
    require_unmerged(organisation.id)
    seats.require_seats_for_people(organisation.id, tier)
    if wrong := memberships.wrong_period((), from_on, to_on=to_on):
        raise Mistake("to_on", wrong)
    earlier = earlier_membership(organisation, from_on)
    if earlier is not None:
        if came_back := reinstated_membership(earlier, from_on, now=now):
            if wrong := memberships.wrong_period(periods_of(came_back), from_on, to_on=to_on):
                raise Mistake("from_on", wrong)
            began = came_back.periods
            action = (
                MemberAction.MEMBERSHIP_REINSTATED if began else MemberAction.MEMBERSHIP_STARTED
            )
            add_period(came_back, tier, (from_on, to_on))
            audit_membership(action, came_back, tier=tier, actor=actor, now=now)
            return came_back
        db.session.flush()  # the old one is over before the new one begins
    row = Membership(
        organisation=organisation, number=next_number(), approved_at=now, created_at=now
    )
    row.periods.append(MembershipPeriod(tier=tier, from_on=from_on, to_on=to_on))
    db.session.add(row)
    audit_membership(MemberAction.MEMBERSHIP_STARTED, row, tier=tier, actor=actor, now=now)
    return row


def lock_organisation(organisation: Organisation) -> None:
    """Lock an organisation until the transaction ends."""
    row = select(Organisation.id).where(Organisation.id == organisation.id)
    db.session.execute(row.with_for_update())


def earlier_membership(organisation: Organisation, from_on: date) -> Membership | None:
    """Return the membership that goes on, if there is one.

    Raises Refused while one that ends still counts on the first day of the new one.
    """
    rows = select(Membership).where(Membership.organisation_id == organisation.id)
    every = db.session.scalars(rows.execution_options(populate_existing=True)).all()
    for row in every:
        if row.ends_on and row.ends_on > from_on and row.periods:
            raise Refused(Sentence(MEMBER_UNTIL, {"day": display.day_before(row.ends_on)}))
    return next((row for row in every if row.ends_on is None), None)


def reinstated_membership(
    membership: Membership, from_on: date, *, now: datetime
) -> Membership | None:
    """Return a lapsed membership that is taken up again; close one that lapsed too long ago.

    So is one whose only period was taken back. Raises Refused for any other: it is renewed.
    """
    periods, grace = periods_of(membership), cluster.grace()
    if not periods:
        return membership
    today = cluster.today(now=now)
    if (
        memberships.status(membership, periods, today=today, grace=grace)
        is not MembershipStatus.LAPSED
    ):
        raise Refused(MEMBER_ALREADY)
    if not has_lost_number(periods, from_on):
        return membership
    if not has_lost_number(periods, today):
        raise Mistake("from_on", NUMBER_AT_STAKE)
    membership.ends_on = max(period.to_on for period in periods) + grace
    membership.end_reason = EndReason.LAPSED
    audit_membership(MemberAction.MEMBERSHIP_ENDED, membership, actor=PORTAL, now=now)
    return None


def has_lost_number(periods: Sequence[memberships.DayRange], day: date) -> bool:
    """Tell whether a membership with these periods has lapsed too long before a day to go on."""
    if any(period.from_on <= day <= period.to_on for period in periods):
        return False  # most do, and need not read the terms
    months = terms.terms().reinstatement_months
    return memberships.comes_back_too_late(periods, day, grace=cluster.grace(), months=months)


def periods_of(membership: Membership) -> Sequence[MembershipPeriod]:
    """Return the periods of a membership as they are now."""
    mine = select(MembershipPeriod).where(MembershipPeriod.membership_id == membership.id)
    return db.session.scalars(mine.order_by(MembershipPeriod.from_on)).all()


def renew_membership(
    membership: Membership,
    tier: MembershipTier,
    *,
    from_on: date,
    to_on: date,
    actor: Actor,
    now: datetime,
) -> MembershipPeriod:
    """Add a period to a membership; one that lapsed counts again by it, if it is not too late."""
    require_membership_staff(actor=actor)
    lock_organisation(membership.organisation)
    lock_membership(membership, now=now)
    periods, grace = periods_of(membership), cluster.grace()
    is_past = any(to_on <= each.from_on <= cluster.today(now=now) for each in periods)
    counts_again = not periods or periods[-1].to_on <= cluster.today(now=now) - grace < to_on
    if not is_past and (counts_again or periods[-1].tier_id != tier.id):
        seats.require_seats_for_people(membership.organisation_id, tier)
    if wrong := memberships.wrong_period(periods, from_on, to_on=to_on):
        raise Mistake("from_on", wrong)
    if membership.ends_on and to_on > membership.ends_on:
        raise Mistake("to_on", AFTER_END)
    if has_lost_number(periods, from_on):
        is_lost = has_lost_number(periods, cluster.today(now=now))
        raise Mistake("from_on", TOO_LATE if is_lost else NUMBER_AT_STAKE)
    back = memberships.comes_back(periods, from_on, grace=grace)
    action = MemberAction.MEMBERSHIP_REINSTATED if back else MemberAction.MEMBERSHIP_RENEWED
    row = add_period(membership, tier, (from_on, to_on))
    audit_membership(action, membership, tier=tier, actor=actor, now=now)
    return row


def add_period(membership: Membership, tier: MembershipTier, span: Span) -> MembershipPeriod:
    """Add a period to a membership."""
    row = MembershipPeriod(membership_id=membership.id, tier=tier, from_on=span[0], to_on=span[1])
    db.session.add(row)
    db.session.flush()
    db.session.expire(membership, ["periods"])
    return row


def take_back_period(
    membership: Membership, period_id: UUID, *, actor: Actor, now: datetime
) -> None:
    """Take back the last period, which was entered by mistake: what came before counts again.

    Where nothing came before, the membership is a mistake too.
    """
    require_membership_staff(actor=actor)
    lock_membership(membership, now=now)
    today = cluster.today(now=now)
    last = memberships.period_to_take_back(periods_of(membership), today=today, now=now)
    if last is None or last.id != period_id:
        raise Refused(NOT_LAST)
    audit_membership(
        MemberAction.PERIOD_TAKEN_BACK, membership, tier=last.tier, actor=actor, now=now
    )
    forget_quotes(last)
    db.session.delete(last)
    db.session.flush()
    db.session.expire(membership, ["periods"])
    if not membership.periods and membership.agreement_on is None:
        remove_if_unused(membership)


def notice_outlasts_periods(membership: Membership) -> bool:
    """Tell whether a member under notice would lapse before its last day, so runs renew it."""
    if not (membership.notice_given_on and membership.ends_on and membership.periods):
        return False
    return membership.ends_on > membership.periods[-1].to_on + cluster.grace()


def forget_quotes(period: MembershipPeriod) -> None:
    """Clear the prices that were named for a period: they do not hold for one in its place."""
    line = update(RenewalLine).filter_by(membership_id=period.membership_id, from_on=period.from_on)
    db.session.execute(line.values(price_ore=None, vat_code=None))
    granted = select(TierRequest).filter_by(
        membership_id=period.membership_id,
        state=TierRequestState.GRANTED,
        takes=TierRequestTakes.NEXT_PERIOD,
    )
    for request in db.session.scalars(granted).all():
        meant = next_period_start(period.membership.periods, asked_at=request.created_at)
        if meant >= period.from_on:
            request.price_ore = None


def remove_if_unused(membership: Membership) -> None:
    """Remove a membership, unless an application, a benefit or anything else belongs to it."""
    with suppress(IntegrityError), db.session.begin_nested():
        db.session.delete(membership)


def end_membership(
    membership: Membership,
    ends_on: date,
    *,
    reason: EndReason,
    actor: Actor,
    now: datetime,
    note: str = "",
    version: int | None = None,
) -> None:
    """End a membership; `ends_on` is the first day without it.

    A notice given before stays with a resignation, and is void with any other reason. An
    organisation that is excluded or dissolved loses the membership that would follow, too.
    """
    require_membership_staff(actor=actor)
    lock_organisation(membership.organisation)  # no next membership is started meanwhile
    lock_membership(membership, now=now)
    if version is not None:  # a colleague may have ended it for another day
        ended = {"ends_on": membership.ends_on, "reason": membership.end_reason}
        require_version(membership, version, theirs=ended if membership.ends_on else {})
    if following := next_membership(membership):
        begins_on = following.periods[0].from_on
        if ends_on > begins_on:
            raise Mistake("ends_on", Sentence(NEXT_BEGINS, {"day": begins_on}))
        if reason in (EndReason.EXCLUDED, EndReason.DISSOLVED):
            at_once = min(ends_on, cluster.today(now=now))
            end_membership(following, at_once, reason=reason, note=note, actor=actor, now=now)
    if not (membership.notice_given_on and reason is EndReason.RESIGNED):
        membership.end_note, membership.notice_given_on = "", None
    membership.ends_on, membership.end_reason = ends_on, reason
    membership.end_note = note or membership.end_note
    shown = "" if reason is EndReason.EXCLUDED else note  # all staff and colleagues read this line
    audit_membership(MemberAction.MEMBERSHIP_ENDED, membership, note=shown, actor=actor, now=now)


def change_tier(
    membership: Membership, tier: MembershipTier, *, from_on: date, actor: Actor, now: datetime
) -> None:
    """Give a membership another tier from a day on: the period of that day is split.

    The first part keeps its tier and ends the day before. Periods that come later follow.
    """
    require_membership_staff(actor=actor)
    lock_organisation(membership.organisation)
    lock_membership(membership, now=now)
    seats.require_seats_for_people(membership.organisation_id, tier)
    periods = periods_of(membership)
    current = next((each for each in periods if each.from_on <= from_on < each.to_on), None)
    if current is None:
        raise Mistake("from_on", OUTSIDE)
    if current.tier_id == tier.id:
        raise Mistake("tier", SAME_TIER)
    former = {str(each.from_on): str(each.tier_id) for each in periods if each.to_on > from_on}
    if current.from_on == from_on:
        current.tier = tier
    else:
        split_period(current, tier, from_on)
    for later in periods:
        if later.from_on > from_on:
            later.tier = tier
    db.session.flush()
    db.session.expire(membership, ["periods"])
    change = {"from_on": str(from_on), "former": former}
    action = MemberAction.TIER_OF_MEMBER_CHANGED
    audit_membership(action, membership, tier=tier, details=change, actor=actor, now=now)


def split_period(period: MembershipPeriod, tier: MembershipTier, from_on: date) -> None:
    """Let a period end where another of its year begins in another tier."""
    to_on, period.to_on = period.to_on, from_on
    db.session.flush()
    db.session.add(
        MembershipPeriod(
            membership_id=period.membership_id,
            tier=tier,
            from_on=from_on,
            to_on=to_on,
            year_from_on=period.year_from_on,
        )
    )


def suspend_membership(
    membership: Membership, from_on: date, *, to_on: date | None, actor: Actor, now: datetime
) -> None:
    """Suspend a membership from a day, perhaps to one; not before an earlier suspension is over."""
    require_membership_staff(actor=actor)
    lock_membership(membership, now=now)
    if wrong := memberships.wrong_suspension(membership, from_on, to_on):
        raise Mistake("to_on" if wrong is memberships.ENDS_TOO_EARLY else "from_on", wrong)
    if membership.suspended_to and membership.suspended_to > cluster.today(now=now):
        raise Mistake("from_on", memberships.SUSPENDED_ALREADY)
    archive_suspension(membership)
    membership.suspended_from, membership.suspended_to = from_on, to_on
    audit_membership(MemberAction.MEMBERSHIP_SUSPENDED, membership, actor=actor, now=now)


def note_agreement(
    membership: Membership, day: date | None, *, actor: Actor, now: datetime
) -> None:
    """Note when a member signed its agreement on paper, or that there is none."""
    require_membership_staff(actor=actor)
    lock_membership(membership, now=now)
    membership.agreement_on = day
    audit_membership(MemberAction.AGREEMENT_NOTED, membership, actor=actor, now=now)


def change_invoices(
    membership: Membership, details: Mapping[str, str], *, version: int, actor: Actor, now: datetime
) -> None:
    """Change where the invoices of a member go, and their reference."""
    if not changes_invoices(actor, membership):
        raise NotAllowed
    lock_membership(membership, now=now)
    require_version(
        membership, version, theirs={name: getattr(membership, name) for name in details}
    )
    write_invoices(membership, details, actor=actor, now=now)


def write_invoices(
    membership: Membership, details: Mapping[str, str], *, actor: Actor, now: datetime
) -> None:
    """Write where invoices go, by the names of the columns."""
    change = {"changed": [name for name in details if details[name] != getattr(membership, name)]}
    for name, value in details.items():
        setattr(membership, name, value)
    audit_membership(
        MemberAction.INVOICES_CHANGED, membership, details=change, actor=actor, now=now
    )


def archive_suspension(membership: Membership) -> None:
    """Archive the suspension that a new one follows, so past statuses stay known."""
    if membership.suspended_from and membership.suspended_to:
        former = FormerSuspension(
            membership_id=membership.id,
            from_on=membership.suspended_from,
            to_on=membership.suspended_to,
        )
        db.session.add(former)


def lift_suspension(membership: Membership, *, actor: Actor, now: datetime) -> None:
    """Let a membership count again from today; of one that has not begun nothing is left."""
    require_membership_staff(actor=actor)
    lock_membership(membership, now=now)
    today, first = cluster.today(now=now), membership.suspended_from
    if first is None or (membership.suspended_to and membership.suspended_to <= today):
        raise Refused(NOT_SUSPENDED)
    if first >= today:
        membership.suspended_from = membership.suspended_to = None
    else:
        membership.suspended_to = today
    audit_membership(MemberAction.SUSPENSION_LIFTED, membership, actor=actor, now=now)


def take_back_suspension(membership: Membership, *, actor: Actor, now: datetime) -> None:
    """Take back a suspension that was entered by mistake: the membership counted on its days."""
    require_membership_staff(actor=actor)
    lock_membership(membership, now=now)
    if not memberships.has_suspension_to_take_back(membership, today=cluster.today(now=now)):
        raise Refused(NOT_SUSPENDED)
    days = {"from_on": str(membership.suspended_from), "to_on": str(membership.suspended_to or "")}
    membership.suspended_from = membership.suspended_to = None
    audit_membership(
        MemberAction.SUSPENSION_TAKEN_BACK, membership, details=days, actor=actor, now=now
    )


def lock_membership(membership: Membership, *, now: datetime) -> None:
    """Lock a membership until the transaction ends; refuse when it is over."""
    row = select(Membership.id).where(Membership.id == membership.id)
    db.session.execute(row.with_for_update())
    db.session.refresh(membership)
    if membership.ends_on is not None and membership.ends_on <= cluster.today(now=now):
        raise Refused(OVER)


def audit_membership(
    action: MemberAction,
    membership: Membership,
    *,
    tier: MembershipTier | None = None,
    details: Mapping[str, object] | None = None,
    note: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """Record an action in the timelines of the membership and of its organisation."""
    db.session.flush()  # a new membership has its organisation only after a flush
    named = audit.in_both("part", Bilingual.of(tier, "name")) if tier else {}
    more = {**named, **(details or {})}
    about = AuditContext(organisation_id=membership.organisation_id, note=note, details=more)
    audit.record(action, membership, actor=actor, now=now, about=about)
