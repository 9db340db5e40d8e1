"""A later sheet, and a second assessment: what goes on from the first, and what does not."""

import pytest
from sqlalchemy import select

from portal.models import Assessment, AssessmentScore, AssessmentState, Indicator
from tests.factories.base import days
from tests.feature.excellence.indicators.test_sets import founded, read_set  # noqa: F401

ONE_MORE = """No;Indicator;Minimum
4.2;Sustainability strategy;yes
4.3;Written strategy;yes
4.4;Action plan;yes
"""


@pytest.fixture
def first(founded, browser, session, make):  # noqa: F811
    """Return the indicators that the portal begins with, by name."""
    browser.sign_in(make.staff("membership"))
    return {each.name_en: each for each in session.scalars(select(Indicator))}


@pytest.fixture
def passed(make, first):
    return make.FrozenAssessment(
        indicator_set=first["Action plan"].indicator_set, state=AssessmentState.PASSED,
        created_at=days(-900), visit_starts_at=days(-800), visit_ends_at=days(-798),
        certificate_name="Gold", certificate_from=days(-700).date(), certificate_to=days(60).date(),
    )  # fmt: skip


def begin(browser, session):
    browser.press("assessments.index", "Begin to get ready")
    return session.scalars(select(Assessment).filter_by(state="preparing")).one()


def answer_and_give_up(browser, session, indicator):
    assessment, answer = begin(browser, session), {"own_points": "4", "own_note": "Ask Tor."}
    browser.fill("assessments.question", answer, id=assessment.id, position=indicator.position)
    browser.send("assessments.give_up", {"reason": "There is a new sheet."}, id=assessment.id)


def test_a_new_row_takes_neither_value_nor_answer_of_the_one_that_moved(browser, session, first):
    answer_and_give_up(browser, session, first["Written strategy"])
    read_set(browser, ONE_MORE)
    id = begin(browser, session).id
    scores = session.scalars(select(AssessmentScore).filter_by(assessment_id=id))
    by_code = {each.indicator.code: (each.indicator.calculation, each.own_note) for each in scores}
    assert (by_code["4.2"], by_code["4.3"]) == (("", ""), ("written_strategy", "Ask Tor."))


def test_the_last_answer_is_offered_under_a_new_number(browser, session, make, first, passed):
    make.AssessmentScore(assessment=passed, indicator=first["Action plan"], own_note="Ask Tor.")
    read_set(browser, ONE_MORE)
    id = begin(browser, session).id
    pages = [browser.get("assessments.question", id=id, position=each).text for each in (2, 3)]
    assert ["Ask Tor." in page for page in pages] == [False, True]


def test_points_do_not_go_on_to_another_scale(browser, session, make, first):
    before = first["Action plan"]
    answer_and_give_up(browser, session, before)
    tens = make.IndicatorSet(most_points=10, valid_from=days(0).date())
    make.Indicator(indicator_set=tens, code=before.code, name_en=before.name_en, position=1)
    id = begin(browser, session).id
    score = session.scalars(select(AssessmentScore).filter_by(assessment_id=id)).one()
    assert (score.own_note, score.own_points) == ("Ask Tor.", None)


@pytest.mark.parametrize("wanted", ["at least 90 %", "≥ 90 %", "90 % or more"])
def test_a_sheet_that_says_at_least_is_not_read_as_a_limit(browser, session, first, wanted):
    row = "No;Indicator;Minimum\n2.6;Stability of participation;"
    read_set(browser, row + "10 %")
    limit = session.scalars(select(Indicator).filter_by(minimum=10_00)).one()
    browser.fill("label.edit_indicator", {"at_most": "y"}, id=limit.id)
    read_set(browser, row + wanted, name="2028")
    assert session.scalars(select(Indicator.at_most).filter_by(minimum=90_00)).all() == [False]


def test_a_visit_that_did_not_take_place_renews_nothing(browser, session, passed):
    assert "renew the label" in browser.get("site.desk").text
    later = begin(browser, session)
    later.visit_starts_at, later.visit_ends_at = days(30), days(32)
    assert "renew the label" not in browser.get("site.desk").text
    later.visit_starts_at, later.visit_ends_at = days(-3), days(-1)
    assert "renew the label" in browser.get("site.desk").text
