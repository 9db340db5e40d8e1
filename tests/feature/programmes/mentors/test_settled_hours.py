"""What becomes of an hour afterwards: staff settle it, or its company leaves."""

from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.models import MentorSession, ParticipationState, SessionState
from portal.programmes.queries.mentorings import MinutesSpent, minutes_spent
from tests.factories import days
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers


def test_a_settled_one_stands_apart_in_the_report_though_both_had_said_the_same(
    app, browser, session, make, mentor, place, founder, ola, team, cohort, mentoring
):
    met = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(-1)
    )
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    browser.sign_in(founder)
    browser.press("mentors.session", "Yes, we met", id=met.id)
    browser.sign_in(team)
    longer = {"counts": "held", "reason": "So it was.", "minutes": "120"}
    browser.fill("mentors.settle", longer, id=met.id)
    period = {"from_on": str(days(-9).date()), "to_on": str(days(0).date())}
    found = numbers(made(app, browser, session, cohort.programme, **period))
    assert (found["hours.confirmed"], found["hours.by_one"]) == (0, 200)


def test_no_milestones_are_offered_for_a_graduate(browser, make, mentor, place, ola, mentoring):
    held = {"state": SessionState.HELD, "starts_at": days(-1), "agreed": "Call Kari"}
    met = make.MentorSession(mentor=mentor, participation=place, **held)
    browser.sign_in(ola)
    assert browser.get("mentors.session", id=met.id).select("form[action$=milestones]")
    place.state, place.left_on = ParticipationState.GRADUATED, days(0).date()
    assert not browser.get("mentors.session", id=met.id).select("form[action$=milestones]")


def typed(moment):
    return {"starts_at": f"{moment.astimezone(ZoneInfo('Europe/Oslo')):%Y-%m-%dT%H:%M}"}


@pytest.mark.parametrize("what", ["mentoring", "place"])
def test_one_that_was_held_is_written_down_after_the_end(
    browser, session, place, founder, ola, mentoring, what
):
    mentoring.began_on = days(-30).date()
    if what == "mentoring":
        mentoring.ended_on = days(-5).date()
    else:
        place.state, place.left_on = ParticipationState.LEFT_EARLY, days(-5).date()
    browser.sign_in(ola)
    assert "Add a time that was held" in browser.get("mentors.mentoring", id=mentoring.id).text
    for too_late in (days(-3), days(3)):
        page = browser.fill("mentors.plan_session", typed(too_late), id=mentoring.id, expect=422)
        assert "The mentoring ended on" in page.text
    browser.fill("mentors.plan_session", typed(days(-7)), id=mentoring.id)
    met = session.scalars(select(MentorSession)).one()
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    browser.sign_in(founder)
    browser.press("mentors.session", "Yes, we met", id=met.id)
    link = browser.get("programmes.participation", id=place.id).aside.find("a", string=ola.name)
    assert "1 of" in browser.open("GET", link["href"]).aside.text


@pytest.mark.parametrize("side", ["mentor", "company"])
def test_an_hour_is_unconfirmed_until_both_sides_have_spoken(app, session, make, mentoring, side):
    make.MentorSession(
        participation=mentoring.participation, mentor=mentoring.mentor, state="held",
        starts_at=make.days(-2), **{f"{side}_confirmed_at": make.days(-1)},
    )  # fmt: skip
    session.commit()
    with app.app_context():
        assert minutes_spent([mentoring])[mentoring.id] == MinutesSpent(unconfirmed=60)
