"""The programme team hears of what aid waits for, also where another room gives it."""

import pytest

from portal.models import AidHold, LinkState
from tests.factories import days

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


def test_a_rate_is_asked_for_while_a_ticket_is_aid(desk, stand):
    assert RATE in desk()
    stand.aid_ore = stand.aid_scheme = None
    assert RATE not in desk()


def test_a_rate_is_asked_for_while_help_that_is_aid_is(make, desk):
    request = make.HelpRequest()
    assert RATE not in desk()
    request.item.scheme_id, request.item.worth_ore = make.AidScheme().id, 1000_00
    assert RATE in desk()
