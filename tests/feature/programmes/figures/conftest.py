"""A programme that asks its companies for figures."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    CohortState,
    FigurePeriod,
    FigureRequest,
    FigureRhythm,
    FigureTotal,
    FigureUnit,
    ParticipationState,
    PlannedFigure,
)
from portal.programmes import jobs
from tests.feature.programmes.figures.request_steps import newest_link

#: The first day of the cohort.
FIRST = datetime(2026, 3, 2, 9, tzinfo=UTC)


@pytest.fixture
def employees(make):
    return make.Figure(key="employees")


@pytest.fixture
def turnover(make):
    return make.Figure(
        key="turnover", name_en="Turnover", name_nb="Omsetning", unit=FigureUnit.MONEY,
        period=FigurePeriod.YEAR,
    )  # fmt: skip


@pytest.fixture
def grants(make):
    return make.Figure(
        key="grants_raised", name_en="Grants", name_nb="Tilskudd", unit=FigureUnit.MONEY,
        period=FigurePeriod.YEAR, total=FigureTotal.SUM,
    )  # fmt: skip


@pytest.fixture
def cohort(at, make, team, employees, turnover, grants):
    """A cohort that begins today, of a programme that asks for three figures."""
    at(FIRST)
    made = make.Cohort(
        name_en="Spring cohort", name_nb="Vårkullet", manager=team, state=CohortState.RUNNING,
        starts_on=date(2026, 3, 2), ends_on=date(2026, 8, 31),
    )  # fmt: skip
    for figure in (employees, turnover, grants):
        make.PlannedFigure(programme=made.programme, figure=figure)
    return made


@pytest.fixture
def place(make, cohort, company, founder):
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE, responsible=founder,
        joined_on=date(2026, 2, 20),
    )  # fmt: skip


@pytest.fixture
def run_jobs(app, session):
    """Run the periodic jobs."""

    def work() -> None:
        session.commit()
        with app.app_context():
            jobs.ask_for_figures()
            jobs.remind_of_figures()
            jobs.look_figures_up()
        session.expire_all()

    return work


@pytest.fixture
def figure_request(session, place, run_jobs) -> FigureRequest:
    """What the company is asked on its first day."""
    run_jobs()
    [request] = session.query(FigureRequest).all()
    return request


@pytest.fixture
def link(session, figure_request) -> str:
    return newest_link(session)


@pytest.fixture
def later(at):
    """Say what day it is."""

    def set_day(*day: int) -> None:
        at(datetime(*day, 9, tzinfo=UTC))
        assert clock.now().date() == date(*day)

    return set_day


@pytest.fixture
def answer_on(browser, session, later, run_jobs):
    def answer(day, answers):
        later(*day)
        run_jobs()
        browser.sign_out()
        browser.fill("figures.answer", answers, token=newest_link(session))

    return answer


@pytest.fixture
def quarterly_grants(browser, session, grants, link):
    """Grants are asked each quarter, and the company began with three jobs."""
    session.scalars(
        select(PlannedFigure).filter_by(figure=grants)
    ).one().rhythm = FigureRhythm.QUARTER
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
