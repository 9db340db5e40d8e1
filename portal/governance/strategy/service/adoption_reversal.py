"""How a version that was entered as adopted by mistake becomes a draft again."""

from datetime import MAXYEAR, MINYEAR, datetime

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.core.workflow import wrong_state
from portal.extensions import db
from portal.governance.strategy.audit_actions import StrategyAuditAction
from portal.governance.strategy.queries import strategies as queries
from portal.governance.strategy.queries.consultations import notified_responses
from portal.governance.strategy.service import later_letters
from portal.governance.strategy.service.strategies import (
    StrategyTerms,
    copy_aim,
    next_version,
    notify_new_owners,
)
from portal.governance.strategy.workflow import STRATEGY
from portal.models import Actor, Strategy, StrategyState
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock

REVIEWED = Sentence(
    N_("A year of this version was reviewed, so it was the strategy. Begin a new one to change it.")
)
EVERY_YEAR = range(MINYEAR, MAXYEAR + 1)


def take_back_adoption(strategy: Strategy, reason: str, *, actor: Actor, now: datetime) -> None:
    """Let a version that no body adopted be a draft again, and the one before be in force.

    What was shown as adopted stays for staff, word by word. Whoever was told that a thought went
    into it gets a letter.
    """
    lock(strategy)
    if refusal := why_final(strategy):
        raise Refused(refusal)
    snapshot = snapshot_of_mistake(strategy, reason, now=now)
    step = STRATEGY.undo("adopt", strategy, StrategyState.DRAFT.value, actor=actor)
    strategy.resolution = None
    db.session.add(snapshot)
    about = AuditContext(step=step, note=reason)
    audit.record(StrategyAuditAction.MISTAKEN, strategy, actor=actor, now=now, about=about)
    if former := queries.last_replaced():
        again = AuditContext(step=STRATEGY.undo("replace", former, "adopted", actor=actor))
        audit.record(StrategyAuditAction.RESTORED, former, actor=actor, now=now, about=again)
        notify_new_owners(strategy, former, actor=actor, now=now)
    later_letters.write_later(notified_responses(strategy), later_letters.CORRECTED)


def why_final(strategy: Strategy) -> Sentence | None:
    """Say that a version is not the one in force, or was reviewed, if so."""
    if queries.has_review(strategy):
        return REVIEWED
    return None if strategy.state is StrategyState.ADOPTED else wrong_state(strategy)


def snapshot_of_mistake(strategy: Strategy, reason: str, *, now: datetime) -> Strategy:
    """Return what was entered as adopted, with its resolution and why that was a mistake."""
    terms = {name: getattr(strategy, name) for name in StrategyTerms.__dataclass_fields__}
    return Strategy(
        **terms,
        number=next_version(),
        created_at=now,
        state=StrategyState.MISTAKEN,
        resolution=strategy.resolution,
        mistake=reason,
        aims=[copy_aim(aim, EVERY_YEAR) for aim in strategy.aims],
    )
