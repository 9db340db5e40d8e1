"""Runs of renewals: whom they would renew, their lines, and how far they have come."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import TypeVar
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    ScalarSelect,
    String,
    cast,
    exists,
    extract,
    func,
    literal,
    null,
    or_,
    select,
    type_coerce,
)
from sqlalchemy.orm import InstrumentedAttribute, aliased, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.desk_query import TaskQuery
from portal.models import (
    Actor,
    AnySelect,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    PriceBand,
    RenewalLine,
    RenewalOutcome,
    RenewalRun,
    RenewalVerdict,
    ResultRow,
    TierPrice,
    VatCode,
)
from portal.models.members.membership import not_suspended
from portal.platform import cluster
from portal.platform.paging import Order, PageOfRows, page

T = TypeVar("T")
LaterPeriod = aliased(MembershipPeriod)
BY_NUMBER = Order(RenewalLine.number, RenewalLine.id)
#: What runs out in this time is proposed for the next run, and stands on the desk of staff.
SOON = timedelta(weeks=6)
DUE = "renewals due"
#: A run is finished from when its last batch began, which writes its periods within this time.
LAST_BATCH = timedelta(minutes=1)


def memberships_to_renew(
    run: RenewalRun, *, most: int, today: date, grace: timedelta
) -> Sequence[ResultRow]:
    """Return the next members whose last period ends in the window of a run, by number.

    With them comes what decides whether they are renewed. Who resigned long ago or has lapsed is
    none of them, nor who has the next year already.
    """
    last_day = (
        select(func.max(MembershipPeriod.to_on))
        .where(MembershipPeriod.membership_id == Membership.id)
        .correlate(Membership)
        .scalar_subquery()
    )
    rows = (
        select(
            Membership.id,
            Membership.number,
            Membership.organisation_id,
            Membership.ends_on,
            Membership.suspended_from,
            Membership.suspended_to,
            MembershipPeriod.tier_id,
            MembershipPeriod.to_on,
            MembershipTier.year,
            Organisation.confirmed_at,
        )
        .join(MembershipPeriod, MembershipPeriod.membership_id == Membership.id)
        .join(MembershipTier, MembershipTier.id == MembershipPeriod.tier_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .where(
            MembershipPeriod.to_on == last_day,
            MembershipPeriod.to_on > max(run.last_from, today - grace),
            MembershipPeriod.to_on <= run.last_until + timedelta(days=1),
            MembershipPeriod.year_from_on <= today,
            or_(Membership.ends_on.is_(None), Membership.ends_on > today),
            Membership.number > run.reached,
        )
    )
    if run.tier_id:
        rows = rows.where(MembershipPeriod.tier_id == run.tier_id)
    return db.session.execute(rows.order_by(Membership.number).limit(most)).all()


def select_due(*, now: datetime) -> TaskQuery:
    """Count, for the desk, the last periods that nobody renewed: over, or in the next weeks.

    Members that leave before they would lapse, have lapsed or are suspended are none of them.
    `name` is the first day after the earliest.
    """
    today = cluster.today(now=now)
    seconds_left = extract("epoch", Membership.ends_on) - extract("epoch", MembershipPeriod.to_on)
    renewed = exists().where(
        LaterPeriod.membership_id == MembershipPeriod.membership_id,
        LaterPeriod.to_on > MembershipPeriod.to_on,
    )
    counted = (
        select(
            literal(DUE).label("kind"),
            cast(null(), Membership.id.type).label("id"),
            cast(func.min(MembershipPeriod.to_on), String).label("name"),
            cast(func.count(), String).label("slug"),
            cast(null(), Membership.created_at.type).label("at"),
        )
        .join(Membership, Membership.id == MembershipPeriod.membership_id)
        .where(
            MembershipPeriod.to_on > today - cluster.grace(),
            MembershipPeriod.to_on <= today + SOON + timedelta(days=1),
            MembershipPeriod.year_from_on <= today,
            or_(Membership.ends_on.is_(None), seconds_left > cluster.grace().total_seconds()),
            not_suspended(today),
            ~renewed,
        )
        .subquery()
    )
    return select(counted).where(counted.c.name.is_not(None))


def run(id: UUID, *, actor: Actor) -> RenewalRun:
    """Find a run of renewals."""
    rows = RenewalRun.visible_to(actor).where(RenewalRun.id == id)
    return require_found(
        db.session.scalar(rows.options(joinedload(RenewalRun.tier), joinedload(RenewalRun.made_by)))
    )


def runs(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the runs of renewals, the newest first."""
    order = Order(RenewalRun.created_at, RenewalRun.id, descending=True)
    rows = RenewalRun.visible_to(actor).options(joinedload(RenewalRun.made_by))
    return page(rows, order, mark)


def price_in(
    band: ColumnElement[str], part: InstrumentedAttribute[T], *only: ColumnElement[bool]
) -> ScalarSelect[T]:
    """Return a part of the price of a band on the first day of a line, if there is a price."""
    return (
        select(part)
        .where(
            TierPrice.tier_id == RenewalLine.tier_id,
            type_coerce(TierPrice.band, String) == band,
            TierPrice.from_on <= RenewalLine.from_on,
            or_(TierPrice.to_on.is_(None), TierPrice.to_on > RenewalLine.from_on),
            *only,
        )
        .limit(1)
        .correlate(RenewalLine, Organisation)
        .scalar_subquery()
    )


def price_of_line(
    stored: InstrumentedAttribute[T | None],
    part: InstrumentedAttribute[T],
    *only: ColumnElement[bool],
) -> ColumnElement[T | None]:
    """Return a part of what a line costs: as the member was told, or as it is until then.

    A price for the size of an organisation goes before one for any size.
    """
    own = price_in(type_coerce(Organisation.size, String), part, *only)
    return func.coalesce(stored, own, price_in(literal(PriceBand.ANY.value), part, *only))


def changes_since(run: RenewalRun) -> Sequence[ColumnElement[bool]]:
    """Select whether the period that a line gave is still there, and whether its kind changed."""
    overlaps = exists().where(
        MembershipPeriod.membership_id == RenewalLine.membership_id,
        MembershipPeriod.from_on < RenewalLine.to_on,
        MembershipPeriod.to_on > RenewalLine.from_on,
    )
    has_period = overlaps.where(MembershipPeriod.from_on <= RenewalLine.from_on)
    if run.finished_at:  # one that was entered by hand in its place is not the run's to bill
        has_period = has_period.where(MembershipPeriod.created_at < run.finished_at + LAST_BATCH)
    later = aliased(RenewalLine)  # which gave the period anew, after this one's was taken back
    is_replaced = exists().where(
        later.membership_id == RenewalLine.membership_id,
        later.from_on == RenewalLine.from_on,
        later.outcome == RenewalOutcome.RENEWED,
        later.created_at > RenewalLine.created_at,
    )
    return (
        (has_period & ~is_replaced).label("has_period"),
        overlaps.where(MembershipPeriod.tier_id != RenewalLine.tier_id).label("has_other_kind"),
    )


def select_lines(run: RenewalRun, show: str) -> AnySelect:
    """Select the lines of a run, perhaps those of one verdict or outcome alone."""
    # Nobody was told a price that was entered after the run.
    known = [TierPrice.created_at <= run.finished_at] if run.finished_at else []
    rows = (
        select(
            RenewalLine.id,
            RenewalLine.number,
            RenewalLine.from_on,
            RenewalLine.to_on,
            RenewalLine.verdict,
            RenewalLine.outcome,
            Organisation.display_name,
            Organisation.slug,
            Membership.billing_email,
            Membership.invoice_reference,
            Membership.ends_on,
            *changes_since(run),
            Organisation.number.label("organisation_number"),
            MembershipTier.name_en,
            MembershipTier.name_nb,
            price_of_line(RenewalLine.price_ore, TierPrice.price_ore, *known).label("price_ore"),
            price_of_line(RenewalLine.vat_code, TierPrice.vat_code, *known).label("vat_code"),
        )
        .join(Organisation, Organisation.id == RenewalLine.organisation_id)
        .join(MembershipTier, MembershipTier.id == RenewalLine.tier_id)
        .join(Membership, Membership.id == RenewalLine.membership_id)
        .where(RenewalLine.run_id == run.id)
    )
    if show in {verdict.value for verdict in RenewalVerdict}:
        rows = rows.where(
            RenewalLine.verdict == RenewalVerdict.of(show), RenewalLine.outcome.is_(None)
        )
    elif show in {outcome.value for outcome in RenewalOutcome}:
        rows = rows.where(RenewalLine.outcome == RenewalOutcome.of(show))
    return rows


def renewal_lines(run: RenewalRun, show: str, mark: str | None) -> PageOfRows:
    """Return a page of the lines of a run."""
    return page(select_lines(run, show), BY_NUMBER, mark)


def lines_for_export(run: RenewalRun, show: str) -> Sequence[ResultRow]:
    """Return all lines of a run for a file."""
    return db.session.execute(select_lines(run, show).order_by(RenewalLine.number)).all()


def prices_now(lines: Sequence[RenewalLine]) -> Mapping[UUID, tuple[int | None, VatCode | None]]:
    """Return what each of these lines costs, with the code of its value added tax."""
    rows = (
        select(
            RenewalLine.id,
            price_of_line(RenewalLine.price_ore, TierPrice.price_ore),
            price_of_line(RenewalLine.vat_code, TierPrice.vat_code),
        )
        .join(Organisation, Organisation.id == RenewalLine.organisation_id)
        .where(RenewalLine.id.in_([line.id for line in lines]))
    )
    return {id: (price_ore, vat_code) for id, price_ore, vat_code in db.session.execute(rows)}


def renewal_line(id: UUID, line_id: UUID, *, actor: Actor) -> RenewalLine:
    """Find a line of a run."""
    rows = RenewalLine.visible_to(actor).where(RenewalLine.id == line_id, RenewalLine.run_id == id)
    return require_found(
        db.session.scalar(
            rows.options(joinedload(RenewalLine.run), joinedload(RenewalLine.organisation))
        )
    )
