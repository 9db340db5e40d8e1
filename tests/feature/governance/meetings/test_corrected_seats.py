"""A seat was entered wrongly: it is put right, and the minutes follow."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    Recusal,
    Resolution,
    SeatRole,
)
from tests.feature.governance.meetings.test_convocation import facts

pytestmark = pytest.mark.both_databases

FROM_THE_SECOND = {"starts_on": "2027-03-02"}


def march(day, hour=12):
    return datetime(2027, 3, day, hour, tzinfo=UTC)


@pytest.fixture
def on(browser, make, at):
    """Be the office at a moment."""
    at(march(1))
    office = make.staff("membership")

    def go(moment):
        at(moment)
        browser.sign_in(office)

    go(march(1))
    return go


@pytest.fixture
def seat(on, board, elect):
    """The seat of Per, in a full board."""
    board.size = 3
    elect("Kari Lie", SeatRole.CHAIR)
    elect("Eva Moe")
    return elect("Per Dahl")


@pytest.fixture
def liv(make):
    return make.Person(name="Liv Aas")


@pytest.fixture
def met(browser, make, session, board, seat, on):
    """The board met on 5 March, and all were noted the day after."""
    meeting = make.BodyMeeting(body=board, starts_at=march(5), called_at=march(1))
    make.AgendaItem(meeting=meeting, minutes_text="Talked.")
    on(march(6))
    note_all(browser, meeting)
    return meeting


def note_all(browser, meeting):
    page = browser.get("governance.meeting_attendance", id=meeting.id)
    there = [box["value"] for box in page.select("[name=there]")]
    browser.fill("governance.meeting_attendance", {"there": there}, id=meeting.id)


def sent_minutes(browser, meeting):
    browser.send("governance.send_minutes", id=meeting.id)
    return " ".join(browser.get("governance.minutes", id=meeting.id).main.get_text(" ").split())


def latest_seat(session, person):
    own = select(BodySeat).filter_by(person_id=person.id).order_by(BodySeat.id.desc())
    return session.scalars(own).first()


def test_who_had_no_seat_after_all_was_not_there(browser, seat, liv, met):
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND | {"email": liv.email}, id=seat.id)
    note_all(browser, met)
    assert "Was there Kari Lie, Eva Moe, Liv Aas Have" in sent_minutes(browser, met)


def test_who_was_followed_in_the_meeting_was_there(browser, seat, liv, met):
    follows = {"starts_on": "2027-03-05", "email": liv.email}
    browser.fill("governance.hand_on_seat", follows, id=seat.id)
    assert "Per Dahl" in sent_minutes(browser, met)


@pytest.mark.parametrize("noted_anew", [False, True])
def test_a_corrected_term_keeps_presence_and_vote(browser, session, seat, met, noted_anew):
    vote, item = f"vote_{seat.id.hex}", met.items[0]
    words = {"outcome": "adopted", "title": "Loan", "text": "We borrow."}
    browser.fill("governance.resolve", words | {vote: "no", f"{vote}_why": "Too dear"}, id=item.id)
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND | {"ends_on": "2029-03-01"}, id=seat.id)
    if noted_anew:
        note_all(browser, met)
        old = session.scalar(select(Resolution.id))
        assert "Too dear" in str(browser.get("governance.resolve", id=item.id, replaces=old))
    assert "Was there Kari Lie, Eva Moe, Per Dahl Have" in sent_minutes(browser, met)


def test_who_was_elected_again_stays_noted_when_the_year_is_corrected(browser, session, seat):
    browser.fill("governance.hand_on_seat", {"starts_on": "2027-01-01"}, id=seat.id)
    wrong = facts(march(1) - timedelta(days=380)) | {"called": "By phone"}
    browser.fill("governance.enter_meeting", wrong, slug="styret")
    meeting = session.scalars(select(BodyMeeting)).one()
    note_all(browser, meeting)
    browser.fill("governance.edit_meeting", facts(march(1) - timedelta(days=15)), id=meeting.id)
    assert "3 of 3 present" in browser.get("governance.meeting", id=meeting.id).main.text


def test_a_seat_that_was_ended_by_mistake_goes_on_from_that_moment(browser, session, seat, on):
    browser.send("governance.end_seat", id=seat.id)
    on(march(8))
    again = {"email": seat.person.email, "starts_on": "2027-03-01"}
    browser.fill("governance.appoint", again, slug="styret")
    new = latest_seat(session, seat.person)
    assert (new.starts_at, new.ends_at) == (seat.ends_at, None)


def test_a_wrong_successor_is_replaced_from_the_same_day_and_told(
    browser, make, session, seat, liv, on, mails
):
    browser.fill("governance.hand_on_seat", {"email": liv.email}, id=seat.id)
    on(march(8))
    right = make.Person()
    instead = {"email": right.email, "starts_on": "2027-03-01"}
    browser.fill("governance.hand_on_seat", instead, id=latest_seat(session, liv).id)
    assert latest_seat(session, right).starts_at == seat.ends_at
    assert "is taken back" in [each for each in mails() if each.recipient == liv.email][-1].text


def test_a_vote_is_taken_by_giving_the_seat_anew(browser, session, seat):
    browser.fill("governance.appoint", {"email": seat.person.email, "votes": []}, slug="styret")
    assert not latest_seat(session, seat.person).votes


def test_a_wrong_term_is_struck_out_and_makes_room(browser, session, seat, liv):
    browser.send("governance.strike_out_seat", id=seat.id, expect=409)
    browser.send("governance.end_seat", id=seat.id)
    right = {"email": liv.email, "starts_on": "2027-01-15"}
    browser.fill("governance.appoint", right, slug="styret", expect=422)
    browser.press("governance.people_of_body", "Strike out", slug="styret")
    browser.send("governance.strike_out_seat", id=seat.id)  # a second click
    assert "no former seat" in browser.get("governance.people_of_body", slug="styret").main.text
    browser.fill("governance.appoint", right, slug="styret")


def test_a_term_with_which_somebody_came_stays(browser, seat, met):
    browser.send("governance.end_seat", id=seat.id)
    page = browser.send("governance.strike_out_seat", id=seat.id, expect=409)
    assert "Per Dahl came to a meeting" in page.main.text


def test_minutes_that_were_typed_into_the_wrong_meeting_are_emptied(browser, seat, met):
    browser.fill("governance.write_minutes", {"minutes_text": ""}, id=met.items[0].id)
    browser.send("governance.send_minutes", id=met.id, expect=409)
    browser.fill("governance.cancel_meeting", {"reason": "Too few came."}, id=met.id)
    assert met.state is BodyMeetingState.CANCELLED
    for deed in ("governance.end_seat", "governance.strike_out_seat"):  # nobody came to it
        browser.send(deed, id=seat.id)


def test_a_meeting_whose_minutes_were_sent_took_place(browser, met):
    browser.send("governance.send_minutes", id=met.id)
    browser.send("governance.reopen_minutes", id=met.id)
    browser.fill("governance.write_minutes", {"minutes_text": ""}, id=met.items[0].id)
    assert "did not take place" not in browser.get("governance.meeting", id=met.id).main.text
    browser.send("governance.cancel_meeting", {"reason": "A slip."}, id=met.id, expect=409)


def test_minutes_that_are_opened_again_follow_a_corrected_term(browser, seat, met):
    browser.send("governance.send_minutes", id=met.id)
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND, id=seat.id)
    browser.send("governance.reopen_minutes", id=met.id)
    assert "3 of 3 present" in browser.get("governance.meeting", id=met.id).main.text


def test_who_came_stays_ticked_with_a_term_that_is_over(browser, seat, met, on):
    on(march(20))
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND | {"ends_on": "2027-03-10"}, id=seat.id)
    browser.fill("governance.meeting_attendance", id=met.id)
    assert "Was there Kari Lie, Eva Moe, Per Dahl Have" in sent_minutes(browser, met)


def test_a_wrong_chair_of_the_assembly_is_struck_out(browser, make, on):
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    chair = make.BodySeat(body=assembly, role=SeatRole.CHAIR, ends_at=march(1, 9))
    browser.press("governance.people_of_body", "Strike out", slug=assembly.slug, past=1)
    assert chair.ends_at == chair.starts_at


def test_apologies_count_over_what_was_said_with_an_earlier_seat(
    browser, make, session, board, seat, on
):
    meeting = make.BodyMeeting(body=board, starts_at=march(5), called_at=march(1))
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND, id=seat.id)
    for each, said in ((latest_seat(session, seat.person), "apologies"), (seat, "coming")):
        make.MeetingAttendance(meeting=meeting, seat=each, presence=said)
    on(march(6))
    assert not browser.get("governance.meeting_attendance", id=meeting.id).select("[checked]")


def test_minutes_that_are_being_corrected_name_who_stepped_out_as_they_were_sent(
    browser, session, past_meeting, kari, per
):
    [item] = past_meeting.items
    session.add(Recusal(item_id=item.id, person_id=per.id, reason="Owner", recorded_by_id=kari.id))
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=item.id)
    browser.send("governance.send_minutes", id=past_meeting.id)
    browser.send("governance.reopen_minutes", id=past_meeting.id)
    browser.press("governance.step_out", "Let back in", id=item.id)
    assert f"Stepped out: {per.name}" in browser.get("governance.minutes", id=past_meeting.id).text
    browser.send("governance.send_minutes", id=past_meeting.id)
    assert "Stepped out" not in browser.get("governance.minutes", id=past_meeting.id).text
