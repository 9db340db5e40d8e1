"""What is undone and done again comes to the same as doing it once."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import AidEntry, AidHold, CohortState, ExchangeRate, MilestoneState
from tests.factories import days
from tests.feature.programmes.report_data import at as in_2025, made

DESK = {"kind": "desk", "quantity": 10, "worth": 1_150_00, "price": 0, "scheme": "small"}


@pytest.fixture
def cohort(make, session, team):
    now = clock.now()
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_500_000, asked_at=now)
    )
    make.AidScheme(key="small")
    return make.Cohort(held=1, state=CohortState.RUNNING, manager=team)


@pytest.mark.both_databases
@pytest.mark.parametrize("had_text", [False, True])
def test_who_comes_back_signs_for_what_was_written_meanwhile(
    browser, session, make, at, team, cohort, company, had_text
):
    text = make.Agreement(cohort_id=cohort.id, at=days(-1)) if had_text else None
    place = make.Participation(cohort=cohort, organisation=company, agreement=text)
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "No answer."}, id=place.id)
    package = make.Agreement(cohort_id=cohort.id, number=2, support=[DESK], at=days(1))
    at(days(2))
    browser.sign_in(team)
    browser.fill("programmes.readmit", {"reason": "They answered."}, id=place.id)
    assert place.agreement is package
    assert session.scalars(select(AidHold.cents)).all() == [1_000_00]


@pytest.mark.both_databases
def test_the_worth_of_a_place_is_entered_anew_after_a_mistake(
    browser, session, make, team, cohort, company
):
    place = make.Participation(
        cohort=cohort, organisation=company, agreement=make.Agreement(), signed_at=clock.now()
    )
    worth = {"place": str(place.id), "scheme": "small", "purpose": "A desk", "currency": "EUR",
             "granted_on": place.joined_on.isoformat()}  # fmt: skip
    browser.sign_in(team)
    browser.send("aid.enter_earlier", worth | {"amount": "300"}, slug=company.slug)
    wrong = session.scalars(select(AidEntry.id)).one()
    browser.fill("aid.take_back", {"amount": "100", "reason": "A part"}, id=wrong)
    assert "Enter what places were worth" not in browser.get("site.desk").text
    browser.fill("aid.take_back", {"amount": "200", "reason": "A zero is missing"}, id=wrong)
    assert "Enter what places were worth: 1" in browser.get("site.desk").text
    browser.send("aid.enter_earlier", worth | {"amount": "3000"}, slug=company.slug)
    assert sum(session.scalars(select(AidEntry.cents).filter_by(about_id=place.id))) == 3_000_00
    assert "Enter what places were worth" not in browser.get("site.desk").text


@pytest.mark.both_databases
def test_a_milestone_that_was_dropped_and_given_again_is_reported_once(
    app, browser, session, make, team, cohort
):
    place = make.Participation(cohort=cohort, state="active")
    due = {"participation": place, "due_on": date(2025, 5, 1)}
    dropped = due | {"state": MilestoneState.DROPPED, "created_at": in_2025(2)}
    make.Milestone(title="Pitch", **dropped)
    make.Milestone(title="Patent", **dropped)
    make.Milestone(
        title="Pitch", state=MilestoneState.ACHIEVED, assessed_at=in_2025(5), evidence="Held.",
        created_at=in_2025(3), **due,
    )  # fmt: skip
    make.Milestone(title="Patent", created_at=in_2025(3))  # another company's
    browser.sign_in(team)
    report = made(app, browser, session, cohort.programme)
    [part] = [each for each in report.content["sections"] if each["key"] == "milestones"]
    assert [(row[1], row[3]) for row in part["rows"]] == [
        ("Patent", "dropped"), ("Pitch", "achieved"),
    ]  # fmt: skip


@pytest.mark.both_databases
def test_an_agreement_goes_only_to_who_is_in_its_cohort_and_has_signed_nothing(
    browser, make, team, cohort
):
    waiting, elsewhere = make.Participation(cohort=cohort), make.Participation()
    gone = make.Participation(cohort=cohort, state="terminated", left_on=days(-1).date())
    browser.sign_in(team)
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=cohort.id)
    first, waiting.signed_at = waiting.agreement, clock.now()
    assert (first.number, elsewhere.agreement, gone.agreement) == (1, None, None)
    browser.fill("programmes.write_agreement", {"text_en": "We help more."}, id=cohort.id)
    assert waiting.agreement is first


def test_the_agreement_of_another_cohort_is_none_to_sign(browser, make, team, cohort):
    signed = {"state": "accepted", "answered_at": days(0), "accepted_name": "Kari Nes"}
    make.Offer(application__state="accepted", answered_by_id=team.id, **signed)  # another cohort
    place = make.Participation(cohort=cohort)
    browser.sign_in(team)
    page = browser.get("programmes.participation", id=place.id)
    assert "There is no agreement to sign yet." in page.text


def test_who_signed_with_an_offer_signs_nothing_when_it_comes_back(
    browser, make, at, team, cohort, company
):
    application = make.Application(
        call__cohort=cohort, organisation=company, sent=True, state="accepted"
    )
    signed = {"answered_at": days(-1), "accepted_name": "Kari Nes", "answered_by_id": team.id}
    make.Offer(application=application, state="accepted", **signed)
    place = make.Participation(cohort=cohort, organisation=company, application=application)
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "No answer."}, id=place.id)
    make.Agreement(cohort_id=cohort.id, number=2, support=[DESK], at=days(1))
    at(days(2))
    browser.sign_in(team)
    browser.fill("programmes.readmit", {"reason": "They answered."}, id=place.id)
    assert place.agreement is None
