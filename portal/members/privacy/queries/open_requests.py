"""What waits for staff of what people ask about their own data."""

from uuid import UUID

from sqlalchemy import literal, select

from portal.members.desk_query import TaskQuery
from portal.models import Person, PrivacyRequest, PrivacyState
from portal.models.base import is_one_of

OWED = "owed"


def select_open_requests(person_id: UUID) -> TaskQuery:
    """Select the requests of others that have no answer yet, those that are late first."""
    return (
        select(
            literal(OWED).label("kind"),
            PrivacyRequest.id,
            Person.name.label("name"),
            literal("").label("slug"),
            PrivacyRequest.due_at.label("at"),
        )
        .join(Person, Person.id == PrivacyRequest.person_id)
        .where(
            is_one_of(PrivacyRequest.state, (PrivacyState.RECEIVED, PrivacyState.CHECKED)),
            PrivacyRequest.person_id != person_id,
        )
        .order_by(PrivacyRequest.due_at)
    )
