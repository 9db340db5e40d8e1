"""A mentor is away, and back."""

from sqlalchemy import select

from portal.models import MentorSession, SessionState
from tests.factories.base import days
from tests.feature.programmes.records import mails


def away(browser, mentor, first, last):
    when = {"away_from": str(days(first).date()), "away_until": str(days(last).date())}
    browser.fill("mentors.away", when, id=mentor.id)


def come_back(browser, mentor):
    browser.fill("mentors.away", {"away_from": "", "away_until": ""}, id=mentor.id)


def test_companies_hear_of_an_early_return_and_of_no_other(
    at, browser, session, mentor, mentoring, ola, founder
):
    browser.sign_in(ola)
    away(browser, mentor, 1, 80)
    come_back(browser, mentor)
    assert mails(session)[-1] == (founder.email, f"{ola.name} is there for you again")
    away(browser, mentor, 1, 2)
    before = mails(session)
    at(days(4))
    browser.sign_in(ola)
    come_back(browser, mentor)
    assert mails(session) == before


def test_a_cancelled_hour_is_not_opened_on_a_day_of_absence(
    browser, session, make, mentor, place, ola, founder
):
    booked = {"state": SessionState.BOOKED, "participation": place, "is_office_hour": True}
    hour = make.MentorSession(mentor=mentor, starts_at=days(5), **booked)
    browser.sign_in(ola)
    away(browser, mentor, 20, 29)
    browser.fill("mentors.move", {"starts_at": f"{days(25):%Y-%m-%dT12:00}"}, id=hour.id)
    browser.sign_in(founder)
    browser.fill("mentors.cancel", {"reason": "We travel."}, id=hour.id)
    assert session.scalars(select(MentorSession.state)).all() == [SessionState.CANCELLED]
