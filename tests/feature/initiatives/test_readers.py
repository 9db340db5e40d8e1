"""Working in an initiative opens that one alone, and only while it lasts."""

import pytest

from portal.models import InitiativeRole, InitiativeState
from tests.factories.base import days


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
