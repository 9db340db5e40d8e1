"""What holds for the answers of an application: what is wrong with one, what is still missing."""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from typing import Any

from portal.core.addresses import is_web_address
from portal.core.amounts import foreign_currencies, named_currencies
from portal.core.diff import Piece, compare
from portal.core.wording import N_, InZone, Sentence
from portal.models import Application, ApplicationState, Question, QuestionKind
from portal.programmes.rules.answer_values import (
    cells,
    currency_of,
    is_amount,
    is_day,
    is_email,
    is_number,
    is_phone,
)
from portal.programmes.rules.calls import too_late
from portal.programmes.rules.conditions import applicable_questions
from portal.programmes.rules.questions import CHOICES

LONGEST_LINE = 300
LONGEST_LINK = 500
LONGEST_TEXT = 20_000
MOST_ROWS = 50

CHOOSE = Sentence(N_("Choose one of the answers."))
NOT_A_DAY = N_("Write a day, such as 2026-12-01. You wrote “%(typed)s”.")
NOT_A_NUMBER = N_("Write a number, such as 1 200 000. You wrote “%(typed)s”.")
NOT_A_LINK = N_("Write the address of a page, such as https://example.com. You wrote “%(typed)s”.")
NOT_AN_EMAIL = N_("Write an e-mail address, such as kari@example.com. You wrote “%(typed)s”.")
NOT_A_PHONE = N_("Write a telephone number, such as +47 22 33 44 55. You wrote “%(typed)s”.")
OTHER_CURRENCY = N_("Write the amount in %(currency)s. You wrote “%(typed)s”.")
NOT_AN_AMOUNT = N_("Write an amount in figures, such as 1 200 000. You wrote “%(typed)s”.")
TOO_LONG = N_("Write at most %(most)s characters. You wrote %(count)s.")
TOO_MANY_WORDS = N_("Write at most %(most)s words. You wrote %(count)s.")
TOO_MANY_ROWS = N_("Write at most %(most)s rows. You wrote %(count)s.")
MISSING = Sentence(N_("Answer this question before you send."))
#: What was sent can be corrected in these states: in the second one where staff ask for it.
CORRECTED = frozenset({ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW})
CLOSED_AGAIN = N_("This could be corrected until %(when)s. What you sent before counts.")
TAKEN_IN = Sentence(
    N_("We have begun to assess this application, so it cannot be changed any more. What you sent"
       " before counts.")
)  # fmt: skip


def format_error(question: Question, value: Any) -> Sentence | None:
    """Return the error in the format of an answer, if any. Not even a draft may have one."""
    if value is None:
        return None
    if question.kind in {QuestionKind.SINGLE, QuestionKind.MULTIPLE, QuestionKind.YESNO}:
        return unknown_choice(question, value)
    if question.kind is QuestionKind.ROWS:
        return too_many_rows(value)
    if too_much := length_error(question.kind, str(value)):
        return too_much
    currency = currency_of(question)
    if currency and (named_currencies(str(value)) | foreign_currencies(str(value))) - {currency}:
        return Sentence(OTHER_CURRENCY, {"currency": currency, "typed": shorten_text(str(value))})
    checks = {
        QuestionKind.NUMBER: (is_number, NOT_A_NUMBER),
        QuestionKind.DATE: (is_day, NOT_A_DAY),
        QuestionKind.LINK: (is_web_address, NOT_A_LINK),
        QuestionKind.EMAIL: (is_email, NOT_AN_EMAIL),
        QuestionKind.PHONE: (is_phone, NOT_A_PHONE),
        QuestionKind.AMOUNT: (is_amount, NOT_AN_AMOUNT),
    }
    if question.kind in checks:
        passes, complaint = checks[question.kind]
        return (
            None if passes(str(value)) else Sentence(complaint, {"typed": shorten_text(str(value))})
        )
    return None


def unknown_choice(question: Question, value: Any) -> Sentence | None:
    """Say that something was chosen that is not among the answers, if so."""
    if question.kind is QuestionKind.YESNO:
        return None if value in {"yes", "no"} else CHOOSE
    codes = {option["code"] for option in question.options}
    chosen = set(value if isinstance(value, list) else [value])
    return None if chosen <= codes else CHOOSE


def too_many_rows(rows: Sequence[Mapping[str, str]]) -> Sentence | None:
    """Say that a table has more rows, or a longer text in one, than any may have, if so."""
    if len(rows) > MOST_ROWS:
        return Sentence(TOO_MANY_ROWS, {"most": MOST_ROWS, "count": len(rows)})
    longest = max((text for row in rows for text in row.values()), key=len, default="")
    return length_error(QuestionKind.ROWS, longest)


def rows_text(rows: Sequence[Mapping[str, str]]) -> str:
    """Return a table as lines of text."""
    return "\n".join(" – ".join(text for text in row.values() if text) for row in rows)


def length_error(kind: QuestionKind, text: str) -> Sentence | None:
    """Say that a text is longer than any answer may be, if it is."""
    most = {QuestionKind.LONG: LONGEST_TEXT, QuestionKind.LINK: LONGEST_LINK}.get(
        kind, LONGEST_LINE
    )
    if len(text) > most:
        return Sentence(TOO_LONG, {"most": most, "count": len(text)})
    return None


def too_wordy(question: Question, value: Any) -> Sentence | None:
    """Return the error of a text over its word limit, if any. It blocks sending, not saving."""
    if question.kind is not QuestionKind.LONG or not question.word_limit or value is None:
        return None
    if (count := count_words(value)) > question.word_limit:
        return Sentence(TOO_MANY_WORDS, {"most": question.word_limit, "count": count})
    return None


def count_words(text: str) -> int:
    """Count words as the counter under the box does: what stands between spaces."""
    return len(text.split())


def shorten_text(text: str) -> str:
    """Return the beginning of what was typed, short enough to be quoted."""
    return text if len(text) <= 60 else f"{text[:59]}…"


def is_answered(question: Question, value: Any) -> bool:
    """Tell whether an answer holds something: a new version may lack its choices, or columns."""
    if value is None:
        return False
    if question.kind is QuestionKind.ROWS:
        return any(cells(question, value))
    if question.kind in CHOICES:
        chosen = value if isinstance(value, list) else [value]
        return any(option["code"] in chosen for option in question.options)
    return True


def submission_error(question: Question, value: object) -> Sentence | None:
    """Return the error that blocks sending an answer, if any."""
    if question.required and not is_answered(question, value):
        return MISSING
    return format_error(question, value) or too_wordy(question, value)


@dataclass(frozen=True, kw_only=True)
class SubmissionObstacle:
    """A question that keeps an application from being sent, and why."""

    question: Question
    reason: Sentence


@dataclass(frozen=True, kw_only=True)
class Progress:
    """How far a draft has come."""

    answered: int
    total: int
    lacks: Sequence[SubmissionObstacle]

    @property
    def ready(self) -> bool:
        """Whether nothing is missing."""
        return not self.lacks


def progress(questions: Iterable[Question], values: Mapping[str, Any]) -> Progress:
    """Count what is answered, and find what keeps a draft from being sent."""
    applicable = applicable_questions(list(questions), values)
    errors = [
        (question, submission_error(question, values.get(question.key))) for question in applicable
    ]
    return Progress(
        answered=sum(is_answered(question, values.get(question.key)) for question in applicable),
        total=len(applicable),
        lacks=[
            SubmissionObstacle(question=question, reason=reason)
            for question, reason in errors
            if reason
        ],
    )


@dataclass(frozen=True, kw_only=True)
class AnswerChange:
    """An answer that is another than before. `pieces` compares texts, word by word."""

    question: Question
    before: Any
    after: Any

    @property
    def pieces(self) -> Sequence[Piece]:
        """The text as it was and as it is, where both are texts or tables."""
        if not (self.before and self.after):
            return ()
        if self.question.kind is QuestionKind.ROWS:
            return compare(rows_text(self.before), rows_text(self.after))
        texts = self.question.kind in {QuestionKind.SHORT, QuestionKind.LONG}
        return compare(self.before, self.after) if texts else ()


def changes(
    questions: Iterable[Question], before: Mapping[str, object], after: Mapping[str, object]
) -> Sequence[AnswerChange]:
    """Return the answers that are not what they were, in the order of their questions."""
    both = [(each, before.get(each.key), after.get(each.key)) for each in questions]
    return [
        AnswerChange(question=each, before=old, after=new) for each, old, new in both if old != new
    ]


def not_answerable(application: Application, *, now: datetime) -> Sentence | None:
    """Say why the answers of an application are not edited any more, if so.

    What was sent can be corrected as long as a draft can be sent, until staff take it in; later,
    where staff opened sections again.
    """
    reopening = application.reopening
    if reopening is not None and application.state in CORRECTED:
        until = {"when": InZone(reopening.until, application.call.zone)}
        return None if now < reopening.until else Sentence(CLOSED_AGAIN, until)
    if application.state is ApplicationState.IN_REVIEW:
        return TAKEN_IN
    if application.state not in {ApplicationState.DRAFT, ApplicationState.SUBMITTED}:
        values = {"state": application.state}
        return Sentence(N_("This application is “%(state)s” and is not edited any more."), values)
    return too_late(application, now=now)


def why_incomplete(current: Progress) -> Sentence | None:
    """Say that an application cannot be sent as it is, if so."""
    if current.ready:
        return None
    return Sentence(N_("Some answers are still missing. They are listed on this page."))


def frozen_answers(
    questions: Iterable[Question], values: Mapping[str, object]
) -> dict[str, object]:
    """Return the answers to submit: one for each applicable question, None if unanswered."""
    applicable = applicable_questions(list(questions), values)
    return {question.key: values.get(question.key) for question in applicable}


def checksum(answers: Mapping[str, object]) -> str:
    """Return the SHA-256 of answers in canonical JSON."""
    text = json.dumps(answers, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return sha256(text.encode()).hexdigest()


def reference(year: int, number: int) -> str:
    """Return the reference of an application: APP-2026-0042."""
    return f"APP-{year}-{number:04}"
