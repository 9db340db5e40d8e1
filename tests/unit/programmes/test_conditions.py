"""Questions that are asked only of those who answered another one in a certain way."""

import pytest

from portal.models import Question, QuestionKind
from portal.programmes.rules import answers
from portal.programmes.rules.conditions import applicable_questions, conditions, on_page

COUNTRIES = [{"code": "no", "en": "Norway", "nb": "Norge"}, {"code": "eu", "en": "EU", "nb": "EU"}]


def make_question(key: str, kind: str = "short", depends: str = ":", **more) -> Question:
    source, code = depends.split(":")
    values = {"required": True, "options": [], "condition_key": source, "condition_code": code}
    return Question(key=key, kind=QuestionKind.of(kind), **values | more)


def keys(questions) -> str:
    return " ".join(question.key for question in questions)


QUESTIONS = [
    make_question("customers", "yesno"),
    make_question("where", "multiple", "customers:yes", options=COUNTRIES),
    make_question("port", depends="where:eu"),
    make_question("end"),
]


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, "customers end"),
        ({"customers": "no"}, "customers end"),
        ({"customers": "yes"}, "customers where end"),
        ({"customers": "yes", "where": ["no", "eu"]}, "customers where port end"),
        ({"customers": "yes", "where": ["no"]}, "customers where end"),
        ({"customers": "no", "where": ["eu"], "port": "Kiel"}, "customers end"),
    ],
)
def test_a_question_is_asked_when_the_answer_it_depends_on_is_given_and_asked(values, expected):
    assert keys(applicable_questions(QUESTIONS, values)) == expected
    assert " ".join(answers.frozen_answers(QUESTIONS, values)) == expected
    assert answers.progress(QUESTIONS, values).total == len(expected.split())


@pytest.mark.parametrize(
    "depends", ["gone:yes", "customers:maybe", "text:yes", "later:yes", "x:no"]
)
def test_a_condition_that_nothing_can_meet_asks_always(depends):
    questions = [
        make_question("customers", "yesno"), make_question("text"),
        make_question("x", depends=depends), make_question("later", "yesno"),
    ]  # fmt: skip
    assert "x" in keys(applicable_questions(questions, {}))
    assert not conditions(questions)


def test_a_page_shows_what_its_own_answers_can_ask_for():
    conditions_by_key = conditions(QUESTIONS)
    assert keys(
        on_page(QUESTIONS, conditions_by_key, answers.frozen_answers(QUESTIONS, {}))
    ) == keys(QUESTIONS)
    for given, shown in (({}, "end"), ({"customers": "yes"}, "where port end")):
        page, sent = QUESTIONS[1:], answers.frozen_answers(QUESTIONS, given)
        assert keys(on_page(page, conditions_by_key, sent)) == shown
