"""Staff approve the ticket that their page showed."""

import pytest

from tests.support.browser import data_to_submit


@pytest.mark.parametrize("in_list", [False, True])
def test_a_ticket_changed_meanwhile_is_not_approved(browser, another_browser, make, in_list):
    event, company = make.Event(), make.Organisation()
    plain, scarce = make.ticket(event, 50), make.ticket(event, 1)
    delegate = make.delegate(plain, "requested", organisation=company)
    browser.sign_in(make.staff("events"))
    another_browser.sign_in(make.colleague(company, "administrator"))

    def open_form():
        if in_list:
            return browser.get("events.delegates", slug=event.slug).select_one("[action*=ticked]")
        return browser.get("events.delegate", id=delegate.id).select_one("[action$=approve]")

    def approve(form, expect):
        ticked = {"ids": str(delegate.id), "deed": "approve"} if in_list else {}
        data = data_to_submit(form) | ticked
        return browser.open("POST", form["action"], data=data, expect=expect)

    stale = open_form()
    another_browser.fill("events.change_ticket", {"ticket_id": str(scarce.id)}, id=delegate.id)
    assert "The ticket was changed since you opened this page." in approve(stale, 409).text
    assert delegate.state == "requested"
    approve(open_form(), 302)
    assert (delegate.state, delegate.ticket) == ("confirmed", scarce)


def test_a_ticket_changed_meanwhile_is_not_turned_down(browser, make):
    event = make.Event()
    scarce, plain = make.ticket(event, 1), make.ticket(event, 50)
    delegate = make.delegate(scarce, "requested")
    browser.sign_in(make.staff("events"))
    opened = data_to_submit(browser.get("events.reject", id=delegate.id).select_one("main form"))
    browser.fill("events.change_ticket", {"ticket_id": str(plain.id)}, id=delegate.id)
    why = {"reason": "The stand is full."}
    refusal = browser.send("events.reject", opened | why, id=delegate.id, expect=409)
    assert "The ticket was changed since you opened this page." in refusal.text
    browser.fill("events.reject", why, id=delegate.id)
    assert delegate.state == "rejected"
