"""Seats, interests and corrections that come after the call or after the minutes."""

import pytest
from sqlalchemy import select

from portal.governance.meetings import jobs as meeting_jobs
from portal.models import BodyMeetingState, BodySeat, Resolution
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.feature.governance.meetings.test_missed_changes import call

ADOPTED = {"outcome": "adopted"}


def resolution_of(session, item):
    return session.scalars(select(Resolution).filter_by(item_id=item.id)).one()


def seat_of(session, person):
    return session.scalars(select(BodySeat).filter_by(person_id=person.id)).one()


def test_who_joins_the_organisation_of_their_seat_after_the_call_is_called(
    app, at, browser, session, make, meeting, kari, elect, mails
):
    company = make.voting_member()
    liv = elect("Liv Moe", organisation=company).person
    call(browser, meeting, kari)
    assert liv.email not in [each.recipient for each in mails()]
    at(days(1))
    make.Affiliation(person=liv, organisation=company, starts_at=days(0))
    session.commit()
    with app.app_context():
        meeting_jobs.update_deputies()
        meeting_jobs.update_deputies()
    browser.sign_in(liv)
    assert "say whether you come" in browser.get("site.desk").text
    assert [each.recipient for each in mails() if each.calendar] == [liv.email]


def test_an_interest_is_noted_for_whose_seat_begins_before_the_meeting(
    at, browser, meeting, kari, elect
):
    liv = elect("Liv Moe", starts_at=days(3)).person
    browser.sign_in(kari)
    note_interest(browser, meeting.items[0], liv)
    at(days(4))
    browser.sign_in(liv)
    assert "Secret terms." not in browser.get("governance.meeting", id=meeting.id).text


def test_an_interest_is_noted_for_who_got_a_seat_after_the_meeting(
    browser, past_meeting, kari, elect
):
    liv = elect("Liv Moe", starts_at=days(0)).person
    browser.sign_in(kari)
    note_interest(browser, past_meeting.items[0], liv)
    browser.sign_in(liv)
    assert "Secret terms." not in browser.get("governance.meeting", id=past_meeting.id).text


def note_interest(browser, item, person):
    browser.fill("governance.step_out", {"person_id": str(person.id)}, id=item.id)


@pytest.mark.parametrize("endpoint", ["governance.meeting", "governance.minutes"])
def test_it_stays_marked_as_replaced_when_its_successor_is_corrected(
    browser, session, make, past_meeting, kari, endpoint
):
    [first] = past_meeting.items
    again = {"position": 2, "proposal": "Borow half.", "created_at": days(-3)}
    second = make.AgendaItem(meeting=past_meeting, **again)
    browser.sign_in(kari)
    browser.fill("governance.resolve", ADOPTED, id=first.id)
    million = resolution_of(session, first)
    browser.fill("governance.resolve", ADOPTED | {"replaces_id": str(million.id)}, id=second.id)
    slip, right = resolution_of(session, second), ADOPTED | {"text": "Borrow half."}
    browser.fill("governance.resolve", right, id=second.id, replaces=slip.id)
    for item in (first, second):
        browser.fill("governance.write_minutes", {"minutes_text": "Talked."}, id=item.id)
    browser.send("governance.send_minutes", id=past_meeting.id)
    assert "does not hold any more" in browser.get("governance.resolution", id=million.id).text
    shown, _later = browser.get(endpoint, id=past_meeting.id).select(".banner:has(.said)")
    assert "does not hold any more" in shown.text


def test_a_correction_does_not_silently_drop_the_task_of_who_stepped_out(
    browser, session, past_meeting, kari, per
):
    [item] = past_meeting.items
    browser.sign_in(kari)
    browser.fill("governance.resolve", ADOPTED | {"owner_id": str(per.id)}, id=item.id)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=item.id)
    assert "Choose who sees to" in browser.get("site.desk").text
    page = browser.get("governance.resolve", id=item.id, replaces=resolution_of(session, item).id)
    assert f"{per.name} was to see to it, but has stepped out" in page.text


def test_minutes_are_sent_again_though_a_later_meeting_replaced_their_resolution(
    browser, session, make, board, past_meeting, kari, per
):
    [item] = past_meeting.items
    browser.sign_in(kari)
    abstains = {f"vote_{seat_of(session, per).id.hex}": "abstain"}
    browser.fill("governance.resolve", ADOPTED | abstains, id=item.id)
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=item.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    later = make.BodyMeeting(body=board, starts_at=days(-0.1), state=BodyMeetingState.HELD)
    again = make.AgendaItem(meeting=later, proposal="Borrow half.", created_at=days(-0.5))
    for seat in seats(session, later):
        make.MeetingAttendance(meeting=later, seat=seat)
    replacing = ADOPTED | {"replaces_id": str(resolution_of(session, item).id)}
    browser.fill("governance.resolve", replacing, id=again.id)
    browser.press("governance.minutes", "Correct the minutes", id=past_meeting.id)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=item.id)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "Correct the resolution" not in page.text
    browser.send("governance.send_minutes", id=past_meeting.id)
    assert past_meeting.state is BodyMeetingState.MINUTED


def test_a_proposal_is_not_reworded_once_the_meeting_has_begun(browser, meeting, kari):
    [item] = meeting.items
    meeting.starts_at = days(-1)
    browser.sign_in(kari)
    other = {"proposal": "The board sells the house."}
    page = browser.fill("governance.edit_item", other, id=item.id, expect=422)
    assert "the proposal stays as people read it" in page.text
    browser.fill("governance.edit_item", {"title": "The loan", "purpose": "discuss"}, id=item.id)
    browser.fill("governance.edit_item", other, id=item.id, expect=422)
    assert (item.title, item.proposal) == ("The loan", "The board borrows a million.")
