"""Whoever was called to a meeting keeps a true calendar."""

import re

import pytest

from portal.governance.meetings import jobs
from portal.models import BodyKind, BodyMeetingState, PersonState, SeatRole
from tests.factories.base import days
from tests.feature.governance.meetings.test_convocation import facts
from tests.support.browser import data_to_submit


def call(browser, meeting, chair):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(chair)
    browser.fill("governance.call_meeting", id=meeting.id)


def sequence(letter):
    return int(re.search(r"SEQUENCE:(\d+)", letter.calendar)[1])


def test_the_call_for_a_seat_given_anew_is_newer_than_the_release(
    app, browser, session, make, board, meeting, kari, elect, mails
):
    seat = elect("Liv Moe")
    call(browser, meeting, kari)
    seat.ends_at = days(0)
    session.commit()
    with app.app_context():
        jobs.update_deputies()
    again = make.BodySeat(body=board, person=seat.person, starts_at=days(0))
    session.commit()
    with app.app_context():
        jobs.call_newcomer(str(again.id))
    first, release, second = (sequence(each) for each in mails() if "liv" in each.recipient)
    assert first < release < second


def test_a_meeting_that_moves_between_two_terms_leaves_the_calendar(
    at, browser, make, board, meeting, kari, elect, mails
):
    liv = elect("Liv Moe", ends_at=days(3)).person
    make.BodySeat(body=board, person=liv, starts_at=days(6))
    call(browser, meeting, kari)
    later = facts(days(20))
    at(days(4))
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", later, id=meeting.id)
    _call, change = (each for each in mails() if each.recipient == liv.email)
    assert "METHOD:CANCEL" in change.calendar
    assert "no seat that counts now" in " ".join(change.text.split())


def test_a_deputy_who_represents_a_member_stays_called_to_the_assembly(browser, make, mails):
    body = make.Body(kind=BodyKind.ASSEMBLY)
    meeting = make.BodyMeeting(body=body, starts_at=days(30))
    make.AgendaItem(meeting=meeting)
    chair = make.BodySeat(body=body, role=SeatRole.CHAIR)
    representative = make.colleague(make.voting_member())
    make.BodySeat(body=body, person=representative, deputy_of=chair)
    outsider = make.BodySeat(body=body, deputy_of=chair).person
    call(browser, meeting, chair.person)
    for answer in ("apologies", "coming"):
        browser.send("governance.answer_meeting", id=meeting.id, answer=answer)
    sent = mails()
    [letter] = (each for each in sent if each.recipient == representative.email)
    assert "METHOD:REQUEST" in letter.calendar
    assert any("METHOD:CANCEL" in each.calendar for each in sent if each.person_id == outsider.id)


@pytest.mark.parametrize("change", [{}, {"text": "Other terms."}])
def test_only_an_item_that_was_changed_is_called_so(browser, meeting, kari, per, change):
    browser.sign_in(kari)
    browser.fill("governance.edit_item", change, id=meeting.items[0].id)
    browser.sign_in(per)
    page = browser.get("governance.meeting", id=meeting.id)
    assert ("Changed after the call" in page.text) is bool(change)


@pytest.mark.parametrize(("moves", "status"), [(True, 409), (False, 302)])
def test_an_answer_is_for_the_time_that_was_read(
    browser, another_browser, meeting, kari, per, moves, status
):
    browser.sign_in(per)
    page = browser.get("governance.meeting", id=meeting.id)
    older = data_to_submit(page.select_one("form[action$=apologies]"))
    another_browser.sign_in(kari)
    change = facts(days(20)) if moves else {"place": "Room 3"}
    another_browser.fill("governance.edit_meeting", change, id=meeting.id)
    browser.send(
        "governance.answer_meeting", older, id=meeting.id, answer="apologies", expect=status
    )
    assert ("Your answer" in browser.get("governance.meeting", id=meeting.id).text) is not moves


def test_who_was_blocked_when_the_meeting_moved_is_called_anew(
    app, browser, session, meeting, kari, per, mails
):
    call(browser, meeting, kari)
    per.state = PersonState.BLOCKED
    browser.fill("governance.edit_meeting", facts(days(20)), id=meeting.id)
    mails()
    per.state = PersonState.ACTIVE
    session.commit()
    with app.app_context():
        jobs.update_deputies()
    assert [(each.recipient, "Room 2" in each.text) for each in mails()] == [(per.email, True)]


def test_who_is_blocked_does_not_hear_that_a_meeting_is_theirs_no_more(
    app, browser, session, meeting, kari, elect, mails
):
    seat = elect("Liv Moe")
    call(browser, meeting, kari)
    mails()
    seat.ends_at, seat.person.state = days(0), PersonState.BLOCKED
    session.commit()
    with app.app_context():
        jobs.update_deputies()
    assert mails() == []
