"""The terms of membership, as staff keep them."""

from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import select

from portal.core.errors import NotAllowed
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.memberships.audit_actions import MembershipAction
from portal.models import Actor, MembershipTerms, ResignationTakes, VotesCounted
from portal.platform import audit, cluster, signals
from portal.platform.versions import require_version


@dataclass(frozen=True, kw_only=True)
class StatuteTerms:
    """What the statutes say of membership."""

    grace_days: int
    reinstatement_months: int
    resignation: ResignationTakes
    notice_months: int
    votes_counted: VotesCounted = VotesCounted.ONE_EACH
    outside_deputies: bool = False


def save_terms(
    terms: StatuteTerms, *, version: int | None = None, actor: Actor, now: datetime
) -> MembershipTerms:
    """Save the terms of membership. They hold at once, for every membership."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    row = db.session.scalar(select(MembershipTerms))
    if row is None:
        row = MembershipTerms(created_at=now)
        db.session.add(row)
    elif version is not None:
        require_version(row, version, theirs={name: getattr(row, name) for name in asdict(terms)})
    if row.outside_deputies and not terms.outside_deputies:
        signals.send(signals.OUTSIDE_DEPUTIES_ENDED, now=now)
    for name, value in asdict(terms).items():
        setattr(row, name, value)
    audit.record(MembershipAction.TERMS_CHANGED, row, actor=actor, now=now)
    cluster.forget_profile()
    return row
