"""Whoever calls a meeting or sends a proposal reads whom the letters do not reach."""

from io import BytesIO

import pytest
from sqlalchemy import select

from portal.models import BodyKind, BodyMeetingState, StoredFile
from tests.factories.base import days

pytestmark = pytest.mark.both_databases

NOT_PER = "Our letters to Per Dahl come back, so tell them yourself."


def after(browser, endpoint, answers, **address) -> str:
    browser.fill(f"governance.{endpoint}", answers, **address)
    return browser.open("GET", browser.response.location).text


def test_the_secretary_reads_who_misses_a_call_a_change_and_a_cancellation(
    browser, make, meeting, kari, per, bounce
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    bounce(per)
    bounce(make.BodySeat().person)
    browser.sign_in(kari)
    assert NOT_PER not in after(browser, "edit_meeting", {"place": "Voss"}, id=meeting.id)
    assert NOT_PER in after(browser, "call_meeting", {}, id=meeting.id)
    assert NOT_PER in after(browser, "edit_meeting", {"place": "Bergen"}, id=meeting.id)
    assert NOT_PER in after(browser, "cancel_meeting", {"reason": "Storm."}, id=meeting.id)


def test_the_secretary_reads_who_misses_a_proposal(browser, kari, per, eva, bounce):
    bounce(per)
    browser.sign_in(kari)
    proposal = {"title": "A loan", "proposal": "We borrow.", "closes_at": f"{days(5).date()}T12:00"}
    assert NOT_PER in after(browser, "propose_in_writing", proposal, slug="styret")
    id = browser.response.request.path.rpartition("/")[2]
    browser.sign_in(eva)
    browser.press("governance.procedure", "step out", id=id)
    bounce(eva)
    browser.sign_in(kari)
    assert NOT_PER in after(browser, "cancel_procedure", {"reason": "Too dear."}, id=id)


def test_of_the_assembly_they_are_counted(browser, make, bounce):
    meeting = make.BodyMeeting(body=make.Body(kind=BodyKind.ASSEMBLY), starts_at=days(40))
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    make.AgendaItem(meeting=meeting)
    member = make.MembershipPeriod().membership.organisation
    make.colleague(member, "representative")
    bounce(make.colleague(member, "representative"))
    bounce(make.colleague(member, "member"))
    browser.sign_in(make.staff("administrator"))
    text = after(browser, "call_meeting", {}, id=meeting.id)
    assert "Our letters to 1 of those who are called come back." in text


def test_of_a_large_group_fifty_are_named(browser, make, meeting, kari, bounce):
    for _seat in range(52):
        bounce(make.BodySeat(body=meeting.body).person)
    browser.sign_in(kari)
    text = after(browser, "cancel_meeting", {"reason": "Storm."}, id=meeting.id)
    assert " and 2 more come back" in text


def test_the_secretary_reads_who_misses_news_of_the_agenda(browser, meeting, kari, per, bounce):
    bounce(per)
    browser.sign_in(kari)
    for purpose in ("discuss", "decide"):
        text = after(browser, "add_item", {"title": "Fees", "purpose": purpose}, id=meeting.id)
        assert (NOT_PER in text) == (purpose == "decide")
    *_earlier, talk, fees = meeting.items
    assert NOT_PER in after(browser, "edit_item", {"proposal": "We double them."}, id=fees.id)
    assert NOT_PER in after(browser, "drop_item", {"reason": "Later."}, id=talk.id)


def test_who_stepped_out_of_an_item_is_not_to_be_told(browser, make, meeting, kari, per, bounce):
    item = make.Recusal(item=meeting.items[0], person=per).item
    bounce(per)
    browser.sign_in(kari)
    assert NOT_PER not in after(browser, "drop_item", {"reason": "Later."}, id=item.id)


@pytest.mark.parametrize("deed", ["edit_item", "drop_item"])
def test_the_page_does_not_jump_past_a_warning(browser, meeting, kari, per, bounce, deed):
    browser.sign_in(kari)
    id = meeting.items[0].id
    browser.fill("governance.edit_item", {"purpose": "decide"}, id=id)
    assert "#item-" in browser.response.location
    bounce(per)
    browser.fill(f"governance.{deed}", {"proposal": "We wait.", "reason": "Later."}, id=id)
    assert "#" not in browser.response.location


def test_the_secretary_reads_who_misses_that_a_paper_went(
    browser, session, meeting, kari, per, bounce
):
    browser.sign_in(kari)
    id, paper = meeting.items[0].id, (BytesIO(b"%PDF-1.7 fees"), "fees.pdf")
    after(browser, "edit_item", {"purpose": "decide", "paper": paper}, id=id)
    bounce(per)
    browser.send("governance.remove_paper", id=id, paper_id=session.scalar(select(StoredFile.id)))
    assert NOT_PER in browser.open("GET", browser.response.location).text
