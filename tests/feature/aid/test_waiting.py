"""The programme team hears of what aid waits for, also where another room gives it."""

import pytest
from sqlalchemy import select

from portal.models import AidEntry, AidHold, LinkState
from tests.factories import days
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.both_databases
HISTORY, RATE = "Confirm what companies were given before", "Enter today’s exchange rate"


@pytest.fixture
def desk(browser, make):
    browser.sign_in(make.staff("programmes"))
    return lambda: browser.get("site.desk").text


@pytest.fixture
def stand(make):
    return make.ticket(make.Event(), 1, aid_ore=20_000_00, aid_scheme=make.AidScheme())


def test_a_company_that_waits_for_a_stand_is_asked_about(browser, make, desk, stand):
    company = make.Organisation(display_name="Nordlys")
    assert HISTORY not in desk()
    make.delegate(stand, "requested", organisation=company)
    assert HISTORY in desk()
    assert "Nordlys" in browser.get("aid.index").select_one("[aria-labelledby=unknown]").text
    browser.press("aid.account", "All earlier aid is entered", slug=company.slug)
    assert HISTORY not in desk()


def test_so_is_the_owner_of_one_that_has_an_offer(session, make, desk):
    company = make.Organisation()
    held = {"scheme_id": make.AidScheme().id, "about_type": "offer", "about_id": company.id}
    session.add(AidHold(organisation_id=company.id, cents=1, **held))
    assert HISTORY not in desk()
    link = make.ControlLink(child=company, state=LinkState.CONFIRMED, judged_at=days(-1))
    assert HISTORY in desk()
    make.AidHistory(organisation_id=link.parent.id)
    assert HISTORY not in desk()


def test_nobody_asks_about_a_company_that_was_merged_away(make, desk, stand):
    company = make.Organisation()
    make.delegate(stand, "requested", organisation=company)
    make.AidHistory(organisation_id=company.id)
    owner = make.Organisation(merged_into_id=company.id)
    make.ControlLink(parent=owner, child=company, state=LinkState.CONFIRMED, judged_at=days(-1))
    assert HISTORY not in desk()


def test_a_rate_is_asked_for_while_a_ticket_is_aid(desk, stand):
    assert RATE in desk()
    stand.aid_ore = stand.aid_scheme = None
    assert RATE not in desk()


def test_a_rate_is_asked_for_while_help_that_is_aid_is(make, desk):
    request = make.HelpRequest()
    assert RATE not in desk()
    request.item.scheme_id, request.item.worth_ore = make.AidScheme().id, 1000_00
    assert RATE in desk()


@pytest.mark.parametrize("is_taken_back", [True, False])
def test_earlier_aid_is_confirmed_as_it_was_read(
    browser, another_browser, session, make, is_taken_back
):
    slug = make.Organisation().slug
    line = {
        "scheme": make.AidScheme().key, "purpose": "A stand", "amount": "900", "currency": "EUR",
        "granted_on": str(days(-200).date()),
    }  # fmt: skip
    browser.sign_in(make.staff("programmes"))
    browser.fill("aid.enter_earlier", line, slug=slug)
    read = browser.get("aid.account", slug=slug).select_one("form[action$=history]")
    another_browser.sign_in(make.staff("programmes"))
    if is_taken_back:
        wrong = {"amount": "900", "reason": "The sum is wrong"}
        another_browser.fill("aid.take_back", wrong, id=session.scalar(select(AidEntry.id)))
    else:
        another_browser.fill("aid.enter_earlier", line | {"amount": "500"}, slug=slug)
    refused = browser.send("aid.confirm_history", data_to_submit(read), slug=slug, expect=409)
    assert "The list of aid has changed" in refused.text
    browser.press("aid.account", "All earlier aid is entered", slug=slug)
    assert "All of it is entered." in browser.get("aid.account", slug=slug).text


def test_staff_are_not_asked_for_the_earlier_aid_of_their_own_company(browser, make, desk, stand):
    company, insider = make.Organisation(), make.staff("programmes")
    make.Affiliation(person=insider, organisation=company)
    make.delegate(stand, "requested", organisation=company)
    assert HISTORY in desk()
    browser.sign_in(insider)
    assert HISTORY not in desk()
