"""In the assembly one person may speak for several members, and have a seat beside that."""

import pytest
from sqlalchemy import select

from portal.governance.meetings import jobs
from portal.models import BodyKind, BodyMeetingState, Job, MemberAttendance, Presence, SeatRole
from tests.factories.base import days


@pytest.fixture
def meeting(make):
    meeting = make.BodyMeeting(body=make.Body(kind=BodyKind.ASSEMBLY), starts_at=days(30))
    make.AgendaItem(meeting=meeting, minutes_text="All agreed.")
    return meeting


@pytest.mark.both_databases
def test_an_answer_for_one_of_two_members_is_not_taken_for_both(browser, make, session, meeting):
    first, second = (make.voting_member(display_name=name) for name in ("Nordlys", "Sørvind"))
    both = make.colleague(first)
    make.Affiliation(person=both, organisation=second, role="representative")
    browser.sign_in(make.colleague(first))
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    assert "You answer for" not in browser.get("governance.meeting", id=meeting.id).text
    browser.sign_in(both)
    text = browser.get("governance.meeting", id=meeting.id).text
    assert "Your answer" not in text
    assert "You answer for Nordlys, Sørvind." in text
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    assert session.scalars(select(MemberAttendance.presence)).all() == [Presence.COMING] * 2
    assert "Your answer" in browser.get("governance.meeting", id=meeting.id).text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("votes", "presence"), [(False, Presence.PRESENT), (True, Presence.ABSENT)]
)
def test_who_has_a_seat_and_speaks_for_a_member_gets_the_minutes_once(
    app, browser, make, session, meeting, mails, votes, presence
):
    meeting.starts_at, meeting.state = days(-1), BodyMeetingState.HELD
    firm = make.voting_member()
    seat = make.BodySeat(
        body=meeting.body, person=make.colleague(firm), role=SeatRole.SECRETARY, votes=votes
    )
    make.MeetingAttendance(meeting=meeting, seat=seat, presence=presence)
    make.MemberAttendance(meeting=meeting, organisation=firm, presence=Presence.PRESENT)
    browser.sign_in(make.staff("membership"))
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    arguments = session.scalars(select(Job.arguments).filter_by(name="body_meetings.write")).one()
    session.commit()
    with app.app_context():
        jobs.write_to_members(**arguments)
    [letter] = mails()
    assert letter.subject.startswith("Approve the minutes")


@pytest.mark.both_databases
def test_the_desk_asks_until_each_member_has_an_answer(browser, make, meeting):
    meeting.starts_at, done = days(10), "You have said whether you come"
    first, second = make.voting_member(), make.voting_member()
    both = make.colleague(first)
    make.Affiliation(person=both, organisation=second, role="representative")
    make.Affiliation(person=both, organisation=make.Organisation(), role="representative")
    browser.sign_in(make.colleague(first))
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    assert done in browser.get("site.desk").text
    browser.sign_in(both)
    assert "say whether you come" in browser.get("site.desk").text
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    assert done in browser.get("site.desk").text


def test_a_chair_who_answered_in_person_is_asked_for_a_member_too(browser, make, meeting):
    meeting.starts_at = days(10)
    chair = make.BodySeat(body=meeting.body, role=SeatRole.CHAIR).person
    browser.sign_in(chair)
    assert "say whether you come" in browser.get("site.desk").text
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    assert "You have said whether you come" in browser.get("site.desk").text
    make.Affiliation(person=chair, organisation=make.voting_member(), role="representative")
    assert "say whether you come" in browser.get("site.desk").text


@pytest.mark.both_databases
def test_minutes_whose_counts_were_never_stored_name_the_members(browser, make, meeting):
    meeting.starts_at, meeting.state, meeting.electorate = days(-1), BodyMeetingState.MINUTED, 2
    make.MeetingMinutes(meeting=meeting)
    for name, presence in (("Nordlys", Presence.PRESENT), ("Sørvind", Presence.APOLOGIES)):
        firm = make.voting_member(display_name=name)
        make.MemberAttendance(meeting=meeting, organisation=firm, presence=presence)
    browser.sign_in(make.staff("membership"))
    aside = browser.get("governance.minutes", id=meeting.id).aside.text
    assert "1 of 2 present" in aside
    assert ("Nordlys (1)" in aside, "Sørvind" in aside) == (True, False)
