"""Who was there is corrected while somebody else writes down a resolution."""

from sqlalchemy import select

from portal.models import BodySeat, Resolution
from tests.support.browser import filled_in


def test_a_named_vote_is_not_left_out_unsaid(browser, session, past_meeting, kari, per):
    [item] = past_meeting.items
    seats = {seat.person_id: seat.id for seat in session.scalars(select(BodySeat))}
    browser.sign_in(kari)
    form = browser.get("governance.resolve", id=item.id).select_one("main form[method=post]")
    words = filled_in(form) | {"outcome": "adopted", f"vote_{seats.pop(per.id).hex}": "no"}
    there = {"there": [str(id) for id in seats.values()]}
    browser.fill("governance.meeting_attendance", there, id=past_meeting.id)
    page = browser.send("governance.resolve", words, id=item.id, expect=422)
    assert "has no vote on this any more" in page.text
    assert session.scalar(select(Resolution.id)) is None
