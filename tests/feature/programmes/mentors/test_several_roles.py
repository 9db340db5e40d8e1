"""A mentor who also belongs to the company, or to the staff."""

import pytest

from portal.models import SessionState, SessionWord
from tests.factories.base import days
from tests.feature.programmes.records import mails


@pytest.fixture
def joined(make, place, company, mentoring, ola):
    """The mentor has come to sign for the company, which has named nobody as responsible."""
    make.Affiliation(person=ola, organisation=company, role="representative")
    make.colleague(company, "member")  # who does not bind it gets no letter
    place.responsible = None


def recipients(session):
    return sorted(to for to, _subject in mails(session))


@pytest.mark.usefixtures("joined")
def test_a_time_that_they_plan_reaches_them_once_and_the_founder_too(
    browser, session, mentoring, ola, founder
):
    browser.sign_in(ola)
    when = {"starts_at": f"{days(3):%Y-%m-%dT%H:%M}"}
    browser.fill("mentors.plan_session", when, id=mentoring.id)
    assert recipients(session) == sorted([ola.email, founder.email])


@pytest.mark.usefixtures("joined")
def test_they_hear_once_that_the_mentoring_has_ended(
    browser, session, mentoring, ola, founder, team
):
    browser.sign_in(team)
    browser.send("mentors.end_mentoring", id=mentoring.id)
    assert recipients(session) == sorted([ola.email, founder.email])


@pytest.mark.both_databases
@pytest.mark.usefixtures("joined")
def test_somebody_else_is_asked_to_confirm_what_they_say(
    browser, session, make, mentor, place, ola, founder
):
    place.responsible = ola
    met = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(-1),
        booked_by_id=ola.id,
    )  # fmt: skip
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    assert "Did you meet" not in browser.get("site.desk").text
    assert recipients(session) == [founder.email]
    browser.send("mentors.confirm", id=met.id, outcome="held")
    assert met.company_confirmed_at is None


def test_a_mentor_who_is_an_editor_finds_their_week_on_the_desk(browser, make):
    browser.sign_in(make.Mentor(person=make.staff("editor")).person)
    assert "Your week as a mentor" in browser.get("site.desk").text


@pytest.mark.both_databases
def test_others_say_what_counts_where_the_manager_was_the_mentor(browser, make, place, team):
    disputed = make.MentorSession(
        mentor=make.Mentor(person=team), participation=place, state=SessionState.HELD,
        starts_at=days(-9), mentor_said=SessionWord.HELD, mentor_confirmed_at=days(-8),
        company_said="company",
    )  # fmt: skip
    browser.sign_in(team)
    assert "The two say different things." not in browser.get("site.desk").text
    browser.get("mentors.settle", id=disputed.id, expect=403)
    browser.sign_in(make.staff("programmes"))
    assert "The two say different things." in browser.get("site.desk").text


@pytest.mark.usefixtures("place", "mentor")
def test_staff_are_not_led_to_choose_a_mentor_for_their_own_company(browser, make, company, team):
    browser.sign_in(team)
    assert "Choose a mentor" in browser.get("mentors.index").text
    make.Affiliation(person=team, organisation=company)
    assert "Choose a mentor" not in browser.get("mentors.index").text
