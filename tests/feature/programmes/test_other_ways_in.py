"""Applications, held room and the funder's report, when a place comes or goes by another way."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    AidHold,
    ApplicationState,
    ExchangeRate,
    Outcome,
    Participation,
)
from portal.programmes import jobs
from tests.factories import days
from tests.feature.programmes.records import approved, mails
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers

WHY = {"reason": "As we agreed."}
TAKEN_IN = WHY | {"organisation": "Fjordlyd"}
SIGNED = {"name": "Kari Nes", "agrees": "y"}
HOURS = {
    "lines-0-kind": "hours", "lines-0-quantity": "20", "lines-0-worth": "1000",
    "lines-0-price": "0", "lines-0-scheme": "small",
}  # fmt: skip

pytestmark = pytest.mark.both_databases


@pytest.fixture
def team(browser, make):
    person = make.staff("programmes")
    browser.sign_in(person)
    return person


@pytest.fixture
def company(make):
    company = make.Organisation(display_name="Fjordlyd", slug="fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return company


@pytest.fixture
def founder(make, company):
    return make.colleague(company, "administrator")


@pytest.fixture
def call(make, team):
    cohort = make.Cohort(manager=team, starts_on=days(-1).date(), ends_on=days(200).date())
    make.Agreement(cohort_id=cohort.id)
    return make.Call(closed=True, contact=team, cohort=cohort)


@pytest.fixture
def application(make, call, company, founder):
    form = make.questions(call, "short")
    row = make.Application(
        call=call, organisation=company, sent=True, state=ApplicationState.IN_REVIEW
    )
    make.ApplicationRevision(
        application_id=row.id, form_version_id=form.id, submitted_by_id=founder.id
    )
    return row


@pytest.fixture
def publish(browser, make, application, team):
    def decide(outcome, **more):
        colleague = make.staff("programmes")
        decision = approved(make, application, team, colleague, outcome=outcome, **more)
        browser.send("programmes.publish_decision", id=decision.id)

    return decide


@pytest.fixture
def counted(app, browser, session, call, team):
    def count(*keys):
        browser.sign_in(team)
        period = {"from_on": str(days(-200).date()), "to_on": str(days(0).date())}
        report = made(app, browser, session, call.programme, **period)
        return [numbers(report)[key] for key in keys]

    return count


def test_who_takes_in_a_company_that_is_being_assessed_is_told(browser, call, application):
    browser.fill("programmes.admit", TAKEN_IN, id=call.cohort_id)
    assert "is still being assessed" in browser.open("GET", browser.response.location).text


@pytest.mark.parametrize("way", ["leave_cohort", "withdraw"])
def test_who_took_part_and_left_has_accepted_a_place(
    browser, session, at, application, publish, counted, team, founder, way
):
    publish(Outcome.OFFER)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=application.id)
    place = session.scalars(select(Participation)).one()
    browser.sign_in(team)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    at(days(90))
    browser.sign_in(founder)
    browser.fill(f"programmes.{way}", WHY, id=application.id if way == "withdraw" else place.id)
    assert counted("companies.took_part", "companies.left_early") == [1, 1]
    assert counted("selection.accepted", "selection.withdrawn") == [1, 0]


def note_rate(session):
    now = clock.now()
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=10_000_000, asked_at=now)
    )


@pytest.mark.parametrize("mistyped", ["100", "100000"])
def test_held_room_follows_a_package_that_was_corrected_without_a_rate_of_the_week(
    browser, session, make, at, call, company, team, mistyped
):
    make.AidScheme(key="small")
    note_rate(session)
    browser.fill("programmes.write_package", HOURS | {"lines-0-worth": mistyped}, id=call.cohort_id)
    browser.fill("programmes.admit", TAKEN_IN, id=call.cohort_id)
    at(days(9))
    browser.sign_in(team)
    browser.fill("programmes.write_package", HOURS, id=call.cohort_id)
    browser.fill("aid.enter_rate", {"rate": "10", "source": "Norges Bank"})
    assert session.scalars(select(AidHold.cents)).all() == [2_000_00]


def test_who_is_off_the_waiting_list_does_not_read_that_it_is_next(
    browser, application, publish, founder
):
    publish(Outcome.WAITLIST, feedback="You are next in line, so keep the spring free.")
    browser.fill("programmes.release", {"message": "No place became free."}, id=application.id)
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=application.id)
    assert "Below is what we want to tell you." in page.text
    assert page.select_one("#feedback").text.startswith("What we wrote to you on")


def test_who_was_taken_in_withdraws_its_application_and_keeps_its_place(
    browser, session, call, application, founder, team
):
    browser.fill("programmes.admit", TAKEN_IN, id=call.cohort_id)
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", WHY, id=application.id)
    browser.sign_in(team)
    browser.send("programmes.decide_call", id=call.id)
    assert session.scalars(select(Participation)).one().is_present


def test_who_is_taken_in_after_its_offer_expired_has_accepted_a_place(
    app, browser, make, at, call, company, publish, counted, team
):
    make.Participation(organisation=company)  # in another cohort
    make.Participation(cohort=call.cohort)
    call.cohort.held = 1
    publish(Outcome.OFFER)
    at(days(call.offer_days + 2))
    with app.app_context():
        jobs.lapse_offers()
    assert counted("selection.accepted", "selection.withdrawn") == [0, 1]
    at(days(1))
    browser.sign_in(team)
    browser.fill("programmes.admit", TAKEN_IN, id=call.cohort_id)
    assert counted("selection.accepted", "selection.withdrawn") == [1, 0]
    make.Application(organisation=company, sent=True)  # for another cohort
    make.Application(call=make.Call(cohort=call.cohort), sent=True)
    assert counted("selection.accepted") == [1]


@pytest.mark.parametrize(("outcome", "accepted"), [(Outcome.OFFER, 1), (Outcome.WAITLIST, 0)])
def test_an_expired_offer_is_not_accepted_by_what_came_of_a_later_call(
    app, browser, session, make, at, call, company, publish, counted, team, outcome, accepted
):
    def wait():
        at(days(call.offer_days + 2))
        with app.app_context():
            jobs.lapse_offers()
        browser.sign_in(team)

    publish(Outcome.OFFER)
    wait()
    second = make.Call(closed=True, contact=team, cohort=call.cohort)
    again = make.Application(call=second, organisation=company, sent=True, state="in_review")
    decision = approved(make, again, team, make.staff("programmes"), outcome=outcome)
    browser.send("programmes.publish_decision", id=decision.id)
    wait()
    browser.fill("programmes.admit", TAKEN_IN, id=call.cohort_id)
    if outcome is Outcome.WAITLIST:
        id = session.scalar(select(Participation.id))
        browser.fill("programmes.end_participation", WHY | {"waits_again": "y"}, id=id)
    assert counted("selection.sent", "selection.accepted") == [2, accepted]


def test_an_expired_offer_is_not_accepted_by_a_place_from_an_earlier_call(
    make, call, company, counted
):
    sent = {"organisation": company, "sent": True}
    first = make.Application(call=call, state="accepted", submitted_at=days(-40), **sent)
    make.Application(call=make.Call(cohort=call.cohort), state="offer_lapsed", **sent)
    make.Participation(cohort=call.cohort, organisation=company, application=first)
    assert counted("selection.sent", "selection.accepted") == [2, 1]


def test_who_came_before_there_was_an_agreement_is_told_to_sign_it(
    browser, session, make, team, company, founder
):
    cohort = make.Cohort()
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "From the fair."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    for text in ("We help.", "We help you."):
        browser.fill("programmes.write_agreement", {"text_en": text}, id=cohort.id)
    subjects = [subject for to, subject in mails(session) if to == founder.email]
    assert subjects == ["Welcome to “Spring cohort”", "Sign the agreement for “Spring cohort”"]
