"""What assessments keep about people."""

from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, case, or_, select

from portal.core.wording import N_
from portal.models import (
    Assessment,
    AssessmentExpert,
    AssessmentTask,
    ExpertQuestion,
    ExpertScore,
)
from portal.platform.personal_data import (
    DataCategory,
    DataSubject,
    Erasure,
    by_person,
    register,
)

PROOF = N_("Who judged the cluster, and what they said, is a part of how it got its label.")
#: What the office answers after an expert's access has ended is not theirs to read.
ANSWERED_IN_TIME = and_(
    ExpertQuestion.answered_at < Assessment.visit_ends_at,
    or_(
        AssessmentExpert.ended_at.is_(None), ExpertQuestion.answered_at < AssessmentExpert.ended_at
    ),
)


def own_parts(subject: DataSubject) -> ColumnElement[bool]:
    """Return what finds the scores that somebody gave as an expert."""
    return ExpertScore.expert_id.in_(parts_of(subject))


def own_questions(subject: DataSubject) -> ColumnElement[bool]:
    """Return what finds the questions that somebody asked as an expert."""
    return ExpertQuestion.expert_id.in_(parts_of(subject))


def parts_of(subject: DataSubject) -> Select[UUID]:
    """Select the assessments that somebody had a part in."""
    return select(AssessmentExpert.id).where(AssessmentExpert.person_id == subject.id)


CATEGORIES = (
    DataCategory(
        key="assessment_experts",
        label=N_("Assessments of the cluster that they took part in as an expert"),
        model=AssessmentExpert,
        keys=(AssessmentExpert.person_id,),
        belongs_to=by_person(AssessmentExpert.person_id),
        exported=(Assessment.visit_starts_at, Assessment.visit_ends_at),
        joined=lambda rows: rows.join(Assessment, Assessment.id == AssessmentExpert.assessment_id),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
    DataCategory(
        key="expert_scores",
        label=N_("What they thought of the cluster as an expert"),
        model=ExpertScore,
        belongs_to=own_parts,
        exported=(ExpertScore.points, ExpertScore.comment),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
    DataCategory(
        key="expert_questions",
        label=N_("What they asked as an expert"),
        model=ExpertQuestion,
        belongs_to=own_questions,
        exported=(
            ExpertQuestion.question,
            ExpertQuestion.created_at,
            case((ANSWERED_IN_TIME, ExpertQuestion.answer)).label("answer"),
        ),
        joined=lambda rows: rows.join(ExpertQuestion.expert).join(AssessmentExpert.assessment),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
    DataCategory(
        key="assessment_tasks",
        label=N_("Tasks that they had for an assessment of the cluster"),
        model=AssessmentTask,
        keys=(AssessmentTask.owner_id,),
        belongs_to=by_person(AssessmentTask.owner_id),
        exported=(AssessmentTask.title, AssessmentTask.due_on, AssessmentTask.done_at),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
)


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
