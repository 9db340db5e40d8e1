"""How many people belong to an organisation, and for how many its membership is."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import or_, select

from portal.extensions import db
from portal.models import Affiliation, Membership, MembershipPeriod, MembershipTier
from portal.models.members.membership import is_latest
from portal.platform.cluster import counting_days
from portal.platform.paging import select_count

#: No kind of membership has room for more people than are counted.
MOST = 10_000


@dataclass(frozen=True, kw_only=True)
class Seats:
    """How many people a membership is for, None being no limit, and how many there are."""

    seats: int | None
    people: int
    name_en: str
    name_nb: str


def seats(organisation_id: UUID, *, now: datetime) -> Seats | None:
    """Return the places that an organisation's membership has, and how many people belong.

    None where it is no member: then nobody counts them. A membership that is suspended counts too,
    and one that begins later: its people do not grow in number meanwhile.
    """
    today, grace_since = counting_days(now=now)
    tier = db.session.scalar(
        select(MembershipTier)
        .join(MembershipPeriod, MembershipPeriod.tier_id == MembershipTier.id)
        .join(Membership, Membership.id == MembershipPeriod.membership_id)
        .where(
            Membership.organisation_id == organisation_id,
            or_(Membership.ends_on.is_(None), Membership.ends_on > today),
            MembershipPeriod.to_on > grace_since,
            is_latest(today) | (MembershipPeriod.from_on > today),
        )
        .order_by(MembershipPeriod.from_on)
        .limit(1)
    )
    if tier is None:
        return None
    count = people(organisation_id)
    return Seats(seats=tier.seats, people=count, name_en=tier.name_en, name_nb=tier.name_nb)


def people(organisation_id: UUID) -> int:
    """Return how many people belong to an organisation now."""
    here = select(Affiliation.id).where(
        Affiliation.organisation_id == organisation_id, Affiliation.ends_at.is_(None)
    )
    return db.session.scalar(select_count(here, up_to=MOST)) or 0
