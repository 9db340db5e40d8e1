"""Before decisions are published, staff read which offers have to wait for their aid."""

import pytest
from sqlalchemy import delete, select

from portal.core import clock
from portal.models import (
    AidHistory,
    AidScheme,
    ApplicationState,
    Cohort,
    DecisionState,
    ExchangeRate,
    Offer,
)
from tests.support.statements import recorded_statements

BASES = ("small", "advice", "training")


@pytest.fixture
def agreement(make, session):
    """An agreement whose place brings EUR 100 on each of three legal bases."""
    now = clock.now()
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_500_000, asked_at=now)
    )
    for key in BASES:
        make.AidScheme(key=key, name_en=key.title())
    line = {"kind": "hours", "quantity": 1, "worth": 1_150_00, "price": 0}
    lines = [line | {"scheme": key} for key in BASES]
    return make.Agreement(cohort_id=make.Cohort().id, support=lines)


@pytest.fixture
def approved(browser, make, session, agreement):
    """Two applications for which an offer is approved; staff are signed in."""
    call = make.Call(closed=True, cohort=session.get(Cohort, agreement.cohort_id))
    applications = [
        make.Application(call=call, sent=True, state=ApplicationState.IN_REVIEW) for _ in range(2)
    ]
    for application in applications:
        make.AidHistory(organisation_id=application.organisation_id)
        make.ApplicationDecision(
            application=application, state=DecisionState.APPROVED, approved_by=make.Person(),
            approved_at=clock.now(),
        )  # fmt: skip
    browser.sign_in(make.staff("programmes"))
    return applications


def test_without_a_rate_no_offer_is_said_to_be_ready(browser, session, approved):
    session.execute(delete(ExchangeRate))
    page = browser.get("programmes.publish_decisions", id=approved[0].call_id)
    [banner] = page.select("main .banner")
    assert "no exchange rate for the euro" in banner.text
    assert "Nothing can be published today." in page.text
    assert not page.select("main form")


def test_an_offer_waits_when_its_last_legal_basis_has_no_room(browser, session, make, approved):
    full, other = approved
    scheme = session.scalars(select(AidScheme).where(AidScheme.key == BASES[-1])).one()
    make.AidEntry(organisation=full.organisation, scheme=scheme, cents=scheme.ceiling)
    browser.get("programmes.publish_decisions", id=full.call_id)
    with recorded_statements() as statements:
        page = browser.get("programmes.publish_decisions", id=full.call_id)
    assert len(statements) <= 12
    assert "under “Training”" in page.select_one("main .banner").text
    assert "Publish 1 decision" in page.text
    browser.fill("programmes.publish_decisions", id=full.call_id)
    assert session.scalars(select(Offer.application_id)).all() == [other.id]


def test_staff_read_which_of_two_linked_companies_waits_when_only_one_fits(
    browser, session, make, approved
):
    one, other = (each.organisation for each in approved)
    make.ControlLink(parent=one, child=other, state="confirmed", judged_at=clock.now())
    scheme = session.scalars(select(AidScheme).filter_by(key="small")).one()
    make.AidEntry(organisation=one, scheme=scheme, cents=scheme.ceiling - 150_00)
    page = browser.get("programmes.publish_decisions", id=approved[0].call_id)
    assert "Publish 1 decision" in page.text
    browser.fill("programmes.publish_decisions", id=approved[0].call_id)
    waits = next(each.organisation for each in approved if not each.open_offer)
    assert f"{waits.display_name} has room for" in page.select_one("main .banner").text
    assert len(session.scalars(select(Offer)).all()) == 1


def test_an_agreement_is_read_with_few_statements_on_any_number_of_legal_bases(
    browser, make, agreement
):
    place = make.Participation(agreement=agreement)
    make.AidHistory(organisation_id=place.organisation_id)
    browser.sign_in(make.colleague(place.organisation, "administrator"))
    browser.get("programmes.sign_agreement", id=place.id)
    with recorded_statements() as statements:
        page = browser.get("programmes.sign_agreement", id=place.id)
    assert not page.select("main .banner")
    assert len(statements) <= 12


def test_the_page_of_aid_tells_nobody_of_an_offer_prepared_for_their_own_company(
    browser, session, make, approved
):
    session.execute(delete(AidHistory))
    own, other = (each.organisation for each in approved)
    browser.sign_in(make.Affiliation(person=make.staff("programmes"), organisation=own).person)
    page = browser.get("aid.index").main.text
    assert (own.display_name in page, other.display_name in page) == (False, True)
