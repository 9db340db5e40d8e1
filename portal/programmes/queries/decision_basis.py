"""What a decision rests on: how many reviews are in, and what the applicant reads of them."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, and_, func, select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Application,
    ApplicationDecision,
    ApplicationState,
    CallStage,
    ConflictOfInterest,
    ConflictState,
    EligibilityCheck,
    Outcome,
    Review,
    Reviewer,
    ReviewState,
    RubricCriterion,
    SubmittedReview,
)
from portal.programmes.queries.reviews import is_unscored

Comments = Mapping[RubricCriterion, Sequence[str]]


@dataclass(frozen=True, kw_only=True)
class DecisionBasis:
    """What whoever approves a decision should know of the reviews behind it."""

    reviews: int
    wanted: int
    open_tie: bool
    comments: Comments


def basis_of(
    decisions: Sequence[ApplicationDecision], *, as_of: datetime
) -> Mapping[UUID, DecisionBasis]:
    """Return the basis of decisions by application; one that is in no stage has none."""
    handed_in = select(Review.id).where(
        Review.application_id == Application.id,
        Review.stage_id == CallStage.id,
        Review.state == ReviewState.SUBMITTED,
    )
    counted = (
        handed_in.where(~is_unscored()).with_only_columns(func.count(Review.id)).scalar_subquery()
    )
    tied = handed_in.join(Review.reviewer).join(ConflictOfInterest, is_open_conflict()).exists()
    statement = (
        select(Application.id, counted, CallStage.reviews_wanted, tied)
        .join(CallStage, CallStage.id == Application.stage_id)
        .where(Application.id.in_([each.application_id for each in decisions]))
    )
    final = [each.application_id for each in decisions if each.outcome is not Outcome.ADVANCE]
    comments = shared_comments(final, before=as_of)
    return {
        id: DecisionBasis(
            reviews=reviews, wanted=wanted, open_tie=open_tie, comments=comments.get(id, {})
        )
        for id, reviews, wanted, open_tie in db.session.execute(statement)
    }


def is_open_conflict() -> ColumnElement[bool]:
    """Return what joins a review to a tie of its reviewer that nobody has judged."""
    return and_(
        ConflictOfInterest.application_id == Review.application_id,
        ConflictOfInterest.person_id == Reviewer.person_id,
        ConflictOfInterest.state == ConflictState.OPEN,
    )


def comments_for_applicant(application: Application) -> Comments:
    """Return what an applicant reads of its reviews: what was there when two agreed on it."""
    decision = application.published_decision
    is_assessed = application.state is ApplicationState.IN_REVIEW
    if decision is None or is_assessed or decision.outcome is Outcome.ADVANCE:
        return {}
    approved_at = require_found(decision.approved_at or decision.published_at)
    return shared_comments([application.id], before=approved_at).get(application.id, {})


def shared_comments(ids: Collection[UUID], *, before: datetime) -> Mapping[UUID, Comments]:
    """Return by application what reviewers wrote in the knowledge that the applicant reads it."""
    as_submitted = and_(
        SubmittedReview.review_id == Review.id, SubmittedReview.submitted_at == Review.submitted_at
    )
    statement = (
        select(Review.application_id, RubricCriterion, SubmittedReview.scores)
        .select_from(RubricCriterion)
        .join(RubricCriterion.stage)
        .join(Review, Review.stage_id == CallStage.id)
        .join(SubmittedReview, as_submitted)
        .where(Review.application_id.in_(ids), Review.state == ReviewState.SUBMITTED)
        .where(RubricCriterion.shared, Review.submitted_at < before)
        .order_by(CallStage.position, RubricCriterion.position, Review.id)
    )
    comments: dict[UUID, dict[RubricCriterion, list[str]]] = defaultdict(dict)
    for id, criterion, scores in db.session.execute(statement):
        score = scores.get(criterion.id.hex, {})
        if score.get("shared") and score["comment"]:
            comments[id].setdefault(criterion, []).append(score["comment"])
    return comments


def unmet_terms(decisions: Sequence[ApplicationDecision]) -> Mapping[UUID, int]:
    """Count, by application, the terms of the call that the checklist says are not met."""
    ids = [each.application_id for each in decisions]
    unmet = select(EligibilityCheck.application_id).where(
        EligibilityCheck.application_id.in_(ids), ~EligibilityCheck.met
    )
    return Counter(db.session.scalars(unmet))
