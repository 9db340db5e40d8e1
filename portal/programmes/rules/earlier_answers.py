"""Which answer of an earlier application still answers a question, as it stands."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from portal.models import Question, QuestionKind
from portal.programmes.rules.answers import submission_error
from portal.programmes.rules.questions import has_same_label, is_respelled

SELF_EXPLAINING = (QuestionKind.LONG, QuestionKind.FILE, QuestionKind.ROWS)


@dataclass(frozen=True, kw_only=True)
class SentAnswers:
    """What an organisation sent to a call, with the questions as they were then."""

    programme_id: UUID
    sent_at: datetime
    questions: Sequence[Question]
    answers: Mapping[str, object]


def earlier_answer(
    question: Question,
    sent: Iterable[SentAnswers],
    *,
    programme_id: UUID,
    among: Sequence[Question] = (),
) -> tuple[object, datetime] | None:
    """Return the newest answer that still fits, and when it was sent. `sent` has the newest first.

    Within a programme questions are known by their keys, elsewhere by their words: unless two in
    the earlier form, or `among` those of the new one, have the same.
    """
    has_own_words = len(worded_like(question, among)) <= 1
    for each in sent:
        own = each.questions if each.programme_id == programme_id else ()
        by_key = [old for old in own if old.key == question.key and is_still_asked(old, question)]
        by_words = worded_like(question, each.questions) if has_own_words else []
        for old in by_key + (by_words if len(by_words) == 1 else []):
            value = each.answers.get(old.key)
            if value is not None and fits_question(question, old, value):
                return value, each.sent_at
    return None


def worded_like(question: Question, others: Iterable[Question]) -> list[Question]:
    """Return the questions that have the words of another."""
    return [other for other in others if asks_the_same(other, question)]


def is_still_asked(old: Question, new: Question) -> bool:
    """Tell whether a question that may have been rewritten can have the answer that it had.

    A long text, a file or a table shows by itself what it answers. A yes or a number does not.
    """
    if not has_same_numbers(old, new):
        return False
    return new.kind in SELF_EXPLAINING or has_same_label(old, new)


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


def fits_question(question: Question, old: Question, value: object) -> bool:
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
        or any(is_respelled(before[code][name], now[code][name]) for name in ("en", "nb"))
        for code in chosen
        if code in before
    )
