"""How applications reach the stages of a call, and how they stand in them."""

from datetime import datetime
from uuid import UUID

from portal.core.errors import CHANGED, Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Application, CallStage, ConflictState, Person, StageResult
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.versions import short_hash
from portal.programmes import policy
from portal.programmes.audit_actions import ReviewAction
from portal.programmes.queries import stages as queries
from portal.programmes.queries.reviews import conflict_between
from portal.programmes.rules import scores
from portal.programmes.service.permissions import require_permission

NO_STAGE = Sentence(N_("This application is in no stage."))
UNEXPLAINED = Sentence(N_("Write why, so that the decision can be explained."))


def enter_stage(application: Application, stage: CallStage) -> None:
    """Put an application into a stage. The caller writes the audit."""
    application.stage, application.stage_id = stage, stage.id  # both are read before a flush
    if queries.result(application.id, stage.id) is None:
        db.session.add(StageResult(application_id=application.id, stage_id=stage.id))


def update_result(application_id: UUID, stage_id: UUID) -> None:
    """Recompute an application's result in a stage after a review changed."""
    result = queries.result(application_id, stage_id)
    if result is None:
        return
    db.session.flush()
    handed_in = queries.counted_scores(application_id, stage_id)
    standing = scores.summarise_scores(handed_in)
    result.mean, result.reviews, result.spread = standing.mean, standing.reviews, standing.spread
    if handed_in and not standing.reviews and not has_scores(stage_id):
        result.reviews = len(handed_in)
    result.score = standing.mean if result.agreed is None else result.agreed


def has_scores(stage_id: UUID) -> bool:
    """Tell whether a stage weighs anything; if not, its reviews are words alone."""
    return any(each.weight for each in db.session.get_one(CallStage, stage_id).criteria)


def why_no_score(application: Application) -> Sentence | None:
    """Say that an application is in no stage that could score it, if so."""
    return None if application.stage_id else NO_STAGE


def fingerprint(application: Application) -> str:
    """Return a short hash of what a panel agreed on, to detect changes since a page was read."""
    result = queries.agreed_result(application)
    return short_hash(application.stage_id, result and (result.agreed, result.agreed_reason))


def agree_on_score(
    application: Application,
    score: int | None,
    reason: str,
    *,
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Let the score count that a panel agreed on; without one, the mean of the reviews does."""
    require_permission(policy.assesses_application(actor, application))
    stage_id = application.stage_id
    result = queries.result(application.id, stage_id) if stage_id else None
    if stage_id is None or result is None:
        raise Refused(NO_STAGE)
    is_saved = result.agreed == score and (score is None or result.agreed_reason == reason)
    if seen and seen != fingerprint(application) and not is_saved:
        raise Mistake("seen", CHANGED)
    if score is not None and not reason:
        raise Mistake("reason", UNEXPLAINED)
    result.agreed, result.agreed_reason = score, reason if score is not None else ""
    result.agreed_by_id = actor.id if score is not None else None
    update_result(application.id, stage_id)
    about = AuditContext(internal=True)
    audit.record(ReviewAction.AGREED, application, actor=actor, now=now, about=about)


def drop_barred_score(application: Application, *, actor: Actor, now: datetime) -> None:
    """Take back an agreed score by somebody whose conflict was upheld after the decision."""
    result = queries.result(application.id, application.stage_id) if application.stage_id else None
    if result and result.agreed_by_id:
        kept_id = db.session.get_one(Person, result.agreed_by_id).merged_into_id
        conflict = conflict_between(kept_id or result.agreed_by_id, application.id)
        if conflict and conflict.state is ConflictState.UPHELD:
            agree_on_score(application, None, "", actor=actor, now=now)
