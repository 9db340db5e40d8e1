"""Free hours and calendars follow what is still to come."""

import pytest
from icalendar import Calendar
from sqlalchemy import select

from portal.models import OutgoingMail, Participation, SessionState
from portal.platform import tokens
from tests.factories.base import days


def entries(session, person):
    """Return what somebody's calendar was sent: the method and the sequence."""
    session.commit()
    letters = select(OutgoingMail.calendar).where(OutgoingMail.recipient == person.email)
    texts = filter(None, session.scalars(letters.order_by(OutgoingMail.id)))
    return [
        (str(each["METHOD"]), each.walk("VEVENT")[0]["SEQUENCE"])
        for each in map(Calendar.from_ical, texts)
    ]


@pytest.fixture
def pitch(browser, make, team, cohort):
    """A session to come, beside one that is over and one that is cancelled."""
    browser.sign_in(team)
    make.CohortSession(cohort=cohort, starts_at=days(-0.1))
    make.CohortSession(cohort=cohort, starts_at=days(9), cancelled_at=days(-1))
    return make.CohortSession(cohort=cohort, starts_at=days(20), title="Pitch")


@pytest.mark.both_databases
def test_sessions_leave_and_enter_the_calendar_with_the_company(
    browser, session, pitch, place, founder
):
    browser.fill("programmes.end_participation", {"reason": "Sold."}, id=place.id)
    browser.fill("programmes.readmit", {"reason": "A mistake."}, id=place.id)
    assert entries(session, founder) == [("CANCEL", 2), ("REQUEST", 3)]


@pytest.mark.both_databases
def test_a_company_that_comes_late_gets_the_sessions(
    browser, make, session, pitch, cohort, company, founder
):
    answers = {"organisation": company.display_name, "reason": "Late."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    place = session.scalars(select(Participation)).one()
    assert place.responsible_id is None
    assert entries(session, founder) == [("REQUEST", 2)]
    make.CalendarFeed(person=founder, token_hash=tokens.digest("key"))
    session.commit()
    assert "SUMMARY:Pitch" in browser.client.get("/events/feeds/key.ics").text
    mistake = {"reason": "Another was meant.", "by_mistake": "y"}
    browser.fill("programmes.end_participation", mistake, id=place.id)
    assert entries(session, founder)[1:] == [("CANCEL", 3)]


def test_sessions_go_to_whoever_becomes_responsible(
    browser, make, session, pitch, place, company, founder
):
    new = make.colleague(company, "member")
    browser.sign_in(founder)
    browser.send("programmes.name_responsible", {"responsible_id": str(new.id)}, id=place.id)
    assert (entries(session, founder), entries(session, new)) == ([("CANCEL", 2)], [("REQUEST", 2)])


def test_months_that_are_over_are_not_free(browser, make, team, cohort, place, mentor):
    cohort.starts_on, cohort.ends_on = days(-175).date(), days(5).date()
    row = make.Mentoring(mentor=mentor, participation=place, began_on=cohort.starts_on, hours=12)
    held = {"state": SessionState.HELD, "minutes": 120}
    for ago in range(1, 6):
        make.MentorSession(mentor=mentor, participation=place, starts_at=days(-ago), **held)
    browser.sign_in(team)
    page = browser.fill("mentors.change_terms", {"hours": "17"}, id=row.id, expect=422)
    assert "at most 16 in all" in page.select_one("#hours-error").text
    browser.fill("mentors.change_terms", {"hours": "16"}, id=row.id)
    browser.fill("mentors.change_terms", {"hours": "17"}, id=row.id, expect=422)


def test_days_away_are_not_free(browser, team, place, mentor):
    mentor.away_from, mentor.away_until = days(31).date(), days(120).date()
    browser.sign_in(team)
    assert "6 hours free" in browser.get("mentors.match", id=place.id).text


def test_a_mentoring_takes_no_time_after_its_cohort(browser, make, team, place, mentor):
    old = make.Cohort(state="running", starts_on=days(-179).date(), ends_on=days(1).date(), held=1)
    other = make.Participation(cohort=old, state="active")
    make.Mentoring(mentor=mentor, participation=other, hours=36, began_on=old.starts_on)
    browser.sign_in(team)
    assert "17 hours free" in browser.get("mentors.match", id=place.id).text


def test_an_hour_that_one_side_confirmed_stays_listed(browser, make, team, mentor, place):
    held = {"state": SessionState.HELD, "mentor_confirmed_at": days(-1)}
    make.MentorSession(mentor=mentor, participation=place, starts_at=days(-90), **held)
    browser.sign_in(team)
    assert browser.get("mentors.mentor", id=mentor.id).select("#unsettled")


def test_a_company_hears_of_another_length(browser, make, session, mentor, place, ola):
    booked = {"state": SessionState.BOOKED, "starts_at": days(-1)}
    hour = make.MentorSession(mentor=mentor, participation=place, **booked)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=hour.id)
    for _twice in range(2):
        browser.fill("mentors.report", {"minutes": "240"}, id=hour.id)
    _first, second = session.scalars(select(OutgoingMail).order_by(OutgoingMail.id))
    assert "240 minutes" in " ".join(second.text.split())
