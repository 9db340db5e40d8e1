"""What counts from the start to now when a company closes, is doubted or leaves a field empty."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.models import FigureRequest, Participation
from portal.programmes.queries.figure_curves import own_figures
from tests.factories.base import days
from tests.feature.programmes.figures.request_steps import (
    accounts,
    figure_values,
    newest_link,
    record,
)
from tests.feature.programmes.records import mails

pytestmark = pytest.mark.both_databases


@pytest.fixture
def portfolio(browser, team, cohort):
    def read():
        browser.sign_in(team, now=clock.now())
        return browser.get("programmes.cohort_figures", id=cohort.id).main.text

    return read


@pytest.mark.usefixtures("link")
def test_a_later_bankruptcy_leaves_the_start_as_it_was(
    session, company, later, run_jobs, portfolio
):
    in_register = record(company, datetime(2026, 3, 20, tzinfo=UTC))
    session.add(in_register)
    for day in ((2026, 4, 1), (2026, 8, 31), (2026, 10, 1)):
        later(*day)
        run_jobs()
    later(2027, 2, 1)
    in_register.bankrupt, in_register.asked_at = True, clock.now()
    run_jobs()
    assert "12 → 0 jobs" in portfolio()


@pytest.mark.usefixtures("quarterly_grants")
def test_who_closes_has_no_jobs_also_where_they_were_not_asked(answer_on, portfolio):
    answer_on((2026, 6, 2), {"fate": "closed"})
    assert "3 → 0 jobs" in portfolio()


@pytest.mark.usefixtures("quarterly_grants")
def test_a_figure_that_was_doubted_and_never_confirmed_does_not_count(
    browser, session, answer_on, portfolio
):
    answer_on((2026, 6, 2), {"figure_grants_raised": "50000000"})
    assert "50,000,000 since the start" in portfolio()
    newest = session.scalar(select(FigureRequest.id).order_by(FigureRequest.as_of.desc()))
    browser.fill("programmes.ask_back", {"question": "50 million?"}, id=newest)
    assert "none of those" in browser.get("programmes.waive_figures", id=newest).text
    answer_on((2026, 8, 31), {"figure_grants_raised": "0"})
    assert "50,000,000" not in portfolio()


@pytest.mark.usefixtures("quarterly_grants")
def test_an_empty_field_at_the_end_is_not_called_no_answer_ever(answer_on, portfolio):
    answer_on((2026, 6, 2), {"figure_grants_raised": "500000"})
    answer_on((2026, 8, 31), {"figure_employees": "4"})
    assert "No company gave it when it was last asked" in portfolio()


def test_who_has_closed_confirms_nothing_that_stood_in_the_fields(browser, session, company, link):
    session.add(record(company, clock.now()))
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    assert figure_values(session) == []


def test_a_figure_below_zero_is_neither_filled_in_nor_taken(browser, session, company, link):
    session.add(accounts(company, clock.now(), turnover=-5000))
    assert not browser.get("figures.answer", token=link).select_one("#figure_turnover").get("value")
    page = browser.fill("figures.answer", {"figure_turnover": "-5 000"}, token=link, expect=422)
    assert "cannot be below 0" in page.text


def test_figures_that_staff_enter_after_a_question_count(
    browser, session, link, answer_on, portfolio
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    answer_on((2026, 8, 31), {"figure_employees": "7"})
    assert "3 → 7 jobs" in portfolio()
    start = session.scalar(select(FigureRequest.id).order_by(FigureRequest.as_of))
    browser.fill("programmes.ask_back", {"question": "No turnover?"}, id=start)
    browser.fill("programmes.enter_figures", {"source_note": "Phone"}, id=start)
    assert "3 → 7 jobs" in portfolio()


def test_doubted_figures_stay_out_when_the_company_is_asked_again(
    browser, session, team, figure_request, link, portfolio
):
    browser.fill("figures.answer", {"figure_employees": "777"}, token=link)
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "Really so many?"}, id=figure_request.id)
    browser.fill("programmes.waive_figures", {"reason": "A slip."}, id=figure_request.id)
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    assert "777" not in portfolio()
    assert "Really so many?" in browser.get("figures.answer", token=newest_link(session)).text


def test_a_long_curve_keeps_its_start(app, session, make):
    figure, place = make.Figure(), make.Participation()
    for year in range(8):
        day = date(2018 + year, 2, 1)
        request = make.FigureRequest(
            participation=place, moment="during" if year else "start", months=12 * year,
            as_of=day, due_on=day, state="accepted", answered_at=days(-1), figures=[figure],
        )  # fmt: skip
        make.FigureValue(request=request, figure=figure, hundredths=(year + 1) * 100)
    id = place.id
    session.commit()
    with app.test_request_context():
        (curve,) = own_figures(db.session.get_one(Participation, id), actor=None).curves
    assert [point.value for point in curve.points] == [1, 4, 5, 6, 7, 8]


def test_a_small_amount_beside_a_large_one_is_not_drawn_as_zero(browser, link, answer_on):
    browser.fill("figures.answer", {"figure_turnover": "300"}, token=link)
    answer_on((2026, 8, 31), {"figure_turnover": "40 400"})
    page = browser.get("figures.answer", token=link)
    assert [value.text for value in page.select(".chart .value")] == ["0.3", "40"]


def test_a_refused_amount_says_if_currency_or_sign_is_wrong(browser, link):
    for typed, reason in (
        ("EUR 50 000", "Write the amount in NOK"),
        ("$50,000", "Write the amount in NOK"),
        ("50 000 sek", "Write the amount in NOK"),
        ("kr −5 000", "cannot be below 0"),
        ("5000-6000", "Write an amount in figures"),
    ):
        page = browser.fill("figures.answer", {"figure_turnover": typed}, token=link, expect=422)
        assert reason in page.text


def test_a_typed_start_is_compared_with_accounts_of_years_later(
    browser, session, link, answer_on, company, portfolio
):
    browser.fill("figures.answer", {"figure_turnover": "200000"}, token=link)
    of_2028 = accounts(company, datetime(2029, 7, 1, tzinfo=UTC), turnover=9_000_000)
    of_2028.first_on, of_2028.last_on = date(2028, 1, 1), date(2028, 12, 31)
    session.add(of_2028)
    answer_on((2029, 8, 31), {"figure_employees": "3"})  # and confirms the turnover that is shown
    assert ("turnover", 1, 9_000_000_00, "register") in figure_values(session)
    assert "NOK 200,000 → NOK 9,000,000" in portfolio()


def test_a_curve_names_the_year_of_annual_accounts(
    browser, session, link, answer_on, company, founder, place
):
    browser.fill("figures.answer", {"figure_turnover": "1700000"}, token=link)
    session.add(accounts(company, datetime(2026, 7, 1, tzinfo=UTC), turnover=1_000_000))
    answer_on((2026, 8, 31), {"figure_employees": "3"})
    browser.sign_in(founder, now=clock.now())
    page = browser.get("programmes.participation", id=place.id)
    assert [each.text for each in page.select("figure th[scope=row]")][-2:] == ["Mar ’26", "2025"]


def test_nobody_is_asked_to_call_a_company_that_is_known_to_be_bankrupt(
    session, later, run_jobs, team, place, company
):
    place.left_on, place.state = date(2026, 8, 31), "graduated"
    later(2027, 3, 1)
    session.add(record(company, clock.now(), bankrupt=True))
    for day in ((8, 31), (9, 15), (9, 22), (9, 29)):
        later(2027, *day)
        run_jobs()
    assert session.scalars(select(FigureRequest.fate)).all() == ["closed"]
    assert team.email not in dict(mails(session))
