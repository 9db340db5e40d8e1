"""A wrong paper is taken away, and its address leads nowhere afterwards."""

from io import BytesIO

import pytest
from sqlalchemy import select

from portal.models import BodyMeetingState, StoredFile, WrittenProcedure
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import proposal


def payslip():
    return BytesIO(b"%PDF-1.7 payslip"), "payslip.pdf"


@pytest.fixture
def paper_id(browser, session, people, meeting):
    """The paper of a meeting that is called."""
    browser.sign_in(people[0])
    browser.fill("governance.edit_item", {"paper": payslip()}, id=meeting.items[0].id)
    meeting.state, meeting.called_at = BodyMeetingState.CALLED, days(-1)
    return session.scalars(select(StoredFile.id)).one()


def test_the_papers_of_a_dropped_item_go(browser, meeting, paper_id):
    browser.fill("governance.drop_item", {"reason": "Wrong file"}, id=meeting.items[0].id)
    browser.get("files.show", id=paper_id, expect=404)


def test_a_paper_that_stayed_with_a_dropped_item_is_not_served(browser, meeting, paper_id):
    meeting.items[0].drop_reason = "Wrong file"
    browser.get("files.show", id=paper_id, expect=404)


def test_who_leads_takes_a_paper_from_a_cancelled_meeting(browser, people, meeting, paper_id):
    browser.fill("governance.cancel_meeting", {"reason": "No time"}, id=meeting.id)
    browser.sign_in(people[2])
    assert "Take away" not in browser.get("governance.meeting", id=meeting.id).text
    browser.send("governance.remove_paper", id=meeting.items[0].id, paper_id=paper_id, expect=403)
    browser.sign_in(people[0])
    browser.press("governance.meeting", "Take away payslip.pdf", id=meeting.id)
    browser.get("files.show", id=paper_id, expect=404)


def test_a_proposal_that_is_taken_back_shows_neither_paper_nor_answers(browser, session, people):
    browser.sign_in(people[0])
    browser.fill("governance.propose_in_writing", proposal(paper=payslip()), slug="styret")
    id, paper_id = (
        session.scalar(select(WrittenProcedure.id)),
        session.scalar(select(StoredFile.id)),
    )
    browser.send("governance.answer_in_writing", {"choice": "no", "comment": "Never"}, id=id)
    browser.fill("governance.cancel_procedure", {"reason": "Wrong file"}, id=id)
    browser.sign_in(people[1])
    answers = browser.get("governance.procedure", id=id).aside.text
    assert "Has answered" in answers
    assert "Never" not in answers
    browser.get("files.show", id=paper_id, expect=404)


@pytest.fixture
def held(meeting, paper_id):
    meeting.items[0].created_at = meeting.called_at = days(-9)
    meeting.state, meeting.starts_at = BodyMeetingState.HELD, days(-1)
    return meeting


def test_who_leads_takes_a_paper_from_a_meeting_that_was_held(browser, people, held, paper_id):
    browser.sign_in(people[2])
    assert "Take away" not in browser.get("governance.meeting", id=held.id).text
    browser.sign_in(people[0])
    browser.press("governance.meeting", "Take away payslip.pdf", id=held.id)
    assert browser.response.location.endswith(f"/meetings/{held.id}")
    browser.get("files.show", id=paper_id, expect=404)


def test_the_paper_of_a_resolved_item_has_no_button(browser, make, held):
    make.Resolution(body=held.body, item_id=held.items[0].id)
    assert "Take away" not in browser.get("governance.meeting", id=held.id).text


def test_who_reads_the_papers_of_their_own_body_gets_none_of_another(
    browser, session, make, paper_id
):
    browser.fill("governance.propose_in_writing", proposal(paper=payslip()), slug="styret")
    seat = make.BodySeat()
    make.AgendaItem(meeting__body=seat.body)
    make.WrittenProcedure(body=seat.body)
    browser.sign_in(seat.person)
    of_item, of_proposal = session.scalars(select(StoredFile.id))
    for id in (of_item, of_proposal):
        browser.get("files.show", id=id, expect=404)


def test_a_paper_is_taken_away_only_at_the_address_of_its_item(browser, make, meeting, paper_id):
    loan, other = meeting.items[0], make.AgendaItem(meeting=meeting, position=2)
    browser.fill("governance.edit_item", {"paper": payslip()}, id=other.id)
    browser.send("governance.remove_paper", id=other.id, paper_id=paper_id, expect=404)
    browser.send("governance.remove_paper", id=loan.id, paper_id=paper_id)
