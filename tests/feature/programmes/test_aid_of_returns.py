"""A company is taken back in after the rate or the package has changed."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from portal.models import AidEntry, CohortState, ExchangeRate, OutgoingMail, Participation
from tests.feature.programmes.test_aid_of_places import PACKAGE, SIGNED

pytestmark = pytest.mark.both_databases

BEGINS, LEAVES, RETURNS = (datetime(2026, month, 1, 9, tzinfo=UTC) for month in (10, 11, 12))
WHY = {"reason": "They said so."}


@pytest.fixture
def on(browser, make, session, at):
    """Be the programme team on a day on which a euro costs so many kroner."""
    at(BEGINS)
    team = make.staff("programmes")

    def go(moment, rate):
        at(moment)
        quote = {"quoted_on": moment.date(), "millionths": int(rate * 1e6), "asked_at": moment}
        session.add(ExchangeRate(currency="EUR", **quote))
        browser.sign_in(team)

    return go


@pytest.fixture
def head(make):
    company = make.Organisation(display_name="Fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return make.colleague(company, "administrator")


@pytest.fixture
def place(browser, make, session, on, head):
    """A place with NOK 34,500 of aid, which is not signed for."""
    on(BEGINS, 11.5)
    make.AidScheme(key="small")
    days = {"starts_on": BEGINS.date(), "ends_on": BEGINS.date().replace(year=2027)}
    cohort = make.Cohort(state=CohortState.RUNNING, **days)
    make.Agreement(cohort_id=cohort.id)
    browser.fill("programmes.write_package", PACKAGE, id=cohort.id)
    browser.fill("programmes.admit", WHY | {"organisation": "Fjordlyd"}, id=cohort.id)
    return session.scalars(select(Participation)).one()


def sign(browser, head, place):
    browser.sign_in(head)
    browser.fill("programmes.sign_agreement", SIGNED, id=place.id)


@pytest.fixture
def left(browser, place, head, on):
    sign(browser, head, place)
    on(LEAVES, 11.5)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    return place


def ledger(session):
    lines = select(AidEntry.amount, AidEntry.cents).order_by(AidEntry.created_at)
    return [(ore // 100, cents // 100) for ore, cents in session.execute(lines)]


def test_the_same_kroner_are_granted_at_the_new_rate(browser, session, left, on):
    browser.fill("programmes.settle_aid", WHY | {"amount": "2000"}, id=left.id)
    on(RETURNS, 10)
    assert "if it fits" in browser.get("programmes.readmit", id=left.id).main.text
    assert browser.fill("programmes.readmit", WHY, id=left.id, expect=422).select("#declared-error")
    browser.fill("programmes.readmit", WHY | {"declared": "y"}, id=left.id)
    assert ledger(session) == [(34_500, 3_000), (-23_000, -2_000), (23_000, 2_300)]
    assert "granted again" in browser.get("programmes.participation", id=left.id).text


def test_what_was_taken_back_on_its_account_is_not_said_to_return(browser, session, left, on):
    grant = session.scalar(select(AidEntry.id))
    browser.fill("aid.take_back", WHY | {"amount": "23000"}, id=grant)
    on(RETURNS, 10)
    browser.fill("programmes.settle_aid", WHY | {"amount": "0"}, id=left.id)
    browser.fill("programmes.readmit", WHY, id=left.id)
    assert ledger(session) == [(34_500, 3_000), (-23_000, -2_000)]
    assert "granted again" not in browser.get("programmes.participation", id=left.id).text


def test_who_had_not_signed_is_asked_to_sign_the_new_package(browser, session, place, head, on):
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    on(RETURNS, 10)
    larger = PACKAGE | {"lines-0-quantity": "40", "lines-0-worth": "2000"}
    browser.fill("programmes.write_package", larger, id=place.cohort_id)
    browser.fill("programmes.readmit", WHY, id=place.id)
    letter = session.scalars(select(OutgoingMail).order_by(OutgoingMail.id)).all()[-1]
    assert "Sign the agreement" in letter.text
    sign(browser, head, place)
    assert ledger(session) == [(91_500, 9_150)]


def test_aid_that_returns_with_a_cohort_needs_the_declarations(browser, make, place, head, on):
    sign(browser, head, place)
    on(RETURNS, 10)
    ending = WHY | {f"company_{place.id.hex}": "ends"}
    browser.fill("programmes.end_cohort", ending, id=place.cohort_id, move="cancel")
    browser.fill("programmes.settle_aid", WHY | {"amount": "2000"}, id=place.id)
    browser.sign_in(make.staff("programmes"))
    page = browser.fill("programmes.reopen_cohort", WHY, id=place.cohort_id, expect=422)
    assert page.select("#declared-error")
