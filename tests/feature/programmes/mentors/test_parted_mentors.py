"""A mentor who was sent away still reports an hour, but sets no goals."""

import pytest
from sqlalchemy import select

from portal.models import Milestone, SessionState
from tests.factories.base import days


@pytest.fixture(params=["mentoring", "pool"])
def met_before_end(request, browser, make, team, founder, ola, mentor, mentoring, place):
    """An hour that both confirmed, before staff sent the mentor away."""
    met = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(-1)
    )
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    browser.sign_in(founder)
    browser.press("mentors.session", "Yes, we met", id=met.id)
    browser.sign_in(team)
    if request.param == "pool":
        browser.send("mentors.end", id=mentor.id)
    else:
        browser.press("mentors.mentoring", "End", id=mentoring.id)
    browser.sign_in(ola)
    return met


def test_a_former_mentor_gives_the_company_no_milestones(browser, session, met_before_end):
    id, due = met_before_end.id, {"due_on": days(5).date().isoformat()}
    browser.fill("mentors.report", {"agreed": "Hire Berg Consulting"}, id=id)
    is_offered = bool(browser.get("mentors.session", id=id).select("form[action$=milestones]"))
    browser.send("mentors.plan_agreed", due, id=id, expect=409)
    assert (is_offered, session.scalars(select(Milestone.title)).all()) == (False, [])


def test_the_desk_of_who_left_the_pool_leads_to_no_week(browser, team, mentor, ola):
    browser.sign_in(ola)
    assert "Your week as a mentor" in browser.get("site.desk").text
    browser.sign_in(team)
    browser.send("mentors.end", id=mentor.id)
    browser.sign_in(ola)
    assert "Your week as a mentor" not in browser.get("site.desk").text


def test_the_page_of_who_left_the_pool_promises_no_hours(browser, team, mentor):
    browser.sign_in(team)
    assert "Look again" in browser.get("mentors.mentor", id=mentor.id).text
    browser.send("mentors.end", id=mentor.id)
    assert "Look again" not in browser.get("mentors.mentor", id=mentor.id).text


def test_a_mentor_does_not_read_what_another_agreed(browser, make, mentor, place, ola):
    held = {"participation": place, "state": SessionState.HELD, "mentor_confirmed_at": days(-1)}
    make.MentorSession(mentor=mentor, starts_at=days(-9), agreed="Call Berg.", **held)
    make.MentorSession(starts_at=days(-2), agreed="Sell the firm.", **held)
    make.MentorSession(mentor=mentor, participation=place, booked=True)
    browser.sign_in(ola)
    assert "Agreed last time: Call Berg." in browser.get("mentors.week").text
