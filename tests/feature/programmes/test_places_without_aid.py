"""A place for which a company pays what it is worth is no aid, and nobody has to say so."""

import pytest
from sqlalchemy import select

from portal.aid.queries.accounts import has_no_aid
from portal.extensions import db
from portal.models import AidEntry, CohortState, OfferState, Participation
from tests.factories.base import days

DESK = {"kind": "desk", "quantity": 6, "worth": 2300_00, "price": 2300_00, "scheme": "small"}


@pytest.fixture
def cohort(make, team):
    make.AidScheme(key="small")
    days_of = {"starts_on": days(-5).date(), "ends_on": days(100).date()}
    return make.Cohort(manager=team, state=CohortState.RUNNING, **days_of)


def places_to_value(browser, team):
    browser.sign_in(team)
    return browser.get("aid.index").select("[aria-labelledby=worth] li a")


@pytest.mark.both_databases
def test_it_is_signed_without_a_word_of_other_aid(
    browser, session, make, team, cohort, company, founder
):
    agreement = make.Agreement(cohort_id=cohort.id, support=[DESK])
    place = make.Participation(cohort=cohort, organisation=company, agreement=agreement)
    browser.sign_in(team)
    assert "was given before" not in browser.get("programmes.participation", id=place.id).text
    browser.sign_in(founder)
    browser.fill("programmes.sign_agreement", {"agrees": "y"}, id=place.id)
    assert session.scalar(select(Participation.signed_at))
    assert not places_to_value(browser, team)


@pytest.mark.both_databases
@pytest.mark.parametrize(("support", "asked"), [([DESK], False), ([], True)])
def test_the_worth_of_an_accepted_offer_is_asked_for_only_if_it_listed_nothing(
    browser, make, team, cohort, support, asked
):
    offer = make.Offer(
        agreement=make.Agreement(cohort_id=cohort.id, support=support), state=OfferState.ACCEPTED,
        answered_at=days(-1), accepted_name="Kari Nes",
    )  # fmt: skip
    make.Agreement(support=[DESK])
    make.Participation(cohort=cohort, application=offer.application)
    assert bool(places_to_value(browser, team)) is asked


def test_a_worth_of_no_kroner_needs_no_rate(browser, session, make, team, cohort, company):
    signed = {"agreement": make.Agreement(), "signed_at": days(-200)}
    place = make.Participation(organisation=company, joined_on=days(-200).date(), **signed)
    browser.sign_in(team)
    answers = {"purpose": "No aid", "currency": "NOK", "amount": "0"}
    browser.fill("aid.enter_earlier", answers, slug=company.slug, place=place.id)
    assert session.scalars(select(AidEntry.cents)).all() == [0]
    assert not places_to_value(browser, team)


def test_a_list_that_was_never_signed_says_nothing_of_a_place(app, session, make, cohort):
    agreement = make.Agreement(cohort_id=cohort.id, support=[DESK | {"price": 0}])
    make.Participation(agreement=agreement, state="graduated", left_on=days(0).date())
    session.commit()
    with app.app_context():
        assert db.session.scalar(select(Participation.id).where(has_no_aid()))


@pytest.mark.parametrize(("years", "ago", "asked"), [(5, 4, True), (5, 6, False), (1, 2, False)])
def test_a_worth_is_asked_for_as_long_as_aid_counts(browser, make, team, years, ago, asked):
    ends_on, began = days(-365 * ago).date(), days(-365 * ago - 90)
    cohort = make.Cohort(starts_on=began.date(), ends_on=ends_on, state=CohortState.COMPLETED)
    make.Participation(cohort=cohort, agreement=make.Agreement(), signed_at=began)
    browser.sign_in(team)
    browser.fill("aid.edit_scheme", {"years": str(years)}, id=make.AidScheme().id)
    assert bool(places_to_value(browser, team)) is asked


@pytest.mark.parametrize("case", ["unsigned", "signed", "no agreement", "never began"])
def test_staff_read_that_a_place_would_end_unsigned(browser, make, team, cohort, case):
    agreement = make.Agreement(cohort_id=cohort.id, support=[DESK | {"price": 0}])
    place = make.Participation(
        cohort=cohort,
        state="onboarding" if case == "never began" else "active",
        agreement=None if case == "no agreement" else agreement,
        signed_at=days(-1) if case == "signed" else None,
    )
    browser.sign_in(team)
    pages = [
        browser.get("programmes.end_cohort", id=cohort.id, move="complete"),
        browser.get("programmes.end_participation", id=place.id),
        browser.get("programmes.finish_participation", id=place.id),
        browser.get("programmes.participation", id=place.id).select("form[action$=graduate]"),
    ]
    for page in pages:
        assert ("It has not signed the agreement" in str(page)) is (case == "unsigned")


def test_the_end_of_a_cohort_names_who_has_not_signed(browser, make, team, cohort):
    agreement = make.Agreement(cohort_id=cohort.id)
    place = make.Participation(cohort=cohort, state="active", agreement=agreement)
    browser.sign_in(team)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert place.organisation.display_name in page.select_one("form .banner").text


@pytest.mark.parametrize("ending", ["graduates", "finishes"])
def test_the_worth_is_asked_of_a_place_kept_to_its_end_unsigned(
    browser, make, team, cohort, company, ending
):
    agreement = make.Agreement(cohort_id=cohort.id, support=[DESK | {"price": 0}])
    place = make.Participation(
        cohort=cohort, organisation=company, state="active", agreement=agreement
    )
    assert not places_to_value(browser, team)
    answers = {"reason": "It is over.", f"company_{place.id.hex}": ending}
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")
    assert places_to_value(browser, team)
    worth = {"purpose": "A desk", "currency": "EUR", "amount": "1200"}
    browser.fill("aid.enter_earlier", worth, slug=company.slug, place=place.id)
    assert not places_to_value(browser, team)


@pytest.mark.both_databases
@pytest.mark.parametrize("state", ["active", "paused", "onboarding"])
def test_the_worth_of_a_place_left_unsigned_is_asked_if_it_began(
    browser, make, team, cohort, company, state
):
    agreement = make.Agreement(cohort_id=cohort.id, support=[DESK | {"price": 0}])
    place = make.Participation(
        cohort=cohort, organisation=company, state=state, agreement=agreement
    )
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "Sold."}, id=place.id)
    assert bool(places_to_value(browser, team)) is (state != "onboarding")
    worth = {"purpose": "A desk", "currency": "EUR", "amount": "1200"}
    browser.fill("aid.enter_earlier", worth, slug=company.slug, place=place.id)
    assert not places_to_value(browser, team)
    browser.get("programmes.settle_aid", id=place.id)
    address = browser.address("programmes.settle_aid", id=place.id)
    assert browser.get("programmes.participation", id=place.id).select(f"a[href='{address}']")
