"""What the people of a company read on their desks of the help that it asked for."""

import pytest

from portal.models import HelpState
from tests.factories.base import days


@pytest.mark.both_databases
def test_an_offer_needs_only_those_who_may_take_it(browser, make):
    offered = make.HelpRequest(state=HelpState.OFFERED)
    make.InitiativeContract()
    for role, needed in (("representative", True), ("member", False)):
        browser.sign_in(make.colleague(offered.organisation, role))
        needs, comes = browser.get("site.desk").select("main section")[:2]
        assert ("You can have" in needs.text, "You can have" in comes.text) == (needed, not needed)


def test_no_answer_is_promised_by_a_day_that_has_passed(browser, make):
    asked = make.HelpRequest()
    browser.sign_in(make.colleague(asked.organisation, "member"))
    assert "There is an answer by" in browser.get("site.desk").text
    asked.due_on = days(-2).date()
    assert "An answer was promised by" in browser.get("site.desk").text


@pytest.mark.both_databases
def test_a_rating_is_asked_for_a_month_after_a_late_entry(browser, make, at):
    agreed = make.HelpRequest(state=HelpState.AGREED, agreed=1, agreed_on=days(-60).date())
    reader = make.colleague(agreed.organisation, "member")
    browser.sign_in(make.staff("programmes"))
    browser.fill("initiatives.deliver", {"delivered_on": str(days(-45).date())}, id=agreed.id)
    for moment, is_asked in ((days(29), True), (days(32), False)):
        at(moment)
        browser.sign_in(reader)
        assert ("How was" in browser.get("site.desk").text) is is_asked
