"""The stored settings of the two-person rule."""

from collections.abc import Sequence

from sqlalchemy import exists, or_, select

from portal.extensions import db
from portal.members.memberships.queries import terms
from portal.models import JoiningTerms, MembershipTerms, MembershipTier


def exclusion_takes_two() -> bool:
    """Tell whether two have to exclude a member."""
    return terms.terms().two_exclude


def every_application() -> bool:
    """Tell whether two have to approve whoever would like to become a member."""
    return bool(db.session.scalar(select(JoiningTerms.two_approve)))


def stored_terms() -> tuple[JoiningTerms | None, MembershipTerms]:
    """Return the row of terms to change; there need not be one yet."""
    return db.session.scalar(select(JoiningTerms)), terms.terms()


def tiers() -> Sequence[MembershipTier]:
    """Return the kinds of membership, as lists of them stand."""
    return db.session.scalars(
        select(MembershipTier).order_by(MembershipTier.rank, MembershipTier.code).limit(100)
    ).all()


def requires_two(codes: Sequence[str]) -> bool:
    """Tell whether becoming a member of any of these tiers takes two approvals."""
    always = exists(select(JoiningTerms.id).where(JoiningTerms.two_approve))
    statement = select(MembershipTier.id).where(
        MembershipTier.code.in_(codes), or_(MembershipTier.two_approve, always)
    )
    return bool(codes) and db.session.scalar(statement.limit(1)) is not None
