"""Who was given a role before confirming their address is told why its pages do not open."""

import pytest

from portal.core import clock


def way_to_confirm(page):
    return page.select_one(".refusal").find("a", string="Confirm your address")


@pytest.fixture
def newcomer(browser, make):
    person = make.Person(verified_at=None)
    browser.sign_in(person)
    return person


def test_the_line_of_a_desk_leads_to_confirming_and_then_to_the_rules(browser, make, newcomer):
    seat = make.BodySeat(person=newcomer, body__kind="working_group", body__rivals=True)
    rules = browser.address("governance.accept_rules", id=seat.id)
    assert browser.get("site.desk").find("a", href=rules)
    confirming = way_to_confirm(browser.open("GET", rules, expect=403))["href"]
    browser.open("GET", confirming)
    newcomer.verified_at = clock.now()
    browser.open("GET", confirming, expect=302)
    assert browser.response.location == rules
    browser.open("GET", rules)


def test_what_is_hidden_reads_like_what_is_not_there(browser, make, newcomer):
    place = make.Participation()
    make.Affiliation(person=newcomer, organisation=place.organisation)
    pages = [
        browser.get("programmes.participation", id=id, expect=404) for id in (place.id, newcomer.id)
    ]
    assert all(map(way_to_confirm, pages))
    assert pages[0].main.text == pages[1].main.text


def test_neither_a_secret_link_nor_a_deed_is_come_back_to(browser, make, newcomer):
    plain = browser.address("members.confirm_address")
    assert way_to_confirm(browser.get("figures.answer", token="old", expect=404))["href"] == plain
    page = browser.send("mentors.end", id=make.Mentor().id, expect=404)
    assert way_to_confirm(page)["href"] == plain


def test_who_has_confirmed_is_not_asked_to(browser, make):
    browser.sign_in(make.Person())
    assert not way_to_confirm(browser.get("programmes.manage", expect=403))
