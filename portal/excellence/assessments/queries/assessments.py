"""Assessments as the office looks them up: what is asked, what is said of it, who does what."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, exists, func, or_, select
from sqlalchemy.orm import Mapped, contains_eager, defer, joinedload

from portal.core.errors import require_found
from portal.excellence.assessments.rules import own_day
from portal.excellence.indicators.queries.indicators import is_newest_of_indicators
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    Assessment,
    AssessmentDocument,
    AssessmentExpert,
    AssessmentScore,
    AssessmentState,
    AssessmentTask,
    Body,
    BodySeat,
    EvidenceDocument,
    Indicator,
    IndicatorReading,
    IndicatorSet,
    Person,
    StaffGrant,
    StaffRole,
    StoredFile,
)
from portal.models.governance.bodies import seat_counts
from portal.platform.auth.roles import helps_here, in_force
from portal.platform.auth.who import request_time
from portal.platform.staff import people_who_work_on

#: More assessments, documents or tasks than any cluster has.
MOST = 500
UNDER_WAY = (AssessmentState.PREPARING, AssessmentState.FROZEN)


def assessment(id: UUID, *, actor: Actor) -> Assessment:
    """Return an assessment with its set. Raises Missing otherwise."""
    query = Assessment.visible_to(actor, now=request_time()).where(Assessment.id == id)
    return require_found(db.session.scalar(query.options(joinedload(Assessment.indicator_set))))


def assessments(*, actor: Actor) -> Sequence[Assessment]:
    """Return the assessments that this person may see, the newest first."""
    query = Assessment.visible_to(actor, now=request_time())
    newest = query.order_by(Assessment.created_at.desc(), Assessment.id.desc())
    return db.session.scalars(newest.limit(MOST)).all()


def under_way() -> Assessment | None:
    """Return the assessment that has no result yet, if there is one."""
    return db.session.scalar(select(Assessment).where(Assessment.state.in_(UNDER_WAY)).limit(1))


def last_given_up() -> Assessment | None:
    """Return the newest assessment, if it was given up."""
    newest = select(Assessment).order_by(Assessment.created_at.desc(), Assessment.id.desc())
    assessment = db.session.scalar(newest.limit(1))
    return assessment if assessment and assessment.state is AssessmentState.GIVEN_UP else None


def has_passed() -> bool:
    """Tell whether any assessment was passed."""
    passed = select(Assessment.id).where(Assessment.state == AssessmentState.PASSED)
    return db.session.scalar(passed.limit(1)) is not None


def oldest_set() -> IndicatorSet | None:
    """Return the indicators that the portal began with."""
    return db.session.scalar(select(IndicatorSet).order_by(IndicatorSet.created_at).limit(1))


def set_in_force(today: date) -> IndicatorSet | None:
    """Return the indicators that an assessment which begins today is scored with."""
    valid = select(IndicatorSet).where(IndicatorSet.valid_from <= today)
    newest = valid.order_by(IndicatorSet.valid_from.desc(), IndicatorSet.created_at.desc())
    return db.session.scalar(newest.limit(1))


def newer_official_set(assessment: Assessment, today: date) -> IndicatorSet | None:
    """Return the official indicators that count by now, if one that is under way has others."""
    if assessment.state not in {AssessmentState.PREPARING, AssessmentState.FROZEN}:
        return None
    current_set = set_in_force(today)
    return (
        current_set
        if current_set and current_set.official and current_set.id != assessment.set_id
        else None
    )


def score(id: UUID, position: int, *, actor: Actor) -> AssessmentScore:
    """Return what is said of one indicator, by its place in the set. Raises Missing otherwise."""
    visible_ids = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    query = (
        select(AssessmentScore)
        .join(AssessmentScore.indicator)
        .where(
            AssessmentScore.assessment_id == id,
            AssessmentScore.assessment_id.in_(visible_ids),
            Indicator.position == position,
        )
        .options(
            contains_eager(AssessmentScore.indicator),
            joinedload(AssessmentScore.assessment).joinedload(Assessment.indicator_set),
        )
    )
    return require_found(db.session.scalar(query))


def reported_scores(assessment: Assessment) -> Sequence[AssessmentScore]:
    """Return what was said in the last assessment before this one that has a result."""
    reported = (
        select(Assessment.id)
        .where(Assessment.created_at < assessment.created_at)
        .where(Assessment.state.in_((AssessmentState.PASSED, AssessmentState.FAILED)))
        .order_by(Assessment.created_at.desc())
        .limit(1)
    )
    query = (
        select(AssessmentScore)
        .join(AssessmentScore.indicator)
        .where(AssessmentScore.assessment_id == reported.scalar_subquery())
    )
    its_set = joinedload(AssessmentScore.assessment).joinedload(Assessment.indicator_set)
    whole = query.options(contains_eager(AssessmentScore.indicator), its_set)
    return db.session.scalars(whole).all()


def score_under_way(indicator: Indicator) -> AssessmentScore | None:
    """Return what is said of an indicator in the assessment that has no result yet."""
    query = (
        select(AssessmentScore)
        .join(AssessmentScore.assessment)
        .where(AssessmentScore.indicator_id == indicator.id, Assessment.state.in_(UNDER_WAY))
    )
    return db.session.scalar(query.options(contains_eager(AssessmentScore.assessment)))


def scores(assessment: Assessment) -> Sequence[AssessmentScore]:
    """Return what is said of each indicator, in the order of the set."""
    query = select(AssessmentScore).join(AssessmentScore.indicator)
    of_this = query.where(AssessmentScore.assessment_id == assessment.id)
    whole = of_this.options(contains_eager(AssessmentScore.indicator))
    return db.session.scalars(whole.order_by(Indicator.position)).all()


def newest_readings(
    indicators: Sequence[Indicator], *, with_lists: bool = False
) -> Mapping[str, IndicatorReading]:
    """Return the newest value of each calculation that these indicators name."""
    chosen = Indicator.id.in_([indicator.id for indicator in indicators])
    query = select(IndicatorReading).where(is_newest_of_indicators(date.max, chosen))
    if not with_lists:
        query = query.options(defer(IndicatorReading.listed))
    return {reading.calculation: reading for reading in db.session.scalars(query)}


def documents(assessment: Assessment, *of: UUID) -> Sequence[AssessmentDocument]:
    """Return the documents of an assessment, or those of some indicators."""
    query = select(AssessmentDocument).where(AssessmentDocument.assessment_id == assessment.id)
    if of:
        query = query.where(AssessmentDocument.indicator_id.in_(of))
    whole = query.options(joinedload(AssessmentDocument.file))
    return db.session.scalars(whole.order_by(AssessmentDocument.id).limit(MOST)).all()


def document(id: UUID, *, actor: Actor) -> AssessmentDocument:
    """Return a document of an assessment that somebody may see. Raises Missing otherwise."""
    visible_ids = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    query = select(AssessmentDocument).where(
        AssessmentDocument.id == id, AssessmentDocument.assessment_id.in_(visible_ids)
    )
    whole = query.options(
        joinedload(AssessmentDocument.assessment), joinedload(AssessmentDocument.indicator)
    )
    return require_found(db.session.scalar(whole))


def size_of_documents(assessment: Assessment) -> int:
    """Return how many bytes the documents of an assessment have."""
    sizes = select(func.sum(StoredFile.size)).join(
        AssessmentDocument, AssessmentDocument.file_id == StoredFile.id
    )
    return db.session.scalar(sizes.where(AssessmentDocument.assessment_id == assessment.id)) or 0


def tasks(assessment: Assessment, *of: UUID) -> Sequence[AssessmentTask]:
    """Return who does what, the nearest day first: for all, or for some indicators."""
    query = select(AssessmentTask).where(AssessmentTask.assessment_id == assessment.id)
    if of:
        query = query.where(AssessmentTask.indicator_id.in_(of))
    whole = query.options(joinedload(AssessmentTask.owner), joinedload(AssessmentTask.indicator))
    nearest = whole.order_by(AssessmentTask.due_on, AssessmentTask.id)
    return db.session.scalars(nearest.limit(MOST)).all()


def tasks_with_advice(assessment: Assessment) -> Sequence[AssessmentTask]:
    """Return who does what, and what the report before recommended: experts ask about that."""
    before = (
        select(Assessment.id)
        .where(Assessment.created_at < assessment.created_at)
        .where(Assessment.state.in_((AssessmentState.PASSED, AssessmentState.FAILED)))
        .order_by(Assessment.created_at.desc())
        .limit(1)
    )
    advice = (AssessmentTask.assessment_id == before.scalar_subquery()) & AssessmentTask.recommended
    query = select(AssessmentTask).where(or_(AssessmentTask.assessment_id == assessment.id, advice))
    whole = query.options(joinedload(AssessmentTask.owner), joinedload(AssessmentTask.indicator))
    nearest = whole.order_by(AssessmentTask.due_on, AssessmentTask.id)
    return db.session.scalars(nearest.limit(MOST)).all()


def task(id: UUID, *, actor: Actor) -> AssessmentTask:
    """Return a task with what it is about. Raises Missing otherwise."""
    query = AssessmentTask.visible_to(actor).where(AssessmentTask.id == id)
    whole = query.options(
        joinedload(AssessmentTask.assessment),
        joinedload(AssessmentTask.indicator),
        joinedload(AssessmentTask.owner),
    )
    return require_found(db.session.scalar(whole))


def experts(assessment: Assessment) -> Sequence[AssessmentExpert]:
    """Return who assesses the cluster, and whose part ended."""
    query = select(AssessmentExpert).where(AssessmentExpert.assessment_id == assessment.id)
    whole = query.options(joinedload(AssessmentExpert.person))
    return db.session.scalars(whole.order_by(AssessmentExpert.id).limit(MOST)).all()


def experts_with_roles(assessment: Assessment, *, now: datetime) -> Mapping[AssessmentExpert, bool]:
    """Return the same experts, each with whether they have a role in the cluster now."""
    query = select(AssessmentExpert, holds_role(AssessmentExpert.person_id, now=now))
    whole = query.where(AssessmentExpert.assessment_id == assessment.id).options(
        joinedload(AssessmentExpert.person)
    )
    return dict(db.session.execute(whole.order_by(AssessmentExpert.id).limit(MOST)).all())


def has_role(person: Person, *, now: datetime) -> bool:
    """Tell whether somebody has a role in the cluster: then no evidence opens for them."""
    return bool(db.session.scalar(select(holds_role(person.id, now=now))))


def holds_role(person_id: UUID | Mapped[UUID], *, now: datetime) -> ColumnElement[bool]:
    """Return what is true of somebody with a company, a staff role or a seat, or who helps here."""
    sits = select(BodySeat.id).join(BodySeat.body).where(BodySeat.person_id == person_id)
    return or_(
        exists().where(Affiliation.person_id == person_id, *in_force(Affiliation, now=now)),
        exists().where(StaffGrant.person_id == person_id, *in_force(StaffGrant, now=now)),
        sits.where(Body.dissolved_on.is_(None), *seat_counts(now=now)).exists(),
        helps_here(person_id, now=now),
    )


def last_position(assessment: Assessment) -> int:
    """Return the place of the last indicator in the set of an assessment."""
    query = select(func.max(Indicator.position)).where(Indicator.set_id == assessment.set_id)
    return db.session.scalar(query) or 0


def membership_staff(*, now: datetime) -> Sequence[Person]:
    """Return the staff who look after membership; without any, those who run the portal."""
    return people_who_work_on(StaffRole.MEMBERSHIP, now=now)


def filed_documents(indicators: Sequence[Indicator]) -> Sequence[EvidenceDocument]:
    """Return what the office keeps for these indicators, also what has run out."""
    query = select(EvidenceDocument).where(
        EvidenceDocument.code.in_({indicator.code for indicator in indicators}),
        or_(EvidenceDocument.file_id.is_not(None), EvidenceDocument.url != ""),
    )
    whole = query.options(joinedload(EvidenceDocument.file))
    return db.session.scalars(whole.order_by(EvidenceDocument.id).limit(MOST)).all()


def enclosed_documents(
    indicators: Sequence[Indicator],
) -> Sequence[tuple[EvidenceDocument, StoredFile]]:
    """Return what experts would get today of what the office keeps: files that still hold."""
    today, filed = own_day(request_time()), filed_documents(indicators)
    return [(row, row.file) for row in filed if row.file and row.due_on >= today]
