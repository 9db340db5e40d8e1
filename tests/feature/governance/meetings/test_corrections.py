"""What is put right on an agenda or in a resolution has no other effect, and is told."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import BodyMeetingState, FollowUp, Resolution
from tests.factories.base import days
from tests.factories.members import today


@pytest.fixture
def loan(browser, session, past_meeting, kari, per):
    """A resolution that Per sees to."""
    browser.sign_in(kari)
    answers = {"outcome": "adopted", "owner_id": str(per.id)}
    browser.fill("governance.resolve", answers, id=past_meeting.items[0].id)
    return session.scalars(select(Resolution)).one()


def test_what_a_later_meeting_replaced_is_not_offered_for_correction(
    browser, make, past_meeting, loan
):
    assert "Correct the resolution" in browser.get("governance.meeting", id=past_meeting.id).text
    make.Resolution(body=loan.body, supersedes_id=loan.id)
    assert "the resolution" not in browser.get("governance.meeting", id=past_meeting.id).text


def test_a_correction_does_not_give_a_finished_task_again(browser, session, loan, kari, per):
    browser.sign_in(per)
    browser.fill("governance.finish_follow_up", {"note": "Signed"}, id=loan.id)
    browser.sign_in(kari)
    answers = {"outcome": "adopted", "text": "The board borrows one million."}
    browser.fill("governance.resolve", answers, id=loan.item_id, replaces=loan.id)
    assert session.scalars(select(FollowUp.state)).all() == ["done"]


def test_the_owner_hears_of_another_day(browser, loan, per, mails):
    mails()
    for _twice in range(2):
        answers = {"due_on": str(today() + timedelta(days=3))}
        browser.fill("governance.entrust_resolution", answers, id=loan.id)
    assert [letter.recipient for letter in mails()] == [per.email]


def test_everybody_hears_that_a_proposal_is_gone(browser, meeting, kari, per, mails):
    browser.sign_in(kari)
    answers = {"purpose": "discuss", "proposal": ""}
    browser.fill("governance.edit_item", answers, id=meeting.items[0].id)
    assert per.email in [letter.recipient for letter in mails()]


def test_minutes_of_a_meeting_before_the_rules_on_competition_count_all_who_came(
    browser, make, board, past_meeting, loan
):
    board.rivals = True
    browser.sign_in(make.staff("membership"))
    item = past_meeting.items[0]
    browser.fill("governance.write_minutes", {"minutes_text": "All agreed."}, id=item.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    assert past_meeting.state is BodyMeetingState.MINUTED
    assert (past_meeting.approved_votes_there, past_meeting.approved_votes_in_all) == (3, 3)
    assert "sits here any more" not in browser.get("governance.minutes", id=past_meeting.id).text


@pytest.mark.both_databases
def test_who_changes_votes_is_warned_until_the_assembly_has_minutes(office, make):
    meeting = make.BodyMeeting(body=make.Body(kind="assembly"), starts_at=days(-1), state="held")
    make.AgendaItem(meeting=meeting, minutes_text="All agreed.")
    make.MemberAttendance(meeting=meeting, organisation=make.voting_member(), presence="present")
    tier = make.MembershipTier()

    def warnings():
        pages = office.get("members.membership_terms"), office.get("members.edit_tier", id=tier.id)
        return ["send the minutes first" in page.main.text for page in pages]

    assert warnings() == [True, True]
    office.press("governance.meeting", "Send the minutes", id=meeting.id)
    assert warnings() == [False, False]


def test_a_corrected_resolution_keeps_who_saw_to_it_when_that_is_done(
    browser, session, past_meeting, kari, per
):
    item = past_meeting.items[0]
    browser.sign_in(kari)
    browser.fill("governance.resolve", {"outcome": "adopted", "owner_id": str(per.id)}, id=item.id)
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=item.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    made = session.scalars(select(Resolution)).one()
    browser.sign_in(per)
    browser.fill("governance.finish_follow_up", {"note": "Signed"}, id=made.id)
    browser.sign_in(kari)
    browser.press("governance.minutes", "Correct the minutes", id=past_meeting.id)
    corrected = {"outcome": "adopted", "text": "The board borrows one million."}
    browser.fill("governance.resolve", corrected, id=item.id, replaces=made.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    assert "Who sees to it: Per Dahl" in browser.get("governance.minutes", id=past_meeting.id).text
