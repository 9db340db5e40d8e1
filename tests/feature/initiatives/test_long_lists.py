"""What many years leave behind crowds out nothing that is going on."""

import pytest

from portal.models import HelpState, InitiativeState
from tests.factories.base import days


def test_closed_offers_take_no_room_in_the_catalogue(browser, make):
    centre = make.Initiative()
    for _offer in range(200):
        make.CatalogueItem(initiative=centre, name_en="A course", is_open=False)
    make.CatalogueItem(initiative=centre, name_en="Workshop on sound")
    browser.sign_in(make.staff("programmes"))
    assert "Workshop on sound" in browser.get("initiatives.index").text


def test_a_new_draft_is_listed_among_many_that_ended(browser, make):
    for _project in range(50):
        make.Initiative(name_en="A project", state=InitiativeState.ENDED)
    make.Initiative(name_en="Virtual studio", state=InitiativeState.DRAFT)
    browser.sign_in(make.staff("programmes"))
    assert "Virtual studio" in browser.get("initiatives.index").text


def test_a_contract_in_force_is_listed_among_many_that_ended(browser, make, expert):
    partner = make.InitiativePartner(initiative=expert.initiative)
    for _contract in range(100):
        make.InitiativeContract(partner=partner, ends_on=days(-100).date())
    make.InitiativeContract(partner=partner, title="Of this year")
    browser.sign_in(expert.person)
    assert "Of this year" in browser.get("initiatives.manage", slug=expert.initiative.slug).text


def test_the_last_message_of_a_long_exchange_is_read(browser, make, item, expert):
    asked = make.HelpRequest(item=item)
    for _message in range(100):
        make.HelpMessage(request=asked, author=expert.person, created_at=days(-1))
    make.HelpMessage(request=asked, author=expert.person, text="See you on Monday.")
    browser.sign_in(expert.person)
    assert "See you on Monday." in browser.get("initiatives.help_request", id=asked.id).text


def test_requests_are_narrowed_to_the_open_ones_or_to_one_state(browser, make, item, expert):
    for state in (HelpState.ASKED, HelpState.AGREED, HelpState.DELIVERED):
        make.HelpRequest(item=item, state=state, organisation__display_name=state.value)
    browser.sign_in(expert.person)
    for chosen, listed in (("open", {"asked", "agreed"}), ("delivered", {"delivered"})):
        page = browser.get("initiatives.help_requests", state=chosen)
        assert {cell.text for cell in page.select("td[data-label=Company]")} == listed
        assert page.select_one("#state [selected]")["value"] == chosen
    page = browser.get("initiatives.help_requests", state="declined")
    assert "No request stands like that now." in page.text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("weeks", "shown"), [(range(-2, 8), [0, 1, 2, 3, 4]), (range(-4, 2), [0, 1, -1, -2, -3])]
)
def test_the_page_has_the_next_events_and_then_the_latest(browser, make, weeks, shown):
    lead = make.InitiativePerson(role="lead")
    season = [
        make.Event(title_en=f"Week {week}", starts_at=days(7 * week), ends_at=days(7 * week + 1))
        for week in weeks
    ]
    browser.sign_in(lead.person)
    slug = lead.initiative.slug
    browser.fill("initiatives.stories", {"events": [str(each.id) for each in season]}, slug=slug)
    links = browser.get("initiatives.initiative", slug=slug).select("main a[href^='/events/']")
    assert [link.text for link in links] == [f"Week {week}" for week in shown]
