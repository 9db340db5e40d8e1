"""What somebody wrote keeps its meaning: in the check of terms, and under newer questions."""

import pytest
from sqlalchemy import select

from portal.models import Measure, Question


@pytest.mark.parametrize(
    ("turnover", "fits"),
    [("25 mill", False), ("25 000 000 kr", False), ("much", False), ("2,5 mill", True)],
)
def test_the_check_says_yes_only_of_a_turnover_that_it_read(browser, make, turnover, fits):
    call = make.Call()
    make.Criterion(call_id=call.id, measure=Measure.EMPLOYEES, at_most=50)
    make.Criterion(call_id=call.id, measure=Measure.TURNOVER, at_most=10_000_000)
    page = browser.get("programmes.call", slug=call.slug, employees="8", turnover=turnover)
    assert ("Yes, as far as" in page.text) is fits
    assert ("Write a whole number" in page.text) is (turnover == "much")


@pytest.fixture
def redrafted(browser, session, make, team):
    """Return a question of a kind in the new version of a published call."""

    def of(kind):
        call = make.Call()
        make.questions(call, kind)
        browser.sign_in(team)
        browser.send("programmes.draft_form", id=call.id)
        return session.scalar(select(Question).filter_by(key=kind).order_by(Question.id.desc()))

    return of


def test_an_amount_that_was_asked_keeps_its_currency(browser, session, make, redrafted):
    make.questions(make.Call(), "amount")
    session.scalars(select(Question)).one().unit = "EUR"  # in another call
    question = redrafted("amount")
    page = browser.fill("programmes.edit_question", {"currency": "EUR"}, id=question.id, expect=422)
    assert "may have answered in this currency" in page.text


@pytest.mark.parametrize(("kind", "stays"), [("rows", True), ("single", False)])
def test_a_column_with_a_longer_heading_is_the_same(browser, redrafted, kind, stays):
    question = redrafted(kind)
    before = question.options[1]["code"]
    longer = {
        f"options_{code}": "\n".join(option[code] for option in question.options) + " in per cent"
        for code in ("en", "nb")
    }
    browser.fill("programmes.edit_question", longer, id=question.id)
    assert (question.options[1]["code"] == before) is stays
