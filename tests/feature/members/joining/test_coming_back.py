"""A lapsed member both applies and asks to renew: one answer settles both."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import JoiningState, MembershipApplication, TierRequest, TierRequestState


@pytest.fixture
def both(browser, session, make, firm, tier, founder, staff, time_machine):
    time_machine.move_to("2026-05-04T10:00:00+02:00", tick=False)
    make.MembershipPeriod(
        membership=make.Membership(organisation=firm),
        tier=tier,
        from_on=date(2025, 1, 1),
        to_on=date(2026, 1, 1),
    )
    browser.sign_in(founder)
    browser.fill("members.begin_joining", {"organisation": str(firm.id), "tier": tier.code})
    application = session.scalars(select(MembershipApplication)).one()
    browser.fill("members.edit_joining", {"why": "We miss you."}, id=application.id)
    browser.fill("members.send_joining", {"accepts": "y"}, id=application.id)
    browser.fill("members.ask_about_membership", slug=firm.slug)
    time_machine.move_to("2026-05-06T10:00:00+02:00", tick=False)
    browser.sign_in(staff)
    return application, session.scalars(select(TierRequest)).one()


def test_approving_the_application_answers_the_request(browser, both):
    application, request = both
    browser.fill("members.approve_joining", id=application.id)
    assert request.state is TierRequestState.GRANTED
    assert len(request.membership.periods) == 2


def test_agreeing_to_the_request_answers_the_application(browser, both):
    application, request = both
    browser.fill("members.tier_request", id=request.id)
    assert application.state is JoiningState.APPROVED
