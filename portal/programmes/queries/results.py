"""The ranking of the applications in a stage."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, func, or_, select, union_all
from sqlalchemy.orm import aliased

from portal.core.alphabet import name_key
from portal.core.wording import MOST_NAMED, Sentence, list_names
from portal.extensions import db
from portal.models import (
    LIVE_STATES,
    Actor,
    Application,
    ApplicationDecision,
    ApplicationRevision,
    CallStage,
    Person,
    Review,
    Reviewer,
    ReviewState,
    StageResult,
)
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.platform.paging import Order, PageOfRows, page, select_count
from portal.programmes.queries.call_applications import COUNTED, is_pending_decision
from portal.programmes.queries.reviews import is_owed
from portal.programmes.rules import scores

was_read = aliased(ApplicationRevision)
#: When an application was corrected that a reviewer of the stage had scored as it was before.
corrected_at = (
    select(func.max(ApplicationRevision.submitted_at))
    .join(was_read, was_read.application_id == ApplicationRevision.application_id)
    .join(Review, Review.revision_id == was_read.id)
    .where(ApplicationRevision.number > was_read.number, Review.state == ReviewState.SUBMITTED)
    .where(Review.application_id == StageResult.application_id)
    .where(Review.stage_id == StageResult.stage_id)
    .correlate(StageResult)
    .scalar_subquery()
    .label("corrected_at")
)


@dataclass(frozen=True, kw_only=True)
class StageCounts:
    """How many applications a stage holds, how many have a score, and how many reviews are owed.

    None is counted beyond `COUNTED`.
    """

    applications: int
    scored: int
    owed: int


def counts(stage: CallStage, *, actor: Actor) -> StageCounts:
    """Count the applications and the open reviews of a stage."""
    some = in_stage(stage, actor=actor).with_only_columns(StageResult.score).limit(COUNTED + 1)
    counted = some.subquery()
    statement = select(func.count(), func.count(counted.c.score)).select_from(counted)
    applications, scored = db.session.execute(statement).one()
    open_reviews = (
        select(Review.id).join(Review.application).where(Review.stage_id == stage.id, is_owed())
    )
    owed = select_count(open_reviews, up_to=COUNTED + 1)
    return StageCounts(applications=applications, scored=scored, owed=db.session.scalar(owed) or 0)


def results(
    stage: CallStage,
    *,
    scored: bool,
    tied_at: float | None = None,
    mark: str | None,
    actor: Actor,
) -> PageOfRows:
    """Return one page of the applications of a stage: the best first, or those without a score.

    `tied_at` leaves only those that share a score.
    """
    statement = in_stage(stage, actor=actor).outerjoin(
        ApplicationDecision, is_pending_decision(actor)
    )
    rows = statement.with_only_columns(
        StageResult.application_id, StageResult.score, StageResult.reviews, StageResult.spread,
        StageResult.agreed, Application.applicant_name, Application.applicant_key, Application.id,
        Application.reference, Application.state, Application.stage_id,
        ApplicationDecision.outcome, ApplicationDecision.state.label("decision"), corrected_at,
    )  # fmt: skip
    if tied_at is not None:
        rows = rows.where(StageResult.score == tied_at)
    if scored:
        order = Order(StageResult.score, StageResult.application_id, descending=True)
        return page(rows.where(StageResult.score.is_not(None)), order, mark)
    order = Order(Application.applicant_key, Application.id)
    return page(rows.where(StageResult.score.is_(None)), order, mark)


def names(stage: CallStage, *, actor: Actor) -> Mapping[UUID, str]:
    """Return who applied, by application, for those of a stage that somebody may judge."""
    statement = in_stage(stage, actor=actor).with_only_columns(
        Application.id, Application.applicant_name
    )
    return {id: name for id, name in db.session.execute(statement)}


def in_stage(stage: CallStage, *, actor: Actor) -> Select[Application]:
    """Select the applications that reached a stage, but for those of one's own organisation."""
    return (
        Application.visible_to(actor)
        .join(StageResult, StageResult.application_id == Application.id)
        .where(StageResult.stage_id == stage.id, is_judged(actor))
    )


def is_judged(actor: Actor) -> ColumnElement[bool]:
    """Return what is true of applications that somebody may judge."""
    sent = Application.submitted_at.is_not(None)
    return and_(actor.is_outside(Application.organisation_id), sent)


@dataclass(frozen=True, kw_only=True)
class CutResult:
    """Who is above a cut: how many, who is tied there, and what hangs on a single reviewer.

    The tied share `tied_score`, and for `free` of them there is a place.
    """

    above: int
    free: int
    tied: Sentence | None
    tied_score: float | None
    hangs_on: Sequence[tuple[str, Sentence]]


def cut_ranking(stage: CallStage, *, places: int, actor: Actor) -> CutResult:
    """Cut the ranking of a stage after `places`, with each reviewer's influence on the cut."""
    ranked = ranked_scores(stage, actor=actor)
    reviews = scores_by_reviewer(stage, among={id for id, _score in ranked})
    line = scores.cut_after(ranked, places)
    hanging = scores.reviewer_influence(ranked, reviews, places=places)
    changes = [(name, hanging[id]) for id, name in reviewer_names(stage) if hanging.get(id)]
    listed_ids = {
        id for ids in (line.tied, *(ids for _name, ids in changes)) for id in some_of(ids)
    }
    names = applicant_names(listed_ids)

    def list_applicants(ids: Collection[UUID]) -> Sentence:
        return list_names(sorted((names[id] for id in some_of(ids)), key=name_key), total=len(ids))

    return CutResult(
        above=len(line.above),
        free=places - len(line.above),
        tied=list_applicants(line.tied) if line.tied else None,
        tied_score=next((score for id, score in ranked if id in line.tied), None),
        hangs_on=[(name, list_applicants(changed)) for name, changed in changes],
    )


def leaves_some_out(stage: CallStage, *, actor: Actor) -> bool:
    """Tell whether a stage holds applications in question that somebody may not judge."""
    own = select(Application.id).where(Application.organisation_id.in_(actor.own_ids))
    barred = union_all(own.correlate(None), select_conflicted_applications(actor))
    statement = (
        select(Application.id)
        .join(StageResult, StageResult.application_id == Application.id)
        .where(StageResult.stage_id == stage.id, Application.id.in_(barred), is_in_question(stage))
    )
    return db.session.scalar(statement.limit(1)) is not None


def is_in_question(stage: CallStage) -> ColumnElement[bool]:
    """Return what is true of the applications of a stage that did not end there."""
    return or_(Application.state.in_(LIVE_STATES), Application.stage_id != stage.id)


def some_of(ids: Collection[UUID]) -> Sequence[UUID]:
    """Return so many of some applications as are named in one sentence."""
    return sorted(ids)[:MOST_NAMED]


def cut_after(stage: CallStage, places: int, *, actor: Actor) -> scores.Cut:
    """Cut the list of a stage after so many places."""
    return scores.cut_after(ranked_scores(stage, actor=actor), places)


def ranked_scores(stage: CallStage, *, actor: Actor) -> Sequence[tuple[UUID, float]]:
    """Return the scores of a stage, the best first, but for those that ended there."""
    statement = (
        in_stage(stage, actor=actor)
        .with_only_columns(StageResult.application_id, StageResult.score)
        .where(StageResult.score.is_not(None), is_in_question(stage))
        .order_by(StageResult.score.desc(), StageResult.application_id.desc())
    )
    return [(id, score) for id, score in db.session.execute(statement) if score is not None]


def scores_by_reviewer(
    stage: CallStage, *, among: Collection[UUID]
) -> Mapping[UUID, Mapping[UUID, float]]:
    """Return the scores that count, by application and reviewer, where no panel agreed on one."""
    statement = (
        select(Review.application_id, Review.reviewer_id, Review.score)
        .join(
            StageResult,
            and_(
                StageResult.application_id == Review.application_id,
                StageResult.stage_id == Review.stage_id,
            ),
        )
        .where(Review.stage_id == stage.id, Review.state == ReviewState.SUBMITTED)
        .where(Review.score.is_not(None), StageResult.agreed.is_(None))
    )
    by_reviewer: dict[UUID, dict[UUID, float]] = {}
    for application_id, reviewer_id, score in db.session.execute(statement):
        if application_id in among and score is not None:
            by_reviewer.setdefault(application_id, {})[reviewer_id] = score
    return by_reviewer


def reviewer_names(stage: CallStage) -> Sequence[tuple[UUID, str]]:
    """Return the reviewers of a stage by name."""
    statement = select(Reviewer.id, Person.name).join(Reviewer.person)
    ordered = statement.where(Reviewer.stage_id == stage.id).order_by(Person.name_key, Reviewer.id)
    return [(id, name) for id, name in db.session.execute(ordered)]


def applicant_names(ids: Collection[UUID]) -> Mapping[UUID, str]:
    """Return the names of applicants by their applications."""
    statement = select(Application.id, Application.applicant_name).where(Application.id.in_(ids))
    return {id: name for id, name in db.session.execute(statement)}
