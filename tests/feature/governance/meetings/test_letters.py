"""What a letter about a meeting lets its reader do."""

from datetime import UTC, datetime, timedelta

from icalendar import Calendar

from portal.models import BodyMeetingState
from tests.factories.base import days


def test_the_link_to_join_is_pressed_in_the_call(browser, meeting, kari, mails):
    meeting.state, meeting.called_at, meeting.starts_at = BodyMeetingState.PLANNED, None, days(10)
    meeting.link = "https://video.example/styret"
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    assert {f'<a href="{meeting.link}">' in letter.html for letter in mails()} == {True}


def test_the_calendar_entry_has_the_time_of_the_meeting_and_follows_it(
    browser, meeting, kari, mails
):
    def entry():
        [letter] = [each for each in mails() if each.recipient == kari.email]
        [event] = Calendar.from_ical(letter.calendar).walk("VEVENT")
        return event

    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    meeting.starts_at, meeting.minutes = datetime(2040, 3, 20, 11, tzinfo=UTC), 90
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    called = entry()
    assert called.start == datetime(2040, 3, 20, 11, tzinfo=UTC)
    assert called.duration == timedelta(minutes=90)
    browser.fill("governance.edit_meeting", {"starts_at": "2040-06-20T12:00"}, id=meeting.id)
    moved = entry()
    assert moved.start == datetime(2040, 6, 20, 10, tzinfo=UTC)  # noon in Oslo, in summer
    assert moved["UID"] == called["UID"]
    assert moved["SEQUENCE"] > called["SEQUENCE"]
