"""What the statutes say of membership, as this cluster keeps it."""

from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    JoiningTerms,
    MembershipTerms,
    MembershipTier,
    ResignationTakes,
    VotesCounted,
)


def terms() -> MembershipTerms:
    """Return the terms of membership: those that are kept, else what holds without any."""
    return db.session.scalar(select(MembershipTerms)) or default_terms()


def tier_requires_two(tier: MembershipTier) -> bool:
    """Tell whether becoming a member of this tier takes two approvals."""
    return tier.two_approve or bool(db.session.scalar(select(JoiningTerms.two_approve)))


def default_terms() -> MembershipTerms:
    """Return the terms that hold until staff change them, unsaved."""
    return MembershipTerms(
        grace_days=60,
        reinstatement_months=12,
        resignation=ResignationTakes.PERIOD_END,
        notice_months=3,
        two_exclude=True,
        votes_counted=VotesCounted.ONE_EACH,
        outside_deputies=False,
    )
