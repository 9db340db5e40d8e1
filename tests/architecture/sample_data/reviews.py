"""A call whose applications are read in a stage: its criteria, a reviewer, what they gave."""

from typing import Any

from sqlalchemy import select

from portal.models import ApplicationRevision, InterviewTime, ReviewState, SubmittedReview
from tests import factories
from tests.architecture.sample_data.rows import put
from tests.factories import base
from tests.factories.base import days


def make(everybody: dict[str, Any], decided: dict[str, Any]) -> dict[str, Any]:
    """Make a stage for the application in review; return it all by name."""
    application = decided["review"]
    stage = factories.CallStage(call=application.call)
    application.stage = stage
    criterion = factories.RubricCriterion(stage=stage, position=1)
    other = factories.RubricCriterion(stage=stage, position=2)
    later, last = (factories.CallStage(call=stage.call, position=place) for place in (2, 3))
    unscored = [factories.RubricCriterion(stage=later, position=place) for place in (1, 2)]
    reviewer = factories.Reviewer(stage=stage, person=everybody["foreign"])
    review = factories.Review(
        reviewer=reviewer, application=application, revision=revision_of(application),
        state=ReviewState.SUBMITTED, independent_since=days(-2), submitted_at=days(-1), score=50.0,
        note="«Solid.»", feedback="«Write more about the market.»",
    )  # fmt: skip
    for each in (criterion, other):
        factories.ReviewScore(review_id=review.id, criterion_id=each.id, comment="«Two of them.»")
    put(SubmittedReview(review_id=review.id, submitted_at=days(-1), score=50.0, scores={}))
    factories.StageResult(application=application, stage=stage, score=50.0, mean=50.0, reviews=1)
    conflict = factories.ConflictOfInterest(application=application, person=everybody["events"])
    time = InterviewTime(stage=stage, starts_at=days(20), minutes=30, place="«Room 2»")
    put(time)
    return {
        "time": time,
        "stage": stage, "later_stage": later, "last_stage": last,
        "later_criterion": unscored[0], "last_criterion": unscored[1],
        "reviewer": reviewer, "review_row": review, "conflict": conflict,
    }  # fmt: skip


def revision_of(application: Any) -> Any:
    """Return what was sent of an application."""
    found = select(ApplicationRevision).where(ApplicationRevision.application_id == application.id)
    return base.SESSION.scalars(found).one()
