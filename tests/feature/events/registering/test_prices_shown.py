"""A ticket is taken at the price that the form showed."""

import pytest
from sqlalchemy import select

from portal.models import AidEntry, Delegate, ExchangeRate
from tests.feature.events.registering.conftest import NOW, row_fields
from tests.support.browser import filled_in

FORM = "main form[method=post]"
CHANGED = "The price has changed since you opened this page."


@pytest.fixture
def stand(make, event):
    return make.ticket(event, 3, price_ore=450_000, vat_code="exempt")


@pytest.mark.parametrize(("name", "value"), [("price_ore", 900_000), ("vat_code", "standard")])
def test_a_price_that_changed_is_shown_before_anybody_is_registered(
    browser, session, boss, stand, name, value
):
    opened = filled_in(browser.get("events.register", slug="ibc").select_one(FORM))
    setattr(stand, name, value)
    anna = row_fields(0, "Anna", "anna@nordlys.no")
    page = browser.send("events.register", opened | anna, expect=422, slug="ibc")
    assert CHANGED in page.main.text
    assert session.scalar(select(Delegate)) is None
    browser.send("events.register", filled_in(page.select_one(FORM)), slug="ibc")
    assert getattr(session.scalar(select(Delegate)), name) == value


def test_nor_is_a_ticket_changed_for_one_that_became_dearer(
    browser, make, boss, company, ticket, stand
):
    place = make.delegate(ticket, organisation=company)
    opened = filled_in(browser.get("events.change_ticket", id=place.id).select_one(FORM))
    stand.price_ore = 900_000
    page = browser.send("events.change_ticket", opened, expect=422, id=place.id)
    assert CHANGED in page.main.text
    assert "NOK 9,000" in page.select_one("#ticket_id-error").text
    assert place.ticket is ticket
    browser.send("events.change_ticket", filled_in(page.select_one(FORM)), id=place.id)
    assert place.price_ore == 900_000


def test_the_price_of_a_ticket_that_was_not_chosen_holds_nobody_up(browser, boss, ticket, stand):
    opened = filled_in(browser.get("events.register", slug="ibc").select_one(FORM))
    stand.price_ore = 900_000
    anna = row_fields(0, "Anna", "anna@nordlys.no", ticket_id=str(ticket.id))
    browser.send("events.register", opened | anna, slug="ibc")


def test_where_no_other_ticket_is_on_sale_the_page_says_so(browser, make, boss, company, ticket):
    place = make.delegate(ticket, organisation=company)
    make.ticket(ticket.event, 5, on_sale=False)
    page = browser.get("events.change_ticket", id=place.id)
    assert "No other ticket is on offer to you now." in page.text
    assert not page.select("main form")


def test_aid_that_changed_is_shown_before_it_is_granted(
    browser, another_browser, session, make, event, boss, company
):
    session.add(ExchangeRate(quoted_on=NOW.date(), currency="EUR", millionths=10**7, asked_at=NOW))
    make.AidHistory(organisation_id=company.id)
    aided = make.ticket(event, 3, aid_ore=20_000_00, aid_scheme=make.AidScheme())
    assert "20,000" in browser.get("events.event", slug="ibc").main.text
    opened = filled_in(browser.get("events.register", slug="ibc").select_one(FORM))
    another_browser.sign_in(make.staff("administrator"))
    another_browser.fill("events.edit_ticket", {"aid_ore": "80000"}, id=aided.id)
    anna = row_fields(0, "Anna", "anna@nordlys.no") | {"declares": "y"}
    page = browser.send("events.register", opened | anna, expect=422, slug="ibc")
    assert session.scalar(select(AidEntry.amount)) is None
    assert "Now: NOK 80,000" in page.main.text
    browser.send("events.register", filled_in(page.select_one(FORM)), slug="ibc")
    assert session.scalar(select(AidEntry.amount)) == 80_000_00


@pytest.fixture
def free_with_aid(make, event):
    event.open_to_all = True
    return make.ticket(event, 3, aid_ore=20_000_00, aid_scheme=make.AidScheme())


def test_who_comes_alone_declares_no_aid(browser, session, make, free_with_aid):
    browser.sign_in(make.Person(), now=NOW)
    browser.fill("events.register", slug="ibc")
    assert session.scalar(select(Delegate.state)) == "confirmed"
    assert session.scalar(select(AidEntry.id)) is None


@pytest.mark.parametrize("way", ["register", "register_for", "change_ticket", "reinstate"])
def test_aid_that_changed_holds_up_nobody_who_comes_alone(
    browser, another_browser, session, make, event, free_with_aid, way
):
    where = {"slug": "ibc"}
    if way == "change_ticket":
        where = {"id": make.guest(make.ticket(event, 3)).id}
    elif way == "reinstate":
        where = {"id": make.guest(free_with_aid, "cancelled").id}
    browser.sign_in(make.Person() if way == "register" else make.staff("events"), now=NOW)
    opened = filled_in(browser.get(f"events.{way}", **where).select_one(FORM))
    another_browser.sign_in(make.staff("administrator"))
    another_browser.fill("events.edit_ticket", {"aid_ore": "80000"}, id=free_with_aid.id)
    anna = row_fields(0, "Anna", "anna@example.org") if way == "register_for" else {}
    browser.send(f"events.{way}", opened | anna, **where)
    assert session.scalar(select(AidEntry.id)) is None
