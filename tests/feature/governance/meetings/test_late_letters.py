"""What a worker that stood still writes to the members' assembly when it is back."""

from datetime import timedelta

import pytest

from portal.models import BodyKind, BodyMeetingState, SeatRole
from portal.platform import jobs
from tests.factories.base import days


@pytest.mark.parametrize(("minutes_left", "letters"), [(1, 1), (0, 0)])
def test_nobody_is_called_to_a_meeting_that_is_over(
    app, browser, make, session, mails, at, minutes_left, letters
):
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    meeting = make.BodyMeeting(
        body=assembly, starts_at=days(30), state=BodyMeetingState.PLANNED, called_at=None
    )
    make.AgendaItem(meeting=meeting)
    browser.sign_in(make.BodySeat(body=assembly, role=SeatRole.CHAIR).person)
    browser.fill("governance.call_meeting", id=meeting.id)
    at(meeting.ends_at - timedelta(minutes=minutes_left))
    session.commit()
    with app.app_context():
        jobs.drain()
    assert len(mails()) == letters
