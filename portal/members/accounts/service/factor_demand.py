"""Who has to have a second factor, and from when on."""

from datetime import datetime

from portal.core.errors import NotAllowed
from portal.members.accounts import policy
from portal.members.accounts.audit_actions import SecondFactorAction
from portal.models import Actor, Cluster
from portal.platform import audit, cluster
from portal.platform.audit import AuditContext
from portal.platform.versions import require_version


def change_demand(
    row: Cluster,
    *,
    demanded: bool,
    days: int,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Ask staff and administrators of organisations for a second factor from now on, or nobody."""
    if not policy.demands_factors(actor, row):
        raise NotAllowed
    before = {"demanded": row.factors_from is not None, "days": row.factor_days}
    if version is not None and before != {"demanded": demanded, "days": days}:
        require_version(row, version, theirs=before)
    if demanded and row.factors_from is None:
        row.factors_from = now
    if not demanded:
        row.factors_from = None
    row.factor_days = days
    cluster.forget_profile()
    about = AuditContext(details={"demanded": demanded, "days": days})
    audit.record(SecondFactorAction.DEMAND_CHANGED, row, actor=actor, now=now, about=about)
