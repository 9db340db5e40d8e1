"""The score of an application draws the line, orders the waiting list, and stands in a file."""

import csv

import pytest
from sqlalchemy import select

from portal.models import Application, ApplicationState, ReviewState, StageResult
from tests.support.browser import filled_in
from tests.support.spreadsheets import read_csv


def test_several_join_the_waiting_list_by_score(browser, session, team, colleague, read):
    scores = {"Weak": 40.0, "Best": 80.0, "Middle": 60.0}
    ids = [str(read(name, score)[0].application.id) for name, score in scores.items()]
    waiting, call_id = {"applications": ids, "outcome": "waitlist"}, read.stage.call_id
    browser.sign_in(team)
    browser.fill("programmes.decide_together", waiting, id=read.stage.id)
    browser.sign_in(colleague)
    ticks = browser.get("programmes.approve_together", id=call_id).select("input[name=decisions]")
    browser.fill(
        "programmes.approve_together", {"decisions": [each["value"] for each in ticks]}, id=call_id
    )
    browser.fill("programmes.publish_decisions", {"confirm": "y"}, id=call_id)
    in_order = select(Application.applicant_name).order_by(Application.waiting_rank)
    assert session.scalars(in_order).all() == ["Best", "Middle", "Weak"]


@pytest.mark.parametrize("agreed", [90, 0])
def test_the_file_has_the_score_that_was_agreed(browser, team, read, agreed):
    application = read("Alfa", 40.0, 50.0)[0].application
    browser.sign_in(team)
    browser.fill(
        "programmes.agree_on_score", {"agreed": str(agreed), "reason": "Panel"}, id=application.id
    )
    browser.get("programmes.export_scores", id=read.stage.id, kind="csv")
    _heading, *rows = csv.reader(browser.response.text.splitlines(), delimiter=";")
    assert [(float(row[-2]), row[-1]) for row in rows] == [(agreed, "Panel")] * 2


def test_the_file_has_an_agreed_score_that_rests_on_no_review(browser, session, team, read):
    read("Alfa", 75.0)
    read("Beta")
    beta = session.scalars(select(Application).filter_by(applicant_name="Beta")).one()
    browser.sign_in(team)
    browser.fill("programmes.agree_on_score", {"agreed": "90", "reason": "A talk."}, id=beta.id)
    browser.get("programmes.export_scores", id=read.stage.id, kind="csv")
    rows = read_csv(browser.response.data)
    assert {row["Applicant"]: row["Score of the application"] for row in rows}["Beta"] == 90


def line_after_one(browser, read):
    return browser.get("programmes.stage", id=read.stage.id, places=1).text


def test_who_went_on_keeps_a_place_above_the_line_and_who_ended_here_does_not(
    browser, make, team, read
):
    best = read("Alfa", 90.0)[0].application
    read("Beta", 60.0)
    read("Gamma", 60.0)
    best.state = ApplicationState.WITHDRAWN
    browser.sign_in(team)
    assert "have to choose: Beta, Gamma." in line_after_one(browser, read)
    best.stage = make.CallStage(call=read.stage.call, position=2)
    assert "have to choose" not in line_after_one(browser, read)


def test_no_place_hangs_on_a_reviewer_once_its_score_is_agreed(browser, team, read):
    generous, _strict, _third = read("Alfa", 100.0, 50.0, 50.0)
    read("Beta", 60.0, 60.0)
    browser.sign_in(team)
    told = f"Without {generous.reviewer.person.name} these places change: Alfa, Beta."
    assert told in line_after_one(browser, read)
    agreed = {"agreed": "70", "reason": "Panel"}
    browser.fill("programmes.agree_on_score", agreed, id=generous.application_id)
    assert "No place hangs on a single reviewer." in line_after_one(browser, read)


def test_no_place_hangs_on_a_review_that_does_not_count(browser, team, read):
    void = read("Alfa", 80.0, 80.0, 0.0)[-1]
    read("Beta", 60.0, 60.0)
    void.state = ReviewState.VOID
    read.update(void)
    browser.sign_in(team)
    assert "No place hangs on a single reviewer." in line_after_one(browser, read)


def test_a_score_that_a_colleague_entered_is_read_before_it_is_replaced(
    browser, another_browser, session, team, colleague, read
):
    id, agree = read("Alfa", 20.0, 80.0)[0].application.id, "programmes.agree_on_score"
    browser.sign_in(team)
    mine = filled_in(browser.get(agree, id=id).main.form) | {"agreed": "60", "reason": "Panel"}
    another_browser.sign_in(colleague)
    another_browser.fill(agree, {"agreed": "70", "reason": "The patent is granted."}, id=id)
    page = browser.send(agree, mine, id=id, expect=422)
    assert session.scalar(select(StageResult.agreed_reason)) == "The patent is granted."
    assert "70 is agreed already" in page.text
    assert "The patent is granted." in page.text
    for _click in range(2):
        browser.send(agree, filled_in(page.main.form), id=id)
    assert session.scalar(select(StageResult.score)) == 60


def test_an_agreed_score_is_corrected_in_part_and_taken_back(browser, session, team, read):
    id, agree = read("Alfa", 20.0, 80.0)[0].application.id, "programmes.agree_on_score"
    stored = select(StageResult.score, StageResult.agreed_reason)
    browser.sign_in(team)
    browser.fill(agree, {"agreed": "0", "reason": "Panel"}, id=id)
    browser.fill(agree, id=id)
    assert session.execute(stored).one() == (0, "Panel")
    browser.fill(agree, {"reason": "We read.\r\nWe met."}, id=id)
    browser.fill(agree, {"agreed": "70"}, id=id)
    assert session.execute(stored).one() == (70, "We read.\nWe met.")
    emptied = filled_in(browser.get(agree, id=id).main.form) | {"agreed": ""}
    for _click in range(2):
        browser.send(agree, emptied, id=id)
    assert session.execute(stored).one() == (50, "")
