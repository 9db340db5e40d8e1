"""Exclusions on the desk of staff: those that a second person decides."""

from uuid import UUID

from sqlalchemy import literal, select

from portal.members.desk_query import TaskQuery
from portal.models import Exclusion, ExclusionState, Membership, Organisation

EXCLUDE = "exclude"


def select_to_decide(person_id: UUID) -> TaskQuery:
    """Select the exclusions that somebody else proposed, the oldest first."""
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
            Exclusion.proposed_by_id != person_id,
        )
        .order_by(Exclusion.created_at)
    )
