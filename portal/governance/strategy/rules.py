"""What the terms say about the strategy and consultations, and how far an action is."""

from collections.abc import Iterable
from datetime import date, datetime, timedelta

from portal.core.wording import N_, Sentence
from portal.models import (
    Body,
    Consultation,
    ConsultationAnswer,
    ConsultationPhase,
    ConsultationState,
    GovernanceAudience,
    Strategy,
    StrategyAction,
    StrategyState,
)
from portal.platform import language
from portal.platform.versions import short_hash

#: So long before the last day people are reminded, and no sooner than so long after being asked.
REMINDED_BEFORE = timedelta(days=3)
#: Versions whose words can still be changed.
UNFROZEN = (StrategyState.DRAFT, StrategyState.PROPOSED)

FROZEN = Sentence(
    N_("This version is adopted, and its words stay as they are. Begin a new version to change it.")
)
NO_QUESTION = Sentence(N_("Ask at least one question first."))
NOBODY_ASKED = Sentence(N_("Say first whom you ask: the members, bodies, or both."))
DAYS_OVER = Sentence(N_("Its last day is over. Choose a later one first."))
IS_OPEN = Sentence(N_("It is open already, and somebody may be answering."))
NOT_OVER = Sentence(N_("It is still open. Say what became of it when it is closed."))
NOT_OPEN = Sentence(N_("This consultation is not open. What was sent stays as it is."))
ASKED_ALREADY = Sentence(
    N_("The questions are published and stay as they are, so that all answer the same ones.")
)


def came_too_late(thought: ConsultationAnswer, strategy: Strategy) -> bool:
    """Tell whether a version of the strategy was adopted before somebody gave a thought."""
    sent_at, resolution = thought.response.sent_at, strategy.resolution
    return bool(sent_at and resolution and resolution.decided_on < local_day(now=sent_at))


def local_day(*, now: datetime) -> date:
    """Return the day that it is where the cluster is."""
    return language.day_of(now, language.zone())


def phase(consultation: Consultation, *, now: datetime) -> ConsultationPhase:
    """Tell where a consultation stands; its last day is a whole one."""
    if consultation.state is not ConsultationState.PUBLISHED:
        return ConsultationPhase.of(consultation.state.value)
    today = local_day(now=now)
    if today < consultation.opens_on:
        return ConsultationPhase.PLANNED
    return ConsultationPhase.OPEN if today <= consultation.closes_on else ConsultationPhase.CLOSED


def is_open(consultation: Consultation, *, now: datetime) -> bool:
    """Tell whether answers are taken."""
    return phase(consultation, now=now) is ConsultationPhase.OPEN


def fingerprint(consultation: Consultation) -> str:
    """Return a short hash of what is asked and of whom, to detect changes since a page was read."""
    questions = sorted((each.id, each.version) for each in consultation.questions)
    bodies = sorted(body.id for body in consultation.bodies)
    return short_hash(consultation.version, questions, bodies)


def readers_fingerprint(consultation: Consultation) -> str:
    """Return a short hash of who reads the answers, to detect changes since a page was read."""
    if consultation.audience is not GovernanceAudience.BODY:
        return short_hash(consultation.audience.value)
    return short_hash(consultation.asks_members, sorted(body.id for body in consultation.bodies))


def is_incomplete(consultation: Consultation, *, now: datetime) -> Sentence | None:
    """Say why a consultation cannot be published."""
    if not consultation.questions:
        return NO_QUESTION
    if asks_nobody(consultation.bodies, asks_members=consultation.asks_members):
        return NOBODY_ASKED
    return DAYS_OVER if consultation.closes_on < local_day(now=now) else None


def asks_nobody(bodies: Iterable[Body], *, asks_members: bool) -> bool:
    """Tell whether a consultation asks neither the members nor a body that still exists."""
    return not asks_members and all(body.dissolved_on for body in bodies)


def has_opened(consultation: Consultation, *, now: datetime) -> Sentence | None:
    """Say why a consultation cannot be taken back."""
    return IS_OPEN if consultation.opens_on <= local_day(now=now) else None


def is_not_over(consultation: Consultation, *, now: datetime) -> Sentence | None:
    """Say why nobody can tell yet what became of a consultation."""
    return NOT_OVER if consultation.closes_on >= local_day(now=now) else None


def why_questions_stay(consultation: Consultation) -> Sentence | None:
    """Say why the questions of a consultation cannot be changed."""
    return None if consultation.state is ConsultationState.DRAFT else ASKED_ALREADY


def draft_fingerprint(strategy: Strategy) -> str:
    """Return a short hash of a version with its aims and actions, to detect later changes."""
    aims = sorted((aim.id, aim.version) for aim in strategy.aims)
    actions = sorted((each.id, each.version) for aim in strategy.aims for each in aim.actions)
    return short_hash(strategy.version, aims, actions)


def why_frozen(strategy: Strategy) -> Sentence | None:
    """Say why the words of a version cannot be changed."""
    return None if strategy.state in UNFROZEN else FROZEN


def progress(action: StrategyAction, value: int | None) -> int:
    """Return how far a figure is from its start to its target, in percent from 0 to 100."""
    if action.start is None or action.target is None or value is None:
        return 0
    way = (value - action.start) * 100 // (action.target - action.start)
    return min(max(way, 0), 100)
