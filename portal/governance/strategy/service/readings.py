"""Telling how far an action of the strategy is, and taking that back."""

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import NotAllowed
from portal.extensions import db
from portal.governance.strategy import policy
from portal.governance.strategy.audit_actions import StrategyAuditAction
from portal.governance.strategy.queries import strategies as queries
from portal.models import Actor, StrategyAction, StrategyReading
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.double_submits import is_repeat


def may_update(action: StrategyAction, *, actor: Actor) -> bool:
    """Tell whether somebody updates an action, in its latest version too: they share figures."""
    return policy.updates_action(actor, action) and policy.updates_action(
        actor, queries.latest_copy(action)
    )


def require_updater(action: StrategyAction, *, actor: Actor) -> None:
    """Refuse somebody who may not update an action."""
    if not may_update(action, actor=actor):
        raise NotAllowed


def update_action(
    action: StrategyAction,
    value: int | None,
    *,
    read_on: date,
    note: str = "",
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Write down how far an action was on a day; earlier readings stay."""
    require_updater(action, actor=actor)
    if is_repeat(key, value, read_on, note, now=now):
        return
    reading = StrategyReading(
        action_id=action.history_id, read_on=read_on, value=value, note=note, created_at=now
    )
    db.session.add(reading)
    audit.record(StrategyAuditAction.UPDATED, action, actor=actor, now=now)


def remove_readings(action: StrategyAction, day: date, *, actor: Actor, now: datetime) -> None:
    """Take back what was told of an action for a day."""
    of_day = select(StrategyReading).filter_by(action_id=action.history_id, read_on=day)
    if readings := db.session.scalars(of_day.with_for_update()).all():
        for reading in readings:
            db.session.delete(reading)
        about = AuditContext(details={"day": day.isoformat()})
        audit.record(StrategyAuditAction.UPDATE_REMOVED, action, actor=actor, now=now, about=about)
