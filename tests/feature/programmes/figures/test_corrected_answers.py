"""Figures that are entered late, corrected or thrown out."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import CompanyFate, FigureRequest, FigureRhythm, PlannedFigure
from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.figures.request_steps import newest_link

pytestmark = pytest.mark.both_databases


@pytest.fixture
def on(browser, session, team, later, run_jobs):
    """Let a day come, sign the manager in, and return the newest request."""

    def go(*day):
        later(*day)
        run_jobs()
        browser.sign_in(team, now=clock.now())
        return session.scalar(select(FigureRequest).order_by(FigureRequest.as_of.desc()))

    return go


@pytest.fixture
def enter(browser):
    def save(request, **values):
        browser.fill("programmes.enter_figures", {"source_note": "Phone", **values}, id=request.id)

    return save


@pytest.fixture
def portfolio(browser, team, cohort):
    def read():
        browser.sign_in(team, now=clock.now())
        page = browser.get("programmes.programme_figures", id=cohort.programme_id)
        return " ".join(page.main.text.split())

    return read


def test_a_quarter_filled_in_late_counts_no_grant_twice(
    browser, session, quarterly_grants, on, enter, answer_on, portfolio
):
    june = on(2026, 6, 2)
    on(2026, 8, 31)
    assert "Since 2 March 2026" in browser.get("figures.answer", token=newest_link(session)).text
    answer_on((2026, 8, 31), {"figure_grants_raised": "500000"})
    assert "500,000 since the start" in portfolio()
    on(2026, 9, 3)
    assert "Since 2 March 2026" in browser.get("programmes.enter_figures", id=june.id).text
    typed = {"source_note": "Phone", "figure_grants_raised": "500000"}
    page = browser.fill("programmes.enter_figures", typed, id=june.id, expect=422)
    assert "31 August 2026 covers" in page.select_one("#figure_grants_raised-error").text
    assert "500,000 since the start" in portfolio()


@pytest.mark.parametrize(("in_june", "in_august", "total"), [("", "0", 70), ("0", "20", 90)])
def test_an_amount_that_no_later_answer_has_is_taken(
    quarterly_grants, on, enter, portfolio, in_june, in_august, total
):
    june = on(2026, 6, 2)
    if in_june:
        enter(june, figure_grants_raised=in_june)
    enter(on(2026, 8, 31), figure_grants_raised=in_august)
    enter(june, figure_grants_raised="70")
    assert f"{total} since the start" in portfolio()


@pytest.mark.parametrize("corrected", [False, True])
def test_correcting_the_figure_of_a_sold_company_does_not_sell_its_buyer(
    app, session, make, place, employees, link, on, enter, portfolio, corrected
):
    lost = make.Participation(state="active", joined_on=date(2026, 3, 2))
    sale = make.FigureRequest(
        participation=lost,
        moment="end",
        as_of=date(2026, 4, 1),
        figures=[employees],
        created_at=clock.now(),
    )
    on(2026, 4, 2)
    enter(sale, fate="sold", figure_employees="4")
    on(2026, 6, 1)
    merge_organisations(app, session, make, place.organisation, lost.organisation)
    end = on(2026, 8, 31)
    if corrected:
        enter(sale, figure_employees="5")
    newest = on(2027, 8, 31)
    assert (end.fate, newest.as_of) == (None, date(2027, 8, 31))


@pytest.mark.parametrize("year", [2026, 2027])
def test_a_company_that_was_not_reached_and_says_it_closed_counts_as_closed(
    browser, link, on, enter, answer_on, portfolio, year
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    enter(on(2026, 8, 31), fate="unreachable")
    answer_on((year, 9, 10), {"fate": "closed"})  # by the last link that it got
    assert "3 → 0 jobs" in portfolio()


@pytest.mark.parametrize("day", [(2026, 8, 31), (2026, 6, 2)])
def test_a_company_sold_in_a_quarter_is_noted(quarterly_grants, on, answer_on, portfolio, day):
    answer_on(day, {"fate": "sold"})
    on(2026, 10, 1)
    jobs = portfolio().split("Employees")[1].split("Turnover")[0]
    assert "sold, without a figure: 1" in jobs


@pytest.mark.parametrize("corrected", [False, True])
def test_a_corrected_last_day_keeps_the_figures_of_the_end(
    browser, session, place, quarterly_grants, on, answer_on, corrected
):
    on(2026, 6, 2)  # the quarter asks for grants alone, and is not answered
    on(2026, 6, 20)
    browser.fill("programmes.leave_cohort", {"reason": "No time."}, id=place.id)
    on(2026, 6, 21)
    if corrected:
        browser.fill("programmes.correct_days", {"left_on": "2026-05-20"}, id=place.id)
    on(2026, 6, 22)
    end = session.scalars(select(FigureRequest).filter_by(moment="end", state="open")).one()
    assert "employees" in [figure.key for figure in end.figures]


def test_asking_back_gets_the_figures_of_the_end_that_an_answered_quarter_lacks(
    browser, session, place, quarterly_grants, on, answer_on, portfolio
):
    answer_on((2026, 6, 2), {"figure_grants_raised": "70"})  # it asks for grants alone
    june = on(2026, 6, 20)
    assert not browser.get("programmes.figure_request", id=june.id).select("main .banner")
    browser.fill("programmes.leave_cohort", {"reason": "No time."}, id=place.id)
    browser.fill("programmes.correct_days", {"left_on": "2026-05-20"}, id=place.id)
    page = browser.get("programmes.figure_request", id=june.id)
    assert "Employees" in [each.text for each in page.select("main .banner li")]
    browser.fill("programmes.ask_back", {"question": "How many are you?"}, id=june.id)
    browser.fill("figures.answer", {"figure_employees": "5"}, token=newest_link(session))
    assert not browser.get("programmes.figure_request", id=june.id).select("main .banner li")
    assert "3 → 5 jobs" in portfolio()
    assert "70 since the start" in portfolio()


def test_what_a_company_answered_stays_when_staff_ask_back_again(
    browser, session, figure_request, link, team
):
    browser.fill("figures.answer", {"figure_employees": "300"}, token=link)
    rounds = {"300, or 3?": "We are 300.", "In Norway?": "", "Who of them?": "Three in Bergen."}
    for question, reply in rounds.items():
        browser.sign_in(team)
        browser.fill("programmes.ask_back", {"question": question}, id=figure_request.id)
        browser.sign_out()
        page = browser.get("figures.answer", token=newest_link(session))
        assert not page.select_one("[name=reply]").text.strip()
        browser.fill("figures.answer", {"reply": reply}, token=newest_link(session))
    browser.sign_in(team)
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert [each.text for each in page.select(".facts .said")] == [
        "300, or 3?", "We are 300.", "Who of them?", "Three in Bergen.",
    ]  # fmt: skip


def test_a_figure_that_was_thrown_out_does_not_return_as_same_as_before(
    browser, session, link, on, answer_on, portfolio
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    answer_on((2026, 8, 31), {"figure_employees": "777"})
    end = on(2026, 9, 1)
    browser.fill("programmes.ask_back", {"question": "So many?"}, id=end.id)
    browser.fill("programmes.waive_figures", {"reason": "A slip."}, id=end.id)
    assert "777" not in portfolio()
    curve = browser.get("programmes.participation", id=end.participation_id).main.text
    on(2027, 8, 31)
    form = browser.get("figures.answer", token=newest_link(session), same=1)
    assert ("777" in curve, form.select_one("#figure_employees")["value"]) == (False, "3")


def report_figures(browser, session, **values):
    browser.fill("figures.answer", values, token=newest_link(session))


def test_a_doubted_quarter_is_confirmed_later(
    browser, session, cohort, quarterly_grants, on, enter, portfolio
):
    june = on(2026, 6, 2)
    report_figures(browser, session, figure_grants_raised="70")
    august = on(2026, 8, 31)
    assert "Since 2 June" in browser.get("figures.answer", token=newest_link(session)).text
    report_figures(browser, session, figure_grants_raised="20")
    on(2026, 9, 2)
    browser.fill("programmes.ask_back", {"question": "Sure?"}, id=june.id)
    assert "Since 2 June" in browser.get("programmes.enter_figures", id=august.id).text
    enter(august, figure_employees="4")  # waives June by itself
    enter(june, figure_grants_raised="70")
    assert "90 since the start" in portfolio()


def test_a_sale_told_with_its_figure(
    browser, session, cohort, employees, quarterly_grants, on, enter, portfolio
):
    cohort.ends_on = date(2028, 3, 1)
    session.scalars(
        select(PlannedFigure).filter_by(figure=employees)
    ).one().rhythm = FigureRhythm.YEAR
    yearly = on(2027, 3, 2)
    assert on(2027, 6, 3) is not yearly
    enter(yearly, fate="sold", figure_employees="8")
    assert "3 → 8 jobs" in portfolio()


def test_a_closure_after_an_empty_duplicate_was_merged(
    app, browser, session, make, place, employees, link, on, enter
):
    end = on(2026, 8, 31)
    second = make.Participation(
        organisation=place.organisation, state="active", joined_on=date(2026, 3, 2)
    )
    other = make.FigureRequest(
        participation=second, moment="end", as_of=date(2026, 8, 31), figures=[employees]
    )
    on(2026, 9, 2)
    merge_organisations(app, session, make, place.organisation, make.Organisation())
    on(2026, 9, 5)
    enter(end, fate="closed")
    session.expire_all()
    assert (other.state.value, other.fate) == ("waived", CompanyFate.CLOSED)


def test_an_answer_that_is_asked_back_still_covers_its_months(
    browser, quarterly_grants, on, answer_on
):
    june = on(2026, 6, 2)
    answer_on((2026, 8, 31), {"figure_grants_raised": "70"})
    browser.fill("programmes.ask_back", {"question": "Sure?"}, id=on(2026, 9, 2).id)
    typed = {"source_note": "Phone", "figure_grants_raised": "70"}
    page = browser.fill("programmes.enter_figures", typed, id=june.id, expect=422)
    assert "31 August 2026 covers" in page.main.text
