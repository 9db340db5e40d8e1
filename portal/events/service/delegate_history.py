"""One step of a delegate, with all that follows it: places, history, calendars, the audit trail."""

from datetime import datetime

from portal.core.wording import Bilingual
from portal.core.workflow import Step
from portal.events.audit_actions import DelegateAction
from portal.events.service import capacity, place_aid
from portal.events.workflow import DELEGATE
from portal.extensions import db
from portal.models import PORTAL, Actor, Delegate, DelegateHistory
from portal.platform import audit
from portal.platform.audit import AuditContext

#: What staff decide themselves, and do on nobody's behalf.
OF_THE_CLUSTER = (
    DelegateAction.APPROVED, DelegateAction.REJECTED, DelegateAction.OFFERED,
    DelegateAction.CANCELLED,
)  # fmt: skip


def make_step(
    delegate: Delegate,
    move: str,
    *,
    actor: Actor,
    now: datetime,
    reason: str = "",
    by_language: Bilingual | None = None,
    offer_expires_at: datetime | None = None,
) -> Step:
    """Make a move of the workflow. Only an offer that begins has an `offer_expires_at`."""
    ended = delegate.offer_expires_at
    step = DELEGATE.make(move, delegate, actor=actor, now=now)
    delegate.offer_expires_at, delegate.closed_reason = offer_expires_at, reason
    delegate.save_reason(by_language)
    capacity.follow_step(delegate.ticket.quotas, step)
    add_change(
        delegate,
        move,
        before=step.before.value,
        offer_expires_at=offer_expires_at or ended,
        actor=actor,
        now=now,
    )
    place_aid.follow_step(delegate, step, actor=actor, now=now)
    return step


def add_change(
    delegate: Delegate,
    move: str,
    *,
    before: str,
    offer_expires_at: datetime | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Add a change to the history, and let calendars know of a new revision."""
    delegate.updated_at = now
    delegate.sequence += 1
    db.session.flush()
    add_history_row(
        delegate, move, before=before, offer_expires_at=offer_expires_at, actor=actor, now=now
    )


def add_history_row(
    delegate: Delegate,
    move: str,
    *,
    before: str | None,
    offer_expires_at: datetime | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Add a row to the history of a delegate who has an id already."""
    row = DelegateHistory(
        event_id=delegate.event_id,
        delegate_id=delegate.id,
        ticket_id=delegate.ticket_id,
        at=now,
        move=move,
        before=before,
        after=delegate.state.value,
        actor_id=None if actor is PORTAL else actor.id,
        offer_expires_at=offer_expires_at,
    )
    db.session.add(row)


def record_action(
    action: DelegateAction,
    delegate: Delegate,
    *,
    actor: Actor,
    now: datetime,
    step: Step | None = None,
    reason: str = "",
) -> None:
    """Write what was done in the audit trail, also that of the delegate's organisation."""
    organisation_id = delegate.organisation_id
    own = actor is PORTAL or action in OF_THE_CLUSTER or actor.belongs_to(organisation_id)
    about = AuditContext(
        organisation_id=organisation_id,
        on_behalf_of_id=None if own else organisation_id,
        step=step,
        note=reason,
    )
    audit.record(action, delegate, actor=actor, now=now, about=about)
