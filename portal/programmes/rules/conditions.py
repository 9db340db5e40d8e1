"""Conditional questions: those that apply only after a certain earlier answer."""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Question, QuestionKind
from portal.programmes.rules.questions import CHOICES

YES_OR_NO = {"yes": Sentence(N_("Yes")), "no": Sentence(N_("No"))}


@dataclass(frozen=True)
class Condition:
    """The answer to an earlier question on which another one depends."""

    question: Question
    code: str

    @property
    def answer(self) -> Sentence:
        """The question with the answer that is meant."""
        values = {
            "question": Bilingual.of(self.question, "label"),
            "answer": codes_of(self.question)[self.code],
        }
        return Sentence(N_("“%(question)s” is “%(answer)s”"), values)

    @property
    def text(self) -> Sentence:
        """What stands above the question that depends on it."""
        return Sentence(N_("Only if %(condition)s"), {"condition": self.answer})

    def is_met(self, value: object) -> bool:
        """Tell whether an answer is the one that is meant, or holds it."""
        return self.code in (value if isinstance(value, list) else [value])


def codes_of(question: Question) -> Mapping[str, Sentence | Bilingual]:
    """Return the answers that another question can depend on, by their codes."""
    if question.kind is QuestionKind.YESNO:
        return YES_OR_NO
    options = question.options if question.kind in CHOICES else ()
    return {each["code"]: Bilingual(each["en"], each["nb"]) for each in options}


def conditions(questions: Iterable[Question]) -> Mapping[str, Condition]:
    """Return the conditions by the keys of the questions that depend on them.

    One whose question or option is gone, or comes later, does not count.
    """
    earlier: dict[str, Question] = {}
    by_key = {}
    for question in questions:
        source = earlier.get(question.condition_key)
        if source is not None and question.condition_code in codes_of(source):
            by_key[question.key] = Condition(source, question.condition_code)
        earlier[question.key] = question
    return by_key


def applicable_questions(
    questions: Sequence[Question], values: Mapping[str, object]
) -> Sequence[Question]:
    """Return the questions that are asked of whoever gave these answers."""
    by_key = conditions(questions)
    applicable: dict[str, Question] = {}
    for question in questions:
        condition = by_key.get(question.key)
        if condition is not None:
            source = condition.question.key
            if source not in applicable or not condition.is_met(values.get(source)):
                continue
        applicable[question.key] = question
    return list(applicable.values())


def on_page(
    page: Sequence[Question], by_key: Mapping[str, Condition], applicable_keys: Container[str]
) -> Sequence[Question]:
    """Return the questions of a page: the applicable ones, and those that depend on them."""
    visible: dict[str, Question] = {}
    for question in page:
        condition = by_key.get(question.key)
        if question.key in applicable_keys or (condition and condition.question.key in visible):
            visible[question.key] = question
    return list(visible.values())


def asked_of_others(before: Iterable[Question], after: Iterable[Question]) -> set[str]:
    """Return the keys of the questions whose condition a new version drops or changes."""
    old, new = (
        {key: (each.question.key, each.code) for key, each in conditions(questions).items()}
        for questions in (before, after)
    )
    return {key for key, condition in old.items() if new.get(key) != condition}
