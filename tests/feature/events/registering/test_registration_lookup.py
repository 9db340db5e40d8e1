"""Who finds registrations again, and who does not."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import Delegate
from tests.feature.events.registering.conftest import NOW, row_fields


def test_a_registration_is_seen_by_whoever_made_it_the_company_and_staff(
    browser, make, boss, company, ticket
):
    browser.fill("events.register", row_fields(0, "Anna", "anna@nordlys.no"), slug="ibc")
    path = browser.response.headers["Location"]
    for somebody, status in (
        (boss, 200), (make.colleague(company, "administrator"), 200), (make.staff("events"), 200),
        (make.colleague(company, "member"), 404), (make.colleague(make.Organisation()), 404),
        (make.staff("programmes"), 404),
    ):  # fmt: skip
        browser.sign_in(somebody, now=NOW)
        browser.open("GET", path, expect=status)


def test_own_registrations_for_events_to_come_and_those_of_the_past_stand_apart(
    browser, make, boss, company, ticket
):
    soon = make.ticket(make.Event(title_en="Soon", starts_at=NOW + timedelta(days=5)))
    past = make.ticket(make.Event(title_en="Past", past=True, ends_at=NOW - timedelta(days=5),
                                  starts_at=NOW - timedelta(days=6)))  # fmt: skip
    older = make.ticket(make.Event(title_en="Older", past=True, ends_at=NOW - timedelta(days=8),
                                   starts_at=NOW - timedelta(days=9)))  # fmt: skip
    for kind in (soon, ticket, past, older):
        make.delegate(kind, organisation=company, person=boss)
    page = browser.get("events.registrations")
    events = [row.select("td")[1].text for row in page.select("tbody tr")]
    assert events == ["Soon", "Joint stand at IBC"]
    page = browser.open("GET", page.find("a", string="Past registrations")["href"])
    assert [row.select("td")[1].text for row in page.select("tbody tr")] == ["Past", "Older"]


@pytest.mark.both_databases
def test_own_registrations_for_one_event_are_listed_page_by_page(
    browser, make, event, boss, company, ticket
):
    for number in range(30):
        make.delegate(ticket, "withdrawn", organisation=company, name=f"Person {number:02}")
    make.delegate(ticket, organisation=company, person=boss, name="Berit Boss")
    make.delegate(ticket, name="Elsewhere")
    page = browser.get("events.registrations")
    names = [row.a.text for row in page.select("tbody tr")]
    assert (len(names), names[0]) == (25, "Person 00")
    page = browser.open("GET", page.select_one("a[rel=next]")["href"])
    assert [row.a.text for row in page.select("tbody tr")][-1] == "Berit Boss"
    page = browser.get("events.registrations", whose="own")
    assert [row.a.text for row in page.select("tbody tr")] == ["Berit Boss"]
    browser.sign_in(make.colleague(company, "member"), now=NOW)
    assert browser.get("events.registrations").select(".empty")


def test_whoever_has_not_proven_an_address_is_not_taken_for_its_owner(
    browser, make, session, boss, ticket
):
    impostor = make.Person(email="anna@nordlys.no", verified_at=None)
    browser.fill("events.register", row_fields(0, "Anna", "anna@nordlys.no"), slug="ibc")
    delegate = session.scalar(select(Delegate))
    assert delegate.person_id is None
    browser.sign_in(impostor, now=NOW)
    browser.get("events.delegate", expect=404, id=delegate.id)
    assert browser.get("events.registrations").select(".empty")
