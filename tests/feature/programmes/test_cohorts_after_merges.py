"""A cohort in which two companies, or two applicants, have become one."""

import pytest

from portal.core.errors import Refused
from portal.models import PersonState
from tests.factories.base import days
from tests.feature.governance.merges import buyer_and_bought, merge_organisations
from tests.feature.programmes.records import adds_up

pytestmark = pytest.mark.both_databases
REASON = {"reason": "It was the other cohort."}


@pytest.fixture
def cohort(make, team):
    return make.Cohort(capacity=5, state="running", manager=team, starts_on=days(-30).date())


@pytest.fixture
def merge(app, session, make):
    def done(kept, lost):
        preview = merge_organisations(app, session, make, kept.organisation, lost.organisation)
        session.expire_all()
        return preview

    return done


def admitted(make, cohort, call=None):
    """Return the place of a new company, which came by an offer where there is a call."""
    cohort.held += 1
    place = make.Participation(cohort=cohort, state="active")
    if call:
        place.application = make.Application(
            call=call, organisation=place.organisation, sent=True, state="accepted"
        )
        signed = {"state": "accepted", "answered_at": days(-1), "accepted_name": "Ola Moe"}
        make.Offer(application=place.application, **signed)
    return place


def follow_links(browser, endpoint, **values):
    for link in browser.get(endpoint, **values).select("main a[href^='/']"):
        browser.open("GET", link["href"], follow_redirects=True)


def test_a_cohort_comes_back_without_the_company_that_went(
    browser, make, team, colleague, cohort, merge
):
    kept, lost, moved = (admitted(make, cohort) for _each in range(3))
    browser.sign_in(team)
    ending = {f"company_{each.id.hex}": "ends" for each in (kept, lost, moved)}
    browser.fill("programmes.end_cohort", REASON | ending, id=cohort.id, move="cancel")
    merge(kept, lost)
    merge(make.Participation(), moved)
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", REASON, id=cohort.id)
    assert (kept.state, lost.state, moved.state) == ("active", "terminated", "active")
    assert cohort.held == 2


@pytest.mark.parametrize("first_sent", [True, False])
def test_a_cohort_comes_back_with_one_application_of_the_two(
    browser, make, team, colleague, cohort, merge, first_sent
):
    call = make.Call(cohort=cohort)
    kept, lost = (make.Application(call=call, sent=sent) for sent in (first_sent, True))
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", REASON, id=cohort.id, move="cancel")
    merge(kept, lost)
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", REASON, id=cohort.id)
    expected = ("submitted", "unsuccessful") if first_sent else ("lapsed", "submitted")
    assert (kept.state, lost.state) == expected


@pytest.mark.parametrize("kept_waits", [True, False])
def test_who_has_a_place_after_a_merge_waits_for_none(browser, make, cohort, merge, kept_waits):
    place = admitted(make, cohort)
    waits = {"sent": True, "state": "waitlisted", "waiting_rank": 1}
    waiting = make.Application(call=make.Call(cohort=cohort), **waits)
    elsewhere = make.Application(organisation=waiting.organisation, **waits)
    preview = merge(*((waiting, place) if kept_waits else (place, waiting)))
    assert preview == {"waits_end": 1}
    assert (waiting.state, elsewhere.state) == ("placed_otherwise", "waitlisted")
    assert adds_up(browser)


def test_a_place_that_moved_does_not_link_to_the_application_that_stayed(
    browser, make, cohort, merge
):
    call = make.Call(cohort=cohort)
    place, kept = admitted(make, cohort, call), make.Application(call=call, reviewed=True)
    founder = make.colleague(kept.organisation, "administrator")
    merge(kept, place)
    browser.sign_in(founder)
    follow_links(browser, "programmes.participation", id=place.id)


def test_an_application_that_moved_does_not_link_to_the_place_that_stayed(
    browser, make, cohort, merge
):
    kept, lost = admitted(make, cohort), admitted(make, cohort, make.Call(cohort=cohort))
    founder = make.colleague(kept.organisation, "administrator")
    merge(kept, lost)
    browser.sign_in(founder)
    follow_links(browser, "programmes.application", id=lost.application_id)


def test_staff_can_follow_every_link_of_what_stayed(browser, make, team, cohort, merge):
    call = make.Call(cohort=cohort)
    kept, lost = admitted(make, cohort), admitted(make, cohort, call)
    make.Milestone(participation=lost)
    make.Mentoring(participation=lost)
    make.FigureRequest(participation=lost)
    make.AidEntry(organisation=lost.organisation, about_type="participation", about_id=lost.id)
    merge(kept, lost)
    browser.sign_in(team)
    follow_links(browser, "programmes.cohort", id=cohort.id)
    follow_links(browser, "programmes.participation", id=lost.id)
    follow_links(browser, "programmes.assess", id=lost.application_id)


@pytest.mark.parametrize("kept_has_offer", [True, False])
@pytest.mark.parametrize("other_has", ["a place", "an offer"])
def test_a_merge_waits_for_an_offer_that_nobody_could_accept(
    make, cohort, merge, kept_has_offer, other_has
):
    agreement = make.Agreement(cohort_id=cohort.id)

    def offered():
        call = make.Call(cohort=cohort)
        return make.Offer(application__call=call, agreement=agreement).application

    one, other = offered(), admitted(make, cohort) if other_has == "a place" else offered()
    with pytest.raises(Refused, match="offer"):
        merge(*((one, other) if kept_has_offer else (other, one)))
    merge(one, make.Participation())


def test_the_agreement_is_read_at_the_place_where_the_application_stayed(
    browser, make, cohort, merge
):
    call = make.Call(cohort=cohort)
    place, kept = admitted(make, cohort, call), make.Application(call=call, reviewed=True)
    founder = make.colleague(kept.organisation, "administrator")
    merge(kept, place)
    browser.sign_in(founder)
    assert "Signed on" in browser.get("programmes.participation", id=place.id).text
    assert "Ola Moe signed it" in browser.get("programmes.sign_agreement", id=place.id).text


def test_nobody_is_sent_to_the_address_of_a_manager_whose_account_is_gone(
    browser, make, session, cohort, team
):
    place = admitted(make, cohort)
    browser.sign_in(make.colleague(place.organisation))
    pages = {"programmes.cohort": cohort.id, "programmes.participation": place.id}
    for state, is_shown in ((PersonState.ACTIVE, True), (PersonState.CLOSED, False)):
        team.state = state
        session.commit()
        for page, id in pages.items():
            facts = browser.get(page, id=id).main.text
            assert (team.email in facts, "Write to us" in facts) == (is_shown, not is_shown)


@pytest.mark.parametrize("is_ended", [True, False])
@pytest.mark.parametrize("kept_began", [True, False])
def test_a_merge_warns_of_keeping_the_place_that_never_began(
    browser, make, team, cohort, merge, kept_began, is_ended
):
    began, other = admitted(make, cohort), admitted(make, cohort)
    other.state = "onboarding"
    if is_ended:
        browser.sign_in(team)
        browser.fill("programmes.end_participation", REASON, id=other.id)
    preview = merge(*((began, other) if kept_began else (other, began)))
    assert preview.get("kept_not_begun") == (None if kept_began else 1)


def test_the_application_of_a_company_that_was_taken_over_stays_ended(
    app, session, browser, make, team, colleague, cohort
):
    buyer, bought = buyer_and_bought(make)
    application = make.Application(call=make.Call(cohort=cohort), organisation=bought, sent=True)
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", REASON, id=cohort.id, move="cancel")
    merge_organisations(app, session, make, buyer, bought)
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", REASON, id=cohort.id)
    page = browser.send("programmes.assess_again", REASON, id=application.id, expect=409)
    assert "has become a part of another" in page.main.text
    assert application.state == "unsuccessful"
