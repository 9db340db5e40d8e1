"""Twenty years of a strategy: a version, a review and a consultation for each of them."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import Connection
from uuid_utils.compat import uuid7

from portal.models import (
    Body,
    ConsultationAnswer,
    ConsultationQuestionKind,
    ConsultationResponse,
    ConsultationState,
    Person,
    StrategyState,
    ThoughtOutcome,
)
from tests import factories
from tests.bench.seeding.members import Base, Firms
from tests.bench.seeding.references import insert_rows
from tests.bench.seeding.words import sentence
from tests.factories.base import days

YEARS, AIMS, ACTIONS = 20, 4, 3
#: So many members were asked in each earlier year. The last consultation asked all of them.
FEW = 200
OPTIONS = [{"en": word, "nb": word} for word in ("Fairs", "Rooms", "Courses")]
#: A consultation, its rating, choice and text, and the actions that its thoughts went into.
YearIds = tuple[UUID, Sequence[UUID], Sequence[UUID]]


def make_years(board: Body, owner: Person) -> list[YearIds]:
    """Make each year's version and consultation, the earliest first."""
    firsts: Sequence[UUID] = ()
    years = []
    for ago in reversed(range(YEARS)):
        actions = make_version(ago, board, owner, firsts)
        firsts = firsts or actions
        for quarter in range(4):
            read_on = days(-365 * ago - 91 * quarter).date()
            for id in firsts:
                factories.StrategyReading(action_id=id, read_on=read_on)
        years.append((*make_consultation(ago), actions))
    return years


def make_version(ago: int, board: Body, owner: Person, firsts: Sequence[UUID]) -> list[UUID]:
    """Make the version of so many years ago, with a review; return its actions."""
    year = days(0).year - ago
    resolution = factories.Resolution(body=board, decided_on=days(-365 * ago - 10).date())
    version = factories.Strategy(
        first_year=year, last_year=year + 3, resolution=resolution,
        state=StrategyState.REPLACED if ago else StrategyState.ADOPTED,
    )  # fmt: skip
    factories.StrategyReview(strategy=version, year=year - 1, text_en=sentence(ago, 60))
    aims = [factories.StrategyAim(strategy=version) for _number in range(AIMS)]
    return [
        factories.StrategyAction(aim=aim, owner=owner, body=board, first_id=first).id
        for aim, first in zip(aims * ACTIONS, firsts or [None] * AIMS * ACTIONS, strict=True)
    ]


def make_consultation(ago: int) -> tuple[UUID, list[UUID]]:
    """Make the consultation of so many years ago; return it with its rating, choice and text."""
    closes_on = days(-365 * ago - 40).date()
    consultation = factories.Consultation(
        opens_on=closes_on - timedelta(days=21), closes_on=closes_on,
        state=ConsultationState.ANSWERED,
    )  # fmt: skip
    kinds: list[dict[str, Any]] = [
        {"kind": ConsultationQuestionKind.RATING, "satisfaction": True},
        {"kind": ConsultationQuestionKind.CHOICE, "options": OPTIONS},
        {"kind": ConsultationQuestionKind.TEXT},
    ]
    return consultation.id, [
        factories.ConsultationQuestion(consultation=consultation, **each).id for each in kinds
    ]


def insert_answers(
    connection: Connection, years: Sequence[YearIds], firms: Firms, base: Base
) -> UUID:
    """Let members answer each year's consultation; return a thought of the last."""
    for year in years[:-1]:
        insert_responses(connection, year, firms[:FEW], base)
    return insert_responses(connection, years[-1], firms, base)


def insert_responses(connection: Connection, year: YearIds, firms: Firms, base: Base) -> UUID:
    """Let every second member rate and choose, and every tenth give a thought; return one."""
    consultation_id, (rating, choice, text), actions = year
    voices, now = [(n, firm, uuid7()) for n, firm in firms], base["created_at"]
    insert_rows(connection, ConsultationResponse, (
        base | {"id": id, "consultation_id": consultation_id, "organisation_id": firm,
                "named": n % 3 == 0, "invited_at": now, "sent_at": None if n % 2 else now}
        for n, firm, id in voices
    ))  # fmt: skip
    insert_rows(connection, ConsultationAnswer, (
        base | {"id": uuid7(), "response_id": id, "question_id": question, "number": n % most + 1}
        for n, _firm, id in voices[::2] for question, most in ((rating, 5), (choice, 3))
    ))  # fmt: skip
    thoughts = [
        base | {"id": uuid7(), "response_id": id, "question_id": text, "text": sentence(n, 20),
                "outcome": ThoughtOutcome.TAKEN_UP, "reason_en": sentence(n + 1, 10),
                "action_id": actions[n // 10 % len(actions)]}
        for n, _firm, id in voices[::10]
    ]  # fmt: skip
    insert_rows(connection, ConsultationAnswer, thoughts)
    first: UUID = thoughts[0]["id"]
    return first
