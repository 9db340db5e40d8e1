"""Staff do not read that somebody is told whose letters are known to come back."""

import pytest
from sqlalchemy import select

from portal.models import Exclusion, TierRequest, TierRequestTakes
from tests.factories.base import days


@pytest.fixture
def anna(make, bounce):
    person = make.Person(name="Anna Vik")
    bounce(person)
    return person


def test_delegates_who_hear_nothing_of_their_event_are_named(browser, make, anna):
    event = make.Event(
        starts_at=days(90), registration_opens_at=days(-9), registration_closes_at=days(-1)
    )
    ticket = make.ticket(event, 2)
    make.delegate(ticket)
    waits = make.delegate(ticket, "waitlisted", person=anna, name=anna.name, email=anna.email)
    browser.sign_in(make.staff("events"))
    browser.send("events.offer", id=waits.id)
    assert "Our letters to Anna Vik come back" in browser.get("site.desk").text
    browser.fill("events.cancel_event", {"reason": "Storm."}, slug=event.slug)
    assert "Our letters to Anna Vik come back" in browser.get("site.desk").text


@pytest.mark.parametrize(("deed", "state"), [("cancel", "confirmed"), ("reject", "requested")])
def test_a_reason_that_does_not_reach_a_delegate_is_not_called_sent(
    browser, make, anna, deed, state
):
    ticket = make.ticket(make.Event(), 2)
    delegate = make.delegate(ticket, state, person=anna, name=anna.name, email=anna.email)
    browser.sign_in(make.staff("events"))
    browser.fill(f"events.{deed}", {"reason": "For members only."}, id=delegate.id)
    text = browser.get("site.desk").text
    assert "the reason is sent" not in text
    assert "Our letters to Anna Vik come back" in text


def test_a_question_to_an_applicant_who_is_not_reached_is_not_called_sent(browser, make, anna):
    company = make.Affiliation(person=anna, role="administrator").organisation
    applied = make.MembershipApplication(
        organisation=company, applicant=anna, tier=make.MembershipTier(), sent=True
    )
    browser.sign_in(make.staff("membership"))
    browser.fill("members.ask_joining", {"question": "Who are you?"}, id=applied.id)
    assert "so tell it yourself" in browser.get("site.desk").text


def test_help_goes_to_the_office_where_the_only_lead_is_not_reached(browser, make, anna):
    lead = make.InitiativePerson(person=anna, role="lead")
    item = make.CatalogueItem(initiative=lead.initiative)
    asked = make.HelpRequest(item=item, due_on=days(3).date())
    browser.sign_in(make.staff("programmes"))
    assert asked.organisation.display_name in browser.get("site.desk").text


def test_who_excludes_alone_reads_that_the_member_is_not_reached(browser, make, bounce):
    make.MembershipTerms(two_exclude=False)
    member = make.voting_member()
    bounce(make.colleague(member))
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "Broke the statutes."}, slug=member.slug)
    assert "so tell it yourself" in browser.get("site.desk").text


def test_who_declines_a_request_reads_that_the_member_is_not_reached(browser, session, make, anna):
    period = make.MembershipPeriod()
    make.Affiliation(person=anna, organisation=period.membership.organisation, role="administrator")
    request = TierRequest(
        membership=period.membership,
        tier=period.tier,
        takes=TierRequestTakes.NEXT_PERIOD,
        asked_by_id=anna.id,
    )
    session.add(request)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.decline_tier_request", {"reason": "Unpaid fees."}, id=request.id)
    assert "so tell it yourself" in browser.get("site.desk").text


@pytest.mark.parametrize("is_reached", [True, False])
def test_an_exclusion_says_whether_the_member_hears_of_it(
    browser, session, make, bounce, is_reached
):
    member = make.voting_member()
    representative = make.colleague(member)
    if not is_reached:
        bounce(representative)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "Broke the statutes."}, slug=member.slug)
    browser.sign_in(make.staff("membership"))
    browser.send("members.decide_exclusion", id=session.scalar(select(Exclusion.id)))
    said = "its representatives get an e-mail" if is_reached else "so tell it yourself"
    assert said in browser.get("site.desk").text
