"""The reference for an invoice can be given or mended after the registration."""

from tests.support.browser import data_to_submit

PRICE = {"price_ore": 450_000, "vat_code": "standard"}


def test_who_binds_the_company_mends_it_and_the_delegate_does_not(browser, make):
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member")
    ticket = make.ticket(make.Event(), 5, **PRICE)
    delegate = make.delegate(ticket, organisation=firm, person=kari, email=kari.email, **PRICE)
    browser.sign_in(boss)
    browser.fill("events.correct", {"purchase_reference": "PO-2"}, id=delegate.id)
    assert delegate.registration.purchase_reference == "PO-2"
    browser.sign_in(kari)
    assert "PO-2" not in str(browser.get("events.correct", id=delegate.id))
    browser.send("events.correct", {"name": "Kari", "purchase_reference": "PO-3"}, id=delegate.id)
    assert (delegate.name, delegate.registration.purchase_reference) == ("Kari", "PO-2")


def test_an_older_form_about_a_colleague_does_not_put_the_old_one_back(browser, make):
    firm, ticket = make.Organisation(), make.ticket(make.Event(), 5, **PRICE)
    booked = make.Registration(event=ticket.event, organisation=firm, purchase_reference="PO-1")
    ola, liv = (make.delegate(ticket, registration=booked, **PRICE) for _each in range(2))
    browser.sign_in(make.colleague(firm))
    opened = data_to_submit(browser.get("events.correct", id=ola.id).select_one("main form"))
    browser.fill("events.correct", {"purchase_reference": "PO-2"}, id=liv.id)
    page = browser.send("events.correct", opened | {"title": "CTO"}, id=ola.id, expect=409)
    assert "PO-2" in page.main.text
    assert booked.purchase_reference == "PO-2"
    again = data_to_submit(page.select_one("main form")) | {"purchase_reference": "PO-2"}
    browser.send("events.correct", again, id=ola.id)
    assert (ola.title, booked.purchase_reference) == ("CTO", "PO-2")
