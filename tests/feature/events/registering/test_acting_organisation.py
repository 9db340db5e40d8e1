"""For whom somebody registers, and what those read who cannot."""

import pytest
from sqlalchemy import select

from portal.models import Delegate
from tests.feature.events.registering.conftest import NOW, row_fields


@pytest.fixture
def second(make, boss):
    """Another company of the same person."""
    company = make.Organisation(display_name="Sørlys AS")
    make.Affiliation(person=boss, organisation=company, role="representative")
    return company


def test_who_belongs_to_two_companies_chooses_on_the_page(browser, session, event, ticket, second):
    page = browser.get("events.register", slug="ibc")
    assert not page.select("main form")
    ways = {each.text.strip(): each["href"] for each in page.select("main .rows a")}
    assert set(ways) == {"Nordlys AS", "Sørlys AS"}
    page = browser.open("GET", ways["Sørlys AS"])
    assert "You register people of Sørlys AS." in page.main.text
    people = row_fields(0, "Anna", "anna@sorlys.no")
    browser.fill("events.register", people, slug="ibc", **{"for": second.id})
    [anna] = session.scalars(select(Delegate))
    assert anna.organisation_id == second.id


def test_a_company_that_may_not_come_reads_why_before_it_types(
    browser, make, event, boss, ticket, second
):
    tier = make.MembershipTier(name_en="Main member")
    event.tiers = [tier]
    aside = browser.get("events.event", slug="ibc").aside
    assert "This event is for members of these kinds: Main member." in " ".join(aside.text.split())
    page = browser.get("events.register", slug="ibc")
    assert not page.select("main form")
    text = " ".join(page.main.text.split())
    assert "Nordlys AS is not among them. See how to become one" in text
    assert page.select("main a[href='/join']")
    page = browser.get("events.register", slug="ibc", **{"for": second.id})
    assert not page.select("main form")


def test_somebody_elses_company_is_not_chosen(browser, make, event, boss, ticket):
    other = make.Organisation()
    page = browser.get("events.register", slug="ibc", **{"for": other.id})
    assert not page.select("main form")
    people = row_fields(0, "Anna", "anna@nordlys.no") | {"acting_for": str(other.id)}
    browser.fill("events.register", people, expect=422, slug="ibc")


def test_a_company_with_its_maximum_reads_it(browser, make, event, boss, ticket, company):
    event.max_per_organisation = 1
    make.delegate(ticket, organisation=company)
    page = browser.get("events.register", slug="ibc")
    assert "Nordlys AS has as many people here as it may." in page.main.text
    assert event.starts_at > NOW


def test_a_company_reads_how_many_more_may_come_before_it_types(
    browser, make, event, boss, ticket, company
):
    event.max_per_organisation, ticket.max_per_organisation = 6, 2
    make.delegate(ticket, organisation=company)
    text = " ".join(browser.get("events.register", slug="ibc").main.text.split())
    assert (
        "5 more people can come from Nordlys AS. At most 6 people from each organisation." in text
    )
    assert "1 more with the ticket “Exhibitor”. At most 2 people from each organisation." in text


def test_a_refused_form_opens_anew_for_oneself(browser, event, boss, ticket):
    event.open_to_all = True
    browser.fill(
        "events.register", {"note": "x" * 9000}, expect=422, slug="ibc", **{"for": "myself"}
    )
    page = browser.open("GET", browser.response.request.full_path)  # as a change of language does
    assert "You register yourself, for no organisation." in page.text


def test_a_form_with_an_added_row_opens_anew_for_its_organisation(browser, make, boss, ticket):
    second = make.Affiliation(person=boss, role="representative").organisation
    page = browser.get("events.register", slug="ibc", **{"for": second.id})
    page = browser.open("GET", page.select_one("[name=add]")["formaction"])
    assert f"You register people of {second.display_name}." in page.text
