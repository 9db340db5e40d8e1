"""What a letter about a meeting lets its reader do."""

from portal.models import BodyMeetingState
from tests.factories.base import days


def test_the_link_to_join_is_pressed_in_the_call(browser, meeting, kari, mails):
    meeting.state, meeting.called_at, meeting.starts_at = BodyMeetingState.PLANNED, None, days(10)
    meeting.link = "https://video.example/styret"
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    assert {f'<a href="{meeting.link}">' in letter.html for letter in mails()} == {True}
