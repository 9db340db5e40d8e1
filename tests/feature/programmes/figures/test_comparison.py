"""Applicants who were turned down are asked for figures, to compare with those who took part."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    ApplicationState,
    FigureRequest,
    FigureRequestState,
    OutgoingMail,
    Participation,
)
from tests.factories.base import days
from tests.feature.programmes.records import mails


def turned_down_last_year(make, cohort, company, lead):
    return make.Application(
        call=make.Call(cohort=cohort, closed=True), organisation=company, sent=True,
        state=ApplicationState.UNSUCCESSFUL, lead_id=lead.id, figures_agreed_at=days(-400),
        ended_at=days(-370),
    )  # fmt: skip


@pytest.mark.parametrize("got_in", [True, False])
def test_an_applicant_who_has_taken_part_in_the_programme_since_is_no_comparison(
    session, make, run_jobs, cohort, company, founder, got_in
):
    application = turned_down_last_year(make, cohort, company, founder)
    programme = cohort.programme if got_in else make.Programme()
    make.Participation(cohort=make.Cohort(programme=programme), organisation=company)
    run_jobs()
    asked = session.scalars(select(FigureRequest).filter_by(application_id=application.id)).all()
    assert len(asked) == (0 if got_in else 1)


@pytest.mark.parametrize("state", ["onboarding", "active"])
def test_a_place_that_never_began_does_not_end_the_comparison(
    browser, session, make, run_jobs, cohort, company, founder, state
):
    application = turned_down_last_year(make, cohort, company, founder)
    following = make.Cohort(programme=cohort.programme)
    place = make.Participation(cohort=following, organisation=company, state=state)
    browser.sign_in(founder)
    browser.fill("programmes.leave_cohort", {"reason": "No time this year."}, id=place.id)
    run_jobs()
    asked = session.scalars(select(FigureRequest).filter_by(application_id=application.id)).all()
    assert len(asked) == (1 if state == "onboarding" else 0)


def test_a_later_application_that_is_withdrawn_does_not_end_the_comparison(
    browser, session, make, run_jobs, cohort, company, founder
):
    theirs = {"organisation": company, "sent": True, "lead_id": founder.id}
    first = make.Application(
        call=make.Call(cohort=cohort, closed=True), state=ApplicationState.UNSUCCESSFUL,
        figures_agreed_at=days(-400), ended_at=days(-370), **theirs,
    )  # fmt: skip
    call = make.Call(cohort=make.Cohort(programme=cohort.programme))
    second = make.Application(call=call, figures_agreed_at=days(-1), **theirs)
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", id=second.id)
    run_jobs()
    assert session.scalars(select(FigureRequest.application_id)).all() == [first.id]


def test_an_applicant_is_asked_in_each_of_five_years_and_then_no_more(
    session, make, later, run_jobs, cohort, company, founder
):
    make.Application(
        call=make.Call(cohort=cohort, closed=True), organisation=company, sent=True,
        state=ApplicationState.UNSUCCESSFUL, lead_id=founder.id, figures_agreed_at=days(-30),
        ended_at=days(0),
    )  # fmt: skip
    for year in range(2026, 2033):
        later(year, 3, 3)
        run_jobs()
    asked_about = session.scalars(select(FigureRequest.as_of).order_by("as_of")).all()
    assert asked_about == [date(year, 3, 2) for year in range(2027, 2032)]
    assert [to for to, _subject in mails(session)] == [founder.email] * 5


@pytest.mark.parametrize("second", ["agreed", "did not agree", "other programme", "other company"])
def test_of_two_applications_that_were_turned_down_the_later_one_is_asked_about(
    session, make, run_jobs, cohort, company, founder, second
):
    turned_down = {"sent": True, "state": ApplicationState.UNSUCCESSFUL}
    first = make.Application(
        call=make.Call(cohort=cohort, closed=True), organisation=company, lead_id=founder.id,
        figures_agreed_at=days(-400), ended_at=days(-370), **turned_down,
    )  # fmt: skip
    make.Application(
        call=make.Call() if second == "other programme" else make.Call(cohort=cohort),
        organisation=make.Organisation() if second == "other company" else company,
        figures_agreed_at=None if second == "did not agree" else days(-30),
        ended_at=days(-10), **turned_down,
    )  # fmt: skip
    make.Participation(cohort=cohort)
    run_jobs()
    asked = session.scalars(select(FigureRequest).filter_by(application_id=first.id)).all()
    assert len(asked) == (0 if second == "agreed" else 1)


def test_an_applicant_reads_of_no_last_time_and_who_can_take_the_consent_back(
    browser, session, make, run_jobs, cohort, company
):
    lead = make.colleague(company, "member")
    turned_down_last_year(make, cohort, company, lead)
    run_jobs()
    letter = " ".join(session.scalars(select(OutgoingMail.text)).one().split())
    assert "it takes two minutes" in letter
    assert "Whoever may sign for it can take that back" in letter
    browser.sign_in(lead)
    assert "It takes two minutes" in browser.get("site.desk").text


@pytest.fixture
def compared(session, make, run_jobs, cohort, company, founder):
    """What a company is asked a year after it was turned down."""
    turned_down_last_year(make, cohort, company, founder)
    run_jobs()
    return session.scalars(select(FigureRequest)).one()


def reminders(session):
    return [subject for _to, subject in mails(session) if "We still miss" in subject]


@pytest.mark.parametrize("way", ["offer", "taken in", "other programme"])
def test_an_applicant_who_gets_a_place_is_not_chased_for_the_comparison(
    browser, session, make, later, run_jobs, team, cohort, company, founder, compared, way
):
    following = make.Cohort(
        programme=make.Programme() if way == "other programme" else cohort.programme,
        starts_on=date(2026, 9, 1), ends_on=date(2027, 2, 1),
    )  # fmt: skip
    if way == "offer":
        again = make.Application(
            call=make.Call(cohort=following), organisation=company, sent=True, state="offered"
        )
        make.Offer(application=again, expires_at=days(10))
        browser.sign_in(founder)
        browser.fill("programmes.accept_offer", {"agrees": "y"}, id=again.id)
    else:
        browser.sign_in(team)
        answers = {"organisation": company.display_name, "reason": "A place is free."}
        browser.fill("programmes.admit", answers, id=following.id)
    later(2026, 3, 18)
    run_jobs()
    browser.sign_in(founder, now=clock.now())
    is_on_desk = "It takes two minutes" in browser.get("site.desk").text
    is_compared = way == "other programme"
    assert (bool(reminders(session)), is_on_desk) == (is_compared, is_compared)


def test_an_applicant_whose_place_never_begins_is_asked_for_the_comparison_again(
    browser, session, make, run_jobs, team, cohort, company, compared
):
    following = make.Cohort(
        programme=cohort.programme, starts_on=date(2026, 9, 1), ends_on=date(2027, 2, 1)
    )
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "A place is free."}
    browser.fill("programmes.admit", answers, id=following.id)
    place = session.scalars(select(Participation)).one()
    browser.fill("programmes.leave_cohort", {"reason": "No time this year."}, id=place.id)
    run_jobs()
    assert compared.state is FigureRequestState.OPEN
    browser.fill("programmes.readmit", {"reason": "They have time after all."}, id=place.id)
    assert compared.state is FigureRequestState.WAIVED
