"""A lapsed member applies or asks to renew, but not both: two answers would give two periods."""

from datetime import date

import pytest

from portal.models import JoiningState


@pytest.fixture
def draft(browser, make, firm, tier, founder, time_machine):
    time_machine.move_to("2026-05-04T10:00:00+02:00", tick=False)
    make.MembershipPeriod(
        membership=make.Membership(organisation=firm),
        tier=tier,
        from_on=date(2025, 1, 1),
        to_on=date(2026, 1, 1),
    )
    browser.sign_in(founder)
    return make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)


def test_who_has_applied_does_not_ask_to_renew(browser, firm, draft):
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    page = browser.fill("members.ask_about_membership", slug=firm.slug, expect=409)
    assert "You have applied for membership already." in page.text


def test_who_has_asked_to_renew_sends_no_application(browser, firm, draft):
    browser.fill("members.ask_about_membership", slug=firm.slug)
    page = browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id, expect=409)
    assert "You have asked to renew the membership." in page.text
    assert draft.state is JoiningState.DRAFT
