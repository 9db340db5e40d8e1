"""Exclusions on the desk of staff: those that wait for a decision."""

from uuid import UUID

from sqlalchemy import exists, literal, or_, select

from portal.members.desk_query import TaskQuery
from portal.models import (
    Exclusion,
    ExclusionState,
    Membership,
    MembershipTerms,
    Organisation,
)

EXCLUDE = "exclude"


def select_to_decide(person_id: UUID) -> TaskQuery:
    """Select the exclusions that somebody may decide, the oldest first."""
    one_decides = exists().where(MembershipTerms.two_exclude.is_(False))
    return (
        select(
            literal(EXCLUDE).label("kind"),
            Exclusion.id,
            Organisation.display_name.label("name"),
            literal("").label("slug"),
            Exclusion.created_at.label("at"),
        )
        .join(Membership, Membership.id == Exclusion.membership_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .where(
            Exclusion.state == ExclusionState.PROPOSED,
            or_(Exclusion.proposed_by_id != person_id, one_decides),
        )
        .order_by(Exclusion.created_at)
    )
