"""The page of a meeting offers what its reader can do, and nothing else."""

from sqlalchemy import select

from portal.models import AgendaItem, BodySeat, StaffRole
from tests.factories.base import days


def test_an_interest_is_declared_by_who_has_a_seat_today(
    browser, session, past_meeting, per, elect
):
    seat = session.scalars(select(BodySeat).filter_by(person_id=per.id)).one()
    seat.ends_at, seat.reason = days(-0.5), "Left"
    newcomer = elect("Nina Ny", starts_at=days(-0.5)).person
    browser.sign_in(per)
    assert "I have an interest" not in browser.get("governance.meeting", id=past_meeting.id).text
    browser.sign_in(newcomer)
    assert "I have an interest" in browser.get("governance.meeting", id=past_meeting.id).text
    browser.fill("governance.step_out", {"reason": "My bank"}, id=past_meeting.items[0].id)
    assert "Secret terms" not in browser.get("governance.meeting", id=past_meeting.id).text


def test_staff_who_had_a_seat_at_a_meeting_can_name_themselves_as_stepping_out(
    browser, session, make, past_meeting, per
):
    seat = session.scalars(select(BodySeat).filter_by(person_id=per.id)).one()
    seat.ends_at, seat.reason = days(-0.5), "Left"
    make.StaffGrant(person=per, role=StaffRole.MEMBERSHIP)
    browser.sign_in(per)
    own = {"person_id": str(per.id), "reason": "My bank"}
    browser.fill("governance.step_out", own, id=past_meeting.items[0].id)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "You stepped out." in page.text
    assert "Secret terms" not in page.text


def test_only_an_item_that_was_added_afterwards_can_be_changed(
    browser, session, past_meeting, kari
):
    past_meeting.called_at, past_meeting.items[0].created_at = days(-10), days(-11)
    browser.sign_in(kari)
    browser.fill("governance.add_item", {"title": "Slip", "purpose": "inform"}, id=past_meeting.id)
    added = session.scalars(select(AgendaItem).filter_by(title="Slip")).one()
    page = browser.get("governance.meeting", id=past_meeting.id)
    [link] = page.select("article a[href$='/edit']")
    assert str(added.id) in link["href"]


def test_minutes_are_not_sent_while_an_item_that_one_stepped_out_of_has_none(
    browser, make, past_meeting, kari
):
    make.Recusal(item=past_meeting.items[0], person=kari)
    browser.sign_in(kari)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "Send the minutes" not in page.text
    assert "writes the minutes" in page.text
    past_meeting.items[0].minutes_text = "Agreed."
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)


def test_minutes_that_are_being_corrected_can_still_be_read(browser, past_meeting, kari, per):
    past_meeting.items[0].minutes_text = "Agreed."
    browser.sign_in(kari)
    assert "Read the minutes" not in browser.get("governance.meeting", id=past_meeting.id).text
    browser.send("governance.send_minutes", id=past_meeting.id)
    browser.send("governance.reopen_minutes", id=past_meeting.id)
    browser.sign_in(per)
    assert "Read the minutes" in browser.get("governance.meeting", id=past_meeting.id).text
