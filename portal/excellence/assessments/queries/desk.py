"""The desk lines of the label, in one statement."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Date,
    case,
    cast,
    exists,
    literal,
    null,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import InstrumentedAttribute, aliased

from portal.excellence.assessments import policy, rules
from portal.excellence.indicators.queries.records import AHEAD, select_staff
from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    Assessment,
    AssessmentExpert,
    AssessmentState,
    AssessmentTask,
    EvidenceDocument,
    ExpertQuestion,
    ResultRow,
)

MOST = 30
Later = aliased(Assessment)


def waiting_for(actor: Actor, *, now: datetime) -> Sequence[ResultRow]:
    """Return tasks of somebody, and for the office what dates and experts ask of it.

    Where there is no room for all, the tasks and documents that are due last are left out.
    """
    parts = [own_tasks(actor, now=now), own_documents(actor, now=now)]
    if policy.membership_staff(actor):
        parts += office_parts(now=now)
    lines = union_all(*parts).subquery()
    has_owner = lines.c.kind.in_(("task", "left", "runs_out", "to_find"))
    query = select(lines).order_by(has_owner, lines.c.day, lines.c.id)
    return db.session.execute(query.limit(MOST)).all()


def is_up_to(
    owner_id: InstrumentedAttribute[UUID], *, actor: Actor, now: datetime
) -> ColumnElement[bool]:
    """Return the condition for rows that the actor owns; for the office also of whoever left."""
    own: ColumnElement[bool] = owner_id == actor.id
    if not policy.membership_staff(actor):
        return own
    return own | owner_id.not_in(select_staff(now=now))


def own_tasks(actor: Actor, *, now: datetime) -> AnySelect:
    """Select what somebody was given to do."""
    query = select(
        case((AssessmentTask.owner_id == actor.id, "task"), else_="left").label("kind"),
        AssessmentTask.id,
        AssessmentTask.title,
        AssessmentTask.due_on.label("day"),
        cast(null(), Assessment.created_at.type).label("at"),
    )
    of_live = query.join(AssessmentTask.assessment).where(
        Assessment.state != AssessmentState.GIVEN_UP
    )
    up_to_them = is_up_to(AssessmentTask.owner_id, actor=actor, now=now)
    return of_live.where(up_to_them, AssessmentTask.done_at.is_(None))


def own_documents(actor: Actor, *, now: datetime) -> AnySelect:
    """Select the documents of somebody that are missing, or run out soon."""
    is_there = EvidenceDocument.file_id.is_not(None) | (EvidenceDocument.url != "")
    query: AnySelect = select(
        case((is_there, "runs_out"), else_="to_find"),
        EvidenceDocument.id,
        EvidenceDocument.title,
        EvidenceDocument.due_on,
        cast(null(), Assessment.created_at.type),
    )
    soon = EvidenceDocument.due_on <= rules.own_day(now + AHEAD)
    return query.where(is_up_to(EvidenceDocument.owner_id, actor=actor, now=now), soon)


def office_parts(*, now: datetime) -> Iterator[AnySelect]:
    """Yield evidence to freeze, questions to answer, and certificates that run out."""
    no_day = cast(null(), Date())
    yield select(
        literal("freeze"), Assessment.id, literal(""), no_day, Assessment.visit_starts_at
    ).where(
        Assessment.state == AssessmentState.PREPARING,
        Assessment.visit_starts_at < rules.freezable_before(now=now),
        Assessment.visit_ends_at > now,
    )
    starts, ends = Assessment.visit_starts_at, Assessment.visit_ends_at
    needed_at = case((starts > now, starts), else_=ends)  # before the visit, else before its end
    questions = select(
        literal("question"), ExpertQuestion.id, ExpertQuestion.question, no_day, needed_at
    )
    yield (
        questions.join(ExpertQuestion.expert)
        .join(AssessmentExpert.assessment)
        .where(ExpertQuestion.answered_at.is_(None), Assessment.state == AssessmentState.FROZEN)
        .where(Assessment.visit_ends_at > now)  # then no expert reads it any more
    )
    yield from certificate_parts(now=now)
    yield select(
        literal("result"), Assessment.id, literal(""), no_day, Assessment.visit_ends_at
    ).where(Assessment.state == AssessmentState.FROZEN, Assessment.visit_ends_at <= now)


def certificate_parts(*, now: datetime) -> Iterator[AnySelect]:
    """Yield certificates that run out or have ended, and those that are not entered yet."""
    no_day = cast(null(), Date())
    renews_nothing = (AssessmentState.GIVEN_UP, AssessmentState.FAILED)
    later = exists().where(
        Later.created_at > Assessment.created_at, Later.state.not_in(renews_nothing)
    )
    today = rules.own_day(now)
    over = Assessment.certificate_to < today
    is_prepared, no_visit = Later.state == AssessmentState.PREPARING, Later.visit_ends_at.is_(None)
    is_alive = ~is_prepared | (Later.visit_ends_at > now)
    is_renewed = later.where(case((no_visit, ~over & ~is_prepared), else_=is_alive))
    renewable = or_(
        Assessment.renewable_to >= today,
        Assessment.renewable_to.is_(None)
        & (Assessment.certificate_to >= today - rules.RENEWED_AFTER),
    )
    yield select(
        case((over, "ended"), (later.where(is_prepared, no_visit), "visit"), else_="renew"),
        Assessment.id,
        literal(""),
        Assessment.certificate_to,
        Assessment.created_at,
    ).where(
        Assessment.state == AssessmentState.PASSED,
        Assessment.certificate_to <= rules.own_day(now + rules.RENEWAL),
        renewable,
        ~is_renewed,
    )
    yield select(
        literal("certificate"), Assessment.id, literal(""), no_day, Assessment.visit_ends_at
    ).where(Assessment.state == AssessmentState.PASSED, Assessment.certificate_to.is_(None), ~later)
