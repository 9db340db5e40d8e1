"""A body that nobody leads."""

from sqlalchemy import select

from portal.models import OutgoingMail
from tests.factories.base import days


def test_who_asks_for_a_correction_is_not_told_of_leaders_where_there_are_none(
    browser, session, make
):
    seat = make.BodySeat(role="member")
    meeting = make.BodyMeeting(body=seat.body, starts_at=days(-1), state="held", called_at=days(-9))
    make.AgendaItem(meeting=meeting, position=1, minutes_text="We talked.")
    make.MeetingAttendance(meeting=meeting, seat=seat)
    make.MeetingMinutes(meeting=meeting)
    meeting.state = "minuted"
    browser.sign_in(seat.person)
    browser.fill("governance.ask_correction", {"correction": "I objected."}, id=meeting.id)
    assert not session.scalars(select(OutgoingMail)).all()
    assert "are told" not in browser.open("GET", browser.response.location).text
