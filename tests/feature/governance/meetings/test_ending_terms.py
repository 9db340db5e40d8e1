"""Meetings and proposals whose people leave or step out meanwhile."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import BodyMeetingState, BodySeat, FollowUp, MeetingAttendance, WrittenProcedure
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.meetings.conftest import seats
from tests.feature.governance.meetings.test_convocation import facts
from tests.feature.governance.meetings.test_written_procedures import answer, close, proposal


def methods(letters, person):
    own = [letter.calendar for letter in letters if letter.recipient == person.email]
    return ["CANCEL" if "METHOD:CANCEL" in entry else "REQUEST" for entry in own]


def test_calendars_hold_a_meeting_only_within_a_term(browser, meeting, kari, elect, mails):
    early, late = (
        elect("Liv Moe", ends_at=days(5)).person,
        elect("Ida Moe", ends_at=days(12)).person,
    )
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    browser.fill("governance.edit_meeting", {"place": "Room 9"}, id=meeting.id)
    browser.fill("governance.edit_meeting", facts(days(15)), id=meeting.id)
    sent = mails()
    assert methods(sent, early) == []
    assert sorted(methods(sent, late)) == ["CANCEL", "REQUEST", "REQUEST"]


def test_the_task_of_somebody_who_steps_out_falls_to_the_sender(browser, session, kari, per, eva):
    due_on = today() + timedelta(days=30)
    proposal = {"title": "A hall", "proposal": "Rent it.", "owner_id": str(eva.id)}
    dates = {"closes_at": f"{today() + timedelta(days=3)}T12:00", "due_on": str(due_on)}
    browser.sign_in(kari)
    browser.fill("governance.propose_in_writing", proposal | dates, slug="styret")
    id = session.scalar(select(WrittenProcedure.id))
    for person, choice in ((eva, "stepped_out"), (per, "yes"), (kari, "yes")):
        browser.sign_in(person)
        browser.send("governance.answer_in_writing", {"choice": choice}, id=id)
    browser.send("governance.close_procedure", id=id)
    task = session.scalars(select(FollowUp)).one()
    assert (task.owner, task.due_on) == (kari, due_on)


def hold(browser, at, meeting, kari):
    """Say who came as the form proposes it, and send the minutes."""
    at(days(11))
    browser.sign_in(kari)
    browser.fill("governance.meeting_attendance", id=meeting.id)
    browser.fill("governance.write_minutes", {"minutes_text": "Talk."}, id=meeting.items[0].id)
    browser.send("governance.send_minutes", id=meeting.id)
    return browser.get("governance.minutes", id=meeting.id).select_one("aside").text


def say(browser, meeting, *answers):
    for person, label in answers:
        browser.sign_in(person)
        browser.press("governance.meeting", label, id=meeting.id)


def test_who_left_before_a_meeting_is_not_in_its_minutes(browser, session, at, meeting, kari, per):
    say(browser, meeting, (per, "I am coming"), (kari, "I am coming"))
    session.scalar(select(BodySeat).filter_by(person=per)).ends_at = days(2)
    assert per.name not in hold(browser, at, meeting, kari)


def test_a_released_deputy_is_not_taken_to_have_come(
    browser, session, make, at, meeting, kari, per, elect
):
    seat = session.scalar(select(BodySeat).filter_by(person=per))
    deputy = elect("Dag Vara", deputy_of_id=seat.id).person
    elsewhere = make.MeetingAttendance(seat__person=deputy, presence="coming").meeting_id
    say(browser, meeting, (kari, "I am coming"))
    say(browser, meeting, (per, "I cannot come"), (deputy, "I am coming"), (per, "I am coming"))
    rows = session.scalars(select(MeetingAttendance))
    answers = {(row.meeting_id, row.seat.person) for row in rows}
    assert answers == {(meeting.id, kari), (meeting.id, per), (elsewhere, deputy)}
    assert "Dag Vara" not in hold(browser, at, meeting, kari)


@pytest.mark.both_databases
def test_the_office_writes_minutes_that_the_only_leader_cannot(browser, make, past_meeting, kari):
    browser.sign_in(make.staff("membership"))
    assert "Write the minutes" not in browser.get("site.desk").text
    make.Recusal(item=past_meeting.items[0], person=kari)
    assert "Write the minutes" in browser.get("site.desk").text


def test_who_was_called_and_leaves_earlier_loses_a_meeting_that_moves(
    browser, session, meeting, kari, per, mails
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    session.scalar(select(BodySeat).filter_by(person=per)).ends_at = days(5)
    browser.fill("governance.edit_meeting", facts(days(15)), id=meeting.id)
    assert sorted(methods(mails(), per)) == ["CANCEL", "REQUEST"]


def test_who_has_left_gets_no_link_to_the_other_meetings(browser, make, board):
    seat = make.BodySeat(body=board, ends_at=days(-1))
    held = make.BodyMeeting(body=board, state=BodyMeetingState.HELD, starts_at=days(-3))
    make.MeetingAttendance(meeting=held, seat=seat)
    browser.sign_in(seat.person)
    assert browser.get("governance.meeting", id=held.id).select(".above a") == []


def test_a_meeting_that_moves_into_a_term_is_called_and_leaves_without_its_link(
    browser, meeting, kari, elect, mails
):
    liv = elect("Liv Moe", ends_at=days(9)).person
    browser.sign_in(kari)
    late = {"reason": "Soon."}
    browser.fill("governance.edit_meeting", facts(days(8)) | late, id=meeting.id)
    [invitation] = [each for each in mails() if each.person_id == liv.id]
    assert meeting.items[0].title in invitation.text
    link = {"link": "https://meet.example/new"}
    browser.fill("governance.edit_meeting", facts(days(15)) | link, id=meeting.id)
    [letter] = [each for each in mails() if each.person_id == liv.id]
    assert methods([letter], liv) == ["CANCEL"]
    assert "meet.example" not in letter.calendar


def test_the_task_of_a_sender_who_steps_out_falls_to_the_chair(browser, session, elect, kari, per):
    chair = elect("Ola Berg", "chair").person
    proposal = {"title": "A hall", "proposal": "Rent it.", "owner_id": str(kari.id)}
    browser.sign_in(kari)
    closes = {"closes_at": f"{today() + timedelta(days=3)}T12:00"}
    browser.fill("governance.propose_in_writing", proposal | closes, slug="styret")
    id = session.scalar(select(WrittenProcedure.id))
    for person, choice in ((kari, "stepped_out"), (per, "yes"), (chair, "yes")):
        browser.sign_in(person)
        browser.send("governance.answer_in_writing", {"choice": choice}, id=id)
    browser.send("governance.close_procedure", id=id)
    assert session.scalars(select(FollowUp)).one().owner == chair


def test_a_secretary_who_stepped_out_reads_who_writes_those_minutes(
    browser, make, past_meeting, kari
):
    make.Recusal(item=past_meeting.items[0], person=kari)
    browser.sign_in(kari)
    assert "appoint a deputy chair" in browser.get("governance.meeting", id=past_meeting.id).text


def test_a_term_that_ends_with_the_time_to_answer_counts(app, at, browser, session, make, kari):
    last, others = today() + timedelta(days=2), [make.Person(), make.Person()]
    browser.sign_in(make.staff("membership"))
    for person in others:
        term = {"email": person.email, "ends_on": str(last)}
        browser.fill("governance.appoint", term, slug="styret")
    until_midnight = proposal(closes_at=f"{last + timedelta(days=1)}T00:00")
    browser.fill("governance.propose_in_writing", until_midnight, slug="styret")
    asked = session.scalars(select(WrittenProcedure)).one()
    for person in (kari, *others):
        answer(browser, person, asked, "yes" if person is kari else "no")
    close(app, at)
    session.expire_all()
    assert asked.resolution.outcome == "rejected"


def test_who_has_left_hears_the_result_without_a_link(
    app, at, browser, session, kari, elect, mails
):
    seat = elect("Liv Moe")
    browser.sign_in(kari)
    browser.fill("governance.propose_in_writing", proposal(), slug="styret")
    asked = session.scalars(select(WrittenProcedure)).one()
    seat.ends_at = asked.closes_at
    for person in (kari, seat.person):
        answer(browser, person, asked, "yes")
    mails()
    close(app, at)
    browser.sign_in(seat.person)
    browser.open("GET", f"/boards/written/{asked.id}", expect=404)
    linked = {each.recipient: "/boards/written/" in each.text for each in mails()}
    assert linked == {kari.email: True, seat.person.email: False}


def test_between_two_terms_a_cancellation_has_no_link(
    at, browser, make, board, meeting, kari, elect, mails
):
    liv = elect("Liv Moe", ends_at=days(3)).person
    make.BodySeat(body=board, person=liv, starts_at=days(6))
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    mails()
    at(days(4))
    browser.sign_in(kari)
    browser.fill("governance.cancel_meeting", {"reason": "No room."}, id=meeting.id)
    browser.sign_in(liv)
    browser.get("governance.meeting", id=meeting.id, expect=404)
    linked = {each.recipient: str(meeting.id) in each.text for each in mails()}
    assert (linked[kari.email], linked[liv.email]) == (True, False)


def test_a_held_meeting_asks_nobody_for_an_answer(office, make):
    seat = make.BodySeat(starts_at=days(-300))
    held = make.BodyMeeting(body=seat.body, starts_at=days(-5), state=BodyMeetingState.HELD)
    row = office.get("governance.meeting", id=held.id).select_one("[aria-labelledby=people] li")
    assert row.select_one(".quiet").text == "Not noted"


def test_a_deputy_who_is_to_be_a_member_is_not_asked_to_an_earlier_meeting(
    office, make, meeting, elect
):
    member, leaves = elect("Ida Moe"), elect("Liv Moe", ends_at=days(40))
    dag = make.BodySeat(body=meeting.body, deputy_of_id=member.id).person
    office.fill("governance.hand_on_seat", {"email": dag.email}, id=leaves.id)
    for person, is_asked in ((member.person, True), (dag, False)):
        office.sign_in(person)
        assert (meeting.title in office.get("site.desk").text) is is_asked


def test_whose_term_is_over_by_then_is_not_called(
    browser, session, make, meeting, kari, per, elect, mails
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    leaves = elect("Liv Moe", ends_at=days(5)).person
    [last] = [seat for seat in seats(session, meeting) if seat.person_id == per.id]
    last.ends_at = days(5)
    make.BodySeat(body=last.body, person=per, starts_at=days(5))
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    told = {letter.recipient for letter in mails()}
    assert per.email in told
    assert leaves.email not in told
    browser.sign_in(leaves)
    assert meeting.title not in browser.get("site.desk").text
    assert "I am coming" not in browser.get("governance.meeting", id=meeting.id).text
    browser.sign_in(kari)
    who_comes = browser.get("governance.meeting", id=meeting.id).select_one("aside").text
    assert (per.name in who_comes, leaves.name in who_comes) == (True, False)
