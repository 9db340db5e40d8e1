"""Which facts about an organisation a question can ask for, and how one becomes its answer."""

from collections.abc import Sequence

from portal.models import CompanyFact, Question, QuestionKind
from portal.programmes.rules import answer_values
from portal.programmes.rules.answers import submission_error

#: Facts with few possible values, which can answer a single-choice question.
CLASSES = (
    CompanyFact.LEGAL_FORM, CompanyFact.TOWN, CompanyFact.EMPLOYEES, CompanyFact.KIND,
    CompanyFact.MEMBERSHIP,
)  # fmt: skip
#: The facts that each kind of answer can say.
FACTS: dict[QuestionKind, Sequence[CompanyFact]] = {
    QuestionKind.SHORT: [
        fact for fact in CompanyFact if fact not in {CompanyFact.FOUNDED, CompanyFact.DESCRIPTION}
    ],
    QuestionKind.LONG: [CompanyFact.STANDFIRST, CompanyFact.DESCRIPTION],
    QuestionKind.NUMBER: [CompanyFact.EMPLOYEES],
    QuestionKind.SINGLE: CLASSES,
    QuestionKind.DATE: [CompanyFact.FOUNDED],
    QuestionKind.LINK: [CompanyFact.WEBSITE],
}


def facts_for(kind: QuestionKind) -> Sequence[CompanyFact]:
    """Return the facts that a kind of answer can say."""
    return FACTS.get(kind, ())


def fitting_answer(question: Question, texts: Sequence[str]) -> object:
    """Return the first of some wordings that answers a question as it stands, or None."""
    if question.kind is QuestionKind.SINGLE:
        return option_code(question, texts)
    values = [answer_values.read_answer(question, text) for text in texts]
    return next(
        (value for value in values if value and not submission_error(question, value)), None
    )


def option_code(question: Question, texts: Sequence[str]) -> str | None:
    """Return the code of the option whose label matches one of the texts, in either language."""
    names = {text.casefold() for text in texts if text}
    for option in question.options:
        if names & {option["en"].casefold(), option["nb"].casefold()}:
            return str(option["code"])
    return None
