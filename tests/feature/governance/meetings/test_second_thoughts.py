"""People with a seat press the wrong button, or have more to say, and put it right."""

import pytest
from sqlalchemy import select

from portal.models import (
    AgendaPurpose,
    BodyKind,
    BodyMeetingState,
    BodySeat,
    Presence,
    SeatRole,
    WrittenChoice,
)
from tests.factories.base import days


@pytest.fixture
def send(browser, past_meeting, kari):
    def sent():
        browser.sign_in(kari)
        item = past_meeting.items[0]
        browser.fill("governance.write_minutes", {"minutes_text": "All agreed."}, id=item.id)
        browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)

    return sent


def ask_correction(browser, person, meeting):
    browser.sign_in(person)
    browser.fill("governance.ask_correction", {"correction": "It is 2 million."}, id=meeting.id)


def test_a_second_request_for_a_correction_begins_with_the_first(browser, send, past_meeting, per):
    send()
    ask_correction(browser, per, past_meeting)
    page = browser.get("governance.ask_correction", id=past_meeting.id)
    assert page.select_one("main textarea").text.strip() == "It is 2 million."


def test_somebody_without_a_vote_takes_a_request_back(
    browser, make, send, past_meeting, people, elect
):
    seat = elect("Ola Berg", SeatRole.OBSERVER, votes=False)
    make.MeetingAttendance(meeting=past_meeting, seat=seat)
    send()
    ask_correction(browser, seat.person, past_meeting)
    for person in (*people, seat.person):
        assert past_meeting.state is BodyMeetingState.MINUTED
        browser.sign_in(person)
        browser.press("governance.minutes", "Approve the minutes", id=past_meeting.id)
    assert past_meeting.state is BodyMeetingState.APPROVED
    page = browser.get("governance.minutes", id=past_meeting.id)
    assert "Ola Berg" not in page.find("dt", string="Approved by").find_next("dd").text


def test_the_chair_of_the_assembly_takes_a_request_back_for_their_member_too(browser, make):
    body, member = make.Body(kind=BodyKind.ASSEMBLY), make.voting_member()
    seat = make.BodySeat(body=body, role=SeatRole.CHAIR, person=make.colleague(member))
    meeting = make.BodyMeeting(body=body, starts_at=days(-1), state=BodyMeetingState.HELD)
    make.AgendaItem(meeting=meeting, minutes_text="All agreed.", purpose=AgendaPurpose.DISCUSS)
    make.MeetingAttendance(meeting=meeting, seat=seat)
    make.MemberAttendance(meeting=meeting, organisation=member, presence=Presence.PRESENT)
    browser.sign_in(seat.person)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    ask_correction(browser, seat.person, meeting)
    browser.press("governance.minutes", "Approve the minutes", id=meeting.id)
    assert meeting.state is BodyMeetingState.APPROVED


def test_a_chair_who_stepped_out_reads_that_there_is_a_request_but_not_which(
    browser, make, send, past_meeting, per, elect
):
    chair = elect("Cato Lie", SeatRole.CHAIR).person
    make.Recusal(item=past_meeting.items[0], person=chair)
    send()
    ask_correction(browser, per, past_meeting)
    browser.sign_in(chair)
    text = browser.get("governance.minutes", id=past_meeting.id).text
    assert "Somebody asks for a correction" in text
    assert "2 million" not in text


def test_somebody_is_let_back_into_an_item_that_was_dropped(browser, make, meeting, per, kari):
    item = meeting.items[0]
    make.Recusal(item=item, person=per)
    browser.sign_in(kari)
    browser.fill("governance.drop_item", {"reason": "Later."}, id=item.id)
    assert "Let back in" in browser.get("governance.meeting", id=meeting.id).text
    browser.press("governance.step_out", "Let back in", id=item.id)
    assert "Stepped out" not in browser.get("governance.meeting", id=meeting.id).text


def test_who_is_let_back_into_a_proposal_is_asked_anew(browser, make, session, per, kari, mails):
    seat = session.scalars(select(BodySeat).filter_by(person_id=per.id)).one()
    procedure = make.WrittenProcedure(body=seat.body)
    make.WrittenAnswer(procedure=procedure, seat=seat, choice=WrittenChoice.STEPPED_OUT)
    browser.sign_in(kari)
    browser.press("governance.procedure", "Let back in", id=procedure.id)
    (letter,) = mails()
    assert letter.recipient == per.email
    assert "are let back in" in " ".join(letter.text.split())


def test_no_deputy_is_called_whose_term_ends_before_the_meeting(
    browser, session, meeting, per, elect, mails
):
    seat = session.scalars(select(BodySeat).filter_by(person_id=per.id)).one()
    elect("Liv Aas", deputy_of=seat, ends_at=days(3))
    browser.sign_in(per)
    for answer in ("I cannot come", "I am coming"):
        browser.press("governance.meeting", answer, id=meeting.id)
    assert not mails()


def test_a_chair_who_stepped_out_hears_of_other_requests_beside_their_own(
    browser, make, send, past_meeting, per, elect
):
    seat = elect("Cato Lie", SeatRole.CHAIR)
    make.MeetingAttendance(meeting=past_meeting, seat=seat)
    make.Recusal(item=past_meeting.items[0], person=seat.person)
    send()
    for person, is_told in ((seat.person, False), (per, True)):
        browser.sign_in(person)
        words = {"correction": f"{person.name} is misspelt."}
        browser.fill("governance.ask_correction", words, id=past_meeting.id)
        browser.sign_in(seat.person)
        page = browser.get("governance.minutes", id=past_meeting.id)
        assert ("Somebody asks for a correction" in page.text) is is_told


def test_the_search_says_which_resolutions_do_not_hold(browser, make, kari, past_meeting):
    browser.sign_in(kari)
    item = past_meeting.items[0]
    browser.fill("governance.resolve", {"outcome": "adopted"}, id=item.id)
    [link] = browser.get("governance.meeting", id=past_meeting.id).select("a[href*='replaces=']")
    replaces = link["href"].rpartition("=")[2]
    words = {"outcome": "rejected", "replaces_id": replaces}
    browser.fill("governance.resolve", words, id=item.id)
    found = browser.get("search.results", q="million").main.text
    assert ("(replaced by " in found, "(Rejected)" in found) == (True, True)


@pytest.mark.parametrize("typed", ["year's", "year’s"])
def test_resolutions_are_found_with_either_apostrophe(browser, make, board, kari, typed):
    make.Resolution(body=board, title="The year’s budget")
    make.Resolution(body=board, title="Last year's accounts")
    browser.sign_in(kari)
    found = browser.get("governance.resolutions", q=typed).main.text
    assert ("budget" in found, "accounts" in found) == (True, True)


def test_nobody_else_is_let_back_and_into_nothing_else(browser, make, meeting, kari, per, eva):
    item, other = meeting.items[0], make.AgendaItem(meeting=meeting, position=2)
    make.Recusal(item=item, person=eva)
    make.Recusal(item=other, person=per)
    browser.sign_in(kari)
    browser.send("governance.let_back", id=item.id, person_id=per.id, expect=404)


def test_letting_back_into_a_proposal_takes_no_other_answer_away(browser, make, board, kari, elect):
    seat, asked = elect("Per Dahl"), make.WrittenProcedure(body=board)
    make.WrittenAnswer(procedure=asked, seat=seat, choice=WrittenChoice.NO)
    make.WrittenAnswer(procedure=asked, choice=WrittenChoice.STEPPED_OUT)
    make.WrittenAnswer(procedure__body=board, seat=seat, choice=WrittenChoice.STEPPED_OUT)
    browser.sign_in(kari)
    where = {"id": asked.id, "person_id": seat.person_id}
    browser.send("governance.let_back_in_writing", expect=404, **where)


def test_while_a_proposal_is_open_only_who_leads_reads_who_stepped_out(browser, make, kari, elect):
    seat = elect("Per Dahl")
    procedure = make.WrittenProcedure(body=seat.body)
    make.WrittenAnswer(procedure=procedure, seat=seat, choice=WrittenChoice.STEPPED_OUT)
    for reader, reads in ((kari, True), (elect("Eva Moe").person, False)):
        browser.sign_in(reader)
        page = browser.get("governance.procedure", id=procedure.id).main.text
        assert ("Let back in" in page, "Has answered" in page) == (reads, not reads)
