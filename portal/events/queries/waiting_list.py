"""How many wait before somebody."""

from sqlalchemy import ScalarSelect, select
from sqlalchemy.orm import aliased

from portal.extensions import db
from portal.models import Delegate, DelegateState, ticket_quota
from portal.platform.paging import select_count

#: Nobody counts a waiting list further than this; beyond, many wait.
MOST_COUNTED = 1000


def people_ahead() -> ScalarSelect[int]:
    """Count, for each delegate of a statement, who waits longer for one of the same quotas."""
    earlier, own, others = aliased(Delegate), ticket_quota.alias(), ticket_quota.alias()
    sharing = (
        select(others.c.ticket_id)
        .join(own, own.c.quota_id == others.c.quota_id)
        .where(own.c.ticket_id == Delegate.ticket_id)
        .correlate(Delegate)
    )
    before = (
        select(earlier.id)
        .where(
            Delegate.state == DelegateState.WAITLISTED,
            earlier.event_id == Delegate.event_id,
            earlier.state == DelegateState.WAITLISTED,
            earlier.waiting_number < Delegate.waiting_number,
            earlier.ticket_id.in_(sharing),
        )
        .correlate(Delegate)
    )
    return select_count(before, up_to=MOST_COUNTED + 1).scalar_subquery()


def ahead_of(delegate: Delegate) -> int:
    """Return how many wait before somebody on the waiting list."""
    query = select(people_ahead()).select_from(Delegate).where(Delegate.id == delegate.id).limit(1)
    return db.session.scalar(query) or 0
