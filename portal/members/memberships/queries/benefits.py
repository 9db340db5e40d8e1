"""What a tier promises, and what of it a member used."""

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Date,
    ScalarSelect,
    SQLColumnExpression,
    and_,
    case,
    false,
    func,
    literal,
    or_,
    select,
)
from sqlalchemy.orm import aliased, joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.memberships.queries.status_changes import former_suspensions
from portal.members.memberships.rules import periods
from portal.members.organisations.rules import memberships
from portal.models import (
    Actor,
    Benefit,
    BenefitUse,
    BenefitYear,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    Person,
    ResultRow,
)
from portal.models.members.membership import counts_now, is_latest
from portal.platform import cluster
from portal.platform.paging import Order, PageOfRows, page

#: The end of a period that has none.
FOR_GOOD = date.max

SameBenefit = aliased(Benefit)
NextPeriod = aliased(MembershipPeriod)
Reversal = aliased(BenefitUse)
LATEST_FIRST = Order(BenefitUse.recorded_at, BenefitUse.id, descending=True)


def select_used(
    membership_id: SQLColumnExpression[UUID] | UUID,
    *,
    day: date,
    year_from: SQLColumnExpression[date] | date,
    year_to: SQLColumnExpression[date] | date,
) -> ScalarSelect[int]:
    """Select how much of a benefit was used in its year around a day, whichever tier promised it.

    That is the calendar year of the day, or the year of the membership.
    """
    is_calendar = Benefit.year == BenefitYear.CALENDAR
    calendar_from, calendar_to = periods.calendar_year(day)
    return (
        select(func.coalesce(func.sum(BenefitUse.quantity), 0))
        .join(SameBenefit, SameBenefit.id == BenefitUse.benefit_id)
        .where(
            BenefitUse.membership_id == membership_id,
            SameBenefit.key == Benefit.key,
            BenefitUse.goodwill.is_(false()),
            BenefitUse.used_on >= case((is_calendar, calendar_from), else_=year_from),
            BenefitUse.used_on < case((is_calendar, calendar_to), else_=year_to),
        )
        .correlate(Benefit, Membership, MembershipPeriod)
        .scalar_subquery()
    )


def used_by(membership: Membership, *, day: date) -> ScalarSelect[int]:
    """Select how much of a benefit a member used in its year around a day."""
    year_from, year_to = periods.year_around(membership.periods, day)
    return select_used(membership.id, day=day, year_from=year_from, year_to=year_to or FOR_GOOD)


def promised_benefits(membership: Membership, *, today: date) -> Sequence[ResultRow]:
    """Return what the tier of a membership promises on a day, and how much of it was used."""
    current = periods.period_on(membership.periods, today)
    if current is None:
        return ()
    rows = (
        select(
            Benefit.id,
            Benefit.key,
            Benefit.label_en,
            Benefit.label_nb,
            Benefit.quantity,
            Benefit.unit_en,
            Benefit.unit_nb,
            Benefit.year,
            used_by(membership, day=today).label("used"),
        )
        .where(Benefit.tier_id == current.tier_id, is_promised(today))
        .order_by(Benefit.rank, Benefit.label_en)
    )
    return db.session.execute(rows).all()


def is_promised(today: date) -> ColumnElement[bool]:
    """Return what is true of a benefit that was not withdrawn before a day."""
    return or_(Benefit.withdrawn_on.is_(None), Benefit.withdrawn_on > today)


def member_benefits(organisation_id: UUID, *, now: datetime) -> Sequence[ResultRow]:
    """Return the membership of an organisation that counts, with what it brings and its use.

    There is a row for each benefit, or one without. It runs until the end of its last period.
    """
    today, grace_since = cluster.counting_days(now=now)
    year_to = (
        select(func.min(NextPeriod.from_on))
        .where(
            NextPeriod.membership_id == MembershipPeriod.membership_id,
            NextPeriod.year_from_on > MembershipPeriod.year_from_on,
        )
        .correlate(MembershipPeriod)
        .scalar_subquery()
    )
    used = select_used(
        Membership.id,
        day=today,
        year_from=MembershipPeriod.year_from_on,
        year_to=func.coalesce(year_to, literal(FOR_GOOD, Date)),
    )
    last_period = select(func.max(NextPeriod.to_on)).where(
        NextPeriod.membership_id == Membership.id
    )
    runs_to = last_period.correlate(Membership).scalar_subquery()
    rows = (
        select(
            Membership.number,
            func.coalesce(Membership.ends_on, runs_to).label("to_on"),
            MembershipTier.name_en,
            MembershipTier.name_nb,
            Benefit.label_en,
            Benefit.label_nb,
            Benefit.quantity,
            Benefit.unit_en,
            Benefit.unit_nb,
            Benefit.year,
            used.label("used"),
        )
        .join(MembershipPeriod, MembershipPeriod.membership_id == Membership.id)
        .join(MembershipTier, MembershipTier.id == MembershipPeriod.tier_id)
        .outerjoin(Benefit, and_(Benefit.tier_id == MembershipTier.id, is_promised(today)))
        .where(
            Membership.organisation_id == organisation_id,
            *counts_now(today, grace_since),
            is_latest(today),
        )
        .order_by(Benefit.rank, Benefit.label_en)
    )
    return db.session.execute(rows).all()


def promised_benefit(
    organisation_id: UUID, key: str, *, day: date
) -> tuple[Membership, Benefit] | None:
    """Return the membership that an organisation had on a day, with a benefit that it brings."""
    statement = select(Membership).where(
        Membership.organisation_id == organisation_id,
        or_(Membership.ends_on.is_(None), Membership.ends_on > day),
    )
    whole = statement.options(selectinload(Membership.periods), joinedload(Membership.organisation))
    # After a merge there were two on a day: the one that goes on comes first.
    for membership in db.session.scalars(whole.order_by(Membership.ends_on.desc().nulls_first())):
        period = periods.period_on(membership.periods, day)
        if period is None or not counted_on(membership, day):
            continue
        brought = select(Benefit).where(
            Benefit.tier_id == period.tier_id, Benefit.key == key, is_promised(day)
        )
        if benefit := db.session.scalar(brought):
            return membership, benefit
    return None


def counted_on(membership: Membership, day: date) -> bool:
    """Tell whether a membership counted on a day, which may lie in an earlier suspension."""
    former = former_suspensions([membership.id])
    status = memberships.status(
        membership, membership.periods, today=day, grace=cluster.grace(), former=former
    )
    return status in memberships.COUNTS


def used_quantity(membership: Membership, benefit: Benefit, *, day: date) -> int:
    """Return how much of a benefit was used in its year around a day."""
    counted = select(used_by(membership, day=day)).where(Benefit.id == benefit.id)
    return db.session.scalar(counted) or 0


def ledger(membership: Membership, mark: str | None) -> PageOfRows:
    """Return a page of what a member used, the latest first."""
    rows = (
        select(
            BenefitUse.id,
            BenefitUse.recorded_at,
            BenefitUse.used_on,
            BenefitUse.quantity,
            BenefitUse.reference,
            BenefitUse.goodwill,
            BenefitUse.corrects_id,
            Reversal.id.label("reversal_id"),
            Benefit.label_en,
            Benefit.label_nb,
            Person.name.label("who"),
        )
        .join(Benefit, Benefit.id == BenefitUse.benefit_id)
        .outerjoin(Person, Person.id == BenefitUse.recorded_by_id)
        .outerjoin(Reversal, Reversal.corrects_id == BenefitUse.id)
        .where(BenefitUse.membership_id == membership.id)
    )
    return page(rows, LATEST_FIRST, mark)


def benefits(tier: MembershipTier) -> Sequence[Benefit]:
    """Return what a tier promises or promised."""
    rows = select(Benefit).where(Benefit.tier_id == tier.id)
    return db.session.scalars(rows.order_by(Benefit.rank, Benefit.label_en)).all()


def benefit(id: UUID, *, actor: Actor) -> Benefit:
    """Find a benefit."""
    rows = Benefit.visible_to(actor).where(Benefit.id == id)
    return require_found(db.session.scalar(rows.options(joinedload(Benefit.tier))))


def benefit_use(slug: str, id: UUID, *, actor: Actor) -> BenefitUse:
    """Find a line of the ledger of an organisation's membership."""
    rows = (
        BenefitUse.visible_to(actor)
        .join(Membership, Membership.id == BenefitUse.membership_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .where(BenefitUse.id == id, Organisation.slug == slug)
    )
    with_all = rows.options(joinedload(BenefitUse.membership), joinedload(BenefitUse.benefit))
    return require_found(db.session.scalar(with_all))
