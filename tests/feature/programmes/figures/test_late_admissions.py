"""A company is taken into a running cohort, and is asked for its figures."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import FigureMoment, FigureRequest, FigureRhythm, Participation, PlannedFigure
from tests.feature.programmes.figures.request_steps import newest_link


def test_it_is_asked_about_its_start_also_just_after_a_quarter(
    browser, session, later, run_jobs, team, cohort, company, founder
):
    for planned in session.scalars(select(PlannedFigure)):
        planned.rhythm = FigureRhythm.QUARTER
    later(2026, 7, 1)
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "Since March."}
    browser.fill("programmes.admit", answers | {"joined_on": "2026-03-02"}, id=cohort.id)
    for _hour in range(3):
        run_jobs()
    asked = select(FigureRequest.moment, FigureRequest.as_of).order_by(FigureRequest.as_of)
    assert session.execute(asked).all() == [
        (FigureMoment.START, date(2026, 3, 2)), (FigureMoment.DURING, date(2026, 6, 2)),
    ]  # fmt: skip


@pytest.fixture
def first_request(browser, session, run_jobs, team, cohort, company, founder):
    """What a company is asked that was taken in an hour ago."""
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "A place was free."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    run_jobs()
    return session.scalars(select(FigureRequest)).one()


@pytest.mark.both_databases
def test_one_that_was_only_asked_is_still_taken_out_as_a_mistake(browser, session, first_request):
    token, mistake = newest_link(session), {"reason": "The wrong one.", "by_mistake": "y"}
    browser.fill("programmes.end_participation", mistake, id=first_request.participation_id)
    assert session.scalars(select(Participation)).all() == []
    assert session.scalars(select(FigureRequest)).all() == []
    browser.open("GET", f"/figures/{token}", expect=404)


def test_one_whose_figures_are_in_is_not(browser, first_request):
    browser.fill(
        "programmes.enter_figures", {"fate": "closed", "source_note": "Phone"}, id=first_request.id
    )
    page = browser.get("programmes.end_participation", id=first_request.participation_id)
    assert not page.select("[name=by_mistake]")
