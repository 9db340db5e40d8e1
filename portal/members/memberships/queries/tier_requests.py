"""What members ask for: another year or another kind of membership, and what each kind costs."""

from collections.abc import Mapping, Sequence
from datetime import date
from uuid import UUID

from sqlalchemy import Select, String, or_, select, type_coerce
from sqlalchemy.orm import contains_eager, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Membership,
    Organisation,
    PriceBand,
    RenewalLine,
    RenewalRun,
    RenewalVerdict,
    TierPrice,
    TierRequest,
    TierRequestState,
)
from portal.platform.paging import Order, PageOfRows, page

OLDEST = Order(TierRequest.created_at, TierRequest.id)


def request(id: UUID, *, actor: Actor) -> TierRequest:
    """Find what a member asked for."""
    return with_details(TierRequest.visible_to(actor).where(TierRequest.id == id))


def own_request(slug: str, id: UUID, *, actor: Actor) -> TierRequest:
    """Find what an organisation asked for about its membership."""
    rows = (
        TierRequest.visible_to(actor)
        .join(Membership, Membership.id == TierRequest.membership_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
    )
    return with_details(rows.where(TierRequest.id == id, Organisation.slug == slug))


def with_details(rows: Select[TierRequest]) -> TierRequest:
    """Return a request with all that its pages tell of it."""
    with_all = rows.options(
        joinedload(TierRequest.membership).joinedload(Membership.organisation),
        joinedload(TierRequest.tier),
        joinedload(TierRequest.asked_by),
        joinedload(TierRequest.first_approved_by),
    )
    return require_found(db.session.scalar(with_all))


def latest_request(membership: Membership, *, actor: Actor | None = None) -> TierRequest | None:
    """Return what was asked about a membership last; for an `actor`, only if they may see it."""
    visible = TierRequest.visible_to(actor) if actor else select(TierRequest)
    rows = visible.where(TierRequest.membership_id == membership.id)
    newest_first = rows.order_by(TierRequest.created_at.desc(), TierRequest.id.desc())
    return db.session.scalar(newest_first.limit(1).options(joinedload(TierRequest.tier)))


def has_open_request(membership: Membership) -> bool:
    """Tell whether something that was asked about a membership is not decided."""
    statement = select(TierRequest.id).where(
        TierRequest.membership_id == membership.id, TierRequest.state == TierRequestState.ASKED
    )
    return db.session.scalar(statement) is not None


def memberships_that_ask(ids: Sequence[UUID]) -> frozenset[UUID]:
    """Return those of some memberships about which something was asked and is not decided."""
    statement = select(TierRequest.membership_id).where(
        TierRequest.membership_id.in_(ids), TierRequest.state == TierRequestState.ASKED
    )
    return frozenset(db.session.scalars(statement))


def other_kind_is_asked(run: RenewalRun) -> bool:
    """Tell whether a member that a run is yet to renew waits to be given another kind."""
    in_run = select(RenewalLine.id).where(
        RenewalLine.membership_id == TierRequest.membership_id,
        RenewalLine.run_id == run.id,
        RenewalLine.tier_id != TierRequest.tier_id,
        RenewalLine.verdict == RenewalVerdict.RENEW,
        RenewalLine.outcome.is_(None),
    )
    requests = select(TierRequest.id).where(
        TierRequest.state == TierRequestState.ASKED, in_run.exists()
    )
    return db.session.scalar(requests.limit(1)) is not None


def open_requests(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of what waits for this person, the oldest first; who leaves waits for none."""
    rows = (
        TierRequest.visible_to(actor)
        .join(TierRequest.membership)
        .where(
            TierRequest.state == TierRequestState.ASKED,
            Membership.ends_on.is_(None),
            actor.is_outside(Membership.organisation_id),
        )
        .options(
            contains_eager(TierRequest.membership).joinedload(Membership.organisation),
            joinedload(TierRequest.tier),
            joinedload(TierRequest.asked_by),
        )
    )
    return page(rows, OLDEST, mark)


def prices(organisation: Organisation, *, day: date) -> Mapping[UUID, int]:
    """Return what a year of each kind costs an organisation on a day, where there is a price.

    A price for its size goes before one for any size.
    """
    size = organisation.size.value if organisation.size else ""
    rows = select(TierPrice).where(
        type_coerce(TierPrice.band, String).in_((PriceBand.ANY.value, size)),
        TierPrice.from_on <= day,
        or_(TierPrice.to_on.is_(None), TierPrice.to_on > day),
    )
    by_priority = sorted(
        db.session.scalars(rows), key=lambda price: price.band is not PriceBand.ANY
    )
    return {price.tier_id: price.price_ore for price in by_priority}
