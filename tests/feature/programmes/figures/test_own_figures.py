"""Figures that staff add to the dictionary, or ask at other times than the usual ones."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import Figure, FigureRequest, ParticipationState
from portal.programmes.queries.figure_requests import link_token
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_copies import workbook_of

START, END, A_YEAR_LATER = date(2026, 3, 2), date(2026, 8, 31), date(2027, 8, 31)


@pytest.fixture
def ask(browser, session, team, cohort):
    def add_and_plan(name, unit, *times):
        browser.sign_in(team, now=clock.now())
        words = {"name_en": name, "unit": unit, "period": "day", "total": "latest"}
        browser.fill("programmes.make_figure", words)
        key = session.scalars(select(Figure.key).filter_by(name_en=name)).one()
        plan = {f"{time}_{key}": "y" for time in times}
        browser.fill("programmes.plan_figures", plan, id=cohort.programme_id)

    return add_and_plan


@pytest.fixture
def answer(app, browser, session, team, cohort, place, later, run_jobs):
    """Answer the requests about a day, one for each company, and return the Figures page."""

    def send(day, *answers):
        later(day.year, day.month, day.day)
        run_jobs()
        browser.sign_out()
        requests = session.scalars(select(FigureRequest).filter_by(as_of=day)).all()
        for request, values in zip(requests, answers, strict=True):
            with app.app_context():
                token = link_token(request)
            browser.fill("figures.answer", values, token=token)
        browser.sign_in(team, now=clock.now())
        page = browser.get("programmes.programme_figures", id=cohort.programme_id)
        return " ".join(page.main.text.split())

    return send


def test_only_employees_are_called_jobs(ask, answer):
    ask("Users", "people", "at_start", "at_end")
    answer(START, {"figure_users": "200", "figure_employees": "2"})
    page = answer(END, {"figure_users": "5000", "figure_employees": "3"})
    assert "200 → 5,000" in page
    assert "5,000 jobs" not in page
    assert "2 → 3 jobs" in page


def test_what_is_first_asked_at_the_end_has_no_start(ask, answer):
    ask("Customers", "number", "at_end", "afterwards")
    answer(START, {"figure_employees": "2"})
    answer(END, {"figure_customers": "40"})
    page = answer(A_YEAR_LATER, {"figure_customers": "30", "figure_employees": "3"})
    assert "40 → 30" not in page
    assert "2 → 3 jobs" in page


def test_a_company_that_closed_is_in_no_average(app, browser, session, make, cohort, ask, answer):
    ask("Women", "percent", "at_start", "at_end")
    make.Participation(cohort=cohort, state=ParticipationState.ACTIVE, joined_on=date(2026, 2, 20))
    answer(START, {"figure_women": "50"}, {"figure_women": "50"})
    page = answer(END, {"figure_women": "60"}, {"fate": "closed"})
    assert "1 of 2 companies: 50 % → 60 % on average" in page
    assert "30 %" not in page
    report = made(app, browser, session, cohort.programme, from_on="2026-01-01", to_on=str(END))
    workbook = str(workbook_of(browser, report))
    assert "one that closed is left out" in workbook
    page = " ".join(browser.get("programmes.funder_report", id=report.id).main.text.split())
    assert "50 % → 60 %" in page


def test_what_the_registers_fill_in_keeps_its_meaning(browser, team, turnover):
    browser.sign_in(team)
    page = browser.fill("programmes.edit_figure", {"period": "quarter"}, id=turnover.id, expect=422)
    assert "The public registers fill this figure in" in page.select_one("#period-error").text


def test_shares_are_not_added_up(browser, make, team):
    browser.sign_in(team)
    words = {"name_en": "Women employed", "unit": "percent", "period": "year", "total": "sum"}
    assert browser.fill("programmes.make_figure", words, expect=422).select("#total-error")
    page = browser.fill("programmes.edit_figure", words, id=make.Figure().id, expect=422)
    assert page.select("#total-error")


def test_a_share_that_is_added_up_already_can_be_renamed(browser, make, team):
    figure = make.Figure(unit="percent", total="sum")
    make.FigureValue(figure=figure)
    browser.sign_in(team)
    browser.fill("programmes.edit_figure", {"name_en": "Women"}, id=figure.id)
    assert figure.name_en == "Women"
