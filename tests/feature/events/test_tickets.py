"""Staff change the tickets and quotas of an event, and what they lack keeps it a draft."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import UnconfirmedRegistration


@pytest.fixture(autouse=True)
def _team(browser, make):
    browser.sign_in(make.staff("events"))


@pytest.fixture
def ticket(make):
    return make.ticket(make.Event(slug="fair"), 5, name_en="Exhibitor")


def test_a_quota_is_renamed_and_the_timeline_says_so(browser, ticket):
    [quota] = ticket.quotas
    browser.fill("events.edit_quota", {"name_en": "Hotel rooms"}, id=quota.id)
    assert (quota.name_en, quota.size) == ("Hotel rooms", 5)
    page = browser.get("events.manage_event", slug="fair")
    assert "Quota edited Hotel rooms" in page.main.get_text(" ", strip=True)


@pytest.mark.parametrize(
    ("size", "deed"), [("5", "Quota edited"), ("9", "Number of places changed")]
)
def test_the_timeline_names_a_quota_that_has_no_english_name(browser, ticket, size, deed):
    words = {"name_en": "", "name_nb": "Hotellrom", "size": size}
    browser.fill("events.edit_quota", words, id=ticket.quotas[0].id)
    page = browser.get("events.manage_event", slug="fair")
    assert f"{deed} Hotellrom" in page.main.get_text(" ", strip=True)


def test_a_ticket_gets_other_quotas_until_somebody_has_it(browser, make, ticket):
    [stand], hotel = ticket.quotas, make.Quota(event=ticket.event)
    make.delegate(make.ticket(ticket.event))
    browser.fill("events.edit_ticket", {"quota_ids": str(hotel.id)}, id=ticket.id)
    assert ticket.quotas == [hotel]
    page = browser.fill("events.edit_ticket", {"quota_ids": []}, expect=422, id=ticket.id)
    assert "Choose at least one." in page.select_one("#quota_ids-error").text
    make.delegate(ticket)
    back = {"quota_ids": str(stand.id)}
    page = browser.fill("events.edit_ticket", back, expect=422, id=ticket.id)
    assert "People have this ticket" in page.select_one("#quota_ids-error").text


def test_of_two_who_change_the_quotas_of_a_ticket_the_second_is_told(browser, make, ticket):
    hotel = make.Quota(event=ticket.event)
    version = browser.get("events.edit_ticket", id=ticket.id).select_one("[name=edited_version]")
    stale = {"edited_version": version["value"], "quota_ids": str(ticket.quotas[0].id)}
    browser.fill("events.edit_ticket", {"quota_ids": str(hotel.id)}, id=ticket.id)
    page = browser.fill("events.edit_ticket", stale, expect=409, id=ticket.id)
    assert [each.text for each in page.select(".theirs p")] == [hotel.name_en]
    assert ticket.quotas == [hotel]


@pytest.mark.both_databases
def test_the_maximum_of_a_ticket_is_not_below_what_one_organisation_has_of_it(
    browser, make, ticket
):
    company = make.Organisation()
    make.delegate(ticket, "withdrawn", organisation=company)
    for kind in (ticket, ticket, make.ticket(ticket.event)):
        make.delegate(kind, organisation=company)
    page = browser.fill(
        "events.edit_ticket", {"max_per_organisation": "1"}, expect=422, id=ticket.id
    )
    assert "has 2 already" in page.select_one("#max_per_organisation-error").text
    browser.fill("events.edit_ticket", {"max_per_organisation": "2"}, id=ticket.id)
    assert ticket.max_per_organisation == 2


def test_the_maximum_of_an_event_counts_no_places_at_another(browser, make, ticket):
    company, elsewhere = make.Organisation(), make.ticket(make.Event())
    for kind in (ticket, elsewhere, elsewhere):
        make.delegate(kind, organisation=company)
    ticket.event.contact = make.staff("events")
    browser.fill("events.edit_event", {"max_per_organisation": "1"}, slug="fair")
    assert ticket.event.max_per_organisation == 1


def test_a_company_is_not_told_it_has_its_maximum_for_places_at_another_event(
    browser, make, ticket
):
    company, ticket.event.max_per_organisation = make.Organisation(), 1
    make.delegate(make.ticket(make.Event()), organisation=company)
    browser.sign_in(make.colleague(company))
    assert browser.get("events.event", slug="fair").select("main a[href*='/fair/register']")
    make.delegate(ticket, organisation=company)
    assert not browser.get("events.event", slug="fair").select("main a[href*='/fair/register']")


def test_a_ticket_that_is_taken_off_offer_says_so(browser, ticket):
    browser.fill("events.edit_ticket", {"on_sale": []}, id=ticket.id)
    browser.sign_out()
    assert "Not on offer at the moment" in browser.get("events.event", slug="fair").main.text


def test_a_draft_tells_all_that_it_lacks(browser, make):
    closed = clock.now() - timedelta(days=1)
    event = make.Event(draft=True, open_to_all=True, registration_closes_at=closed)
    make.ticket(event, price_ore=50_000, vat_code="standard")
    told = browser.get("events.manage_event", slug=event.slug).select_one(".banner--wait").text
    assert "Add a ticket without a price" in told
    assert "Registration would have closed already." in told


def test_writing_to_delegates_is_offered_once_somebody_has_a_place(browser, make, ticket):
    assert "Write to" not in browser.get("events.delegates", slug="fair").main.text
    make.delegate(ticket)
    assert "Write to those who have a place" in browser.get("events.delegates", slug="fair").text


def test_who_has_a_link_to_one_ticket_keeps_it_when_another_is_removed(
    browser, session, make, ticket
):
    dropped = make.ticket(ticket.event)
    make.UnconfirmedRegistration(ticket=dropped)
    kept = make.UnconfirmedRegistration(ticket=ticket).id
    browser.send("events.remove_ticket", id=dropped.id)
    assert session.scalars(select(UnconfirmedRegistration.id)).all() == [kept]
