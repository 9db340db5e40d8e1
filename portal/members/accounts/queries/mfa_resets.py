"""Requests to reset lost second factors, for the desks of administrators."""

from uuid import UUID

from sqlalchemy import literal, select

from portal.members.desk_query import TaskQuery
from portal.models import FactorRemoval, Person

LOST = "lost"


def select_tasks(person_id: UUID) -> TaskQuery:
    """Select the requests that wait for an administrator, the oldest first: not one's own."""
    return (
        select(
            literal(LOST).label("kind"),
            FactorRemoval.id,
            Person.name.label("name"),
            literal("").label("slug"),
            FactorRemoval.created_at.label("at"),
        )
        .join(Person, Person.id == FactorRemoval.person_id)
        .where(FactorRemoval.closed_at.is_(None), FactorRemoval.person_id != person_id)
        .order_by(FactorRemoval.created_at)
    )
