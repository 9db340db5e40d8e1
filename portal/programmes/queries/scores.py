"""All reviews of a stage, for a file."""

from collections.abc import Mapping, Sequence
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import joinedload, selectinload

from portal.extensions import db
from portal.models import Actor, Application, CallStage, Review, Reviewer, ReviewState, StageResult
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.platform.paging import fetch_for_file

#: How many reviews fit in one file.
MOST = 20_000


def reviews_for_file(stage: CallStage, *, actor: Actor) -> Sequence[Review]:
    """Return the reviews of a stage that somebody may see, application by application."""
    statement = Review.visible_to(actor).where(
        Review.stage_id == stage.id, Review.state != ReviewState.VOID
    )
    whole = statement.options(
        joinedload(Review.application),
        joinedload(Review.reviewer).joinedload(Reviewer.person),
        selectinload(Review.scores),
    )
    ordered = whole.order_by(Review.application_id, Review.id)
    return fetch_for_file(ordered, most=MOST)


def results_of(stage: CallStage) -> Mapping[UUID, StageResult]:
    """Return how each application stands in a stage, to put beside reviews that one may see."""
    results = db.session.scalars(select(StageResult).filter_by(stage_id=stage.id))
    return {each.application_id: each for each in results}


def scored_without_review(stage: CallStage, *, actor: Actor) -> Sequence[Application]:
    """Return the applications that somebody may judge whose score in a stage rests on no review."""
    scored = select(StageResult.application_id).where(
        StageResult.stage_id == stage.id, StageResult.score.is_not(None)
    )
    reviewed = select(Review.application_id).where(
        Review.stage_id == stage.id, Review.state != ReviewState.VOID
    )
    statement = Application.visible_to(actor).where(
        Application.id.in_(scored),
        Application.id.not_in(reviewed),
        actor.is_outside(Application.organisation_id),
        Application.id.not_in(select_conflicted_applications(actor)),
    )
    return fetch_for_file(statement.order_by(Application.id), most=MOST)
