"""Every other open offer counts against a company's ceiling, and none that has ended."""

import pytest
from sqlalchemy import delete, select

from portal.core import clock
from portal.models import AidEntry, ExchangeRate, Offer, OfferState, Reminder
from portal.programmes import jobs
from portal.programmes.rules.applications import GRACE_PERIOD
from tests.factories import days
from tests.feature.programmes.records import mails

SIGNED = {"name": "Kari Nes", "agrees": "y", "declares": "y"}
#: EUR 150,000 and 50,000: a company has room for one such place, and not for two.
PACKAGE = [
    {"kind": "voucher", "quantity": 1, "worth": 1_500_000_00, "price": 0, "scheme": "small"},
    {"kind": "event", "quantity": 2, "worth": 300_000_00, "price": 50_000_00, "scheme": "small"},
]


@pytest.fixture
def applications(browser, session, make, team, company, founder):
    """A company waits for a place in two programmes; the first has offered it one."""
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": clock.now()}
    session.add(ExchangeRate(quoted_on=days(-1).date(), **rate))
    make.AidScheme(key="small")
    make.AidHistory(organisation_id=company.id)
    waiting = {"organisation": company, "sent": True, "state": "waitlisted", "waiting_rank": 1}
    both = [
        make.Application(call=make.Call(closed=True, cohort=make.Cohort(manager=team)), **waiting)
        for _each in range(2)
    ]
    for each in both:
        make.Agreement(cohort_id=each.call.cohort.id, support=PACKAGE)
    browser.sign_in(team)
    browser.send("programmes.promote", id=both[0].id)
    return both


@pytest.mark.parametrize("end", ["lapsed", "taken back", "withdrawn"])
def test_an_offer_of_another_programme_counts_until_it_ends(
    app, browser, session, team, founder, applications, end
):
    first, second = applications
    page = browser.send("programmes.promote", id=second.id, expect=409)
    assert "Other offers hold another EUR 200,000" in " ".join(page.text.split())
    if end == "lapsed":
        session.scalars(select(Offer)).one().expires_at = clock.now() - GRACE_PERIOD
        session.commit()
        with app.app_context():
            jobs.lapse_offers()
    elif end == "taken back":
        browser.fill("programmes.take_back_offer", {"reason": "Another was meant."}, id=first.id)
    else:
        browser.sign_in(founder)
        browser.fill("programmes.withdraw", id=first.id)
    browser.sign_in(team)
    browser.send("programmes.promote", id=second.id)


def test_vouchers_and_cheaper_places_are_granted_with_the_rate_of_their_day(
    browser, session, founder, applications
):
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    entry = session.scalars(select(AidEntry)).one()
    assert (entry.amount, entry.cents) == (2_000_000_00, 200_000_00)
    assert (entry.rate_on, entry.rate_source) == (days(-1).date(), "Norges Bank")


def test_without_a_rate_of_the_week_the_offer_stays_open_and_goes_to_staff(
    browser, session, team, founder, applications
):
    session.execute(delete(ExchangeRate))
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    assert session.scalars(select(Offer.state)).one() is OfferState.OPEN
    assert session.scalars(select(AidEntry)).all() == []
    assert (team.email, "Nordlys Graphics cannot sign yet") in mails(session)


def test_a_signature_that_has_to_wait_shortens_no_offer(browser, session, founder, applications):
    session.execute(delete(ExchangeRate))
    offer = session.scalars(select(Offer)).one()
    offer.expires_at = ends = days(applications[0].call.offer_days + 10)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    assert (offer.state, offer.expires_at) == (OfferState.OPEN, ends)


def test_only_the_offer_that_has_to_wait_is_reminded_of_anew(
    browser, session, make, founder, applications
):
    session.execute(delete(ExchangeRate))
    own, other = session.scalars(select(Offer)).one(), make.Offer()
    for each in (own, other):
        session.add(Reminder(subject_id=each.id, rule="offer-days", sent_at=days(0)))
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    reminded = select(Reminder.subject_id).filter_by(rule="offer-days")
    assert session.scalars(reminded).all() == [other.id]


def test_a_grant_is_made_at_the_rate_that_staff_enter_where_the_last_is_too_old(
    browser, session, team, founder, applications
):
    session.scalars(select(ExchangeRate)).one().quoted_on = days(-8).date()
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    assert session.scalars(select(AidEntry)).all() == []
    browser.sign_in(team)
    browser.fill("aid.enter_rate", {"rate": "12,5", "source": "ECB"})
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    entry = session.scalars(select(AidEntry)).one()
    assert (entry.cents, entry.rate_on, entry.rate_source) == (160_000_00, days(0).date(), "ECB")


def test_a_grant_keeps_its_worth_when_the_rate_of_its_day_is_corrected(
    browser, session, team, company, founder, applications
):
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    browser.sign_in(team)
    right = {"rate": "12,5", "source": "ECB", "quoted_on": str(days(-1).date())}
    browser.fill("aid.enter_rate", right)
    assert session.scalars(select(ExchangeRate.millionths)).all() == [12_500_000]
    account = " ".join(browser.get("aid.account", slug=company.slug).text.split())
    assert "EUR 100,000 can be given today" in account
    assert "What one euro cost: NOK 10.0000, Norges Bank" in account


def test_the_agreement_is_signed_and_read_with_the_worth_that_was_offered(
    browser, session, make, founder, applications
):
    first = applications[0]
    make.Agreement(cohort_id=first.call.cohort.id, number=9, support=PACKAGE[1:])
    browser.sign_in(founder)
    assert "NOK 2,000,000" in browser.get("programmes.accept_offer", id=first.id).text
    browser.fill("programmes.accept_offer", SIGNED, id=first.id)
    entry = session.scalars(select(AidEntry)).one()
    assert entry.amount == 2_000_000_00
    place = browser.get("programmes.participation", id=entry.about_id)
    signed = browser.open("GET", place.find("a", string="the signed agreement")["href"])
    assert "NOK 2,000,000" in signed.text


def test_what_is_declared_with_an_offer_stands_on_the_account(
    browser, company, founder, applications
):
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=applications[0].id)
    assert f"{founder.name} declared on" in browser.get("aid.account", slug=company.slug).text
