"""Meetings and proposals whose people leave or step out meanwhile."""

from datetime import timedelta

from sqlalchemy import select

from portal.models import BodyMeetingState, FollowUp, WrittenProcedure
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.meetings.test_convocation import facts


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
