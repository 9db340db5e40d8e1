"""Which answer of an earlier application still answers a question, as it stands."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from portal.models import Question, QuestionKind
from portal.programmes.rules.answers import submission_error


@dataclass(frozen=True, kw_only=True)
class SentAnswers:
    """What an organisation sent to a call, with the questions as they were then."""

    programme_id: UUID
    sent_at: datetime
    questions: Sequence[Question]
    answers: Mapping[str, object]


def earlier_answer(
    question: Question, sent: Iterable[SentAnswers], *, programme_id: UUID
) -> tuple[object, datetime] | None:
    """Return the newest answer that still fits, and when it was sent. `sent` has the newest first.

    Within a programme questions are known by their keys, elsewhere by their words.
    """
    for each in sent:
        for old in each.questions:
            same_key = old.key == question.key and each.programme_id == programme_id
            value = each.answers.get(old.key)
            if (
                value is not None
                and ((same_key and has_same_numbers(old, question)) or asks_the_same(old, question))
                and fits(question, old, value)
            ):
                return value, each.sent_at
    return None


def has_same_numbers(old: Question, new: Question) -> bool:
    """Tell whether two questions name the same numbers: one about another year is another."""
    before, after = ({*re.findall(r"\d+", f"{q.label_en} {q.label_nb}")} for q in (old, new))
    return before == after


def asks_the_same(old: Question, new: Question) -> bool:
    """Tell whether two questions have the same words in one of our languages."""
    pairs = ((old.label_en, new.label_en), (old.label_nb, new.label_nb))
    return any(one.strip() and is_same_text(one, other) for one, other in pairs)


def is_same_text(one: str, other: str) -> bool:
    """Compare two texts, ignoring case and whitespace."""
    return " ".join(one.split()).casefold() == " ".join(other.split()).casefold()


def fits(question: Question, old: Question, value: object) -> bool:
    """Tell whether an answer means the same here: of this kind and unit, of options that remain."""
    if (old.kind, old.unit) != (question.kind, question.unit) or submission_error(question, value):
        return False
    if question.kind is QuestionKind.ROWS:
        chosen = [column["code"] for column in old.options]
    else:
        chosen = value if isinstance(value, list) else [value]
    before, now = ({o["code"]: o for o in each.options} for each in (old, question))
    return all(
        code not in now
        or any(is_same_text(now[code][name], before[code][name]) for name in ("en", "nb"))
        for code in chosen
        if code in before
    )
