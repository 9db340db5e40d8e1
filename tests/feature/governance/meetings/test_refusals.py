"""What people read when a meeting, or who sits in it, changed while their form was open."""

import pytest

from portal.governance.meetings.service.resolutions import name_vote
from portal.models import AgendaItem, FollowUp, Recusal, Resolution, WrittenProcedure
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.feature.governance.meetings.test_written_procedures import proposal
from tests.support.refusals import (
    change,
    count,
    error_at,
    keep_open,
    overtaken,
    typed_in,
)

CANCELLED = "This meeting is cancelled."
WRITTEN = "The minutes are written. Ask the secretary to open them again."
SENT = "The minutes are sent. To change them, choose “Correct the minutes” first."
TYPED = "Words that took long to find."


@pytest.fixture
def item(past_meeting):
    [item] = past_meeting.items
    item.created_at, item.purpose = days(-9), "discuss"
    return item


@pytest.fixture
def secretary(another_browser, kari):
    another_browser.sign_in(kari)
    return another_browser


@pytest.fixture
def close(secretary, past_meeting, item):
    """Return a function by which the secretary sends the minutes, or cancels the meeting."""

    def close(how):
        if how == "send":
            secretary.fill("governance.write_minutes", {"minutes_text": "Talked over."}, id=item.id)
            secretary.press("governance.meeting", "Send the minutes", id=past_meeting.id)
        else:
            secretary.fill("governance.cancel_meeting", {"reason": "Snow."}, id=past_meeting.id)

    return close


def said_instead(page):
    """Return what a page says in place of its form."""
    assert not page.select("main form")
    return page.select_one("main .banner").text


@pytest.mark.parametrize("how", ["send", "cancel"])
@pytest.mark.parametrize(
    ("page", "sentence"), [("write_minutes", SENT), ("resolve", SENT), ("step_out", WRITTEN)]
)
def test_a_form_says_on_opening_that_it_is_too_late(office, item, close, page, sentence, how):
    close(how)
    said = said_instead(office.get(f"governance.{page}", id=item.id))
    assert (sentence if how == "send" else CANCELLED) in said


def test_no_correction_is_asked_of_minutes_that_were_opened_again(
    browser, secretary, per, item, close
):
    close("send")
    secretary.press("governance.minutes", "Correct the minutes", id=item.meeting_id)
    browser.sign_in(per)
    page = browser.get("governance.ask_correction", id=item.meeting_id)
    assert "These minutes do not wait to be approved." in said_instead(page)


@pytest.mark.parametrize(("how", "sentence"), [("send", SENT), ("cancel", CANCELLED)])
@pytest.mark.parametrize("page", ["governance.write_minutes", "governance.resolve"])
def test_who_writes_minutes_too_late_reads_why(office, session, item, close, page, how, sentence):
    answers = {"minutes_text": TYPED, "text": TYPED, "outcome": "adopted"}
    send = keep_open(office, page, answers, id=item.id)
    close(how)
    refusal = send(409).main
    assert sentence in refusal.text
    assert TYPED in refusal.text
    assert item.minutes_text != TYPED
    assert count(session, Resolution) == 0


def test_minutes_wait_until_somebody_has_said_who_came(office, meeting):
    [item] = meeting.items
    assert "Say who came" in said_instead(office.get("governance.write_minutes", id=item.id))
    page = office.send("governance.write_minutes", {"minutes_text": TYPED}, id=item.id, expect=409)
    assert "Say who came to the meeting first." in page.main.text
    assert not item.minutes_text


@pytest.mark.parametrize(("how", "sentence"), [("send", WRITTEN), ("cancel", CANCELLED)])
def test_who_steps_out_too_late_reads_why(browser, session, per, item, close, how, sentence):
    browser.sign_in(per)
    send = keep_open(browser, "governance.step_out", {"reason": TYPED}, id=item.id)
    close(how)
    refusal = send(409).main
    assert sentence in refusal.text
    assert TYPED in refusal.text
    assert count(session, Recusal) == 0


@pytest.mark.parametrize(("how", "sentence"), [("send", WRITTEN), ("cancel", CANCELLED)])
def test_who_lets_somebody_back_too_late_reads_why(
    office, session, per, item, close, how, sentence
):
    office.fill("governance.step_out", {"person_id": per.id}, id=item.id)
    close(how)
    page = office.send("governance.let_back", id=item.id, person_id=per.id, expect=409)
    assert sentence in page.main.text
    assert count(session, Recusal) == 1


@pytest.mark.parametrize(
    ("how", "sentence"), [("send", "The minutes are written."), ("cancel", CANCELLED)]
)
def test_a_closed_agenda_takes_no_item(office, session, item, close, how, sentence):
    answers = {"title": TYPED, "purpose": "discuss"}
    send = keep_open(office, "governance.add_item", answers, id=item.meeting_id)
    close(how)
    refusal = send(409).main
    assert f"{sentence} The agenda stays as it is." in refusal.text
    assert TYPED in refusal.text
    assert count(session, AgendaItem) == 1


def test_no_item_is_dropped_once_the_meeting_has_begun(office, meeting):
    [item] = meeting.items
    send = keep_open(office, "governance.drop_item", {"reason": TYPED}, id=item.id)
    meeting.starts_at = days(-0.01)
    refusal = send(409).main
    assert "This can be done from the call until the meeting begins." in refusal.text
    assert TYPED in refusal.text
    assert not item.drop_reason


def test_a_meeting_whose_time_has_passed_is_not_called(office, meeting, mails):
    meeting.state, meeting.called_at = "planned", None
    send = keep_open(office, "governance.call_meeting", id=meeting.id)
    meeting.starts_at = days(-0.01)
    assert "This meeting lies in the past. Choose another time first." in send(409).main.text
    assert (meeting.state, mails()) == ("planned", [])


def test_who_loses_their_seat_at_that_moment_is_not_said_to_step_out(
    office, session, meeting, elect
):
    seat = elect("Ola Berg")
    answers = {"person_id": seat.person_id, "reason": TYPED}
    send = keep_open(office, "governance.step_out", answers, id=meeting.items[0].id)
    page = overtaken(send, lambda: change(session, seat, ends_at=days(-0.01)), expect=422)
    assert "Choose somebody who has a seat in the body." in error_at(page, "person_id")
    assert (typed_in(page)["reason"], count(session, Recusal)) == (TYPED, 0)


@pytest.mark.parametrize("named_for", ["task", "vote"])
def test_a_resolution_names_nobody_who_steps_out_at_that_moment(
    office, secretary, session, item, per, named_for
):
    [seat] = (each for each in seats(session, item.meeting) if each.person == per)
    field, value, sentence = {
        "task": ("owner_id", per.id, "They stepped out of this item. Choose somebody else."),
        "vote": (name_vote(seat.id), "no", "They were not there for this item, or had no vote"),
    }[named_for]
    answers = {"outcome": "adopted", "text": TYPED, field: value}
    send = keep_open(office, "governance.resolve", answers, id=item.id)
    step_out = keep_open(secretary, "governance.step_out", {"person_id": per.id}, id=item.id)
    page = overtaken(send, lambda: step_out(302), expect=422)
    assert sentence in error_at(page, field)
    assert (typed_in(page)["text"], count(session, Resolution)) == (TYPED, 0)


def test_no_task_goes_to_somebody_who_steps_out_at_that_moment(
    office, secretary, session, make, item, per
):
    resolution = make.Resolution(body=item.meeting.body, item_id=item.id)
    send = keep_open(
        office, "governance.entrust_resolution", {"owner_id": per.id}, id=resolution.id
    )
    step_out = keep_open(secretary, "governance.step_out", {"person_id": per.id}, id=item.id)
    page = overtaken(send, lambda: step_out(302), expect=422)
    assert "They stepped out of this item. Choose somebody else." in error_at(page, "owner_id")
    assert count(session, FollowUp) == 0


def test_a_proposal_needs_a_deadline_that_is_to_come(office, session, board, people):
    answers = proposal(closes_at=f"{days(-2):%Y-%m-%dT12:00}")
    page = office.fill("governance.propose_in_writing", answers, slug=board.slug, expect=422)
    assert "Choose a time that is not past." in error_at(page, "closes_at")
    assert typed_in(page).items() >= answers.items()
    assert count(session, WrittenProcedure) == 0


@pytest.mark.parametrize(
    ("page", "sentence"),
    [
        ("governance.propose_in_writing", "Nobody has a vote in this body yet."),
        ("governance.write_to_body", "Nobody sits here yet who can be written to."),
    ],
)
def test_nothing_is_sent_to_a_body_whose_last_member_has_left(
    office, session, board, elect, mails, page, sentence
):
    seat = elect("Ola Berg")
    send = keep_open(office, page, proposal(subject="A hall", text=TYPED), slug=board.slug)
    office.send("governance.end_seat", id=seat.id)
    mails()
    refusal = send(409).main
    assert sentence in refusal.text
    assert TYPED in refusal.text
    assert (count(session, WrittenProcedure), mails()) == (0, [])


def test_who_leads_still_reads_why_somebody_stepped_out(office, make, item, per, close):
    make.Recusal(item=item, person=per, reason="Owns the seller.")
    close("send")
    page = office.get("governance.step_out", id=item.id)
    assert WRITTEN in said_instead(page)
    assert "Owns the seller." in page.main.text


def test_a_former_secretary_does_not_step_out_in_place_of_whom_they_chose(
    secretary, session, item, kari, per
):
    typed = {"person_id": str(per.id), "reason": TYPED}
    send = keep_open(secretary, "governance.step_out", typed, id=item.id)
    [seat] = (seat for seat in seats(session, item.meeting) if seat.person is kari)
    change(session, seat, role="member")
    page = send(403).main.text
    assert ("only step out yourself" in page, TYPED in page) == (True, True)
    assert count(session, Recusal) == 0
