"""The register as it was on a day: members with tier and status, and how many of each tier."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    BindParameter,
    ColumnElement,
    Date,
    ScalarSelect,
    Select,
    bindparam,
    case,
    exists,
    func,
    literal,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import aliased

from portal.extensions import db
from portal.members.memberships.queries.role_register import end_of_day, holder_name
from portal.members.organisations.rules import memberships
from portal.models import (
    AnySelect,
    EndReason,
    FormerHolder,
    FormerSuspension,
    Membership,
    MembershipPeriod,
    MembershipStatus,
    MembershipTier,
    Organisation,
    ResultRow,
    was_suspended,
)
from portal.models.members.membership import counts_now, is_latest
from portal.platform import cluster
from portal.platform.paging import Order, PageOfRows, fetch_for_file, page

#: Up to how many of a kind a page counts, so that it costs the same however many there are. The
#: file of the register counts them all.
COUNTED = 100
COUNTING = tuple(status.value for status in memberships.COUNTS)
#: The period that says how a membership stood, and others that it is compared with.
ShownPeriod, BegunPeriod, FirstPeriod, OtherPeriod = (aliased(MembershipPeriod) for _ in range(4))
BY_NUMBER = Order(Membership.number, Membership.id)


@dataclass(frozen=True, kw_only=True)
class TierCount:
    """How many members a tier had; of more than are counted, that there were more."""

    tier: MembershipTier
    members: int

    @property
    def more(self) -> bool:
        """Whether there were more than are counted."""
        return self.members > COUNTED


def members(day: date, show: str, code: str, *, mark: str | None) -> PageOfRows:
    """Return a page of the register on a day, by number, perhaps of one tier or one status."""
    return page(select_members(day, statuses(show), code), BY_NUMBER, mark)


def members_for_export(day: date, show: str, code: str) -> Sequence[ResultRow]:
    """Return the register on a day for a spreadsheet."""
    rows = select_members(day, statuses(show), code).order_by(Membership.number)
    return fetch_for_file(rows)


def statuses(show: str) -> tuple[str, ...]:
    """Return the statuses that somebody asks for; without a word of ours, those that count."""
    if show == "all":
        return ()
    known = {status.value for status in MembershipStatus}
    return (show,) if show in known else COUNTING


def select_members(day: date, status_values: tuple[str, ...], code: str) -> AnySelect:
    """Select memberships that were there on a day: begun, or approved to begin later."""
    today, grace_since = day_literal(day), day_literal(day - cluster.grace())
    status = status_on(today, grace_since, over_at=end_of_day(day))
    is_cut_short = (Membership.ends_on > ShownPeriod.from_on) & (
        Membership.ends_on < ShownPeriod.to_on
    )
    was_theirs = (FormerHolder.to_on > today) | (FormerHolder.to_on >= Membership.ends_on)
    rows = (
        select(
            Membership.id,
            Membership.number,
            holder_name(Membership.id, was_theirs),
            Organisation.display_name,
            Organisation.slug,
            MembershipTier.name_en,
            MembershipTier.name_nb,
            ShownPeriod.from_on,
            case((is_cut_short, Membership.ends_on), else_=ShownPeriod.to_on).label("to_on"),
            status.label("status"),
        )
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .join(ShownPeriod, ShownPeriod.id == shown_period(today))
        .join(MembershipTier, MembershipTier.id == ShownPeriod.tier_id)
        .where(is_registered(today, over_at=end_of_day(day)))
    )
    if status_values:
        # PostgreSQL takes a row for unlikely whose status is one, and for likely whose is none
        others = [each.value for each in MembershipStatus if each.value not in status_values]
        rows = rows.where(
            status.not_in(others), *index_condition(status_values, today, grace_since)
        )
    return rows.where(MembershipTier.code == code) if code else rows


def day_literal(day: date) -> BindParameter[date]:
    """Return a day as a literal in the statement, not as a parameter.

    PostgreSQL then plans for that day: on an early one it begins with the few periods of then, on a
    late one it scans by number and stops soon.
    """
    return bindparam(None, day, type_=Date, literal_execute=True)


def is_registered(today: ColumnElement[date], *, over_at: datetime) -> ColumnElement[bool]:
    """Return what is true of a membership that had begun or was approved when a day was over."""
    return or_(ShownPeriod.from_on <= today, Membership.approved_at < over_at)


def shown_period(today: ColumnElement[date]) -> ColumnElement[UUID]:
    """Select the period that says how a membership stood: the latest begun, else the first.

    One that lies after the end of the membership never began.
    """
    latest = select(BegunPeriod.id).where(
        BegunPeriod.membership_id == Membership.id,
        BegunPeriod.from_on <= today,
        or_(Membership.ends_on.is_(None), BegunPeriod.from_on < Membership.ends_on),
    )
    earliest = select(FirstPeriod.id).where(FirstPeriod.membership_id == Membership.id)
    return func.coalesce(
        first_for_membership(latest.order_by(BegunPeriod.from_on.desc())),
        first_for_membership(earliest.order_by(FirstPeriod.from_on)),
    )


def first_for_membership(rows: Select[UUID]) -> ScalarSelect[UUID]:
    """Take the first row for each membership."""
    return rows.limit(1).correlate(Membership).scalar_subquery()


def status_on(
    today: ColumnElement[date], grace_since: ColumnElement[date], *, over_at: datetime
) -> ColumnElement[str]:
    """Return how a membership stood on a day: what the rule `memberships.status` said then."""
    goes_on = exists().where(
        OtherPeriod.membership_id == Membership.id,
        OtherPeriod.from_on > today,
        OtherPeriod.created_at < over_at,  # until it was known to come back, it had lapsed
    )
    ended = Membership.ends_on <= today
    suspended = (Membership.suspended_from <= today) & or_(
        Membership.suspended_to.is_(None), Membership.suspended_to > today
    )
    cases: Sequence[tuple[ColumnElement[bool], MembershipStatus]] = (
        (ended & (Membership.end_reason == EndReason.RESIGNED), MembershipStatus.RESIGNED),
        (ended & (Membership.end_reason == EndReason.EXCLUDED), MembershipStatus.EXCLUDED),
        (ended & (Membership.end_reason == EndReason.LAPSED), MembershipStatus.LAPSED),
        (ended, MembershipStatus.ENDED),
        (or_(suspended, was_suspended(today)), MembershipStatus.SUSPENDED),
        (ShownPeriod.from_on > today, MembershipStatus.UPCOMING),
        (ShownPeriod.to_on > today, MembershipStatus.ACTIVE),
        (ShownPeriod.to_on > grace_since, MembershipStatus.GRACE),
        (goes_on, MembershipStatus.UPCOMING),
    )
    whens = ((condition, literal(status.value)) for condition, status in cases)
    return case(*whens, else_=literal(MembershipStatus.LAPSED.value))


def index_condition(
    status_values: tuple[str, ...], today: ColumnElement[date], grace_since: ColumnElement[date]
) -> Sequence[ColumnElement[bool]]:
    """Return a condition that holds for these statuses and can use an index.

    A short list then needs no full scan. There is none for lapsed memberships.
    """
    of_member, has_begun = OtherPeriod.membership_id == Membership.id, OtherPeriod.from_on <= today
    if status_values == COUNTING:
        return (exists().where(of_member, has_begun, OtherPeriod.to_on > grace_since),)
    in_grace = (OtherPeriod.to_on > grace_since, OtherPeriod.to_on <= today)
    conditions = {
        MembershipStatus.ACTIVE: exists().where(of_member, has_begun, OtherPeriod.to_on > today),
        MembershipStatus.GRACE: exists().where(of_member, has_begun, *in_grace),
        MembershipStatus.UPCOMING: exists().where(of_member, OtherPeriod.from_on > today),
        MembershipStatus.SUSPENDED: Membership.id.in_(select_suspended(today)),
        MembershipStatus.RESIGNED: Membership.end_reason == EndReason.RESIGNED,
        MembershipStatus.EXCLUDED: Membership.end_reason == EndReason.EXCLUDED,
        MembershipStatus.ENDED: Membership.ends_on <= today,
    }
    status = MembershipStatus.of(status_values[0])
    return (conditions[status],) if status in conditions else ()


def select_suspended(today: ColumnElement[date]) -> Select[UUID]:
    """Select the memberships that may have been suspended on a day."""
    rests = union_all(
        select(Membership.id.label("id")).where(Membership.suspended_from <= today),
        select(FormerSuspension.membership_id).where(
            FormerSuspension.from_on <= today, FormerSuspension.to_on > today
        ),
    )
    return select(rests.subquery())


def counts(tiers: Sequence[MembershipTier], day: date) -> Sequence[TierCount]:
    """Return how many members each tier had on a day; more than are counted are not told apart."""
    if not tiers:
        return ()
    parts = (select_count(n, tier, day) for n, tier in enumerate(tiers))
    members_by_tier = {n: members for n, members in db.session.execute(union_all(*parts))}
    return [TierCount(tier=tier, members=members_by_tier[n]) for n, tier in enumerate(tiers)]


def select_count(n: int, tier: MembershipTier, day: date) -> Select[int, int]:
    """Select how many members a tier had: as many as are counted, and one more."""
    those = (
        select(Membership.id)
        .where(
            *counts_now(day, day - cluster.grace()),
            is_latest(day),
            ~was_suspended(day),
            MembershipPeriod.tier_id == tier.id,
        )
        .limit(COUNTED + 1)
        .subquery()
    )
    return select(literal(n), func.count()).select_from(those)
