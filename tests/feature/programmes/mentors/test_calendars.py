"""Hours with mentors in the calendars of both sides: by letter, and by the address of their own."""

from datetime import timedelta

import pytest
from icalendar import Calendar
from sqlalchemy import select

from portal.models import OutgoingMail, SessionState
from portal.platform import cluster
from portal.platform.mail import as_message


@pytest.fixture
def free(make, mentor):
    return make.MentorSession(mentor=mentor, place="Room 2")


def invitations(app, session, address):
    """Return the entries in letters to an address, and what each letter calls them."""
    query = select(OutgoingMail).where(OutgoingMail.recipient == address)
    rows = session.scalars(query.order_by(OutgoingMail.created_at, OutgoingMail.id)).all()
    with app.app_context():
        messages = [as_message(row, cluster.profile()) for row in rows]
    parts = [part for mail in messages for part in mail.walk()
             if part.get_content_type() == "text/calendar"]  # fmt: skip
    return [(part.get_param("method"), Calendar.from_ical(part.get_content())) for part in parts]


def test_the_entry_of_a_letter_follows_when_the_time_moves_or_is_cancelled(
    app, browser, session, free, place, founder, ola
):
    browser.sign_in(founder)
    browser.fill("mentors.book", {"topic": "Prices"}, id=free.id)
    browser.sign_in(ola)
    browser.fill("mentors.move", {"place": "Room 3"}, id=free.id)
    browser.fill("mentors.cancel", {"reason": "Ill."}, id=free.id)
    for address in (founder.email, ola.email):
        told = invitations(app, session, address)
        assert [method for method, _calendar in told] == ["REQUEST", "REQUEST", "CANCEL"]
        events = [calendar.walk("VEVENT")[0] for _method, calendar in told]
        assert {str(event["UID"]) for event in events} == {f"mentor-session-{free.id}@portal"}
        order = [int(event["SEQUENCE"]) for event in events]
        assert order == sorted(set(order))
        assert [str(event["LOCATION"]) for event in events] == ["Room 2", "Room 3", "Room 3"]
        assert str(events[-1]["STATUS"]) == "CANCELLED"


def test_both_sides_find_it_in_the_calendar_that_they_follow(
    browser, make, session, mentor, place, founder, ola, company
):
    booked = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, booked_by_id=founder.id
    )
    make.MentorSession(mentor=mentor, starts_at=booked.starts_at + timedelta(days=1))
    for person, there in ((ola, 1), (founder, 1), (make.colleague(company, "member"), 0)):
        browser.sign_in(person)
        address = browser.send("events.own_calendar", expect=200).select_one("code.address").text
        token = address.rsplit("/", 1)[1].removesuffix(".ics")
        browser.get("events.calendar_feed", token=token)
        events = Calendar.from_ical(browser.response.data).walk("VEVENT")
        assert [str(each["SUMMARY"]) for each in events] == [
            "Ola Berg and Nordlys Graphics"
        ] * there


def test_one_entry_can_be_saved(browser, make, mentor, place, founder):
    booked = make.MentorSession(mentor=mentor, participation=place, state=SessionState.BOOKED)
    browser.sign_in(founder)
    browser.get("mentors.session_calendar", id=booked.id)
    assert b"BEGIN:VEVENT" in browser.response.data


def test_the_page_of_the_address_says_that_topics_can_be_read_by_it(browser, free, place, founder):
    browser.sign_in(founder)
    browser.fill("mentors.book", {"topic": "Cash ends in May"}, id=free.id)
    before = browser.get("events.own_calendar")
    after = browser.send("events.own_calendar", expect=200)
    token = after.select_one("code.address").text.rsplit("/", 1)[1].removesuffix(".ics")
    browser.sign_out()
    browser.get("events.calendar_feed", token=token)
    assert b"Cash ends in May" in browser.response.data
    for page in (before, after):
        assert "what each time with a mentor is about" in page.text
