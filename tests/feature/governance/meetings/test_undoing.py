"""What is undone about a meeting or a resolution, and done again, leaves nothing stale behind."""

import re

import pytest

from portal.models import BodyMeetingState
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.support.browser import filled_in


def sequence(letter):
    return int(re.search(r"SEQUENCE:(\d+)", letter.calendar)[1])


def seat_of(session, meeting, person):
    return next(each for each in seats(session, meeting) if each.person_id == person.id)


def test_the_calendar_of_a_deputy_follows_each_change_of_mind(
    browser, session, meeting, per, elect, mails
):
    elect("Liv Aas", deputy_of=seat_of(session, meeting, per))
    browser.sign_in(per)
    sequences = []
    for answer in ("I cannot come", "I am coming", "I cannot come"):
        browser.press("governance.meeting", answer, id=meeting.id)
        sequences += map(sequence, mails())
    assert sequences[0] < sequences[1] < sequences[2]


@pytest.mark.parametrize(
    ("change", "answers", "calls"),
    [
        ({}, False, 0),
        ({"starts_at": f"{days(20):%Y-%m-%dT%H:%M}"}, False, 1),
        ({"place": "Bergen"}, False, 1),
        ({"place": "Bergen"}, True, 1),
    ],
)
def test_who_has_their_seat_back_is_called_again_if_the_meeting_changed_meanwhile(
    browser, session, make, meeting, per, mails, change, answers, calls
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    office = make.staff("membership")
    browser.sign_in(office)
    browser.fill("governance.call_meeting", id=meeting.id)
    if answers:
        browser.sign_in(per)
        browser.press("governance.meeting", "I am coming", id=meeting.id)
        browser.sign_in(office)
    browser.send("governance.end_seat", id=seat_of(session, meeting, per).id)
    browser.fill("governance.edit_meeting", change, id=meeting.id)
    mails()
    browser.fill("governance.appoint", {"email": per.email}, slug="styret")
    assert [each.recipient for each in mails() if each.calendar] == [per.email] * calls


def test_who_heard_of_the_change_is_not_called_again_in_another_role(
    browser, make, meeting, per, mails
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.call_meeting", id=meeting.id)
    browser.fill("governance.edit_meeting", {"place": "Bergen"}, id=meeting.id)
    mails()
    browser.fill("governance.appoint", {"email": per.email, "role": "chair"}, slug="styret")
    assert not any(each.calendar for each in mails())


@pytest.fixture
def resolution(make, board, per):
    return make.FollowUp(resolution=make.Resolution(body=board), owner=per).resolution


def test_who_was_told_that_nothing_is_to_be_done_hears_that_it_is_after_all(
    browser, resolution, kari, per, mails
):
    browser.sign_in(kari)
    browser.press("governance.resolution", "No longer needed", id=resolution.id)
    mails()
    browser.press("governance.resolution", "Not done after all", id=resolution.id)
    assert [(each.recipient, each.subject[:10]) for each in mails()] == [(per.email, "You see to")]


def test_what_is_not_done_after_all_does_not_say_how_it_was_done(browser, resolution, per, mails):
    browser.sign_in(per)
    browser.fill("governance.resolution", {"note": "Signed."}, id=resolution.id)
    browser.press("governance.resolution", "Not done after all", id=resolution.id)
    assert "Signed." not in browser.get("governance.resolution", id=resolution.id).text
    assert mails() == []


def test_who_stepped_out_since_gets_no_letter_to_see_to_it_after_all(
    browser, make, board, past_meeting, kari, per, mails
):
    [item] = past_meeting.items
    resolution = make.Resolution(body=board, item=item)
    make.FollowUp(resolution=resolution, owner=per)
    make.Recusal(item=item, person=per)
    browser.sign_in(kari)
    for label in ("No longer needed", "Not done after all"):
        browser.press("governance.resolution", label, id=resolution.id)
    assert mails() == []


def test_a_double_click_moves_an_item_up_by_one(browser, make, meeting, kari):
    _second, third = (make.AgendaItem(meeting=meeting, position=n) for n in (2, 3))
    browser.sign_in(kari)
    action = browser.address("governance.move_item_up", id=third.id)
    form = browser.get("governance.meeting", id=meeting.id).select_one(f"[action='{action}']")
    for _click in range(2):
        browser.open("POST", action, data=filled_in(form), expect=302)
    assert third.position == 2


def test_an_item_added_after_the_start_is_taken_off_again(browser, past_meeting, kari):
    [called] = past_meeting.items
    called.created_at = past_meeting.called_at
    browser.sign_in(kari)
    words = {"title": "Wrong meeting", "purpose": "discuss"}
    browser.fill("governance.add_item", words, id=past_meeting.id)
    browser.send("governance.remove_item", id=called.id, expect=409)
    browser.press("governance.edit_item", "Take it off the agenda", id=past_meeting.items[-1].id)
    assert past_meeting.items == [called]


def test_people_hear_that_an_item_is_not_decided_any_more(browser, meeting, kari, per, mails):
    browser.sign_in(kari)
    browser.fill("governance.edit_item", {"purpose": "discuss"}, id=meeting.items[0].id)
    [letter] = [each for each in mails() if each.recipient == per.email]
    assert "is not up for a decision any more" in " ".join(letter.text.split())
