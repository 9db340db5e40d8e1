"""Frozen evidence as it is read, and what experts say of it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Select, exists, select
from sqlalchemy.orm import contains_eager, joinedload

from portal.core.errors import Missing, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    AssessmentExpert,
    AssessmentPack,
    AssessmentState,
    AuditEvent,
    ExpertQuestion,
    ExpertScore,
    Indicator,
    StoredFile,
)
from portal.platform.auth.who import request_time

VISIT_OVER = Sentence(
    N_("There is nothing to read now: your visit is over, or the evidence is not ready yet.")
)


@dataclass(frozen=True, kw_only=True)
class FrozenQuestion:
    """One question of a pack, with its place in it."""

    pack: AssessmentPack
    position: int

    @property
    def content(self) -> Mapping[str, Any]:
        """What the pack says of it."""
        question: Mapping[str, Any] = self.pack.content["questions"][self.position - 1]
        return question

    @property
    def indicator_id(self) -> UUID:
        """Which indicator it is."""
        return UUID(self.content["id"])


def pack(id: UUID, *, actor: Actor) -> AssessmentPack:
    """Return the frozen evidence of an assessment. Raises Missing otherwise."""
    visible_ids = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    query = select(AssessmentPack).where(
        AssessmentPack.assessment_id == id, AssessmentPack.assessment_id.in_(visible_ids)
    )
    whole = joinedload(AssessmentPack.assessment)
    pack = db.session.scalar(query.options(whole.joinedload(Assessment.indicator_set)))
    if pack is None and actor.expert:
        raise Refused(VISIT_OVER)
    return require_found(pack)


def frozen_values(assessment: Assessment) -> Mapping[UUID, int | None]:
    """Return the values that the experts read, by indicator."""
    query = select(AssessmentPack.content).where(AssessmentPack.assessment_id == assessment.id)
    content = db.session.scalar(query) or {}
    return {UUID(each["id"]): each["value"] for each in content.get("questions", ())}


def question(id: UUID, position: int, *, actor: Actor) -> FrozenQuestion:
    """Return one question of frozen evidence. Raises Missing otherwise."""
    frozen_pack = pack(id, actor=actor)
    if not 1 <= position <= len(frozen_pack.content["questions"]):
        raise Missing
    return FrozenQuestion(pack=frozen_pack, position=position)


def may_see_archive(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may fetch the archive of a pack."""
    if actor is None:
        return False
    visible_ids = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    query = select(AssessmentPack.id).where(
        AssessmentPack.id == id, AssessmentPack.assessment_id.in_(visible_ids)
    )
    return db.session.scalar(query) is not None


def part_of(assessment: Assessment, *, actor: Actor) -> AssessmentExpert:
    """Return somebody's part in an assessment. Raises Missing when they have none."""
    query = select(AssessmentExpert).where(
        AssessmentExpert.assessment_id == assessment.id,
        AssessmentExpert.person_id == actor.id,
        AssessmentExpert.ended_at.is_(None),
    )
    return require_found(db.session.scalar(query))


def own_scores(*about: UUID, actor: Actor, assessment: Assessment) -> Mapping[UUID, ExpertScore]:
    """Return what an expert said so far, by indicator: about all, or about some."""
    query = select(ExpertScore).join(ExpertScore.expert)
    if about:
        query = query.where(ExpertScore.indicator_id.in_(about))
    mine = query.where(
        AssessmentExpert.assessment_id == assessment.id, AssessmentExpert.person_id == actor.id
    )
    return {score.indicator_id: score for score in db.session.scalars(mine)}


def scores_of_experts(assessment: Assessment, *, now: datetime) -> Sequence[ExpertScore]:
    """Return what all experts said, for the office: nothing before the visit is over."""
    if assessment.visit_ends_at is None or assessment.visit_ends_at > now:
        return ()
    return db.session.scalars(select_scores(assessment)).all()


def select_scores(assessment: Assessment) -> Select[ExpertScore]:
    """Select what all experts said, in the order of the indicators."""
    query = select(ExpertScore).join(ExpertScore.expert).join(ExpertScore.indicator)
    whole = query.where(AssessmentExpert.assessment_id == assessment.id).options(
        joinedload(ExpertScore.expert).joinedload(AssessmentExpert.person),
        contains_eager(ExpertScore.indicator),
    )
    return whole.order_by(Indicator.position, ExpertScore.id)


def scores_when_given_up(assessment: Assessment) -> Sequence[ExpertScore]:
    """Return the experts' scores of an assessment that was given up after its visit had ended."""
    if assessment.state is not AssessmentState.GIVEN_UP or assessment.visit_ends_at is None:
        return ()
    after_visit = exists().where(
        AuditEvent.subject_type == assessment.__tablename__,
        AuditEvent.subject_id == assessment.id,
        AuditEvent.action == AssessmentAction.GIVEN_UP.value,
        AuditEvent.at >= assessment.visit_ends_at,
    )
    return db.session.scalars(select_scores(assessment).where(after_visit)).all()


def expert_questions(assessment: Assessment, *about: UUID) -> Sequence[ExpertQuestion]:
    """Return what experts asked, the first question first: about all, or about an indicator."""
    query = select(ExpertQuestion).join(ExpertQuestion.expert)
    of_this = query.where(AssessmentExpert.assessment_id == assessment.id)
    if about:
        of_this = of_this.where(ExpertQuestion.indicator_id.in_(about))
    whole = of_this.options(
        joinedload(ExpertQuestion.expert).joinedload(AssessmentExpert.person),
        joinedload(ExpertQuestion.indicator),
    )
    return db.session.scalars(whole.order_by(ExpertQuestion.id).limit(500)).all()


def expert_question(id: UUID, *, actor: Actor) -> ExpertQuestion:
    """Return what an expert asked. Raises Missing otherwise."""
    query = ExpertQuestion.visible_to(actor, now=request_time()).where(ExpertQuestion.id == id)
    whole = query.options(
        joinedload(ExpertQuestion.expert).joinedload(AssessmentExpert.assessment),
        joinedload(ExpertQuestion.expert).joinedload(AssessmentExpert.person),
        joinedload(ExpertQuestion.indicator),
    )
    return require_found(db.session.scalar(whole))


def expert(id: UUID, *, actor: Actor) -> AssessmentExpert:
    """Return an expert of an assessment that somebody may see. Raises Missing otherwise."""
    visible_ids = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    query = select(AssessmentExpert).where(
        AssessmentExpert.id == id, AssessmentExpert.assessment_id.in_(visible_ids)
    )
    whole = query.options(
        joinedload(AssessmentExpert.person), joinedload(AssessmentExpert.assessment)
    )
    return require_found(db.session.scalar(whole))


def stored_files(ids: Sequence[UUID]) -> Mapping[UUID, StoredFile]:
    """Return files by their ids."""
    query = select(StoredFile).where(StoredFile.id.in_(ids))
    return {file.id: file for file in db.session.scalars(query)}
