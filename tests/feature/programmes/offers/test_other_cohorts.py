"""A waiting list goes by its own cohort, whatever is offered or waited for in others."""

import pytest

from portal.models import ApplicationState, OfferState
from tests.factories import days
from tests.feature.programmes.records import approved

WAITS = {"sent": True, "state": ApplicationState.WAITLISTED}
IS_NEXT = "Nordlys Graphics is the next on the waiting list"


@pytest.fixture
def first(browser, make, call, agreement, company, team):
    """The first of two who wait; one before them has left the list."""
    make.Application(call=call, waiting_rank=3, **WAITS)
    browser.sign_in(team)
    return make.Application(call=call, organisation=company, waiting_rank=2, **WAITS)


def test_who_waits_for_another_cohort_is_not_the_next(browser, make, first):
    make.Application(waiting_rank=1, **WAITS)
    assert IS_NEXT in browser.get("programmes.promote", id=first.id).text


def test_a_place_on_the_list_counts_nobody_of_another_cohort(browser, make, first, founder):
    make.Application(waiting_rank=1, **WAITS)
    make.Application(call=first.call, sent=True, state=ApplicationState.ACCEPTED, waiting_rank=1)
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=first.id)
    assert page.find("dt", string="Place on the waiting list").find_next("dd").text == "1"


def test_an_offer_for_another_cohort_costs_nobody_their_turn(browser, make, first, company):
    make.Offer(application__organisation=company)
    assert IS_NEXT in browser.get("programmes.promote", id=first.id).text


def test_an_offer_that_was_taken_back_costs_nobody_their_turn(browser, make, agreement, first):
    make.Offer(
        application=first, agreement=agreement, state=OfferState.REVOKED, answered_at=days(0)
    )
    assert IS_NEXT in browser.get("programmes.promote", id=first.id).text


def test_an_approved_offer_for_another_cohort_needs_no_place_here(
    browser, make, call, first, team, colleague
):
    approved(make, make.Application(reviewed=True), team, colleague)
    call.cohort.held = 2
    assert "Places that are free: 1." in browser.get("site.desk").text
    assert "Approved offers" not in browser.get("programmes.promote", id=first.id).text
