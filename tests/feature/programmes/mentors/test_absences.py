"""A mentor is away, and back."""

import pytest
from sqlalchemy import select

from portal.models import MentorSession, SessionState
from tests.factories.base import days
from tests.feature.programmes.records import mails
from tests.support.browser import data_to_submit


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


@pytest.fixture
def unreached(make, mentor, mentoring, bounce):
    """Beside a company that gets letters, one that is followed and two that only booked."""
    for name, day in (("Brim", None), ("Fjord", 5), ("Vik", 20)):
        place = make.Participation(organisation__display_name=name)
        bounce(make.colleague(place.organisation, "representative"))
        if day is None:
            make.Mentoring(mentor=mentor, participation=place)
        else:
            make.MentorSession(booked=True, mentor=mentor, participation=place, starts_at=days(day))


def test_who_enters_an_absence_reads_who_is_not_told(browser, mentor, ola, unreached):
    browser.sign_in(ola)
    away(browser, mentor, 1, 10)
    text = browser.open("GET", browser.response.location).text
    assert "Nobody can be written to at: Brim, Fjord." in text
    assert "Companies are told" not in text


def test_who_ends_a_mentors_role_reads_who_is_not_told(browser, mentor, team, unreached):
    browser.sign_in(team)
    browser.send("mentors.end", id=mentor.id)
    text = browser.open("GET", browser.response.location).text
    assert "Nobody can be written to at: Brim, Fjord, Vik." in text
    assert "Companies are told" not in text


@pytest.mark.parametrize("is_early", [True, False])
def test_who_enters_a_return_reads_who_is_not_told(browser, mentor, ola, unreached, is_early):
    mentor.away_from, mentor.away_until = days(-9).date(), days(3 if is_early else -3).date()
    browser.sign_in(ola)
    come_back(browser, mentor)
    text = browser.open("GET", browser.response.location).text
    assert ("Nobody can be written to at: Brim." in text) is is_early


@pytest.mark.parametrize("is_away", [True, False])
def test_a_company_hears_of_an_absence_that_was_entered_before_it_got_the_mentor(
    browser, session, team, founder, mentor, place, is_away
):
    mentor.away_from = days(3 if is_away else -30).date()
    mentor.away_until = days(30 if is_away else -3).date()
    browser.sign_in(team)
    terms = {"goal": "Sell", "mentor_id": str(mentor.id), "hours": "1"}
    browser.fill("mentors.match", terms, id=place.id)
    told = [address for address, subject in mails(session) if " is away from " in subject]
    assert told == ([founder.email] if is_away else [])


def test_who_plans_a_time_reads_that_no_letter_reaches_the_company(
    browser, mentoring, ola, founder, bounce
):
    bounce(founder)
    browser.sign_in(ola)
    when = {"starts_at": f"{days(9):%Y-%m-%d}T10:00"}
    browser.fill("mentors.plan_session", when, id=mentoring.id)
    assert "Our letters reach nobody" in browser.open("GET", browser.response.location).text


def test_an_older_form_does_not_replace_the_absence_that_the_mentor_entered(
    browser, another_browser, mentor, ola, team
):
    browser.sign_in(team)
    opened = data_to_submit(browser.get("mentors.away", id=mentor.id).select_one("main form"))
    another_browser.sign_in(ola)
    away(another_browser, mentor, 1, 30)
    typed = opened | {"away_from": str(days(5).date()), "away_until": str(days(6).date())}
    page = browser.send("mentors.away", typed, id=mentor.id, expect=409)
    assert (len(page.select(".theirs")), mentor.away_until) == (2, days(30).date())
    for _press in range(2):
        browser.send("mentors.away", data_to_submit(page.select_one("main form")), id=mentor.id)
    assert mentor.away_until == days(6).date()


@pytest.mark.parametrize(("last", "then"), [(27, "booked"), (40, "cancelled")])
def test_another_last_day_keeps_a_time_that_the_mentor_agreed_on_while_away(
    browser, session, make, mentor, mentoring, place, ola, last, then
):
    later = make.MentorSession(booked=True, mentor=mentor, participation=place, starts_at=days(35))
    browser.sign_in(ola)
    away(browser, mentor, 20, 29)
    when = {"starts_at": f"{days(25):%Y-%m-%dT12:00}"}
    browser.fill("mentors.plan_session", when, id=mentoring.id)
    browser.fill("mentors.away", {"away_until": str(days(last).date())}, id=mentor.id)
    agreed = session.scalars(select(MentorSession).where(MentorSession.id != later.id)).one()
    assert (agreed.state, later.state) == ("booked", then)
