"""What minutes say of resolutions that their meeting replaces."""

from unittest.mock import patch

import pytest
from sqlalchemy import select

from portal.governance.meetings import documents
from portal.models import Resolution
from tests.factories.base import days


def test_one_that_a_later_item_replaces_stays_in_them(browser, session, make, past_meeting, kari):
    [first] = past_meeting.items
    again = {"position": 2, "proposal": "Borrow half.", "created_at": days(-3)}
    second = make.AgendaItem(meeting=past_meeting, **again)
    browser.sign_in(kari)
    browser.fill("governance.resolve", {"outcome": "adopted"}, id=first.id)
    earlier = session.scalars(select(Resolution)).one()
    replacing = {"outcome": "adopted", "replaces_id": str(earlier.id)}
    browser.fill("governance.resolve", replacing, id=second.id)
    for item in (first, second):
        browser.fill("governance.write_minutes", {"minutes_text": "Talked."}, id=item.id)
    browser.send("governance.send_minutes", id=past_meeting.id)
    for endpoint in ("governance.meeting", "governance.minutes"):
        shown, _later = browser.get(endpoint, id=past_meeting.id).select(".banner:has(.said)")
        assert first.proposal in shown.text
        assert f"{earlier.replaced_by.number} took its place" in shown.text
    with patch.object(documents, "write_pdf", wraps=documents.write_pdf) as write_pdf:
        browser.get("governance.minutes_document", id=past_meeting.id)
    [resolution] = write_pdf.call_args.args[2]["items"][0]["resolutions"]
    assert resolution["heading"].endswith(f"replaced by {earlier.replaced_by.number}")


@pytest.mark.parametrize("corrections", [0, 2])
def test_one_of_an_earlier_meeting_is_named(browser, make, past_meeting, kari, corrections):
    [item] = past_meeting.items
    last = make.Resolution(body=past_meeting.body, number="2019-4", decided_on=days(-400).date())
    browser.sign_in(kari)
    for number in range(corrections + 1):
        answers = {"outcome": "adopted", "text": f"Borrow {number}.", "replaces_id": str(last.id)}
        browser.fill("governance.resolve", answers, id=item.id)
        last = last.replaced_by
    browser.fill("governance.write_minutes", {"minutes_text": "Talked."}, id=item.id)
    browser.send("governance.send_minutes", id=past_meeting.id)
    for endpoint in ("governance.meeting", "governance.minutes"):
        assert "It replaces resolution 2019-4." in browser.get(endpoint, id=past_meeting.id).text
    with patch.object(documents, "write_pdf", wraps=documents.write_pdf) as write_pdf:
        browser.get("governance.minutes_document", id=past_meeting.id)
    [resolution] = write_pdf.call_args.args[2]["items"][0]["resolutions"]
    assert resolution["heading"].endswith("replaces 2019-4")
