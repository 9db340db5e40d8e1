"""A mentor finds the way back to companies and times that are over."""

import pytest

from portal.models import ParticipationState, SessionState
from tests.factories import days

pytestmark = pytest.mark.both_databases


@pytest.mark.parametrize("ended", ["mentoring", "place"])
def test_the_week_leads_to_an_earlier_company(browser, make, place, ola, mentoring, ended):
    make.Mentoring(mentor=make.Mentor(), participation=place, ended_on=days(0).date())
    browser.sign_in(ola)
    assert not browser.get("mentors.week").select("main details")
    if ended == "mentoring":
        mentoring.ended_on = days(0).date()
    else:
        place.state, place.left_on = ParticipationState.GRADUATED, days(0).date()
    (link,) = browser.get("mentors.week").select("a[href^='/mentors/companies/']")
    assert "Add a time that was held" in browser.open("GET", link["href"]).text


def test_the_week_leads_to_a_reported_office_hour(browser, make, mentor, place, ola):
    booked = {"participation": place, "state": SessionState.BOOKED}
    met = make.MentorSession(mentor=mentor, starts_at=days(-1), **booked)
    make.MentorSession(
        mentor=make.Mentor(), participation=place, state=SessionState.HELD, starts_at=days(-2)
    )
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    (link,) = browser.get("mentors.week").select("a[href^='/mentors/sessions/']")
    assert "Change your notes" in browser.open("GET", link["href"]).text
