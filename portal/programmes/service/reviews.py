"""Reviews: given to somebody, filled in, handed in, taken away and given back."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    CallStage,
    Review,
    Reviewer,
    ReviewerState,
    ReviewScore,
    ReviewState,
    RubricCriterion,
    SubmittedReview,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version
from portal.programmes import policy
from portal.programmes.audit_actions import ReviewAction
from portal.programmes.queries import reviews as queries
from portal.programmes.queries.decisions import lock_drafted_decision
from portal.programmes.rules import reviews as rules
from portal.programmes.rules.assignment import LEFT
from portal.programmes.rules.scores import review_score
from portal.programmes.service.permissions import require_permission
from portal.programmes.service.results import update_result
from portal.programmes.workflow import REVIEW

MORE_TO_SCORE = Sentence(N_("The team has just added something to score. Save again to see it."))
NOT_READY = Sentence(N_("This person does not read in this stage."))
NOTHING_SENT = Sentence(N_("Nothing was sent yet that could be read."))


@dataclass(frozen=True, kw_only=True)
class ScoreInput:
    """What a reviewer gives for one criterion; one without a value does not count."""

    value: int | None = None
    cannot_judge: bool = False
    comment: str = ""


@dataclass(frozen=True, kw_only=True)
class ReviewAnswers:
    """What a reviewer thinks: by criterion, for the team, and for the applicant."""

    scores: Mapping[UUID, ScoreInput] = field(default_factory=dict)
    note: str = ""
    feedback: str = ""


def assign_review(
    application: Application, reviewer: Reviewer, *, actor: Actor, now: datetime
) -> Review:
    """Give an application to a reviewer of the stage that it has reached."""
    require_permission(policy.assesses_application(actor, application))
    if reviewer.state is not ReviewerState.READY or reviewer.stage_id != application.stage_id:
        raise Refused(NOT_READY)
    revision = application.revision
    if revision is None:
        raise Refused(NOTHING_SENT)
    review = queries.review_by(reviewer, application)
    if review is None:
        review = Review(
            application=application,
            stage_id=reviewer.stage_id,
            reviewer=reviewer,
            revision_id=revision.id,
            created_at=now,
        )
        db.session.add(review)
    elif review.state is ReviewState.VOID:
        revive_review(review, way_back(review), actor=actor, now=now)
    review.assigned_by_id = actor.id
    audit_review(ReviewAction.ASSIGNED, review, actor=actor, now=now)
    return review


def fill_in(
    review: Review,
    opinion: ReviewAnswers,
    *,
    finished: bool,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Save a review, and submit it if it is finished."""
    require_permission(policy.writes_review(actor, review))
    lock_criteria(review.stage)
    lock(review)
    if reason := rules.not_editable(review):
        raise Refused(reason)
    require_version(review, version, theirs=saved_answers(review))
    finished = finished or review.state is ReviewState.SUBMITTED
    if finished:
        require_complete(review.stage.criteria, opinion)
    save_scores(review, opinion)
    review.revision = rules.revision_to_read(review)
    bump_version(review)
    review.note, review.feedback = opinion.note, opinion.feedback
    if not finished:
        audit_review(ReviewAction.SAVED, review, actor=actor, now=now)
        return
    submit_review(review, opinion, actor=actor, now=now)


def lock_criteria(stage: CallStage) -> None:
    """Keep what a stage scores from changing, and have it read afresh. Reviewers share the lock."""
    lock(stage, shared=True)
    for criterion in stage.criteria:
        db.session.expire(criterion)
    db.session.expire(stage, ["criteria"])


def require_complete(criteria: Sequence[RubricCriterion], opinion: ReviewAnswers) -> None:
    """Refuse a review that lacks something, or whose form did not ask for it yet."""
    if find_missing([each for each in criteria if each.id not in opinion.scores], opinion):
        raise Mistake("finished", MORE_TO_SCORE)
    for name, reason in find_missing(criteria, opinion).items():
        raise Mistake(name, reason)


def saved_answers(review: Review) -> dict[str, object]:
    """Return what a review says now, by field of the form."""
    answers: dict[str, object] = {"note": review.note, "feedback": review.feedback}
    for score in review.scores:
        unjudged = "none" if score.cannot_judge or review.submitted_at else None
        answers[f"score_{score.criterion_id.hex}"] = str(score.value) if score.value else unjudged
        answers[f"comment_{score.criterion_id.hex}"] = score.comment
    return answers


def find_missing(
    criteria: Sequence[RubricCriterion], opinion: ReviewAnswers
) -> Mapping[str, Sentence]:
    """Return what the criteria ask for and a review lacks, by field."""
    missing = {}
    for criterion in criteria:
        entry = opinion.scores.get(criterion.id, ScoreInput())
        if reason := rules.without_score(criterion, entry.value):
            missing[f"score_{criterion.id.hex}"] = reason
        if reason := rules.without_comment(criterion, entry.value, entry.comment):
            missing[f"comment_{criterion.id.hex}"] = reason
    return missing


def save_scores(review: Review, opinion: ReviewAnswers) -> None:
    """Save the score and comment of each criterion."""
    existing = {score.criterion_id: score for score in review.scores}
    for criterion in review.stage.criteria:
        entry = opinion.scores.get(criterion.id, ScoreInput())
        score = existing.get(criterion.id)
        if score is None:
            score = ReviewScore(criterion_id=criterion.id)
            review.scores.append(score)
        score.value, score.comment = entry.value, entry.comment
        score.cannot_judge = entry.cannot_judge


def submit_review(review: Review, opinion: ReviewAnswers, *, actor: Actor, now: datetime) -> None:
    """Submit a review, compute its score, and update the application's result."""
    with db.session.no_autoflush:  # constraints hold only after all changes
        REVIEW.make("submit", review, actor=actor, now=now)
        review.submitted_at = now
    weights = {each.id: each.weight for each in review.stage.criteria}
    values = {id: entry.value for id, entry in opinion.scores.items()}
    review.score = review_score(weights, values)
    shared = {each.id for each in review.stage.criteria if each.shared}  # as the reviewer reads
    scores = {
        id.hex: {"value": entry.value, "comment": entry.comment, "shared": id in shared}
        for id, entry in opinion.scores.items()
    }
    db.session.add(
        SubmittedReview(review_id=review.id, submitted_at=now, score=review.score, scores=scores)
    )
    is_for_applicant = any(each["shared"] and each["comment"] for each in scores.values())
    if is_for_applicant and (decision := lock_drafted_decision(review.application_id)):
        bump_version(decision)  # whoever has it open to approve has not read these words
    update_result(review.application_id, review.stage_id)
    audit_review(ReviewAction.SUBMITTED, review, actor=actor, now=now)


def take_away(review: Review, *, reason: str, actor: Actor, now: datetime) -> None:
    """Void a review; its reviewer loses access to the application."""
    REVIEW.make("take_away", review, actor=actor, now=now)
    review.void_reason = reason
    update_result(review.application_id, review.stage_id)
    audit_review(ReviewAction.TAKEN_AWAY, review, actor=actor, now=now)


def void_unread_review(review: Review, *, actor: Actor, now: datetime) -> None:
    """Void an unread review, since its reviewer reads no more."""
    REVIEW.make("leave", review, actor=actor, now=now)
    review.void_reason = LEFT
    audit_review(ReviewAction.TAKEN_AWAY, review, actor=actor, now=now)


def restore_review(review: Review, *, actor: Actor, now: datetime) -> None:
    """Give an application back to its reviewer; what was handed in counts as before."""
    revive_review(review, way_back(review), actor=actor, now=now)
    audit_review(ReviewAction.ASSIGNED, review, actor=actor, now=now)


def share_again(review: Review, *, actor: Actor, now: datetime) -> None:
    """Give a reviewer who is back an application that they had left unread."""
    revive_review(review, "share_again", actor=actor, now=now)
    review.assigned_by_id = actor.id
    audit_review(ReviewAction.ASSIGNED, review, actor=actor, now=now)


def way_back(review: Review) -> str:
    """Return the move that makes a void review what it was."""
    return "count_again" if review.submitted_at else "give_back"


def revive_review(review: Review, move: str, *, actor: Actor, now: datetime) -> None:
    """Let a void review be one again; if it is still to be written, of what was sent last."""
    REVIEW.make(move, review, actor=actor, now=now)
    review.void_reason = ""
    if review.submitted_at is None:
        review.revision = require_found(review.application.revision)
    update_result(review.application_id, review.stage_id)


def audit_review(action: ReviewAction, review: Review, *, actor: Actor, now: datetime) -> None:
    """Record an internal event in the application's timeline."""
    about = AuditContext(internal=True)
    audit.record(action, review.application, actor=actor, now=now, about=about)
