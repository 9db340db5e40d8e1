"""The result from the report, what it recommends, the certificate, and the renewal in time."""

from datetime import timedelta
from io import BytesIO

import pytest
from PIL import Image
from sqlalchemy import select

from portal.models import (
    AssessmentState,
    AssessmentTask,
    EvidenceDocument,
    ExpertScore,
    PersonState,
)
from tests.factories.base import days
from tests.support.statements import MOST


@pytest.fixture
def visited(make, indicators):
    chosen = indicators[0].indicator_set
    assessment = make.FrozenAssessment(
        indicator_set=chosen, visit_starts_at=days(-9), visit_ends_at=days(-7)
    )
    for indicator in indicators:
        make.AssessmentScore(assessment=assessment, indicator=indicator)
    return assessment


def report(points):
    """Return a report with so many points of 124."""
    given = [min(4, max(0, points - 4 * number)) for number in range(31)]
    return {f"points_{number}": str(each) for number, each in enumerate(given, start=1)}


@pytest.mark.parametrize(
    ("points", "missed", "state"),
    [
        (100, False, AssessmentState.PASSED),
        (99, False, AssessmentState.FAILED),
        (100, True, AssessmentState.FAILED),
    ],
)
def test_100_of_124_pass_unless_a_minimum_is_missed(
    browser, office, indicators, visited, points, missed, state
):
    answers = report(points) | ({"missed": [str(indicators[5].id)]} if missed else {})
    browser.fill("assessments.result", answers, id=visited.id)
    assert (visited.points, visited.state) == (points, state)
    if missed:
        visited.certificate_from, visited.certificate_to = days(-9).date(), days(99).date()
        page = browser.get("assessments.assessment", id=visited.id)
        assert "100 points: not passed. The official minimum is missed in 1.6." in page.text
        assert "Below the official minimum 1.6 Question 6" in page.text
        assert "valid until" not in page.text + browser.get("assessments.index").text
        assert "Get ready to renew the label" not in browser.get("site.desk").text
    late = report(1) | {"edited_version": "1"}
    browser.fill("assessments.result", late, id=visited.id, expect=409)


def test_saving_a_result_reads_no_indicator_by_itself(browser, office, visited):
    browser.fill("assessments.result", report(100), id=visited.id)
    assert browser.reads <= MOST


def test_a_forgotten_minimum_that_a_colleague_ticked_is_shown(browser, office, indicators, visited):
    late = report(100) | {"edited_version": str(visited.version)}
    missed = {"missed": [str(indicators[5].id)]}
    browser.fill("assessments.result", report(100) | missed, id=visited.id)
    page = browser.send("assessments.result", late, id=visited.id, expect=409)
    theirs = page.select_one(".theirs")
    assert "1.6 Question 6" in theirs.text
    assert theirs.find_parent("details").has_attr("open")


def test_a_minimum_that_the_frozen_evidence_misses_is_ticked_beforehand(
    browser, make, office, indicators, visited
):
    last_time = make.FrozenAssessment(
        state="failed", created_at=days(-400), visit_starts_at=days(-302), visit_ends_at=days(-300)
    )
    missed_then = [{"id": str(indicators[1].id), "value": 10_00}]
    make.AssessmentPack(assessment=last_time, content={"questions": missed_then})
    frozen = []
    for indicator, value in zip(indicators[:3], (50_00, 80_00, None), strict=True):
        indicator.minimum = 75_00
        frozen.append({"id": str(indicator.id), "value": value})
    make.AssessmentPack(assessment=visited, content={"questions": frozen})
    page = browser.get("assessments.result", id=visited.id)
    ticked = page.select("details[open] input[name=missed][checked]")
    assert [each["value"] for each in ticked] == [str(indicators[0].id)]
    browser.fill("assessments.result", report(100), id=visited.id)
    assert visited.state is AssessmentState.FAILED
    browser.fill("assessments.result", report(100) | {"missed": []}, id=visited.id)
    assert visited.state is AssessmentState.PASSED


def test_an_assessment_keeps_the_set_that_it_was_scored_with(browser, make, office, visited):
    browser.fill("assessments.result", report(100), id=visited.id)
    newer = make.IndicatorSet(name="Stricter", most_points=5, pass_percent=90)
    make.Indicator(indicator_set=newer)
    page = browser.get("assessments.assessment", id=visited.id)
    assert "100 of 124 points" in page.text
    browser.press("assessments.index", "Begin to get ready")
    begun = browser.open("GET", browser.response.location)
    assert "of 5 points by your own count; it takes 5 to pass" in begun.text


def test_a_result_before_the_visit_is_over_is_refused(browser, office, visited):
    visited.visit_ends_at = days(1)
    for page in ("assessments.result", "assessments.certificate"):
        assert browser.get(page, expect=302, id=visited.id)
    page = browser.send("assessments.result", report(124), expect=409, id=visited.id)
    assert "when the visit is over" in page.text


def test_what_somebody_leaves_behind_is_on_the_desk_of_the_office(
    browser, session, make, office, visited
):
    left = make.Person()  # who has no role in the office any more
    task = make.AssessmentTask(assessment=visited, owner=left, title="Ask members every year")
    words = {"code": "1.1", "title": "The statutes", "due_on": days(3).date()}
    session.add(EvidenceDocument(owner=left, **words))
    desk = browser.get("site.desk")
    assert "Whoever had this task has left the office." in desk.text
    assert desk.select_one(f"a[href$='/tasks/{task.id}/change']")
    browser.fill("assessments.change_task", {"owner_id": office.id}, id=task.id)
    assert "Your task for the assessment of the cluster." in browser.get("site.desk").text
    assert "The statutes" in desk.text
    browser.sign_in(make.staff("events"))
    assert "Ask members every year" not in browser.get("site.desk").text


def test_a_recommendation_becomes_a_task_on_a_desk(browser, session, make, office, visited):
    owner = make.staff("editor", name="Anna Berg")
    page = browser.get("assessments.recommend", id=visited.id)
    assert page.select_one("#owner_id option[selected]")["value"] == str(office.id)
    answers = {
        "title": "Ask members every year", "owner_id": owner.id, "due_on": f"{days(90):%Y-%m-%d}",
    }  # fmt: skip
    browser.fill("assessments.recommend", answers, id=visited.id)
    task = session.scalars(select(AssessmentTask)).one()
    assert task.recommended
    browser.sign_in(owner)
    assert "Ask members every year" in browser.get("site.desk").text
    browser.fill("assessments.task", {"note": "Asked in May"}, id=task.id)
    assert "Ask members every year" not in browser.get("site.desk").text
    browser.sign_in(office)
    browser.fill("assessments.result", report(110), id=visited.id)
    browser.press("assessments.index", "Begin to get ready")
    begun = browser.open("GET", browser.response.location)
    assert "Asked in May" in begun.select_one("section[aria-labelledby=recommended]").text


def picture():
    file = BytesIO()
    Image.new("RGB", (800, 600), "gold").save(file, "PNG")
    return BytesIO(file.getvalue()), "gold.png"


def test_the_certificate_is_shown_while_it_holds_and_renewed_in_time(browser, office, visited):
    browser.fill("assessments.result", report(110), id=visited.id)
    words = {
        "certificate_name": "Cluster Excellence Gold",
        "certificate_from": f"{days(-1):%Y-%m-%d}",
        "certificate_to": f"{days(260):%Y-%m-%d}",
        "renewable_to": "2040-03-01",
        "on_home": "y",
        "file": picture(),
    }
    assert "Enter the certificate of the label" in browser.get("site.desk").text
    browser.fill("assessments.certificate", words, id=visited.id)
    assert "Enter the certificate of the label" not in browser.get("site.desk").text
    assert "Get ready to renew the label" in browser.get("site.desk").text
    page = browser.get("assessments.assessment", id=visited.id)
    assert "can be renewed until 1 March 2040" in page.text
    assert "The certificate is valid until" in browser.get("site.desk").text
    last, visited.certificate_from = visited.certificate_to, days(-9).date()
    visited.certificate_to = days(-1).date()
    assert "The certificate ended on" in browser.get("site.desk").text
    visited.renewable_to = days(-1).date()
    assert "The certificate ended on" not in browser.get("site.desk").text  # it is too late
    visited.certificate_to = last
    browser.sign_out()
    home = browser.get("site.home")
    assert "Cluster Excellence Gold" in home.text
    [shown] = home.select("img[alt='The certificate']")
    browser.open("GET", shown["src"])
    assert "Cluster Excellence Gold" not in browser.get("site.page", key="about").text
    visited.on_home, visited.on_about = False, True
    assert "Cluster Excellence Gold" not in browser.get("site.home").text
    assert "Cluster Excellence Gold" in browser.get("site.page", key="about").text
    visited.certificate_to = days(0).date()
    assert "Cluster Excellence Gold" in browser.get("site.page", key="about").text
    visited.certificate_to = days(-1).date()
    visited.certificate_from = days(-9).date()
    assert "Cluster Excellence Gold" not in browser.get("site.page", key="about").text
    browser.open("GET", shown["src"], expect=404)


@pytest.mark.parametrize(("begins", "shown"), [(-30, "Gold"), (-60, "Gold"), (-90, "Silver")])
def test_of_certificates_that_end_together_the_newer_is_shown(browser, make, begins, shown):
    for name, first in (("Silver", -60), ("Gold", begins)):
        make.FrozenAssessment(
            state=AssessmentState.PASSED,
            points=4,
            on_home=True,
            certificate_name=f"Excellence {name}",
            certificate_from=days(first).date(),
            certificate_to=days(300).date(),
        )
    assert f"Excellence {shown}" in browser.get("site.home").text


def test_a_certificate_ends_after_it_begins(browser, office, visited):
    browser.fill("assessments.result", report(110), id=visited.id)
    first = days(1)
    words = {
        "certificate_name": "Gold", "certificate_from": f"{first:%Y-%m-%d}",
        "certificate_to": f"{first - timedelta(days=1):%Y-%m-%d}",
    }  # fmt: skip
    page = browser.fill("assessments.certificate", words, expect=422, id=visited.id)
    assert "Choose a day after the first." in page.text


def test_what_a_blocked_colleague_had_to_do_is_on_the_desk_of_the_office(
    browser, make, office, visited
):
    blocked = make.staff("editor", state=PersonState.BLOCKED)
    task = make.AssessmentTask(assessment=visited, owner=blocked)
    assert browser.get("site.desk").select_one(f"a[href$='/tasks/{task.id}/change']")


def test_a_blocked_colleague_gets_no_task(browser, make, office, visited):
    make.staff("editor", state=PersonState.BLOCKED)
    page = browser.get("assessments.recommend", id=visited.id)
    assert [each["value"] for each in page.select("#owner_id option")] == [str(office.id)]


@pytest.mark.both_databases
def test_a_new_picture_takes_the_place_of_the_certificate(browser, office, visited):
    browser.fill("assessments.result", report(110), id=visited.id)
    words = {
        "certificate_name": "Gold", "certificate_from": f"{days(-1):%Y-%m-%d}",
        "certificate_to": f"{days(260):%Y-%m-%d}", "on_home": "y",
    }  # fmt: skip
    browser.fill("assessments.certificate", words | {"file": picture()}, id=visited.id)
    old = visited.certificate.id
    browser.fill("assessments.certificate", {"file": picture()}, id=visited.id)
    browser.get("files.show", id=old, expect=404)
    browser.sign_out()
    [shown] = browser.get("site.home").select("img[alt='The certificate']")
    browser.open("GET", shown["src"])


def test_the_office_reads_no_score_of_an_expert_before_the_visit_is_over(
    browser, session, make, office, indicators, visited
):
    expert = make.AssessmentExpert(assessment=visited)
    session.add(ExpertScore(expert=expert, indicator=indicators[0], points=1, comment="Too thin."))
    assert "Too thin." in browser.get("assessments.result", id=visited.id).text
    visited.visit_ends_at = days(1)
    assert "Too thin." not in browser.send("assessments.result", expect=422, id=visited.id).text


def test_a_result_is_judged_by_the_scale_and_pass_mark_of_its_set(browser, office, visited):
    visited.indicator_set.most_points, visited.indicator_set.pass_percent = 10, 60
    for first, state in ((5, AssessmentState.FAILED), (6, AssessmentState.PASSED)):
        points = dict.fromkeys(report(0), "6") | {"points_1": str(first)}
        browser.fill("assessments.result", points, id=visited.id)
        assert visited.state is state
    assert "186 of 310 points" in browser.get("assessments.assessment", id=visited.id).text


def test_one_point_is_singular(browser, office, visited):
    browser.fill("assessments.result", report(1), id=visited.id)
    assert "1 point: not passed." in browser.get("assessments.assessment", id=visited.id).text


def test_the_office_opens_a_certificate_that_the_public_is_not_shown(browser, office, visited):
    browser.fill("assessments.result", report(110), id=visited.id)
    words = {
        "certificate_name": "Gold", "certificate_from": f"{days(-9):%Y-%m-%d}",
        "certificate_to": f"{days(-1):%Y-%m-%d}", "file": (BytesIO(b"%PDF-1.4 gold"), "gold.pdf"),
    }  # fmt: skip
    browser.fill("assessments.certificate", words, id=visited.id)
    page = browser.get("assessments.certificate", id=visited.id)
    [link] = page.find_all("a", string="gold.pdf")
    browser.open("GET", link["href"])
    assert browser.response.data == b"%PDF-1.4 gold"


@pytest.mark.parametrize(("ends_in", "is_shown"), [(-1, True), (1, False)])
def test_scores_are_read_of_what_was_given_up_only_if_the_visit_was_over_then(
    browser, session, make, office, indicators, visited, at, ends_in, is_shown
):
    expert = make.AssessmentExpert(assessment=visited)
    session.add(ExpertScore(expert=expert, indicator=indicators[0], points=1, comment="Too thin."))
    visited.visit_ends_at, later = days(ends_in), days(3)
    browser.fill("assessments.give_up", {"reason": "No report will come."}, id=visited.id)
    at(later)
    browser.sign_in(office, now=later)
    assert ("Too thin." in browser.get("assessments.assessment", id=visited.id).text) is is_shown


def test_an_aim_of_our_own_that_is_missed_fails_nothing(browser, make, office, indicators, visited):
    indicators[0].unit, indicators[0].aim = "percent", 75_00
    frozen = [{"id": str(indicators[0].id), "value": 50_00}]
    make.AssessmentPack(assessment=visited, content={"questions": frozen})
    browser.fill("assessments.result", report(100), id=visited.id)
    assert visited.state is AssessmentState.PASSED


def test_an_earlier_round_that_was_given_up_hides_no_scores_of_the_next(
    browser, make, office, indicators, at
):
    chosen, later = indicators[0].indicator_set, days(15)
    earlier = make.Assessment(indicator_set=chosen)
    browser.fill("assessments.give_up", {"reason": "Too early."}, id=earlier.id)
    visited = make.FrozenAssessment(indicator_set=chosen)
    make.ExpertScore(expert__assessment=visited, indicator=indicators[0], comment="Too thin.")
    at(later)
    browser.sign_in(office, now=later)
    browser.fill("assessments.give_up", {"reason": "No report will come."}, id=visited.id)
    assert "Too thin." in browser.get("assessments.assessment", id=visited.id).text
