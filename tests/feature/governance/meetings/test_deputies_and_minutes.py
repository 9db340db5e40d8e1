"""Minutes wait for a deputy only where the deputy had the vote."""

import pytest
from sqlalchemy import select

from portal.models import BodyMeetingState, MeetingAttendance, Presence
from tests.feature.governance.meetings.conftest import seats

APPROVE = "Approve the minutes"


@pytest.mark.both_databases
@pytest.mark.parametrize("member", ["there", "stepped out", "absent"])
def test_a_deputy_approves_only_in_place_of_their_member(
    browser, make, session, past_meeting, people, kari, per, elect, mails, member
):
    [seat] = [each for each in seats(session, past_meeting) if each.person_id == per.id]
    [loan], deputy, id = past_meeting.items, elect("Dag Vara", deputy_of=seat), past_meeting.id
    make.MeetingAttendance(meeting=past_meeting, seat=deputy)
    if member == "stepped out":
        make.Recusal(item=loan, person=per)
    elif member == "absent":
        session.scalar(select(MeetingAttendance).filter_by(seat=seat)).presence = Presence.ABSENT
        people.remove(per)
    had_vote = member != "there"
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "All agreed."}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=id)
    [letter] = [each for each in mails() if each.recipient == deputy.person.email]
    assert ("approve" in letter.subject.lower()) is had_vote
    browser.sign_in(deputy.person)
    assert (APPROVE in browser.get("governance.minutes", id=id).text) is had_vote
    assert bool(browser.get("site.desk").select(f"a[href$='{id}/minutes']")) is had_vote
    for person in people:
        browser.sign_in(person)
        browser.press("governance.minutes", APPROVE, id=id)
    assert (past_meeting.state is BodyMeetingState.MINUTED) is had_vote
    assert "Did not answer" not in browser.get("governance.minutes", id=id).text
