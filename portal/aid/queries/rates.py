"""Which exchange rates were entered by hand, and by whom."""

from sqlalchemy import select

from portal.aid.audit_actions import AidAction
from portal.extensions import db
from portal.models import AuditEvent, Cluster
from portal.platform import audit
from portal.platform.paging import PageOfRows


def entered_rates(mark: str | None) -> PageOfRows:
    """Return a page of the rates that were entered, also those corrected since, newest first."""
    cluster_id = db.session.scalars(select(Cluster.id)).one()
    is_rate = AuditEvent.action == AidAction.RATE_ENTERED.value
    return audit.timeline_of(Cluster, cluster_id, mark, internal=True, most=10, only=is_rate)
