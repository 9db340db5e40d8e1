"""The aid of a place counts once and as it was used, whatever staff entered by hand."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    AidEntry,
    AidHold,
    BudgetLine,
    CohortState,
    Organisation,
    ParticipationState,
    SessionState,
)
from tests.feature.programmes import test_aid_of_returns as returns
from tests.feature.programmes.test_aid_of_places import PACKAGE
from tests.feature.programmes.test_aid_of_returns import BEGINS, LEAVES, RETURNS, WHY, enter, sign

pytestmark = pytest.mark.both_databases
head, on, place = returns.head, returns.on, returns.place

DECLARED = {"declared": "y"}


def kroner(session):
    return sum(session.scalars(select(AidEntry.amount))) // 100


@pytest.fixture
def early(make, session, on, head):
    """A company that began before the agreement of its cohort was written."""
    on(BEGINS, 11.5)
    make.AidScheme(key="small")
    days = {"starts_on": BEGINS.date(), "ends_on": date(2027, 10, 1)}
    cohort = make.Cohort(state=CohortState.RUNNING, held=1, **days)
    company = session.scalars(select(Organisation).filter_by(display_name="Fjordlyd")).one()
    facts = {"joined_on": BEGINS.date(), "state": ParticipationState.ACTIVE}
    return make.Participation(cohort=cohort, organisation=company, **facts)


def write_agreement(browser, place):
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=place.cohort_id)
    browser.fill("programmes.write_package", PACKAGE, id=place.cohort_id)


@pytest.mark.parametrize("way", ["readmit", "reopen"])
def test_a_worth_that_was_entered_is_not_granted_again_by_a_signature(
    browser, session, make, early, head, on, way
):
    write_agreement(browser, early)
    on(LEAVES, 11.5)
    if way == "readmit":
        browser.fill("programmes.end_participation", WHY, id=early.id)
    else:
        ending = WHY | {f"company_{early.id.hex}": "finishes"}
        browser.fill("programmes.end_cohort", ending, id=early.cohort_id, move="complete")
    assert browser.get("aid.index").select("[aria-labelledby=worth] li a")
    enter(browser, early, "34500", currency="NOK")
    if way == "readmit":
        browser.fill("programmes.settle_aid", WHY, id=early.id)
    on(RETURNS, 11.5)
    if way == "readmit":
        browser.fill("programmes.readmit", WHY | DECLARED, id=early.id)
    else:
        browser.sign_in(make.staff("programmes"))
        browser.fill("programmes.reopen_cohort", WHY | DECLARED, id=early.cohort_id)
    assert session.scalars(select(AidHold)).all() == []
    sign(browser, head, early)
    assert kroner(session) == 34_500


def leave_and_return(browser, early, on, amount):
    on(LEAVES, 11.5)
    browser.fill("programmes.end_participation", WHY, id=early.id)
    enter(browser, early, amount, currency="NOK")
    on(RETURNS, 11.5)
    browser.send("programmes.readmit", WHY | DECLARED, id=early.id)
    assert early.left_on is None


def test_a_second_leaving_is_settled_by_use(browser, make, early, on):
    write_agreement(browser, early)
    make.MentorSession(participation=early, state=SessionState.HELD, minutes=20 * 60)
    browser.fill("programmes.note_desk", {"months": "1"}, id=early.id)
    leave_and_return(browser, early, on, "34500")
    browser.fill("programmes.end_participation", WHY, id=early.id)
    assert browser.get("programmes.settle_aid", id=early.id).select_one("#amount")["value"] == "900"


def test_the_other_legal_basis_is_not_lost(browser, session, make, early, head, on):
    make.AidScheme(key="advice28")
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=early.cohort_id)
    package = PACKAGE | {"lines-0-scheme": "advice28"}
    browser.fill("programmes.write_package", package, id=early.cohort_id)
    leave_and_return(browser, early, on, "11500")  # the desk
    sign(browser, head, early)
    assert kroner(session) == 34_500


def test_a_slip_found_after_the_return_is_made_good_by_signing(browser, session, early, head, on):
    write_agreement(browser, early)
    leave_and_return(browser, early, on, "999")
    browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    sign(browser, head, early)
    assert kroner(session) == 34_500


@pytest.fixture
def used_place(browser, session, make, place, head, on, worth):
    """A place whose worth was entered anew, with all its hours and a month of its desk used."""
    sign(browser, head, place)
    on(LEAVES, 11.5)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    enter(browser, place, worth[0], currency=worth[1])
    make.MentorSession(participation=place, state=SessionState.HELD, minutes=20 * 60)
    browser.fill("programmes.note_desk", {"months": "1"}, id=place.id)
    return place


@pytest.mark.parametrize("worth", [("34500", "NOK", "10350"), ("3000", "EUR", "900")])
def test_what_was_taken_back_on_the_account_is_not_proposed_again(
    browser, session, used_place, worth
):
    entered = session.scalar(select(AidEntry.id).filter_by(kind="earlier"))
    browser.fill("aid.take_back", WHY | {"amount": worth[2]}, id=entered)  # it gave up the desk
    browser.fill("programmes.leave_cohort", WHY, id=used_place.id)
    page = browser.get("programmes.settle_aid", id=used_place.id)
    assert page.select_one("#amount")["value"] == "0"


def test_a_worth_that_was_a_mistake_leaves_the_agreement_to_be_signed(browser, session, early):
    enter(browser, early, "3000")
    browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    write_agreement(browser, early)
    assert early.agreement is not None


@pytest.mark.parametrize("worth", [("34500", "NOK"), ("3000", "EUR")])
def test_a_worth_entered_anew_is_settled_by_its_use(browser, used_place):
    browser.fill("programmes.leave_cohort", WHY, id=used_place.id)
    page = browser.get("programmes.settle_aid", id=used_place.id)
    assert page.select_one("#amount")["value"] == "900"  # nine months at a desk


def test_hours_that_were_granted_anew_do_not_return_once_more(
    browser, session, make, place, head, on
):
    sign(browser, head, place)
    on(BEGINS + timedelta(days=1), 11.5)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    browser.fill("programmes.grant_hours", DECLARED | {"number": "10"}, id=place.id)
    on(LEAVES, 11.5)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    browser.fill("programmes.settle_aid", WHY, id=place.id)
    on(LEAVES + timedelta(days=1), 11.5)
    for _ in range(2):
        make.MentorSession(participation=place, state=SessionState.HELD, minutes=15 * 60)
    browser.fill("programmes.grant_hours", DECLARED, id=place.id)  # the ten that are proposed
    on(RETURNS, 11.5)
    browser.fill("programmes.readmit", WHY | DECLARED, id=place.id)
    assert kroner(session) == 34_500 + 11_500


def test_an_unreported_hour_is_named_before_it_is_taken_back(browser, make, place, head, on):
    sign(browser, head, place)
    on(LEAVES, 11.5)
    yesterday = LEAVES - timedelta(days=1)
    hour = make.MentorSession(participation=place, state=SessionState.BOOKED, starts_at=yesterday)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    assert "is not reported yet" in browser.get("programmes.settle_aid", id=place.id).text
    hour.state = SessionState.HELD
    assert "is not reported yet" not in browser.get("programmes.settle_aid", id=place.id).text


def test_the_worth_of_a_place_is_not_of_a_year_long_before_it(browser, early):
    enter(browser, early, "3000", granted_on="2016-10-01", expect=422)
    assert "over a year before the cohort began" in browser.response.text
    enter(browser, early, "3000", granted_on="2026-03-01")


@pytest.mark.parametrize("state", ["proposed", "confirmed"])
def test_a_company_leaves_out_only_the_aid_of_linked_ones(browser, make, place, head, state):
    parent = make.Organisation(display_name="Mor")
    judged_at = BEGINS if state == "confirmed" else None
    make.ControlLink(child=place.organisation, parent=parent, state=state, judged_at=judged_at)
    browser.sign_in(head)
    page = browser.get("aid.declare", slug=place.organisation.slug)
    assert ("Leave out Mor: that aid belongs on their own" in page.text) is (state == "confirmed")


def test_a_payment_to_come_is_not_entered_as_spent(browser, session, make, on):
    on(BEGINS, 11.5)
    planned = {"title": "Rent", "year": "2026", "amount": "100000"}
    browser.fill("programmes.budget", planned, id=make.Programme().id)
    line = session.scalars(select(BudgetLine)).one()
    paid = {"text": "Rent", "spent_on": "2026-10-02", "amount": "40000"}
    page = browser.fill("programmes.expenses", paid, id=line.id, expect=422)
    assert "Choose a day that is not to come." in page.text
    browser.fill("programmes.expenses", paid | {"amount": "-40000"}, id=line.id)


def test_a_worth_taken_back_after_the_agreement_was_written_is_asked_for(browser, session, early):
    enter(browser, early, "3000")
    write_agreement(browser, early)
    assert not browser.get("aid.index").select("[aria-labelledby=worth] li a")
    browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    [listed] = browser.get("aid.index").select("[aria-labelledby=worth] li a")
    assert str(early.id) in listed["href"]
    enter(browser, early, "300")
    assert not browser.get("aid.index").select("[aria-labelledby=worth] li a")
