"""Frozen evidence as it is read, and what experts say of it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import contains_eager, joinedload

from portal.core.errors import Missing, Refused, present
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    AssessmentExpert,
    AssessmentPack,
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
        found: Mapping[str, Any] = self.pack.content["questions"][self.position - 1]
        return found

    @property
    def indicator_id(self) -> UUID:
        """Which indicator it is."""
        return UUID(self.content["id"])


def pack(id: UUID, *, actor: Actor) -> AssessmentPack:
    """Return the frozen evidence of an assessment. Raises Missing otherwise."""
    seen = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    found = select(AssessmentPack).where(
        AssessmentPack.assessment_id == id, AssessmentPack.assessment_id.in_(seen)
    )
    whole = joinedload(AssessmentPack.assessment)
    pack = db.session.scalar(found.options(whole.joinedload(Assessment.indicator_set)))
    if pack is None and actor.expert:
        raise Refused(VISIT_OVER)
    return present(pack)


def frozen_values(assessment: Assessment) -> Mapping[UUID, int | None]:
    """Return the values that the experts read, by indicator."""
    found = select(AssessmentPack.content).where(AssessmentPack.assessment_id == assessment.id)
    content = db.session.scalar(found) or {}
    return {UUID(each["id"]): each["value"] for each in content.get("questions", ())}


def question(id: UUID, position: int, *, actor: Actor) -> FrozenQuestion:
    """Return one question of frozen evidence. Raises Missing otherwise."""
    found = pack(id, actor=actor)
    if not 1 <= position <= len(found.content["questions"]):
        raise Missing
    return FrozenQuestion(pack=found, position=position)


def may_see_archive(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may fetch the archive of a pack."""
    if actor is None:
        return False
    seen = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    found = select(AssessmentPack.id).where(
        AssessmentPack.id == id, AssessmentPack.assessment_id.in_(seen)
    )
    return db.session.scalar(found) is not None


def part_of(assessment: Assessment, *, actor: Actor) -> AssessmentExpert:
    """Return somebody's part in an assessment. Raises Missing when they have none."""
    found = select(AssessmentExpert).where(
        AssessmentExpert.assessment_id == assessment.id,
        AssessmentExpert.person_id == actor.id,
        AssessmentExpert.ended_at.is_(None),
    )
    return present(db.session.scalar(found))


def own_scores(*, actor: Actor, assessment: Assessment) -> Mapping[UUID, ExpertScore]:
    """Return what an expert said so far, by indicator."""
    found = select(ExpertScore).join(ExpertScore.expert)
    mine = found.where(
        AssessmentExpert.assessment_id == assessment.id, AssessmentExpert.person_id == actor.id
    )
    return {score.indicator_id: score for score in db.session.scalars(mine)}


def scores_of_experts(assessment: Assessment, *, now: datetime) -> Sequence[ExpertScore]:
    """Return what all experts said, for the office: nothing before the visit is over."""
    if assessment.visit_ends_at is None or assessment.visit_ends_at > now:
        return ()
    found = select(ExpertScore).join(ExpertScore.expert).join(ExpertScore.indicator)
    whole = found.where(AssessmentExpert.assessment_id == assessment.id).options(
        joinedload(ExpertScore.expert).joinedload(AssessmentExpert.person),
        contains_eager(ExpertScore.indicator),
    )
    return db.session.scalars(whole.order_by(Indicator.position, ExpertScore.id)).all()


def asked(assessment: Assessment, *about: UUID) -> Sequence[ExpertQuestion]:
    """Return what experts asked, the first question first: about all, or about an indicator."""
    found = select(ExpertQuestion).join(ExpertQuestion.expert)
    of_this = found.where(AssessmentExpert.assessment_id == assessment.id)
    if about:
        of_this = of_this.where(ExpertQuestion.indicator_id.in_(about))
    whole = of_this.options(
        joinedload(ExpertQuestion.expert).joinedload(AssessmentExpert.person),
        joinedload(ExpertQuestion.indicator),
    )
    return db.session.scalars(whole.order_by(ExpertQuestion.id).limit(500)).all()


def expert_question(id: UUID, *, actor: Actor) -> ExpertQuestion:
    """Return what an expert asked. Raises Missing otherwise."""
    found = ExpertQuestion.visible_to(actor, now=request_time()).where(ExpertQuestion.id == id)
    whole = found.options(
        joinedload(ExpertQuestion.expert).joinedload(AssessmentExpert.assessment),
        joinedload(ExpertQuestion.expert).joinedload(AssessmentExpert.person),
        joinedload(ExpertQuestion.indicator),
    )
    return present(db.session.scalar(whole))


def expert(id: UUID, *, actor: Actor) -> AssessmentExpert:
    """Return an expert of an assessment that somebody may see. Raises Missing otherwise."""
    seen = Assessment.visible_to(actor, now=request_time()).with_only_columns(Assessment.id)
    found = select(AssessmentExpert).where(
        AssessmentExpert.id == id, AssessmentExpert.assessment_id.in_(seen)
    )
    whole = found.options(
        joinedload(AssessmentExpert.person), joinedload(AssessmentExpert.assessment)
    )
    return present(db.session.scalar(whole))


def stored_files(ids: Sequence[UUID]) -> Mapping[UUID, StoredFile]:
    """Return files by their ids."""
    found = select(StoredFile).where(StoredFile.id.in_(ids))
    return {file.id: file for file in db.session.scalars(found)}
