"""Pages keep to their statements also in the states in which they have most to show."""

import pytest

from portal.models import (
    ApplicationState,
    DecisionState,
    FigureMoment,
    FigureRequestState,
    OfferState,
    Outcome,
    ParticipationState,
)
from portal.platform.tokens import sign_id
from portal.programmes.queries.figure_requests import own_purpose
from tests.factories.base import days
from tests.feature.programmes.figures.request_steps import accounts
from tests.support.statements import MOST


def signed():
    return {"state": OfferState.ACCEPTED, "answered_at": days(-1), "accepted_name": "Kari Nes"}


@pytest.fixture
def company(make):
    return make.Organisation(number_kind="norwegian", number="310000014")


@pytest.fixture
def last_request(session, make, company):
    """What is asked at the end of a company that keeps its accounts in euro."""
    in_euro = accounts(company, days(-1), turnover=500_000)
    in_euro.currency, in_euro.first_on, in_euro.last_on = "EUR", days(-400).date(), days(-36).date()
    session.add(in_euro)
    return make.FigureRequest(
        participation__organisation=company,
        moment=FigureMoment.END,
        contact=make.colleague(company, "administrator"),
        figures=[make.Figure(key="turnover")],
    )


def test_the_place_of_a_new_company_that_applied_and_has_told_its_figures(browser, make, company):
    offer = make.Offer(application__organisation=company, **signed())
    place = make.Participation(
        cohort=offer.cohort, organisation=company, application=offer.application
    )
    answered = {"state": FigureRequestState.ANSWERED, "answered_at": days(-1)}
    make.FigureValue(request=make.FigureRequest(participation=place, **answered))
    browser.sign_in(make.staff("programmes"))
    browser.get("programmes.participation", id=place.id)
    assert browser.reads <= MOST


@pytest.mark.parametrize("page", ["grant_hours", "note_desk", "settle_aid"])
def test_what_a_place_brought_a_company_that_applied_and_left(browser, make, company, page):
    make.AidScheme(key="advice")
    part = {"quantity": 5, "worth": 2_300_00, "price": 0, "scheme": "advice"}
    call, lines = make.Call(), [part | {"kind": kind} for kind in ("hours", "desk")]
    agreement = make.Agreement(cohort_id=call.cohort_id, support=lines)
    offer = make.Offer(
        application__organisation=company, application__call=call, agreement=agreement, **signed()
    )
    place = make.Participation(
        cohort=offer.cohort, organisation=company, application=offer.application,
        state=ParticipationState.LEFT_EARLY, left_on=days(0).date(),
    )  # fmt: skip
    browser.sign_in(make.staff("programmes"))
    browser.get(f"programmes.{page}", id=place.id)
    assert browser.reads <= MOST


def test_an_application_with_a_file_that_was_turned_down(browser, make, company):
    form = make.questions(call := make.Call(), "file")
    application = make.Application(
        call=call, organisation=company, sent=True, state=ApplicationState.UNSUCCESSFUL
    )
    plan = make.StoredFile(owner_type="applications", owner_id=application.id, name="plan.pdf")
    founder = make.colleague(company, "administrator")
    make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, answers={"file": str(plan.id)},
        submitted_by_id=founder.id,
    )  # fmt: skip
    make.ApplicationDecision(
        application=application, outcome=Outcome.UNSUCCESSFUL, state=DecisionState.PUBLISHED,
        approved_by=make.Person(), approved_at=days(-1), published_at=days(-1),
    )  # fmt: skip
    browser.sign_in(founder)
    assert "plan.pdf" in browser.get("programmes.application", id=application.id).text
    assert browser.reads <= MOST


def test_the_last_figures_of_a_company_as_staff_see_them(browser, make, last_request):
    browser.sign_in(make.staff("programmes"))
    browser.get("programmes.figure_request", id=last_request.id)
    assert browser.reads <= MOST


def test_the_link_to_figures_in_the_hands_of_somebody_else(app, browser, make, last_request):
    with app.app_context():
        token = sign_id(last_request.id, purpose=own_purpose(last_request.contact.id))
    browser.sign_in(make.Person())
    assert "EUR" in browser.get("figures.answer", token=token).text
    assert browser.reads <= MOST


def test_an_assessment_that_was_given_up_after_its_visit(browser, make):
    assessment = make.Assessment(visit_starts_at=days(-2), visit_ends_at=days(-1))
    indicator = make.Indicator(indicator_set=assessment.indicator_set, calculation="members")
    make.AssessmentScore(assessment=assessment, indicator=indicator)
    make.ExpertScore(expert=make.AssessmentExpert(assessment=assessment), indicator=indicator)
    browser.sign_in(make.staff("membership"))
    browser.send("assessments.give_up", {"reason": "No report will come."}, id=assessment.id)
    page = browser.get("assessments.assessment", id=assessment.id)
    assert "What the experts said here" in page.text
    assert browser.reads <= MOST
