"""Versions of the strategy, and consultations from a draft to what became of each thought."""

from datetime import date, timedelta
from typing import Any

from portal.models import (
    ConsultationQuestionKind,
    ConsultationState,
    StrategyState,
    ThoughtOutcome,
)
from tests import factories
from tests.factories.base import days
from tests.factories.members import today

RATING = ConsultationQuestionKind.RATING


def make(everybody: dict[str, Any], own: dict[str, Any]) -> dict[str, Any]:
    """Make all of it; return it by name."""
    return make_strategy(everybody) | make_consultations(everybody, own["own_row"])


def make_strategy(everybody: dict[str, Any]) -> dict[str, Any]:
    """Make a version in force, an earlier one, one to read and a draft."""
    body = factories.Body(slug="strategy-board")
    adopted = factories.Resolution(body=body, number="2026-901")
    waiting = factories.Resolution(body=body, number="2026-902", decided_on=today())
    former = factories.Strategy(number=1, state=StrategyState.REPLACED, resolution=adopted)
    present = factories.Strategy(number=2, resolution=adopted)
    read = factories.Strategy(number=3, state=StrategyState.PROPOSED, resolution=None)
    draft = factories.Strategy(number=4, state=StrategyState.DRAFT, resolution=None)
    aim = factories.StrategyAim(strategy=present)
    action = factories.StrategyAction(aim=aim, owner=everybody["member"])
    factories.StrategyReading(action_id=action.id, read_on=date(2026, 1, 15), value=20_00)
    for age, value in ((200, 25_00), (20, 30_00)):
        factories.StrategyReading(
            action_id=action.id, read_on=today() - timedelta(days=age), value=value, note="Counted."
        )
    written = factories.StrategyAim(strategy=draft)
    return {
        "strategy_former": former,
        "strategy_present": present,
        "strategy_to_read": read,
        "strategy_draft": draft,
        "strategy_resolution": waiting,
        "strategy_aim": aim,
        "strategy_action": action,
        "strategy_aim_draft": written,
        "strategy_action_draft": factories.StrategyAction(aim=written, owner=everybody["member"]),
        "strategy_review": factories.StrategyReview(strategy=former, year=2025),
    }


def make_consultations(everybody: dict[str, Any], own: Any) -> dict[str, Any]:
    """Make a consultation in each phase; the organisation has a voice in all that were opened."""
    past = {"opens_on": today() - timedelta(days=40), "closes_on": today() - timedelta(days=10)}
    draft = factories.Consultation(state=ConsultationState.DRAFT)
    later = factories.Consultation(
        opens_on=today() + timedelta(days=5), closes_on=today() + timedelta(days=9)
    )
    opened = factories.Consultation()
    closed = factories.Consultation(**past)
    answered = factories.Consultation(**past, state=ConsultationState.ANSWERED)
    handled = factories.Consultation(**past)
    read = respond(handled, own, everybody["member"])
    make_thought(handled, read, outcome=ThoughtOutcome.TAKEN_UP, reason_en="Yes.")
    asked = {
        "consultation_question": factories.ConsultationQuestion(consultation=draft),
        "consultation_open_question": factories.ConsultationQuestion(consultation=opened),
    }
    factories.ConsultationQuestion(consultation=later)
    factories.ConsultationQuestion(consultation=opened, kind=RATING, satisfaction=True)
    voices = {
        "consultation_response": factories.ConsultationResponse(
            consultation=opened, organisation=own
        ),
        "consultation_response_closed": respond(closed, own, everybody["member"]),
        "consultation_response_answered": respond(answered, own, everybody["member"]),
    }
    thoughts = {
        "consultation_thought": make_thought(closed, voices["consultation_response_closed"]),
        "consultation_thought_answered": make_thought(
            answered,
            voices["consultation_response_answered"],
            outcome=ThoughtOutcome.PARTLY,
            reason_en="We begin with two.",
        ),
    }
    return (
        asked
        | voices
        | thoughts
        | {
            "consultation_draft": draft,
            "consultation_later": later,
            "consultation_open": opened,
            "consultation_closed": closed,
            "consultation_answered": answered,
            "consultation_handled": handled,
        }
    )


def respond(consultation: Any, organisation: Any, author: Any) -> Any:
    """Make the answer of an organisation that was sent in time."""
    return factories.ConsultationResponse(
        consultation=consultation,
        organisation=organisation,
        author=author,
        named=True,
        saved_at=days(-20),
        sent_at=days(-20),
    )


def make_thought(consultation: Any, response: Any, **more: Any) -> Any:
    """Make a question and the thought that answers it."""
    question = factories.ConsultationQuestion(consultation=consultation)
    return factories.ConsultationAnswer(response=response, question=question, **more)
