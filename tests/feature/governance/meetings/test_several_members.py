"""In the assembly one person may speak for several members, and have a seat beside that."""

import pytest
from sqlalchemy import select

from portal.governance.meetings import jobs
from portal.models import BodyKind, BodyMeetingState, Job, MemberAttendance, Presence, SeatRole
from portal.platform.jobs import drain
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
    make.MemberAttendance(meeting__body=meeting.body, organisation=firm, presence=Presence.PRESENT)
    browser.sign_in(make.staff("membership"))
    aside = browser.get("governance.minutes", id=meeting.id).aside.text
    assert "1 of 2 present" in aside
    assert ("Nordlys (1)" in aside, "Sørvind" in aside) == (True, False)


@pytest.mark.both_databases
def test_minutes_go_to_those_who_act_for_a_member_that_was_there_and_has_not_answered(
    app, office, browser, make, meeting, mails
):
    meeting.starts_at, meeting.state = days(-1), BodyMeetingState.HELD
    earlier = make.BodyMeeting(body=meeting.body, starts_at=days(-400), state="approved")
    there, approves, asks, away = (make.voting_member() for _each in range(4))
    for firm in (there, approves, asks, away):
        make.MemberAttendance(meeting=earlier, organisation=firm, presence=Presence.PRESENT)
        presence = Presence.APOLOGIES if firm is away else Presence.PRESENT
        make.MemberAttendance(meeting=meeting, organisation=firm, presence=presence)
    former_chair = make.BodySeat(
        body=meeting.body, person=make.colleague(there), role=SeatRole.CHAIR, ends_at=days(-300)
    )
    make.MeetingAttendance(meeting=earlier, seat=former_chair)
    chair = make.MeetingAttendance(
        meeting=meeting, seat__role=SeatRole.CHAIR, seat__person=make.colleague(there)
    ).seat
    for role in ({"role": "member"}, {"ends_at": days(-9)}):
        make.Affiliation(person=make.colleague(away), organisation=there, **role)
    office.press("governance.meeting", "Send the minutes", id=meeting.id)
    browser.sign_in(make.colleague(approves))
    browser.send("governance.approve_minutes", id=meeting.id)
    browser.sign_in(make.colleague(asks))
    browser.fill("governance.ask_correction", {"correction": "We were against."}, id=meeting.id)
    with app.app_context():
        drain()
    asked = [each.person_id for each in mails() if each.subject.startswith("Approve the minutes")]
    assert sorted(asked) == sorted([former_chair.person_id, chair.person_id])


@pytest.mark.both_databases
def test_each_meeting_has_its_own_members_with_their_own_votes(office, make, meeting):
    meeting.starts_at = days(-0.1)
    make.MembershipTerms(votes_counted="by_tier")
    earlier = make.BodyMeeting(body=meeting.body, starts_at=days(-50), state="held")
    make.AgendaItem(meeting=earlier, minutes_text="All agreed.")
    alta, nordlys, voss = (
        make.voting_member(votes=votes, display_name=name)
        for name, votes in (("Alta", 1), ("Nordlys", 2), ("Voss", 3))
    )
    for each, firms in ((earlier, (alta, nordlys)), (meeting, (nordlys, voss))):
        ticks = {"members": [str(firm.id) for firm in firms]}
        office.fill("governance.meeting_attendance", ticks, id=each.id)
        office.press("governance.meeting", "Send the minutes", id=each.id)
    aside = office.get("governance.minutes", id=meeting.id).aside.text
    assert ("Nordlys (2), Voss (3)" in aside, "Alta" in aside) == (True, False)
    office.sign_in(make.colleague(alta))
    assert "Approve the minutes" not in office.get("governance.minutes", id=meeting.id).main.text


@pytest.mark.both_databases
def test_a_deputy_who_came_without_a_vote_is_asked_to_approve_for_their_member(
    app, office, make, meeting, mails
):
    meeting.starts_at, meeting.state = days(-1), BodyMeetingState.HELD
    firm, chair = make.voting_member(), make.MeetingAttendance(meeting=meeting, seat__role="chair")
    deputy = make.colleague(firm)
    make.MeetingAttendance(meeting=meeting, seat__person=deputy, seat__deputy_of=chair.seat)
    make.MemberAttendance(meeting=meeting, organisation=firm, presence=Presence.PRESENT)
    office.press("governance.meeting", "Send the minutes", id=meeting.id)
    with app.app_context():
        drain()
    [letter] = (each for each in mails() if each.person_id == deputy.id)
    assert letter.subject.startswith("Approve the minutes")


@pytest.mark.both_databases
def test_minutes_do_not_wait_for_a_member_without_a_vote(browser, make):
    meeting = make.BodyMeeting(
        body__kind=BodyKind.ASSEMBLY, starts_at=days(-1), state=BodyMeetingState.HELD
    )
    make.AgendaItem(meeting=meeting, minutes_text="All agreed.")
    firm, friends = make.voting_member(), make.voting_member(votes=0)
    for member in (firm, friends):
        make.MemberAttendance(meeting=meeting, organisation=member, presence=Presence.PRESENT)
    browser.sign_in(make.staff("membership"))
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    browser.sign_in(make.colleague(firm))
    browser.press("governance.minutes", "Approve the minutes", id=meeting.id)
    assert meeting.state is BodyMeetingState.APPROVED
