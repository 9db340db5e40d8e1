"""What people read when an initiative or a delivery cannot be changed as they asked."""

import pytest

from portal.models import HelpState, InitiativeContract, InitiativePerson, InitiativeState
from tests.feature.initiatives.request_steps import NOW, answer, ask, only
from tests.support.refusals import count, error_at, typed_in

pytestmark = pytest.mark.usefixtures("that_day")


@pytest.fixture
def agreed(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    return only(session)


def test_an_initiative_that_was_asked_for_help_is_no_draft_again(browser, make, expert, agreed):
    browser.sign_in(make.staff("programmes"), now=NOW)
    page = browser.send("initiatives.move", slug=expert.initiative.slug, move="revise", expect=409)
    assert "Companies have asked it for something. End the initiative instead." in page.main.text
    assert expert.initiative.state is InitiativeState.RUNNING


def test_a_contract_ends_on_its_first_day_or_later(browser, session, make, expert):
    partner = make.InitiativePartner(initiative=expert.initiative)
    browser.sign_in(expert.person, now=NOW)
    answers = {"title": "Licences", "starts_on": "2026-06-01", "ends_on": "2026-05-31"}
    page = browser.fill("initiatives.add_contract", answers, id=partner.id, expect=422)
    assert "The last day must not come before the first." in error_at(page, "ends_on")
    assert typed_in(page).items() >= answers.items()
    assert count(session, InitiativeContract) == 0
    browser.fill("initiatives.add_contract", answers | {"ends_on": "2026-06-01"}, id=partner.id)
    assert count(session, InitiativeContract) == 1


def test_who_is_to_work_in_an_initiative_needs_an_account(browser, session, expert):
    browser.sign_in(expert.person, now=NOW)
    answers = {"email": "nobody@film.example", "title": "Adviser"}
    page = browser.fill("initiatives.add_person", answers, slug=expert.initiative.slug, expect=422)
    assert "Nobody has an account with this address." in error_at(page, "email")
    assert typed_in(page).items() >= answers.items()
    assert count(session, InitiativePerson) == 1


def test_no_delivery_is_noted_for_a_day_to_come(browser, agreed):
    answers = {"delivered_on": "2026-05-01"}
    page = browser.fill("initiatives.deliver", answers, id=agreed.id, expect=422)
    assert "Note it when it was delivered." in error_at(page, "delivered_on")
    assert typed_in(page).items() >= answers.items()
    assert (agreed.state, agreed.delivered) == (HelpState.AGREED, None)


def test_a_delivery_that_was_noted_by_mistake_gets_no_rating(browser, another_browser, agreed):
    browser.fill("initiatives.deliver", id=agreed.id)
    another_browser.sign_in(agreed.asked_by, now=NOW)
    seen = typed_in(another_browser.get("initiatives.help_request", id=agreed.id))
    browser.fill("initiatives.correct", {"quantity": "0"}, id=agreed.id)
    page = another_browser.send("initiatives.rate", seen | {"rating": 4}, id=agreed.id, expect=409)
    assert "You can say how it was once you have it." in page.main.text
    assert agreed.rating is None
