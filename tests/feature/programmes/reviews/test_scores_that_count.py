"""The score of an application orders the waiting list, and stands in the file of scores."""

import csv

from sqlalchemy import select

from portal.models import Application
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


def test_the_file_has_the_score_that_was_agreed(browser, team, read):
    application = read("Alfa", 40.0, 50.0)[0].application
    browser.sign_in(team)
    browser.fill(
        "programmes.agree_on_score", {"agreed": "90", "reason": "Panel"}, id=application.id
    )
    browser.get("programmes.export_scores", id=read.stage.id, kind="csv")
    _heading, *rows = csv.reader(browser.response.text.splitlines(), delimiter=";")
    assert [(float(row[-2]), row[-1]) for row in rows] == [(90, "Panel")] * 2


def test_the_file_has_an_agreed_score_that_rests_on_no_review(browser, session, team, read):
    read("Alfa", 75.0)
    read("Beta")
    beta = session.scalars(select(Application).filter_by(applicant_name="Beta")).one()
    browser.sign_in(team)
    browser.fill("programmes.agree_on_score", {"agreed": "90", "reason": "A talk."}, id=beta.id)
    browser.get("programmes.export_scores", id=read.stage.id, kind="csv")
    rows = read_csv(browser.response.data)
    assert {row["Applicant"]: row["Score of the application"] for row in rows}["Beta"] == 90
