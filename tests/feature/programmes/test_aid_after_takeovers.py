"""Aid for an ended place of a company that was taken over since."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.models import ExchangeRate, OutgoingMail
from tests.feature.governance.merges import BOUGHT, buyer_and_bought, merge_organisations
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_aid_of_returns import enter

pytestmark = pytest.mark.both_databases


@pytest.fixture
def ended(make, session, at):
    """Return a buyer, and an ended place that brought hours to a company it is going to buy."""
    at(datetime(2025, 11, 3, 9, tzinfo=UTC))
    rate = {"currency": "EUR", "quoted_on": date(2025, 11, 3), "millionths": 11_500_000}
    session.add(ExchangeRate(**rate, asked_at=make.days(0)))
    buyer, bought = buyer_and_bought(make)
    for each in (buyer, bought):
        make.AidHistory(organisation_id=each.id)
    first, last = date(2025, 2, 1), date(2025, 8, 31)
    cohort = make.Cohort(state="completed", starts_on=first, ends_on=last)
    days = {"joined_on": first, "left_on": last}
    return buyer, make.Participation(cohort=cohort, organisation=bought, state="graduated", **days)


def test_the_worth_of_an_ended_place_is_reported_under_who_had_it(
    app, browser, session, make, ended
):
    buyer, place = ended
    make.AidScheme(key="small")
    merge_organisations(app, session, make, buyer, place.organisation)
    browser.sign_in(make.staff("programmes"))
    enter(browser, place, "3000")
    report = made(app, browser, session, place.cohort.programme, to_on="2025-10-31")
    [aid] = [each for each in report.content["sections"] if each["key"] == "aid"]
    assert [row[1] for row in aid["rows"]] == [BOUGHT["number"]]


def test_more_hours_on_an_ended_place_go_by_the_company_that_is_told(
    app, browser, session, make, ended
):
    buyer, place = ended
    head = make.colleague(buyer, "administrator")
    make.AidScheme(key="small")
    line = {"kind": "hours", "quantity": 2, "worth": 2_300_00, "price": 0, "scheme": "small"}
    place.agreement = make.Agreement(cohort_id=place.cohort_id, support=[line])
    place.signed_at, place.signed_name, place.signed_by_id = (
        make.days(-200),
        "Ola",
        make.Person().id,
    )
    merge_organisations(app, session, make, buyer, place.organisation)
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.grant_hours", {"number": "1", "declared": "y"}, id=place.id)
    assert session.scalars(select(OutgoingMail).filter_by(recipient=head.email)).one()
    assert "reach nobody" not in browser.open("GET", browser.response.location).text
