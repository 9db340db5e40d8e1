"""What the strategy and its consultations keep about people."""

from sqlalchemy import ColumnElement, case, exists, func, or_, select

from portal.core.wording import N_
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationResponse,
    ConsultationState,
    Organisation,
    Person,
    Strategy,
    StrategyAction,
    StrategyAim,
)
from portal.models.governance.strategies import INTERNAL
from portal.platform.organisations import still_belongs
from portal.platform.personal_data import DataCategory, DataSubject, Erasure, by_person, register

RECORD = N_("How the cluster came to its strategy is part of its record.")
#: Drafts of the strategy, and versions that were a mistake, are the office's.
SHOWN = Strategy.state.not_in(INTERNAL)
STILL_THEIRS = ConsultationResponse.organisation_id.is_(None) | still_belongs(
    ConsultationResponse.author_id, func.coalesce(Organisation.merged_into_id, Organisation.id)
)
#: What became of a thought is the office's until it is published, and then its giver's.
OUTCOME = case(
    ((Consultation.state == ConsultationState.ANSWERED) & STILL_THEIRS, ConsultationAnswer.outcome)
)


def are_written_by(subject: DataSubject) -> ColumnElement[bool]:
    """Return the condition for answers that somebody gave, for themselves or an organisation.

    Of an account that was merged only those with a name: a merge must not show who said what.
    """
    is_merged = exists().where(Person.id == subject.id, Person.merged_into_id.is_not(None))
    responses = select(ConsultationResponse.id).where(
        or_(
            ConsultationResponse.person_id == subject.id,
            ConsultationResponse.author_id == subject.id,
        ),
        or_(ConsultationResponse.named, ~is_merged),
    )
    return ConsultationAnswer.response_id.in_(responses)


CATEGORIES = (
    DataCategory(
        key="strategy_actions",
        label=N_("Actions of the strategy that they answer for"),
        model=StrategyAction,
        keys=(StrategyAction.owner_id,),
        belongs_to=by_person(StrategyAction.owner_id),
        exported=(StrategyAction.title_en, StrategyAction.title_nb, StrategyAction.due_on),
        joined=lambda rows: rows.join(StrategyAction.aim).join(StrategyAim.strategy).where(SHOWN),
        on_erasure=Erasure.KEPT,
        reason=RECORD,
    ),
    DataCategory(
        key="consultation_voices",
        label=N_("Consultations in which they had a voice of their own"),
        model=ConsultationResponse,
        keys=(ConsultationResponse.person_id,),
        belongs_to=by_person(ConsultationResponse.person_id),
        exported=(
            ConsultationResponse.invited_at,
            ConsultationResponse.sent_at,
            ConsultationResponse.named,
        ),
        on_erasure=Erasure.NAMELESS,
        reason=RECORD,
        cleared={"named": False},
    ),
    DataCategory(
        key="consultation_responses",
        label=N_("Answers to consultations that they gave for an organisation"),
        model=ConsultationResponse,
        keys=(ConsultationResponse.author_id,),
        belongs_to=by_person(ConsultationResponse.author_id),
        exported=(ConsultationResponse.saved_at, ConsultationResponse.sent_at),
        on_erasure=Erasure.KEPT,
        reason=RECORD,
    ),
    DataCategory(
        key="consultation_answers",
        label=N_("What they wrote in consultations"),
        model=ConsultationAnswer,
        belongs_to=are_written_by,
        exported=(ConsultationAnswer.text, ConsultationAnswer.number, OUTCOME.label("outcome")),
        joined=lambda rows: (
            rows.join(ConsultationAnswer.response)
            .join(ConsultationResponse.consultation)
            .outerjoin(ConsultationResponse.organisation)
        ),
        on_erasure=Erasure.KEPT,
        reason=RECORD,
    ),
)


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
