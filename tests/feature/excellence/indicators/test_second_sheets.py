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


@pytest.mark.both_databases
def test_a_renewal_stays_on_the_desk_until_its_visit_has_days(browser, session, passed):
    later = begin(browser, session)
    assert "Agree on the days of the experts’ visit" in browser.get("site.desk").text
    later.visit_starts_at, later.visit_ends_at = days(30), days(32)
    assert "Agree on the days" not in browser.get("site.desk").text


def test_a_visit_that_did_not_take_place_renews_nothing(browser, session, passed):
    assert "renew the label" in browser.get("site.desk").text
    later = begin(browser, session)
    later.visit_starts_at, later.visit_ends_at = days(30), days(32)
    assert "renew the label" not in browser.get("site.desk").text
    later.visit_starts_at, later.visit_ends_at = days(-3), days(-1)
    assert "renew the label" in browser.get("site.desk").text


def test_freezing_names_the_questions_that_a_new_sheet_numbers_otherwise(browser, session, first):
    assessment = begin(browser, session)
    assert not browser.get("assessments.freeze", id=assessment.id).select("#displaced")
    read_set(browser, ONE_MORE)
    named = browser.get("assessments.freeze", id=assessment.id).select_one("#displaced").parent.text
    assert "4.3 Action plan" in named
    assert "1.1" not in named


@pytest.mark.parametrize("name", ["Gender equality plan", "Action plan"])
def test_a_name_that_is_only_alike_is_pointed_out(browser, first, name):
    preview = read_set(browser, f"No;Indicator;Minimum\n4.3;{name};yes\n")
    assert ("Before: “Action plan”" in preview) is (name != "Action plan")


def test_a_sheet_that_begins_before_another_says_that_it_does_not_count(browser, first):
    for name, day, official in (("Draft", "2026-05-11", ""), ("Official", "2026-01-01", "y")):
        words = {"name": name, "valid_from": day, "official": official, "language": "en"}
        words["lines"] = "No;Indicator;Minimum\n1.1;Committed participants;90 %\n"
        browser.get("site.desk")
        seen = browser.fill("label.bring_set", words, expect=200).select_one("input[name=seen]")
        browser.fill("label.bring_set", words | {"seen": seen["value"]})
    assert "but they do not count" in browser.get("label.sets").text


def test_a_sheet_names_the_indicators_that_leave_their_documents_behind(browser, first):
    preview = read_set(browser, ONE_MORE)
    assert "4.3 Written strategy: until now 4.2" in preview
    assert "4.4 Action plan: until now 4.3" in preview
    assert "These get another number" not in read_set(browser, ONE_MORE, name="2028")
    back = read_set(browser, "No;Indicator;Minimum\n4.3;Action plan;yes\n", name="2029")
    assert "4.3 Action plan: until now 4.4" in back


def test_a_maximum_outlasts_a_sheet_that_is_not_official(browser, session, first):
    row = "No;Indicator;Minimum\n2.6;Stability of participation;"
    read_set(browser, row + "10 %")
    limit = session.scalars(select(Indicator).filter_by(minimum=10_00)).one()
    browser.fill("label.edit_indicator", {"at_most": "y"}, id=limit.id)
    draft = {"name": "Draft", "valid_from": "2026-05-11", "official": "", "language": "en"}
    draft["lines"] = row + "11 %"
    seen = browser.fill("label.bring_set", draft, expect=200).select_one("input[name=seen]")
    browser.fill("label.bring_set", draft | {"seen": seen["value"]})
    read_set(browser, row + "12 %", name="2028")
    assert session.scalars(select(Indicator.at_most).filter_by(minimum=12_00)).one()
