"""The kinds of membership as staff see them: what a year of each costs."""

from collections.abc import Mapping
from datetime import date
from uuid import UUID

from sqlalchemy import func, or_, select

from portal.extensions import db
from portal.models import TierPrice


def costs(day: date) -> Mapping[UUID, tuple[int, int]]:
    """Return what a year of each kind costs, of those with a price.

    That is the price for the size that pays least, and for the one that pays most.
    """
    rows = select(TierPrice.tier_id, func.min(TierPrice.price_ore), func.max(TierPrice.price_ore))
    on_day = rows.where(
        TierPrice.from_on <= day, or_(TierPrice.to_on.is_(None), TierPrice.to_on > day)
    )
    price_ranges = db.session.execute(on_day.group_by(TierPrice.tier_id))
    return {tier_id: (least, most) for tier_id, least, most in price_ranges}
