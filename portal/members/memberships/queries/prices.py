"""What one may become a member of, what it costs, and what is promised."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import TypeVar
from uuid import UUID

from sqlalchemy import String, exists, or_, select, true, type_coerce
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Benefit,
    JoiningTerms,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    PriceBand,
    TierPrice,
)

T = TypeVar("T", TierPrice, Benefit)


@dataclass(frozen=True, kw_only=True)
class TierOffers:
    """The kinds of membership that one may apply for, with their prices and what they bring."""

    tiers: Sequence[MembershipTier]
    prices: Mapping[UUID, Sequence[TierPrice]]
    benefits: Mapping[UUID, Sequence[Benefit]]


def joining_terms() -> JoiningTerms:
    """Return what is promised to those who would like to join."""
    return db.session.scalar(select(JoiningTerms)) or default_promise()


def default_promise() -> JoiningTerms:
    """Return what is promised until staff change it, unsaved."""
    texts = dict.fromkeys(("who_en", "who_nb", "appeal_en", "appeal_nb"), "")
    return JoiningTerms(promised_days=14, answer_days=60, two_approve=False, **texts)


def terms(*, actor: Actor) -> JoiningTerms | None:
    """Find what staff said that is promised, if they did."""
    return db.session.scalar(select(JoiningTerms))


def offers(*, today: date, benefits: bool = True) -> TierOffers:
    """Return what one may become a member of: two statements, and one for what it brings."""
    offered = MembershipTier.open_to_apply.is_(true())
    tiers = select(MembershipTier).where(offered)
    prices = (
        select(TierPrice)
        .join(TierPrice.tier)
        .where(offered, or_(TierPrice.to_on.is_(None), TierPrice.to_on > today))
    )
    return TierOffers(
        tiers=db.session.scalars(tiers.order_by(MembershipTier.rank, MembershipTier.id)).all(),
        prices=by_tier(db.session.scalars(prices.order_by(TierPrice.from_on))),
        benefits=by_tier(offered_benefits(today)) if benefits else {},
    )


def offered_benefits(today: date) -> Sequence[Benefit]:
    """Return what the offered kinds bring beside seats and votes."""
    rows = (
        select(Benefit)
        .join(Benefit.tier)
        .where(
            MembershipTier.open_to_apply.is_(true()),
            or_(Benefit.withdrawn_on.is_(None), Benefit.withdrawn_on > today),
        )
    )
    return db.session.scalars(rows.order_by(Benefit.rank, Benefit.id)).all()


def by_tier(rows: Iterable[T]) -> Mapping[UUID, Sequence[T]]:
    """Group rows by the kind of membership that they belong to."""
    rows_by_tier: dict[UUID, list[T]] = {}
    for row in rows:
        rows_by_tier.setdefault(row.tier_id, []).append(row)
    return rows_by_tier


def prices_of(tier_id: UUID) -> Sequence[TierPrice]:
    """Return every price of a kind of membership, the latest first."""
    bands = list(PriceBand)
    rows = db.session.scalars(select(TierPrice).where(TierPrice.tier_id == tier_id))
    return sorted(rows, key=lambda row: (-row.from_on.toordinal(), bands.index(row.band)))


def prices_beside(price: TierPrice) -> Sequence[TierPrice]:
    """Return the other prices of a kind of membership for the same size."""
    rows = select(TierPrice).where(
        TierPrice.tier_id == price.tier_id, TierPrice.band == price.band, TierPrice.id != price.id
    )
    return db.session.scalars(rows).all()


def price(id: UUID, *, actor: Actor) -> TierPrice:
    """Find a price."""
    rows = TierPrice.visible_to(actor).where(TierPrice.id == id)
    return require_found(db.session.scalar(rows.options(joinedload(TierPrice.tier))))


def is_used(price: TierPrice) -> bool:
    """Tell whether a period of a member of that size begins while a price holds.

    One that was entered before the price was not agreed to for it.
    """
    rows = (
        select(MembershipPeriod.id)
        .join(Membership, Membership.id == MembershipPeriod.membership_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .where(
            MembershipPeriod.tier_id == price.tier_id,
            MembershipPeriod.from_on >= price.from_on,
            MembershipPeriod.created_at >= price.created_at,
        )
    )
    if price.to_on is not None:
        rows = rows.where(MembershipPeriod.from_on < price.to_on)
    size = type_coerce(Organisation.size, String)
    has_own_price = exists().where(
        TierPrice.tier_id == price.tier_id,
        type_coerce(TierPrice.band, String) == size,
        TierPrice.from_on <= MembershipPeriod.from_on,
        or_(TierPrice.to_on.is_(None), TierPrice.to_on > MembershipPeriod.from_on),
    )
    rows = rows.where(~has_own_price if price.band is PriceBand.ANY else size == price.band.value)
    return db.session.scalar(rows.limit(1)) is not None


def tier_by_code(code: str) -> MembershipTier | None:
    """Find a kind of membership that is offered, by its code."""
    offered = MembershipTier.open_to_apply.is_(true())
    return db.session.scalar(select(MembershipTier).where(MembershipTier.code == code, offered))
