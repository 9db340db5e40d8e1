"""What the statutes say of membership, as this cluster keeps it."""

from datetime import datetime

from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    Body,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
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


def assembly_without_minutes(*, now: datetime) -> str | None:
    """Return the title of a members' meeting that has begun and is still counted by these terms."""
    titles = select(BodyMeeting.title).where(
        BodyMeeting.body_id.in_(select(Body.id).where(Body.kind == BodyKind.ASSEMBLY)),
        BodyMeeting.state.in_((BodyMeetingState.CALLED, BodyMeetingState.HELD)),
        BodyMeeting.starts_at <= now,
    )
    return db.session.scalar(titles.order_by(BodyMeeting.starts_at.desc()).limit(1))
