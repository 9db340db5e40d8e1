"""Staff take back the benefit or the aid of help that was delivered."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import AidEntry, BenefitUse
from tests.feature.initiatives.request_steps import NOW, answer, ask, only

pytestmark = pytest.mark.both_databases


def test_a_corrected_day_does_not_charge_a_benefit_that_staff_took_back(
    that_day, at, browser, make, session, member, item, expert
):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", id=request.id)
    at(now := NOW + timedelta(days=2))
    browser.sign_in(make.staff("membership"), now=now)
    browser.send("members.take_back", slug=member[0].slug, id=session.scalar(select(BenefitUse.id)))
    assert sum(session.scalars(select(BenefitUse.quantity))) == 0
    for day in (3, 4):
        at(now := NOW + timedelta(days=day))
        browser.sign_in(expert.person, now=now)
        browser.fill("initiatives.correct", {"delivered_on": f"2026-05-0{day}"}, id=request.id)
        assert sum(session.scalars(select(BenefitUse.quantity))) == 0


def test_a_request_shows_the_aid_that_the_account_has(
    that_day, browser, make, session, member, item, expert, aid
):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", id=request.id)
    browser.sign_in(make.staff("programmes"), now=NOW)
    less = {"amount": "4600", "reason": "An hour is worth 690."}
    browser.fill("aid.take_back", less, id=session.scalar(select(AidEntry.id)))
    assert sum(session.scalars(select(AidEntry.amount))) == 6900_00
    browser.sign_in(request.asked_by, now=NOW)
    page = browser.get("initiatives.help_request", id=request.id)
    assert "6,900" in page.find("dt", string="Aid").find_next("dd").text
