"""A body says how long before its meetings they are called."""

from portal.models import BodyMeetingState
from tests.factories.base import days


def test_days_of_notice_hold_as_staff_enter_them(browser, make, meeting):
    meeting.state, meeting.called_at, meeting.starts_at = BodyMeetingState.PLANNED, None, days(20)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_body", {"notice_days": "28"}, slug="styret")
    for endpoint in ("governance.body", "governance.plan_meeting"):
        assert "28 days before" in browser.get(endpoint, slug="styret").text
    page = browser.fill("governance.call_meeting", id=meeting.id, expect=422)
    assert "Less than 28 days are left." in page.text
    assert "Days of notice: 28." in page.text
