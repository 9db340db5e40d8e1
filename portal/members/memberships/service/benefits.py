"""Benefits: what a tier promises, and the ledger of what members used of it."""

from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import or_, select
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.members.accounts import policy as accounts_policy
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.audit_actions import MembershipAction
from portal.members.memberships.queries import benefits
from portal.members.memberships.rules import periods
from portal.members.memberships.service.memberships import lock_membership
from portal.models import (
    Actor,
    Benefit,
    BenefitUse,
    BenefitYear,
    EndReason,
    Membership,
    MembershipTier,
)
from portal.platform import audit, cluster
from portal.platform.audit import AuditContext
from portal.platform.signals import GivenHelp
from portal.platform.versions import require_version

TAKEN = Sentence(N_("This kind of membership has a benefit with this key already."))
NOT_PROMISED = Sentence(N_("The kind of membership of that day does not bring this benefit."))
NO_MEMBER = Sentence(N_("The organisation was no member on that day, or was suspended."))
NOT_YET = Sentence(N_("This day has not come yet."))
TAKEN_BACK = Sentence(N_("This line was taken back already."))
NO_USE = Sentence(N_("This line takes another back. Note the use again instead."))
USED_UP = Sentence(N_("It is used up. If you give more all the same, say that it is goodwill."))
TOO_MUCH = N_(
    "Only %(left)s of it is left. If you give more all the same, say that it is goodwill."
)


@dataclass(frozen=True, kw_only=True)
class BenefitTerms:
    """What a benefit is: its words, how much of it, for which year."""

    label_en: str
    label_nb: str
    quantity: int
    unit_en: str = ""
    unit_nb: str = ""
    year: BenefitYear = BenefitYear.CALENDAR
    rank: int = 1


@dataclass(frozen=True, kw_only=True)
class UseDetails:
    """That so much of a benefit was used on a day."""

    used_on: date
    quantity: int
    reference: str = ""
    goodwill: bool = False


def require_membership_staff(*, actor: Actor) -> None:
    """Let only staff who look after membership go on."""
    if not accounts_policy.membership_staff(actor):
        raise NotAllowed


def add_benefit(
    tier: MembershipTier, key: str, promise: BenefitTerms, *, actor: Actor, now: datetime
) -> Benefit:
    """Let a tier promise something."""
    require_membership_staff(actor=actor)
    same_key = select(Benefit.id).where(Benefit.tier_id == tier.id, Benefit.key == key)
    if db.session.scalar(same_key):
        raise Mistake("key", TAKEN)
    row = Benefit(tier_id=tier.id, key=key, created_at=now, **asdict(promise))
    db.session.add(row)
    about = AuditContext(details=audit.in_both("title", Bilingual.of(promise, "label")))
    audit.record(MembershipAction.BENEFIT_ADDED, row, actor=actor, now=now, about=about)
    return row


def change_benefit(
    benefit: Benefit,
    promise: BenefitTerms,
    *,
    withdrawn: bool,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what a benefit is, withdraw it, or promise it again. Its key stays."""
    require_membership_staff(actor=actor)
    was_withdrawn = benefit.withdrawn_on is not None
    if version is not None:
        theirs = {name: getattr(benefit, name) for name in asdict(promise)}
        require_version(benefit, version, theirs=theirs | {"withdrawn": was_withdrawn})
    for name, value in asdict(promise).items():
        setattr(benefit, name, value)
    if withdrawn != was_withdrawn:
        benefit.withdrawn_on = cluster.today(now=now) if withdrawn else None
    about = AuditContext(details=audit.in_both("title", Bilingual.of(promise, "label")))
    audit.record(MembershipAction.BENEFIT_CHANGED, benefit, actor=actor, now=now, about=about)


def use_benefit(
    membership: Membership,
    benefit: Benefit,
    use: UseDetails,
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> BenefitUse:
    """Note that a member used some of a benefit, once for each key.

    The membership is locked first: of two who note the last one at once, the second is refused.
    What is given as goodwill is noted and not counted.
    """
    if not memberships_policy.records_use(actor, membership):
        raise NotAllowed
    lock_membership(membership, now=now)
    if key and (existing := db.session.get(BenefitUse, key)):
        return existing
    then = benefits.promised_benefit(membership.organisation_id, benefit.key, day=use.used_on)
    if then and then[0] is membership:  # its kind of that day may have been another
        benefit = then[1]
    require_right_to_benefit(membership, benefit, use, now=now)
    remaining = periods.quantity_left(
        benefit.quantity, benefits.used_quantity(membership, benefit, day=use.used_on)
    )
    if use.quantity > remaining and not use.goodwill:
        raise Mistake("quantity", Sentence(TOO_MUCH, {"left": remaining}) if remaining else USED_UP)
    return write_use(membership, benefit, use, key=key, actor=actor, now=now)


def write_use(
    membership: Membership,
    benefit: Benefit,
    use: UseDetails,
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> BenefitUse:
    """Add a line to the ledger of a membership."""
    row = BenefitUse(
        id=key or uuid7(),
        membership_id=membership.id,
        benefit_id=benefit.id,
        recorded_by_id=actor.id,
        recorded_at=now,
        **asdict(use),
    )
    db.session.add(row)
    action = MembershipAction.BENEFIT_USED
    audit_use(action, membership, benefit, quantity=use.quantity, actor=actor, now=now)
    return row


def record_help(support: GivenHelp, *, actor: Actor, now: datetime) -> None:
    """Record help as a use of a benefit, as far as the membership of that day has it.

    What goes beyond the promise is no benefit, and stands in no ledger.
    """
    is_reversed = reverse_help(support, actor=actor, now=now)
    if support.corrects and not is_reversed and merged_since(support, now=now):
        return  # it stays in the ledger that the merge closed
    if support.corrects and not is_reversed and was_taken_back_by_hand(support):
        return
    promised = benefits.promised_benefit(
        support.organisation_id, support.benefit_key, day=support.given_on
    )
    if promised is None:
        return
    membership, benefit = promised
    if membership.ends_on and membership.ends_on <= cluster.today(now=now):
        return  # nothing is written in the ledger of one that is over
    lock_membership(membership, now=now)
    used = benefits.used_quantity(membership, benefit, day=support.given_on)
    quantity = min(support.quantity, periods.quantity_left(benefit.quantity, used))
    if quantity:
        what = support.what.nb if membership.organisation.language == "nb" else support.what.en
        use = UseDetails(
            used_on=support.given_on,
            quantity=quantity,
            reference=what or support.what.en or support.what.nb,
        )
        write_use(membership, benefit, use, actor=actor, now=now)


def was_taken_back_by_hand(support: GivenHelp) -> bool:
    """Tell whether staff reversed a line of this help: a correction does not charge it again."""
    own = select(Membership.id).where(Membership.organisation_id == support.organisation_id)
    lines = select(BenefitUse.id).where(BenefitUse.membership_id.in_(own))
    with_help = BenefitUse.recorded_at.in_(support.noted_at)
    by_hand = lines.where(~with_help, BenefitUse.corrects_id.in_(lines.where(with_help)))
    return db.session.scalar(by_hand.limit(1)) is not None


def merged_since(support: GivenHelp, *, now: datetime) -> bool:
    """Tell whether a merge has ended a membership of the organisation since it got the help."""
    ended = select(Membership.id).where(
        Membership.organisation_id == support.organisation_id,
        Membership.end_reason == EndReason.MERGED,
        Membership.ends_on > support.given_on,
        Membership.ends_on <= cluster.today(now=now),
    )
    return db.session.scalar(ended.limit(1)) is not None


def reverse_help(support: GivenHelp, *, actor: Actor, now: datetime) -> bool:
    """Reverse the ledger line of help that is being corrected, and tell whether there was one.

    The new day may bring no such benefit, so this asks only for memberships that are not over.
    """
    if support.corrects is None:
        return False
    day, is_reversed = cluster.today(now=now), False
    live = select(Membership).where(
        Membership.organisation_id == support.organisation_id,
        or_(Membership.ends_on.is_(None), Membership.ends_on > day),
    )
    for membership in db.session.scalars(live).all():
        lock_membership(membership, now=now)
        own = BenefitUse.membership_id == membership.id
        reversed_ids = select(BenefitUse.corrects_id).where(
            own, BenefitUse.corrects_id.is_not(None)
        )
        lines = select(BenefitUse).where(
            own,
            BenefitUse.recorded_at == support.corrects,
            BenefitUse.corrects_id.is_(None),
            BenefitUse.id.not_in(reversed_ids),
        )
        for use in db.session.scalars(lines).all():
            write_reversal(use, actor=actor, now=now)
            is_reversed = True
    return is_reversed


def require_right_to_benefit(
    membership: Membership, benefit: Benefit, use: UseDetails, *, now: datetime
) -> None:
    """Refuse a day on which the member had no right to this benefit."""
    if use.used_on > cluster.today(now=now):
        raise Mistake("used_on", NOT_YET)
    if not benefits.counted_on(membership, use.used_on):
        raise Mistake("used_on", NO_MEMBER)
    period = periods.period_on(membership.periods, use.used_on)
    was_withdrawn = benefit.withdrawn_on is not None and benefit.withdrawn_on <= use.used_on
    if period is None or period.tier_id != benefit.tier_id or was_withdrawn:
        raise Mistake("benefit", NOT_PROMISED)


def reverse_use(use: BenefitUse, *, actor: Actor, now: datetime) -> BenefitUse:
    """Correct a ledger line by a reversing one, until the membership is over."""
    membership = use.membership
    if not memberships_policy.records_use(actor, membership):
        raise NotAllowed
    lock_membership(membership, now=now)
    if use.corrects_id is not None:
        raise Refused(NO_USE)
    if db.session.scalar(select(BenefitUse.id).where(BenefitUse.corrects_id == use.id)):
        raise Refused(TAKEN_BACK)
    return write_reversal(use, actor=actor, now=now)


def write_reversal(use: BenefitUse, *, actor: Actor, now: datetime) -> BenefitUse:
    """Add the line that takes another back."""
    back = BenefitUse(
        membership_id=use.membership_id,
        benefit_id=use.benefit_id,
        used_on=use.used_on,
        quantity=-use.quantity,
        goodwill=use.goodwill,
        corrects_id=use.id,
        recorded_by_id=actor.id,
        recorded_at=now,
    )
    db.session.add(back)
    action = MembershipAction.BENEFIT_TAKEN_BACK
    audit_use(action, use.membership, use.benefit, quantity=use.quantity, actor=actor, now=now)
    return back


def audit_use(
    action: MembershipAction,
    membership: Membership,
    benefit: Benefit,
    *,
    quantity: int,
    actor: Actor,
    now: datetime,
) -> None:
    """Write what was used in the timelines of the membership and of its organisation."""
    used = Bilingual(f"{benefit.label_en} × {quantity}", f"{benefit.label_nb} × {quantity}")
    about = AuditContext(
        organisation_id=membership.organisation_id, details=audit.in_both("part", used)
    )
    audit.record(action, membership, actor=actor, now=now, about=about)
