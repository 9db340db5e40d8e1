"""Staff who look after members see all minutes, and answer those of meetings that they were at."""

import pytest
from sqlalchemy import select

from portal.models import BodyMeetingState, MeetingAttendance, Presence
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats


@pytest.fixture
def attendance(make, session, past_meeting, eva):
    """That of Eva, who has left the board for the office since."""
    make.StaffGrant(person=eva, role="membership")
    [seat] = [each for each in seats(session, past_meeting) if each.person == eva]
    seat.ends_at = days(0)
    return session.scalars(select(MeetingAttendance).filter_by(seat=seat)).one()


def send_minutes(browser, meeting, secretary):
    browser.sign_in(secretary)
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=meeting.items[0].id)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)


@pytest.mark.both_databases
def test_who_was_there_answers_after_leaving_the_seat(browser, attendance, people):
    meeting, (kari, per, eva) = attendance.meeting, people
    send_minutes(browser, meeting, kari)
    browser.sign_in(eva)
    assert "Approve the minutes" in browser.get("site.desk").text
    assert "Ask for a correction" in browser.get("governance.minutes", id=meeting.id).text
    browser.fill("governance.ask_correction", {"correction": "I was against."}, id=meeting.id)
    assert attendance.correction == "I was against."
    for person in (kari, per, eva):
        assert meeting.state is BodyMeetingState.MINUTED
        browser.sign_in(person)
        browser.send("governance.approve_minutes", id=meeting.id)
    assert (meeting.state, attendance.approved_number) == (BodyMeetingState.APPROVED, 1)


def test_who_was_not_there_corrects_minutes_and_answers_none(browser, attendance, kari, eva):
    meeting, attendance.presence = attendance.meeting, Presence.ABSENT
    send_minutes(browser, meeting, kari)
    browser.sign_in(eva)
    page = browser.get("governance.minutes", id=meeting.id).main.text
    assert "Correct the minutes" in page
    assert "Approve the minutes" not in page
    assert "Ask for a correction" not in page
    browser.send("governance.approve_minutes", id=meeting.id, expect=403)


def test_the_minutes_go_to_no_blocked_account_and_no_deputy_who_was_not_needed(
    browser, session, past_meeting, kari, per, eva, elect, mails
):
    seat = next(each for each in seats(session, past_meeting) if each.person == per)
    elect("Liv Aas", deputy_of=seat)
    eva.state = "blocked"
    send_minutes(browser, past_meeting, kari)
    assert [letter.recipient for letter in mails()] == [per.email]
