"""Prices of kinds of membership, and what is promised to those who would like to join."""

from dataclasses import asdict, dataclass
from datetime import date, datetime

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.policy import membership_staff
from portal.members.memberships.audit_actions import MembershipApplicationAction
from portal.members.memberships.queries import prices
from portal.members.memberships.rules import applications
from portal.models import PORTAL, Actor, JoiningTerms, MembershipTier, PriceBand, TierPrice, VatCode
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.versions import require_version

BEGUN = Sentence(N_("This price has begun, and stays. Add the next instead."))
USED = Sentence(N_("Members have a period for this price already, so it stays."))


@dataclass(frozen=True, kw_only=True)
class PriceTerms:
    """What a year costs whom, and in which days. `to_on` is the first day without."""

    band: PriceBand
    price_ore: int
    vat_code: VatCode
    from_on: date
    to_on: date | None = None


@dataclass(frozen=True, kw_only=True)
class PromiseTerms:
    """What is promised to those who would like to join."""

    promised_days: int = 14
    answer_days: int = 60
    who_en: str = ""
    who_nb: str = ""
    appeal_en: str = ""
    appeal_nb: str = ""


def require_membership_staff(*, actor: Actor) -> None:
    """Let only staff who look after membership, or the portal itself, go on."""
    if actor is not PORTAL and not membership_staff(actor):
        raise NotAllowed


def lock_tier(tier_id: object) -> None:
    """Lock a tier until the transaction ends, to change its prices."""
    db.session.execute(
        select(MembershipTier.id).where(MembershipTier.id == tier_id).with_for_update()
    )


def add_price(tier: MembershipTier, terms: PriceTerms, *, actor: Actor, now: datetime) -> TierPrice:
    """Say what a year costs from a day on. The price that holds then ends the day before."""
    require_membership_staff(actor=actor)
    lock_tier(tier.id)
    others = db.session.scalars(
        select(TierPrice).where(TierPrice.tier_id == tier.id, TierPrice.band == terms.band)
    ).all()
    before = applications.price_to_follow(others, terms.from_on, today=today(now=now))
    rest = [other for other in others if other is not before]
    if wrong := applications.wrong_price(rest, terms.from_on, terms.to_on):
        raise Mistake("to_on" if wrong is applications.NO_LENGTH else "from_on", wrong)
    if before is not None:
        before.to_on = terms.from_on
        audit_tier(MembershipApplicationAction.PRICE_ENDED, before, actor=actor, now=now)
    row = TierPrice(tier=tier, created_at=now, **asdict(terms))
    db.session.add(row)
    audit_tier(MembershipApplicationAction.PRICE_ADDED, row, actor=actor, now=now)
    return row


def end_price(row: TierPrice, to_on: date, *, actor: Actor, now: datetime) -> None:
    """Say until when a price holds; `to_on` is the first day without it."""
    require_membership_staff(actor=actor)
    lock_tier(row.tier_id)
    db.session.refresh(row)
    if wrong := applications.wrong_price(prices.prices_beside(row), row.from_on, to_on):
        raise Mistake("to_on", wrong)
    row.to_on = to_on
    audit_tier(MembershipApplicationAction.PRICE_ENDED, row, actor=actor, now=now)


def take_away_price(row: TierPrice, *, actor: Actor, now: datetime) -> None:
    """Take away a price that is new, and that no period uses.

    The one that ended for it goes on, until the next.
    """
    require_membership_staff(actor=actor)
    lock_tier(row.tier_id)
    db.session.refresh(row)
    if not applications.is_new_price(row, today=today(now=now)):
        raise Refused(BEGUN)
    if prices.is_used(row):
        raise Refused(USED)
    others = prices.prices_beside(row)
    if before := next((other for other in others if other.to_on == row.from_on), None):
        later = (other.from_on for other in others if other.from_on > row.from_on)
        before.to_on = min(later, default=None)
    audit_tier(MembershipApplicationAction.PRICE_TAKEN_AWAY, row, actor=actor, now=now)
    db.session.delete(row)


def audit_tier(
    action: MembershipApplicationAction, row: TierPrice, *, actor: Actor, now: datetime
) -> None:
    """Write in the timeline of a kind of membership what became of a price."""
    about = AuditContext(details={"band": row.band.value, "ore": row.price_ore})
    audit.record(action, row.tier, actor=actor, now=now, about=about)


def save_promise(
    row: JoiningTerms | None, terms: PromiseTerms, *, version: int | None, actor: Actor,
    now: datetime,
) -> JoiningTerms:  # fmt: skip
    """Change what is promised. Applications that were sent keep what they were promised."""
    require_membership_staff(actor=actor)
    if row is None:
        row = JoiningTerms(created_at=now)
        db.session.add(row)
    else:
        require_version(row, version, theirs={name: getattr(row, name) for name in asdict(terms)})
    for name, value in asdict(terms).items():
        setattr(row, name, value)
    audit.record(MembershipApplicationAction.PROMISED, row, actor=actor, now=now)
    return row
