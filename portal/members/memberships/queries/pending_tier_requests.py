"""What members ask for about their membership, on the desk of staff."""

from uuid import UUID

from sqlalchemy import literal, or_, select

from portal.members.desk_query import TaskQuery
from portal.models import Membership, Organisation, TierRequest, TierRequestState

WISH = "wish"


def select_to_answer(person_id: UUID) -> TaskQuery:
    """Select what members ask for, the oldest first: of those who stay."""
    first = TierRequest.first_approved_by_id
    return (
        select(
            literal(WISH).label("kind"),
            TierRequest.id,
            Organisation.display_name.label("name"),
            literal("").label("slug"),
            TierRequest.created_at.label("at"),
        )
        .join(Membership, Membership.id == TierRequest.membership_id)
        .join(Organisation, Organisation.id == Membership.organisation_id)
        .where(
            TierRequest.state == TierRequestState.ASKED,
            Membership.ends_on.is_(None),
            or_(first.is_(None), first != person_id),
        )
        .order_by(TierRequest.created_at)
    )
