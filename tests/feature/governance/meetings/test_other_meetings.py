"""What is done with one meeting leaves the answers and the minutes of all others as they are."""

from sqlalchemy import select

from portal.governance.meetings.service.calls import call_rule
from portal.models import (
    BodyMeetingState,
    MeetingAttendance,
    MemberAttendance,
    Presence,
    Reminder,
)
from tests.factories.base import days
from tests.feature.governance.meetings.test_convocation import facts
from tests.feature.governance.meetings.test_minutes import approve, set_quorum


def test_a_meeting_that_moves_forgets_only_its_own_answers(browser, session, make, meeting, kari):
    meeting.state, meeting.called_at = BodyMeetingState.CALLED, days(-1)
    seated, member = make.MeetingAttendance().id, make.MemberAttendance().id
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", facts(days(12)), id=meeting.id)
    assert session.scalars(select(MeetingAttendance.id)).all() == [seated]
    assert session.scalars(select(MemberAttendance.id)).all() == [member]


def test_who_has_left_was_still_at_earlier_meetings(browser, session, make, meeting, kari, elect):
    meeting.state, meeting.called_at = BodyMeetingState.CALLED, days(-1)
    left = elect("Ola Vik", ends_at=days(-20))
    earlier = make.BodyMeeting(body=meeting.body, state="held", starts_at=days(-40))
    was_there = make.MeetingAttendance(meeting=earlier, seat=left).id
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", {"place": "Bergen"}, id=meeting.id)
    assert session.scalars(select(MeetingAttendance.id)).all() == [was_there]


def test_who_has_left_stays_called_to_the_meeting_of_another_body(
    browser, session, make, meeting, kari, elect
):
    meeting.state, meeting.called_at = BodyMeetingState.CALLED, days(-1)
    left, other = elect("Ola Vik", ends_at=days(-0.5)), make.BodyMeeting()
    for each in (meeting, other):
        session.add(Reminder(subject_id=left.person_id, rule=call_rule(each), sent_at=days(-1)))
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", facts(days(12)), id=meeting.id)
    calls = select(Reminder.rule).filter_by(subject_id=left.person_id)
    assert session.scalars(calls).all() == [call_rule(other)]


def test_a_day_that_is_put_right_changes_nothing_of_who_was_at_another_meeting(
    browser, session, make, board, kari
):
    elsewhere = make.MeetingAttendance().id
    entered = make.BodyMeeting(
        body=board, state="held", starts_at=days(-9), called_at=None, called_elsewhere="By phone."
    )
    browser.sign_in(kari)
    right = days(-8).replace(hour=12, minute=0, second=0, microsecond=0)
    browser.fill("governance.edit_meeting", facts(right), id=entered.id)
    assert entered.starts_at == right
    assert session.scalars(select(MeetingAttendance.id)).all() == [elsewhere]


def test_minutes_that_are_sent_leave_what_members_approved_of_other_minutes(
    browser, make, past_meeting, kari
):
    approved = {
        "approved_number": 1, "approved_name": "Nordlys", "approved_name_key": "nordlys",
        "approved_votes": 3, "correction": "We were two.",
    }  # fmt: skip
    member = make.MemberAttendance(presence=Presence.PRESENT, **approved)
    past_meeting.items[0].minutes_text = "All agreed."
    browser.sign_in(kari)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    assert {name: getattr(member, name) for name in approved} == approved


def test_a_new_quorum_is_nothing_to_the_meetings_and_proposals_of_another_body(
    browser, make, board
):
    held, proposal = make.BodyMeeting(state="held", starts_at=days(-1)), make.WrittenProcedure()
    set_quorum(browser, make, "100")
    assert board.quorum_percent == 100
    assert (held.former_quorum_percent, proposal.former_quorum_percent) == (None, None)


def test_a_corrected_quorum_leaves_another_body_the_quorum_of_the_day(browser, make, board):
    held = make.BodyMeeting(state="held", starts_at=days(-1), former_quorum_percent=60)
    proposal = make.WrittenProcedure(former_quorum_percent=60)
    set_quorum(browser, make, "100", corrects_quorum="y")
    assert board.quorum_percent == 100
    assert (held.former_quorum_percent, proposal.former_quorum_percent) == (60, 60)


def test_a_call_to_a_body_without_seats_promises_nobody_a_letter(office, make, board):
    meeting = make.BodyMeeting(body=board, state=BodyMeetingState.PLANNED, called_at=None)
    make.AgendaItem(meeting=meeting)
    page = office.get("governance.call_meeting", id=meeting.id)
    assert "Nobody has a seat that counts today." in page.text
    assert "These people get an e-mail" not in page.text
    office.fill("governance.call_meeting", {"reason": "Urgent"}, id=meeting.id)
    assert "nobody to write to yet" in office.get("governance.meeting", id=meeting.id).text


def test_what_is_still_to_be_done_is_named_in_the_readers_language(browser, make, meeting, kari):
    titles = {"title": "Nye vedtekter", "title_en": "New statutes", "title_nb": "Nye vedtekter"}
    make.FollowUp(resolution=make.Resolution(body=meeting.body, **titles), due_on=days(3).date())
    browser.sign_in(kari)
    page = browser.get("governance.meeting", id=meeting.id)
    assert page.select_one("[aria-labelledby=owed] a").text == "New statutes"


def test_a_plan_gets_the_quorum_of_the_day_on_which_it_is_entered_as_held(browser, make, board):
    plan = make.BodyMeeting(body=board, state="planned", called_at=None, starts_at=days(-1))
    set_quorum(browser, make, "100")
    assert plan.former_quorum_percent is None


def test_a_request_about_other_minutes_holds_up_no_approval(browser, make, past_meeting, people):
    other = make.BodyMeeting(state="minuted", starts_at=days(-9))
    make.MeetingAttendance(meeting=other, correction="I was against.")
    past_meeting.items[0].minutes_text = "All agreed."
    browser.sign_in(people[0])
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    for person in people:
        approve(browser, person, past_meeting)
    assert past_meeting.state is BodyMeetingState.APPROVED


def test_a_request_stays_with_its_meeting_and_those_who_lead_that(
    browser, make, past_meeting, kari, per, elect, mails
):
    other = make.BodyMeeting(state="minuted", starts_at=days(-9))
    make.MeetingAttendance(meeting=other, seat__role="chair", correction="Of another board.")
    make.MemberAttendance(presence=Presence.PRESENT, correction="Of the assembly.")
    make.Recusal(item__meeting__body=past_meeting.body, person=kari)
    elect("Ola Vik", "chair", ends_at=days(-20))
    elect("Liv Moe", "vice_chair").person.state = "blocked"
    past_meeting.items[0].minutes_text = "All agreed."
    browser.sign_in(kari)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    mails()
    browser.sign_in(per)
    browser.fill("governance.ask_correction", {"correction": "I was late."}, id=past_meeting.id)
    assert [letter.recipient for letter in mails()] == [kari.email]
    browser.sign_in(kari)
    browser.press("governance.minutes", "Correct the minutes", id=past_meeting.id)
    page = browser.get("governance.meeting", id=past_meeting.id).text
    assert "I was late." in page
    assert ("Of another board." in page, "Of the assembly." in page) == (False, False)


def test_minutes_that_wait_for_nobody_are_not_closed_early_without_an_approval(office, make):
    make.MeetingAttendance(meeting__state="approved", approved_number=1)
    meeting = make.BodyMeeting(body__kind="assembly", state="minuted", starts_at=days(-1))
    make.MeetingMinutes(meeting=meeting)
    make.MemberAttendance(meeting=meeting, presence=Presence.PRESENT)  # no member any more
    office.send("governance.settle_minutes", id=meeting.id, expect=409)


def test_an_item_moves_up_on_its_own_agenda(browser, make, meeting, kari):
    [first] = meeting.items
    elsewhere, third = make.AgendaItem(position=2), make.AgendaItem(meeting=meeting, position=3)
    browser.sign_in(kari)
    browser.send("governance.move_item_up", id=third.id)
    assert [item.position for item in (third, elsewhere, first)] == [1, 2, 3]


def test_a_letter_to_a_body_leaves_the_calls_to_its_meetings(browser, session, meeting, kari):
    session.add(Reminder(subject_id=kari.id, rule=call_rule(meeting), sent_at=days(-1)))
    browser.sign_in(kari)
    browser.fill("governance.write_to_body", {"subject": "Dinner", "text": "At 7."}, slug="styret")
    assert call_rule(meeting) in session.scalars(select(Reminder.rule)).all()


def test_who_is_blocked_when_a_meeting_moves_stays_called_to_the_others(
    browser, session, make, meeting, kari, per
):
    other, per.state = make.BodyMeeting(body=meeting.body), "blocked"
    for each in (meeting, other):
        session.add(Reminder(subject_id=per.id, rule=call_rule(each), sent_at=days(-1)))
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", facts(days(12)), id=meeting.id)
    calls = select(Reminder.rule).filter_by(subject_id=per.id)
    assert session.scalars(calls).all() == [call_rule(other)]
