"""Working in an initiative opens that one alone, and only while it lasts."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, InitiativeRole, InitiativeState, PersonState
from tests.factories.base import days
from tests.support.own_data import in_copy


def test_who_left_an_initiative_reads_its_requests_no_more(browser, make, item, expert):
    asked = make.HelpRequest(item=item)
    browser.sign_in(expert.person)
    browser.get("initiatives.help_request", id=asked.id)
    expert.ended_at = days(-1)
    browser.get("initiatives.help_request", id=asked.id, expect=404)


def test_an_expert_reads_no_request_to_another_initiative(browser, make, item, expert):
    own, other = make.HelpRequest(item=item), make.HelpRequest()
    browser.sign_in(expert.person)
    browser.get("initiatives.help_request", id=own.id)
    browser.get("initiatives.help_request", id=other.id, expect=404)


def test_an_expert_finds_no_closed_offer_of_another_initiative(browser, make, item, expert):
    item.is_open, other = False, make.CatalogueItem(is_open=False)
    browser.sign_in(expert.person)
    browser.get("initiatives.item", id=item.id)
    browser.get("initiatives.item", id=other.id, expect=404)


def test_who_leads_one_initiative_finds_no_contract_of_another(browser, make, expert):
    own = make.InitiativeContract(partner__initiative=expert.initiative)
    other = make.InitiativeContract()
    make.InitiativePerson(
        initiative=other.partner.initiative, person=expert.person, role=InitiativeRole.EXPERT
    )
    browser.sign_in(expert.person)
    browser.get("initiatives.edit_contract", id=own.id)
    browser.get("initiatives.edit_contract", id=other.id, expect=404)


@pytest.mark.parametrize("state", [InitiativeState.DRAFT, InitiativeState.ENDED])
def test_the_public_finds_an_offer_only_while_its_initiative_runs(browser, item, state):
    browser.get("initiatives.item", id=item.id)
    item.initiative.state = state
    browser.get("initiatives.item", id=item.id, expect=404)


@pytest.mark.both_databases
def test_a_copy_does_not_tell_who_left_what_became_of_a_request(app, browser, session, make):
    firm, expert = make.Organisation(), make.InitiativePerson()
    anna = make.colleague(firm, "member")
    asked = make.HelpRequest(item__initiative=expert.initiative, organisation=firm, asked_by=anna)
    role = session.scalar(select(Affiliation).filter_by(person_id=anna.id))
    session.commit()
    assert in_copy(app, anna, "help_requests")[0]["state"] == asked.state
    browser.sign_in(make.colleague(firm, "administrator"))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    browser.sign_in(expert.person)
    browser.fill("initiatives.answer", {"answer": "no", "text": "No time."}, id=asked.id)
    browser.sign_in(anna)
    browser.get("initiatives.help_request", id=asked.id, expect=404)
    [row] = in_copy(app, anna, "help_requests")
    assert (row["wish"], row["state"]) == (asked.wish, None)


@pytest.mark.both_databases
@pytest.mark.parametrize("firm", ["listed", "partner", "unlisted"])
def test_strangers_do_not_read_the_unlisted_employer_of_an_expert(browser, make, firm):
    employer = make.voting_member(
        display_name="Ravn", listed=firm == "listed", confirmed_at=days(-9)
    )
    expert = make.InitiativePerson(title="Expert", organisation=employer, listed=True)
    if firm == "partner":
        make.InitiativePartner(initiative=expert.initiative, organisation=employer)
    page = browser.get("initiatives.initiative", slug=expert.initiative.slug)
    assert ("Expert, Ravn" in page.text) is (firm != "unlisted")


def test_a_role_opens_nothing_before_the_address_is_proven(browser, make, item, expert):
    slug, asked = expert.initiative.slug, make.HelpRequest(item=item)
    expert.person.verified_at = None
    browser.sign_in(expert.person)
    browser.get("initiatives.edit", slug=slug, expect=403)
    browser.get("initiatives.add_person", slug=slug, expect=403)
    browser.get("initiatives.help_request", id=asked.id, expect=404)


def test_somebody_blocked_is_not_named_on_the_public_page(browser, make):
    expert = make.InitiativePerson(person__name="Yuki Tanaka", listed=True)
    slug = expert.initiative.slug
    assert "Yuki Tanaka" in browser.get("initiatives.initiative", slug=slug).text
    expert.person.state = PersonState.BLOCKED
    assert "Yuki Tanaka" not in browser.get("initiatives.initiative", slug=slug).text
