"""A label that the cluster won before it had the portal."""

from io import BytesIO
from uuid import uuid4

import pytest
from sqlalchemy import select

from portal.models import Assessment, AssessmentState, AssessmentTask
from tests.factories.base import days
from tests.feature.excellence.assessments.conftest import PDF

ENTER = "Enter a label that we have already"
RENEW = "Get ready to renew the label"


def gold(first=-500, last=200):
    return {
        "certificate_name": "Excellence Gold",
        "certificate_from": f"{days(first):%Y-%m-%d}",
        "certificate_to": f"{days(last):%Y-%m-%d}",
        "on_home": "y",
    }


def passed(session):
    return session.scalars(select(Assessment).filter_by(state=AssessmentState.PASSED)).all()


@pytest.fixture
def earlier(browser, session, office, indicators):
    assert ENTER in browser.get("assessments.index").text
    browser.fill("assessments.earlier_label", gold() | {"file": (BytesIO(PDF), "gold.pdf")})
    [assessment] = passed(session)
    return assessment


@pytest.mark.both_databases
def test_it_is_shown_to_the_public_and_renewed_in_time(browser, earlier):
    index = browser.get("assessments.index")
    assert index.select_one("a.reach").text == "From before the portal"
    assert "Excellence Gold valid until" in index.text
    assert ENTER not in index.text
    assert RENEW in browser.get("site.desk").text
    browser.sign_out()
    assert "Excellence Gold" in browser.get("site.home").text
    browser.get("files.show", id=earlier.certificate_id)
    assert browser.response.data == PDF


def test_entered_late_it_still_comes_before_the_assessment_under_way(browser, session, ready):
    browser.fill("assessments.earlier_label", gold())
    [earlier] = passed(session)
    assert RENEW not in browser.get("site.desk").text
    browser.fill("assessments.recommend", {"title": "Ask members yearly"}, id=earlier.id)
    assert "Ask members yearly" in browser.get("assessments.assessment", id=earlier.id).text
    browser.fill("assessments.task", id=session.scalar(select(AssessmentTask.id)))
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    assert "Ask members yearlyNoted as done on" in browser.get("assessments.pack", id=ready.id).text


def test_it_is_corrected_like_any_certificate(browser, earlier):
    assert "gold.pdf" in browser.get("assessments.certificate", id=earlier.id).text
    browser.fill("assessments.certificate", gold(-30, 700), id=earlier.id)
    assert RENEW not in browser.get("site.desk").text
    page = browser.fill("assessments.certificate", gold(3, 700), id=earlier.id, expect=422)
    assert "Choose today or an earlier day." in page.text


@pytest.mark.parametrize(
    ("first", "last", "told"),
    [(2, 200, "Choose today or an earlier day."), (-5, -9, "Choose a day after the first.")],
)
def test_impossible_days_save_nothing(browser, session, office, indicators, first, last, told):
    assert told in browser.fill("assessments.earlier_label", gold(first, last), expect=422).text
    assert not passed(session)


def test_a_second_click_enters_it_once_and_a_colleague_is_told(
    browser, session, office, indicators
):
    sent = gold() | {"key": str(uuid4())}
    for _click in range(2):
        browser.send("assessments.earlier_label", sent)
    page = browser.send("assessments.earlier_label", gold(), expect=409)
    assert "A label is entered already." in page.text
    assert "A label is entered already." in browser.get("assessments.earlier_label").text
    assert len(passed(session)) == 1


def test_missing_indicators_are_named_before_anything_is_typed(browser, office):
    page = browser.get("assessments.earlier_label")
    assert "There are no indicators yet." in page.text
    assert not page.select("#certificate_name")
    browser.send("assessments.earlier_label", gold(), expect=409)


def test_it_has_no_evidence_visit_or_points(browser, earlier):
    browser.get("assessments.pack", id=earlier.id, expect=404)
    for page in ("freeze", "visit", "give_up", "invite_expert"):
        assert "is over." in browser.get(f"assessments.{page}", id=earlier.id).text
    browser.get("assessments.result", id=earlier.id, expect=302)
    assert "This assessment is over." in browser.open("GET", browser.response.location).text
    sent = {"edited_version": str(earlier.version)}
    browser.send("assessments.result", sent, id=earlier.id, expect=409)
    assert earlier.predates_portal


def test_it_keeps_no_wrong_set_of_indicators_from_being_thrown_away(
    browser, session, make, office, indicators
):
    make.IndicatorSet(name="Wrong", created_at=days(1))
    browser.fill("assessments.earlier_label", gold())
    assert passed(session)[0].indicator_set.name == "Gold"
