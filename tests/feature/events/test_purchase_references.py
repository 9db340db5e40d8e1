"""The reference for an invoice can be given or mended after the registration."""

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
