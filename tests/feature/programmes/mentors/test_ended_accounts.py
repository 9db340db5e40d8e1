"""Whose account is no more is no mentor any more: nobody books them, and companies hear of it."""

from portal.core import clock
from portal.extensions import db
from portal.models import OrganisationService, Person, PersonState, SessionState
from portal.platform import signals
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.programmes.records import mails


def test_who_has_no_account_any_more_is_no_mentor(
    app, browser, session, make, mentor, mentoring, place, ola, founder, team
):
    free = make.MentorSession(mentor=mentor, starts_at=days(3))
    booked = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(4)
    )
    session.commit()
    with app.app_context(), transaction():
        signals.send(signals.ACCOUNT_ENDED, db.session.get(Person, ola.id), now=clock.now())
    session.rollback()
    assert mentor.ended_on is not None
    assert mentor.ended_on == mentoring.ended_on
    assert {free.state, booked.state} == {SessionState.CANCELLED}
    assert (founder.email, "Ola Berg is ") in [(to, said[:12]) for to, said in mails(session)]
    browser.sign_in(team)
    assert "Ola Berg is no mentor any more" in browser.get("site.desk").text


def test_a_mentor_who_is_blocked_is_not_proposed(browser, mentor, place, ola, team):
    ola.state = PersonState.BLOCKED
    browser.sign_in(team)
    page = browser.get("mentors.match", id=place.id)
    assert "There is no mentor who could follow this company." in page.text


def test_a_mentor_who_is_blocked_is_booked_by_nobody(browser, make, mentor, place, ola, founder):
    free = make.MentorSession(mentor=mentor, starts_at=days(3))
    ola.state = PersonState.BLOCKED
    browser.sign_in(founder)
    page = browser.send("mentors.book", {"topic": "Prices abroad"}, id=free.id, expect=422)
    assert "This time is not free any more." in page.text
    assert "no free time now" in browser.get("mentors.index").text
    assert "No free time now." in browser.get("mentors.mentor", id=mentor.id).text


def test_who_is_blocked_is_not_asked_to_be_a_mentor(browser, session, ola, team):
    ola.state = PersonState.BLOCKED
    browser.sign_in(team)
    page = browser.fill("mentors.invite", {"email": ola.email, "language": "en"}, expect=422)
    assert page.select_one("#email-error")
    assert mails(session) == []


def test_nor_do_staff_plan_a_time_with_a_mentor_who_is_blocked(
    browser, session, mentoring, ola, team
):
    ola.state = PersonState.BLOCKED
    browser.sign_in(team)
    ahead, past = ({"starts_at": f"{days(day):%Y-%m-%dT12:00}"} for day in (3, -1))
    page = browser.fill("mentors.plan_session", ahead, id=mentoring.id, expect=422)
    assert ("account is blocked" in page.text, mails(session)) == (True, [])
    browser.fill("mentors.plan_session", past, id=mentoring.id)


def test_what_only_a_blocked_mentor_knows_is_missing_in_the_pool(
    browser, session, make, mentor, place, ola, team
):
    company, trade = place.organisation, make.Tag(label_en="Kelp farming")
    company.tags, mentor.trades = [trade], [trade]
    session.add(OrganisationService(organisation_id=company.id, service="export", side="sought"))
    browser.sign_in(team)
    assert not browser.get("mentors.index").select("#missing ~ div li")
    ola.state = PersonState.BLOCKED
    assert len(browser.get("mentors.index").select("#missing ~ div li")) == 2


def test_a_mentor_who_is_blocked_gets_no_letter(browser, session, mentoring, team, ola, founder):
    ola.state = PersonState.BLOCKED
    browser.sign_in(team)
    browser.press("mentors.mentoring", "End", id=mentoring.id)
    assert [to for to, _subject in mails(session)] == [founder.email]


def test_a_time_with_a_mentor_who_is_blocked_is_not_moved(
    browser, session, make, mentor, place, ola, team
):
    booked = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(4)
    )
    ola.state = PersonState.BLOCKED
    browser.sign_in(team)
    later = {"starts_at": f"{days(6):%Y-%m-%dT12:00}"}
    page = browser.fill("mentors.move", later, id=booked.id, expect=422)
    assert ("account is blocked" in page.text, mails(session)) == (True, [])
