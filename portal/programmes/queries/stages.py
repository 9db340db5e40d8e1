"""What staff look up of the stages of a call, and how applications stand in them."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    PENDING_DECISIONS,
    Actor,
    Application,
    ApplicationDecision,
    ApplicationState,
    Call,
    CallStage,
    Outcome,
    Review,
    ReviewState,
    RubricCriterion,
    StageResult,
)
from portal.programmes.rules.stages import next_stage


def stages(call: Call) -> Sequence[CallStage]:
    """Return the stages of a call in order, each with its criteria."""
    statement = select(CallStage).where(CallStage.call_id == call.id)
    with_criteria = statement.options(joinedload(CallStage.criteria))
    ordered = with_criteria.order_by(CallStage.position, CallStage.id)
    return db.session.scalars(ordered).unique().all()


def stage(id: UUID, *, actor: Actor) -> CallStage:
    """Return a stage with its call and criteria. Raises Missing otherwise."""
    seen = Call.visible_to(actor).with_only_columns(Call.id)
    statement = select(CallStage).where(CallStage.id == id, CallStage.call_id.in_(seen))
    whole = (joinedload(CallStage.call).joinedload(Call.cohort), joinedload(CallStage.criteria))
    return require_found(db.session.scalars(statement.options(*whole)).unique().one_or_none())


def criterion(id: UUID, *, actor: Actor) -> RubricCriterion:
    """Return a criterion with its stage and call. Raises Missing otherwise."""
    seen = Call.visible_to(actor).with_only_columns(Call.id)
    statement = (
        select(RubricCriterion)
        .join(RubricCriterion.stage)
        .where(RubricCriterion.id == id, CallStage.call_id.in_(seen))
    )
    stage = joinedload(RubricCriterion.stage).joinedload(CallStage.call)
    return require_found(db.session.scalar(statement.options(stage)))


def has_applications(stage: CallStage) -> bool:
    """Tell whether an application reached a stage."""
    statement = select(StageResult.id).where(StageResult.stage_id == stage.id)
    return bool(db.session.scalar(select(statement.exists())))


def is_advanced_to(stage: CallStage) -> bool:
    """Tell whether a decision that is not published yet sends an application on to a stage."""
    advancing = select(Application.stage_id).join(Application.decisions)
    advancing = advancing.where(
        Application.call_id == stage.call_id,
        ApplicationDecision.state.in_(PENDING_DECISIONS),
        ApplicationDecision.outcome == Outcome.ADVANCE,
    )
    ids, every = set(db.session.scalars(advancing)), stages(stage.call)
    return any(next_stage(every, each) is stage for each in every if each.id in ids)


def reached_stage_ids(call: Call) -> set[UUID]:
    """Return which stages of a call an application has reached."""
    reached = select(StageResult.id).where(StageResult.stage_id == CallStage.id).exists()
    statement = select(CallStage.id).where(CallStage.call_id == call.id, reached)
    return set(db.session.scalars(statement))


def has_reviews(stage: CallStage) -> bool:
    """Tell whether a review was handed in by the criteria of a stage."""
    statement = select(Review.id).where(
        Review.stage_id == stage.id, Review.submitted_at.is_not(None)
    )
    return bool(db.session.scalar(select(statement.exists())))


def is_assessed_without_stages(call: Call) -> bool:
    """Tell whether applications to a call were taken into assessment and are in no stage."""
    statement = select(Application.id).where(
        Application.call_id == call.id,
        Application.stage_id.is_(None),
        Application.state == ApplicationState.IN_REVIEW,
    )
    return bool(db.session.scalar(select(statement.exists())))


def agreed_result(application: Application) -> StageResult | None:
    """Return how an application stands in its stage, if a panel agreed on its score."""
    statement = select(StageResult).filter_by(
        application_id=application.id, stage_id=application.stage_id
    )
    return db.session.scalar(statement.where(StageResult.agreed.is_not(None)))


def result(application_id: UUID, stage_id: UUID) -> StageResult | None:
    """Return how an application stands in a stage, locked: its reviews are added up under it."""
    statement = select(StageResult).where(
        StageResult.application_id == application_id, StageResult.stage_id == stage_id
    )
    return db.session.scalar(statement.with_for_update().execution_options(populate_existing=True))


def counted_scores(application_id: UUID, stage_id: UUID) -> Sequence[float | None]:
    """Return the scores of the reviews of an application that count in a stage."""
    statement = select(Review.score).where(
        Review.application_id == application_id,
        Review.stage_id == stage_id,
        Review.state == ReviewState.SUBMITTED,
    )
    return db.session.scalars(statement).all()


def stage_result(application_id: UUID, stage_id: UUID) -> StageResult | None:
    """Return how an application stands in a stage, to be shown."""
    statement = select(StageResult).where(
        StageResult.application_id == application_id, StageResult.stage_id == stage_id
    )
    return db.session.scalar(statement)
