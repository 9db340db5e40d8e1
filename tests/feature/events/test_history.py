"""What a company reads of what the cluster did about its people's places."""

import pytest


@pytest.fixture
def company(make):
    return make.Organisation(display_name="Own AS")


@pytest.fixture
def coordinator(make, company):
    return make.colleague(company, "administrator")


@pytest.fixture
def delegate(browser, make, company, coordinator):
    browser.sign_in(make.staff("events"))
    ticket = make.ticket(make.Event(), 5)
    return make.delegate(ticket, "requested", organisation=company, registered_by=coordinator)


def newest_line(browser, coordinator, delegate):
    browser.sign_in(coordinator)
    return browser.get("events.delegate", id=delegate.id).select_one("#timeline > li").text


def test_that_the_event_is_cancelled_is_a_line(browser, coordinator, delegate):
    browser.fill("events.cancel_event", {"reason": "Storm."}, slug=delegate.event.slug)
    assert "cancelled" in newest_line(browser, coordinator, delegate)


def test_staff_do_not_refuse_on_the_company_s_behalf(browser, coordinator, delegate):
    browser.fill("events.reject", {"reason": "Too many."}, id=delegate.id)
    line = newest_line(browser, coordinator, delegate)
    assert "not approved" in line
    assert "Own AS" not in line
