"""What staff look up to decide on several applications at once."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import Row, func, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationDecision,
    ApplicationState,
    Call,
    CallStage,
    DecisionState,
    Review,
    ReviewState,
    StageResult,
)
from portal.programmes.queries.call_applications import is_pending_decision
from portal.programmes.queries.decisions import decisions_about
from portal.programmes.queries.results import in_stage

#: So many are decided on at once.
MOST = 200


def undecided_applications(
    stage: CallStage, *, among: Collection[UUID] | None = None, actor: Actor
) -> Sequence[Row[UUID, str, float | None, str | None]]:
    """Return the applications in a stage for which nothing is prepared, the best first.

    `among` leaves only some. One more than `MOST` says that there are others.
    """
    statement = (
        in_stage(stage, actor=actor)
        .outerjoin(ApplicationDecision, is_pending_decision(actor))
        .where(Application.stage_id == stage.id, ApplicationDecision.id.is_(None))
        .where(Application.state == ApplicationState.IN_REVIEW)
        .with_only_columns(
            Application.id, Application.applicant_name, StageResult.score, Application.reference
        )
        .order_by(StageResult.score.is_(None), StageResult.score.desc(), Application.id)
    )
    some = (
        statement.limit(MOST + 1) if among is None else statement.where(Application.id.in_(among))
    )
    return db.session.execute(some).all()


def applications(ids: Collection[UUID], *, actor: Actor) -> Sequence[Application]:
    """Return applications that somebody may see, in order of id, with what letters tell."""
    statement = Application.visible_to(actor).where(Application.id.in_(ids))
    whole = statement.options(joinedload(Application.call), joinedload(Application.stage))
    return db.session.scalars(whole.order_by(Application.id)).all()


def feedback_of(stage: CallStage, ids: Collection[UUID]) -> Mapping[UUID, str]:
    """Return what the reviewers of a stage wrote for applicants."""
    statement = select(Review.application_id, Review.feedback).where(
        Review.stage_id == stage.id, Review.state == ReviewState.SUBMITTED, Review.feedback != ""
    )
    by_application: dict[UUID, list[str]] = defaultdict(list)
    among = statement.where(Review.application_id.in_(ids)).order_by(Review.id)
    for application_id, feedback in db.session.execute(among):
        by_application[application_id].append(feedback.strip())
    return {id: "\n\n".join(texts) for id, texts in by_application.items()}


@dataclass(frozen=True, kw_only=True)
class DraftedDecisions:
    """A call with the decisions that await approval, and their applications' scores.

    `own` are those that the reader prepared, which somebody else has to approve.
    """

    call: Call
    decisions: Sequence[ApplicationDecision]
    scores: Mapping[UUID, float]
    own: int


def drafted_decisions(id: UUID, *, actor: Actor) -> DraftedDecisions:
    """Return a call with what others prepared and this person may approve."""
    whole = (joinedload(Call.programme), joinedload(Call.cohort), joinedload(Call.contact))
    call = require_found(
        db.session.scalar(Call.visible_to(actor).where(Call.id == id).options(*whole))
    )
    statement = decisions_about(call, DecisionState.DRAFT, actor=actor)
    by_others = statement.where(ApplicationDecision.prepared_by_id != actor.id)
    decisions = db.session.scalars(by_others.limit(MOST)).all()
    own = statement.where(ApplicationDecision.prepared_by_id == actor.id).with_only_columns(
        func.count(), maintain_column_froms=True
    )
    return DraftedDecisions(
        call=call,
        decisions=decisions,
        scores=scores_of(decisions),
        own=db.session.scalar(own.order_by(None)) or 0,
    )


def scores_of(decisions: Sequence[ApplicationDecision]) -> Mapping[UUID, float]:
    """Return how the applications stand in the stage that they have reached."""
    statement = (
        select(StageResult.application_id, StageResult.score)
        .join(StageResult.application)
        .where(StageResult.stage_id == Application.stage_id, StageResult.score.is_not(None))
        .where(StageResult.application_id.in_([each.application_id for each in decisions]))
    )
    return {id: score for id, score in db.session.execute(statement) if score is not None}
