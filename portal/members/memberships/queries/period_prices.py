"""What a period of a membership costs: what the member was told, whatever changed since."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import ColumnElement, Subquery, case, cast, null, or_, select, union_all

from portal.extensions import db
from portal.members.memberships.rules import periods
from portal.models import (
    AnySelect,
    Membership,
    MembershipApplication,
    MembershipPeriod,
    PriceBand,
    RenewalLine,
    ResultRow,
    TierPrice,
    TierRequest,
    TierRequestState,
    TierRequestTakes,
    VatCode,
)
from portal.platform import cluster

NO_DAY = cast(null(), RenewalLine.from_on.type)
NO_TAKES = cast(null(), TierRequest.takes.type)


@dataclass(frozen=True)
class YearPrice:
    """What a year costs, in hundredths and without value added tax."""

    price_ore: int
    vat_code: VatCode


def price_of(membership: Membership, period: MembershipPeriod, *, today: date) -> YearPrice | None:
    """Return the price that was last named for a period; where none was, that of the list."""
    rows = candidates(membership, period, today=today)
    listed = next((YearPrice(row.price_ore, row.vat_code) for row in rows if row.at is None), None)
    for quote in (row for row in rows if row.at):
        first = first_day(quote, membership.periods)
        meant = next((each for each in membership.periods if each.to_on > first), None)
        vat_code = quote.vat_code or (listed.vat_code if listed else None)  # a request keeps none
        if meant and meant.year_from_on == period.year_from_on and vat_code:
            return YearPrice(quote.price_ore, vat_code)
    return listed


def first_day(quote: ResultRow, every: Sequence[MembershipPeriod]) -> date:
    """Return the day from which a price was meant, at the earliest."""
    if quote.takes is not TierRequestTakes.NEXT_PERIOD:
        return quote.from_on or cluster.today(now=quote.at)
    return next_period_start(every, asked_at=quote.at)


def next_period_start(every: Sequence[MembershipPeriod], *, asked_at: datetime) -> date:
    """Return the first day of the period that was the next one when somebody asked."""
    known = periods.known_at(every, asked_at)
    return periods.changes_on(known, today=cluster.today(now=asked_at), grace=cluster.grace())


def candidates(
    membership: Membership, period: MembershipPeriod, *, today: date
) -> Sequence[ResultRow]:
    """Return, in one statement, the prices that were named and when, and that of the list."""
    listed = listed_price(membership, period, today=today)
    of_list = select(listed.c.price_ore, listed.c.vat_code, NO_DAY, NO_TAKES, null())
    every = union_all(*select_quotes(membership, period), of_list).subquery()
    named = select(every).where(every.c.price_ore.is_not(None))
    # A run goes first: where it answers a request, its letter is the later word.
    return db.session.execute(named.order_by(every.c.from_on.is_(None), every.c.at.desc())).all()


def select_quotes(membership: Membership, period: MembershipPeriod) -> Sequence[AnySelect]:
    """Select what runs, requests that were agreed to and applications named for a period's kind."""
    line, request, application = RenewalLine, TierRequest, MembershipApplication
    renewed = select(
        line.price_ore,
        line.vat_code,
        line.from_on,
        NO_TAKES.label("takes"),
        line.created_at.label("at"),
    ).where(line.membership_id == membership.id, line.tier_id == period.tier_id)
    agreed = select(request.price_ore, null(), NO_DAY, request.takes, request.created_at).where(
        request.membership_id == membership.id,
        request.tier_id == period.tier_id,
        request.state == TierRequestState.GRANTED,
    )
    applied = select(
        application.price_ore, application.vat_code, NO_DAY, NO_TAKES, application.decided_at
    ).where(
        application.organisation_id == membership.organisation_id,  # for its index
        application.membership_id == membership.id,
        application.tier_id == period.tier_id,
    )
    return renewed, agreed, applied


def listed_price(membership: Membership, period: MembershipPeriod, *, today: date) -> Subquery:
    """Select the price of the list on a period's first day; today's, if the list is younger.

    A price for the size of the organisation goes before one for any size.
    """
    size, at_first = membership.organisation.size, holds_on(period.from_on)
    rows = select(TierPrice.price_ore, TierPrice.vat_code).where(
        TierPrice.tier_id == period.tier_id,
        TierPrice.band.in_((PriceBand.of(size.value) if size else PriceBand.ANY, PriceBand.ANY)),
        at_first | holds_on(today),
    )
    in_order = rows.order_by(case((at_first, 0), else_=1), TierPrice.band == PriceBand.ANY)
    return in_order.limit(1).subquery()


def holds_on(day: date) -> ColumnElement[bool]:
    """Return what is true of a price that holds on a day."""
    return (TierPrice.from_on <= day) & or_(TierPrice.to_on.is_(None), TierPrice.to_on > day)
