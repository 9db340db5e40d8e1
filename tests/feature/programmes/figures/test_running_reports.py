"""A report on a period that is not over: who still has time to answer is not silent."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import FigureMoment, FigureRequest, ParticipationState
from portal.programmes.queries.figure_requests import link_token
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_copies import workbook_of

pytestmark = pytest.mark.both_databases


@pytest.fixture
def tell(app, browser, session):
    """Let a company answer by its link."""

    def answer(place, moment, answers):
        query = select(FigureRequest).filter_by(participation_id=place.id, moment=moment)
        request = session.scalars(query).one()
        with app.test_request_context():
            token = link_token(request)
        browser.sign_out()
        return browser.fill("figures.answer", answers, token=token)

    return answer


def take_in(make, cohort):
    places = []
    for name in ("Ask", "Bjork", "Cedar"):
        company = make.Organisation(display_name=name)
        founder = make.colleague(company, "administrator")
        given = {"state": ParticipationState.ACTIVE, "responsible": founder}
        places.append(
            make.Participation(
                cohort=cohort, organisation=company, joined_on=cohort.starts_on, **given
            )
        )
    return places


def employees_in(browser, report):
    [row] = [row for row in workbook_of(browser, report)["Numbers"] if row[1] == "Employees"]
    return row[2:]


def test_a_report_on_this_year_does_not_count_who_still_has_time_as_silent(
    app, browser, session, make, team, cohort, later, run_jobs, tell
):
    places = take_in(make, cohort)
    run_jobs()
    for place in places:
        tell(place, FigureMoment.START, {"figure_employees": "2"})
    later(2026, 8, 31)
    run_jobs()
    for place in places:
        tell(place, FigureMoment.END, {"figure_employees": "5"})
    later(2027, 9, 1)
    run_jobs()  # the yearly letters go out today, with three weeks to answer
    browser.sign_in(team, now=clock.now())
    portfolio = browser.get("programmes.programme_figures", id=cohort.programme_id)
    assert "3 of 3 companies: 6 → 15 jobs" in portfolio.text
    so_far = made(app, browser, session, cohort.programme, from_on="2027-01-01", to_on="2027-09-01")
    assert employees_in(browser, so_far)[:2] == [6, 15]
    year = made(app, browser, session, cohort.programme, from_on="2027-01-01", to_on="2027-12-31")
    assert employees_in(browser, year)[:2] == [6, 15]


def test_a_request_is_unanswered_once_it_is_overdue(
    app, browser, session, make, team, cohort, later, run_jobs
):
    def asked_and_unanswered(to_on):
        browser.sign_in(team, now=clock.now())
        report = made(app, browser, session, cohort.programme, from_on="2026-01-01", to_on=to_on)
        rows = {row[1]: row[3] for row in workbook_of(browser, report)["Numbers"] if len(row) > 3}
        return rows["Requests for figures"], rows["Not answered"]

    take_in(make, cohort)
    run_jobs()
    [due] = set(session.scalars(select(FigureRequest.due_on)))
    later(due.year, due.month, due.day)
    assert asked_and_unanswered("2026-12-31") == (0, 0)
    after = due + timedelta(days=1)
    later(after.year, after.month, after.day)
    assert asked_and_unanswered("2026-12-30") == (3, 3)
