"""Nobody is chased for figures that count nowhere, or that a closed company would owe."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import FigureRequest, FigureRequestState, ParticipationState
from portal.platform.database import transaction
from portal.programmes.queries.figure_requests import any_request
from portal.programmes.service.figure_requests import remind_company
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.records import mails


@pytest.fixture
def never_began(browser, cohort, place, team, later, run_jobs):
    """A company that was asked about its start, and whose part ended before it began."""
    place.state, cohort.held = ParticipationState.ONBOARDING, 1
    run_jobs()
    later(2026, 3, 5)
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "No time."}, id=place.id)
    return place


def test_a_company_that_never_began_is_neither_reminded_nor_called(
    session, never_began, later, run_jobs
):
    before = len(mails(session))
    for day in (16, 23, 30):
        later(2026, 3, day)
        run_jobs()
    assert mails(session)[before:] == []


def test_nor_does_its_desk_ask_for_figures(browser, never_began, founder, later):
    later(2027, 3, 5)
    browser.sign_in(founder)
    assert "Tell a few figures" not in browser.get("site.desk").text


def test_it_is_asked_for_its_start_when_it_comes_back(browser, never_began, founder, run_jobs):
    browser.fill("programmes.readmit", {"reason": "It has time."}, id=never_began.id)
    run_jobs()
    browser.sign_in(founder)
    assert "Tell a few figures" in browser.get("site.desk").text


def test_nobody_is_asked_to_call_a_company_that_said_it_closed(
    browser, session, cohort, place, figure_request, team, later, run_jobs
):
    cohort.held = 1
    later(2026, 3, 10)
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "It is no more."}, id=place.id)
    run_jobs()
    browser.sign_out()
    browser.fill("figures.answer", {"fate": "closed"}, token=newest_link(session))
    assert session.scalars(select(FigureRequest.fate).filter_by(moment="end")).one() == "closed"
    before = len(mails(session))
    for day in (16, 23, 30):
        later(2026, 3, day)
        run_jobs()
    assert mails(session)[before:] == []


@pytest.mark.both_databases
def test_who_answers_while_reminders_go_out_gets_none(app, session, figure_request, later):
    later(*figure_request.due_on.timetuple()[:3])
    figure_request.state, figure_request.answered_at = FigureRequestState.ANSWERED, clock.now()
    before = len(mails(session))
    session.commit()
    with app.app_context(), transaction():
        remind_company(any_request(figure_request.id), now=clock.now())
    assert mails(session)[before:] == []
