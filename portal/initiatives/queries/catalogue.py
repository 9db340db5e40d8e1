"""What can be asked for, of whom, and which membership a company has."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from itertools import groupby
from uuid import UUID

from sqlalchemy import func, select
from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import require_found
from portal.core.wording import Sentence
from portal.extensions import db
from portal.initiatives import rules
from portal.models import (
    OPEN_HELP,
    PROMISED_HELP,
    Actor,
    Benefit,
    CatalogueItem,
    HelpRequest,
    Initiative,
    Membership,
    MembershipPeriod,
    Organisation,
)
from portal.models.members.membership import counts_now, is_latest
from portal.platform.language import by_name
from portal.platform.moments import moments

Group = tuple[Initiative | None, Sequence[CatalogueItem]]


def catalogue(*, actor: Actor | None, whose: Initiative | None = None) -> Sequence[CatalogueItem]:
    """Return what a visitor may see of the catalogue, or of one initiative's part of it."""
    query = CatalogueItem.visible_to(actor).outerjoin(CatalogueItem.initiative)
    if whose is not None:
        query = query.where(CatalogueItem.initiative_id == whose.id)
    query = query.options(joinedload(CatalogueItem.initiative), selectinload(CatalogueItem.tiers))
    order = (Initiative.name_en, CatalogueItem.initiative_id, CatalogueItem.id)
    return sorted(db.session.scalars(query.order_by(*order).limit(200)), key=by_giver_and_name)


def by_giver_and_name(item: CatalogueItem) -> tuple[str, str, str]:
    """Return what the catalogue is sorted by; initiatives of one name are kept apart."""
    giver = item.initiative
    return by_name(giver) if giver else "", str(item.initiative_id), by_name(item)


def office_items(*, actor: Actor) -> Sequence[CatalogueItem]:
    """Return what the office offers itself, also what is closed."""
    query = CatalogueItem.visible_to(actor).where(CatalogueItem.initiative_id.is_(None))
    return sorted(db.session.scalars(query.order_by(CatalogueItem.id).limit(200)), key=by_name)


def by_giver(items: Sequence[CatalogueItem]) -> Sequence[Group]:
    """Put together what each initiative offers, and at the end what the office does."""
    groups = [
        (giver, list(group_items))
        for giver, group_items in groupby(items, lambda item: item.initiative)
    ]
    return sorted(groups, key=lambda group: group[0] is None)


def item(id: UUID, *, actor: Actor | None) -> CatalogueItem:
    """Find something of the catalogue with those who offer it. Raises Missing."""
    query = CatalogueItem.visible_to(actor).where(CatalogueItem.id == id)
    whole = (
        joinedload(CatalogueItem.initiative).selectinload(Initiative.team),
        joinedload(CatalogueItem.scheme),
        selectinload(CatalogueItem.tiers),
    )
    return require_found(db.session.scalar(query.options(*whole)))


def own_organisation(id: UUID, *, actor: Actor) -> Organisation:
    """Find an organisation that somebody belongs to. Raises Missing."""
    own = Organisation.id.in_(actor.organisation_ids)
    return require_found(db.session.scalar(select(Organisation).where(Organisation.id == id, own)))


def why_not(item: CatalogueItem, *, actor: Actor, now: datetime) -> Sentence | None:
    """Say why no company of this person can have something now, before they ask for it."""
    tiers = tiers_of(actor.organisation_ids, now=now) if actor.standings else {}
    reasons = [
        rules.missing_right(item, tiers.get(each.organisation_id), company=each.organisation_name)
        for each in actor.standings
    ]
    if reasons and all(reasons):
        return reasons[0]
    is_full = item.yearly and count_promised(item, year=moments(now=now).today.year) >= item.yearly
    return rules.NONE_LEFT if is_full else None


def benefit_of(item: CatalogueItem) -> Benefit | None:
    """Return the benefit of a membership that something counts as, if it does."""
    query = select(Benefit).where(Benefit.key == item.benefit_key, Benefit.withdrawn_on.is_(None))
    return db.session.scalar(query.limit(1)) if item.benefit_key else None


def tier_of(organisation_id: UUID, *, now: datetime) -> UUID | None:
    """Return which kind of membership an organisation has at this moment, if any."""
    return tiers_of([organisation_id], now=now).get(organisation_id)


def tiers_of(organisation_ids: Collection[UUID], *, now: datetime) -> Mapping[UUID, UUID]:
    """Return the same for those of several organisations that are members."""
    at = moments(now=now)
    query = (
        select(Membership.organisation_id, MembershipPeriod.tier_id)
        .join(Membership, Membership.id == MembershipPeriod.membership_id)
        .where(Membership.organisation_id.in_(organisation_ids))
        .where(*counts_now(at.today, at.grace_since), is_latest(at.today))
    )
    return {organisation_id: tier_id for organisation_id, tier_id in db.session.execute(query)}


def count_promised(item: CatalogueItem, *, year: int) -> int:
    """Return how many were promised in a calendar year; what was not delivered of them is free."""
    used = func.coalesce(HelpRequest.delivered, HelpRequest.agreed)
    query = select(func.coalesce(func.sum(used), 0)).where(
        HelpRequest.item_id == item.id,
        HelpRequest.state.in_(PROMISED_HELP),
        HelpRequest.agreed_on >= date(year, 1, 1),
        HelpRequest.agreed_on < date(year + 1, 1, 1),
    )
    return int(db.session.scalar(query) or 0)


def is_asked_for(item: CatalogueItem) -> bool:
    """Tell whether a company waits for something, or got it."""
    query = select(HelpRequest.id).where(
        HelpRequest.item_id == item.id, HelpRequest.state.in_((*OPEN_HELP, *PROMISED_HELP))
    )
    return db.session.scalar(query.limit(1)) is not None


def benefits(*, including: str = "") -> Sequence[Benefit]:
    """Return the benefits that are promised, and the one with the key `including`, each once."""
    is_promised = Benefit.withdrawn_on.is_(None)
    query = select(Benefit).where(is_promised | (Benefit.key == including))
    rows = db.session.scalars(query.order_by(is_promised).limit(500))  # the last of a key stays
    return sorted({row.key: row for row in rows}.values(), key=lambda row: row.key)
