"""Charts and readable answers of a consultation."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from portal.core.amounts import half_up
from portal.core.wording import Bilingual
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationQuestion,
    ConsultationQuestionKind,
    ConsultationResponse,
)
from portal.platform.language import localized_text

RATINGS = range(5, 0, -1)


@dataclass(frozen=True, kw_only=True)
class Bar:
    """How often one thing was chosen, and which share of all answers that is, in percent."""

    label: str
    number: int
    share: int


@dataclass(frozen=True, kw_only=True)
class Chart:
    """The answers to one question; a rating has a mean."""

    question: ConsultationQuestion
    answered: int
    bars: Sequence[Bar]
    mean: float | None = None


def charts(
    consultation: Consultation, tallies: Mapping[UUID, Mapping[int, int]]
) -> Iterator[Chart]:
    """Yield what was answered to each question that is chosen or rated."""
    for question in consultation.questions:
        if question.kind is not ConsultationQuestionKind.TEXT:
            yield chart(question, tallies.get(question.id, {}))


def chart(question: ConsultationQuestion, counts: Mapping[int, int]) -> Chart:
    """Return the answers to a question as bars."""
    answered = sum(counts.values())
    bars = [
        Bar(label=label, number=counts.get(n, 0), share=share(counts.get(n, 0), answered))
        for n, label in labels(question)
    ]
    rated = question.kind is ConsultationQuestionKind.RATING and answered
    total = sum(n * times for n, times in counts.items())
    mean = half_up(total * 10 / answered) / 10 if rated else None
    return Chart(question=question, answered=answered, bars=bars, mean=mean)


def share(number: int, answered: int) -> int:
    """Return a share in whole percent; only nobody is 0, and only everybody is 100."""
    percent = half_up(number * 100 / answered) if answered else 0
    return min(max(percent, 1), 99) if 0 < number < answered else percent


def labels(question: ConsultationQuestion) -> Iterator[tuple[int, str]]:
    """Yield what can be chosen, by its number."""
    if question.kind is ConsultationQuestionKind.RATING:
        yield from ((number, str(number)) for number in RATINGS)
        return
    for number, option in enumerate(question.options, start=1):
        yield number, localized_text(Bilingual(option["en"], option["nb"]))


@dataclass(frozen=True, kw_only=True)
class WrittenAnswer:
    """A respondent's answer to a question, as text; a free-text answer is a thought."""

    question: ConsultationQuestion
    text: str
    thought: ConsultationAnswer | None


def written_answers(response: ConsultationResponse) -> Iterator[WrittenAnswer]:
    """Yield what was answered to each question."""
    answers = {each.question_id: each for each in response.answers}
    for question in response.consultation.questions:
        answer = answers.get(question.id)
        if answer is None or question.kind is ConsultationQuestionKind.TEXT:
            thought = answer if answer and answer.text else None
            text = thought.text if thought else ""
        else:
            thought, text = None, dict(labels(question)).get(answer.number or 0, "")
        yield WrittenAnswer(question=question, text=text, thought=thought)
