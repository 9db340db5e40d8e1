"""Other terms of an offer change nothing of what companies got."""

import pytest

from portal.models import HelpState, HelpUnit


@pytest.mark.parametrize("state", [HelpState.ASKED, HelpState.DELIVERED])
def test_hours_that_were_asked_for_do_not_become_places(browser, make, item, expert, state):
    make.HelpRequest(item=item, state=state)
    browser.sign_in(expert.person)
    page = browser.fill("initiatives.edit_item", {"unit": "places"}, id=item.id, expect=422)
    assert "counted in the old unit" in page.select_one("#unit-error").text
    browser.fill("initiatives.edit_item", {"yearly": "30"}, id=item.id)
    assert (item.unit, item.yearly) == (HelpUnit.HOURS, 30)


def test_the_unit_is_corrected_while_nobody_waits_for_it(browser, make, item, expert):
    make.HelpRequest(item=item, state=HelpState.WITHDRAWN)
    browser.sign_in(expert.person)
    browser.fill("initiatives.edit_item", {"unit": "places"}, id=item.id)
    assert item.unit is HelpUnit.PLACES
