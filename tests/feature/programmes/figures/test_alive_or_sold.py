"""Whether a company is alive or sold is in the dictionary, asked as planned, and counted."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import ApplicationState, CompanyFate, FigureMoment, FigureRequest, PlannedFigure
from tests.factories.base import days
from tests.feature.programmes.figures.request_steps import newest_link, record
from tests.support.browser import filled_in

WORDS = {
    "en": (
        "Alive or sold", "How is the company?",
        ["In business", "Sold or merged", "Closed down", "Not reached", "No answer"],
    ),
    "nb": (
        "I drift eller solgt", "Hvordan står det til med bedriften?",
        ["I drift", "Solgt eller fusjonert", "Lagt ned", "Ikke nådd", "Ikke svart"],
    ),
}  # fmt: skip


def counts(page, heading):
    """Return the cells of each row of the table below a heading."""
    rows = page.find("h2", string=heading).find_next("tbody").select("tr")
    return [tuple(cell.text for cell in row.select("th, td")) for row in rows]


@pytest.mark.parametrize("language", WORDS)
def test_a_manager_finds_it_sees_when_it_is_asked_and_reads_the_answer(
    browser, team, cohort, link, language
):
    name, question, states = WORDS[language]
    browser.language = language
    assert question in browser.get("figures.answer", token=link).select_one("[for=fate]").text
    browser.fill("figures.answer", {"fate": "sold"}, token=link)
    browser.sign_in(team)
    assert browser.get("programmes.figures").find(string=name)
    plan = browser.get("programmes.plan_figures", id=cohort.programme_id)
    entry = plan.find("legend", string=name).parent
    assert question in entry.text
    assert [box["name"] for box in entry.select("[checked]")] == [
        "fate_at_start", "fate_at_end", "fate_afterwards",
    ]  # fmt: skip
    assert entry.select_one("[selected]")["value"] == "year"
    portfolio = browser.get("programmes.cohort_figures", id=cohort.id)
    assert counts(portfolio, name) == list(zip(states, "01000", strict=True))


@pytest.mark.both_databases
def test_each_company_counts_once_by_its_last_request_that_is_due(
    browser, make, team, cohort, employees
):
    def ask(*answers, **whose):
        for year, answer in enumerate(answers):
            is_open = answer in {"waits", "late"}
            make.FigureRequest(
                moment=FigureMoment.AFTERWARDS, months=12 * (year + 1), figures=[employees],
                as_of=date(2020 + year, 1, 1), due_on=days(-1 if answer == "late" else 0).date(),
                state="open" if is_open else "accepted", fate=None if is_open else answer,
                answered_at=None if is_open else days(-1), **whose,
            )  # fmt: skip

    for answers in (
        ["trading"], ["trading", "waits"], ["unreachable", "trading"], ["trading", "sold"],
        ["trading", "closed"], ["unreachable"], ["trading", "late"], ["late"], ["waits"],
    ):  # fmt: skip
        ask(*answers, participation=make.Participation(cohort=cohort))
    ask("closed", participation=make.Participation())
    call = make.Call(cohort=cohort, programme=cohort.programme)
    refused = make.Application(call=call, sent=True, state=ApplicationState.UNSUCCESSFUL)
    ask("closed", participation=None, application=refused, organisation=refused.organisation)
    browser.sign_in(team)
    for endpoint, id in (("cohort_figures", cohort.id), ("programme_figures", cohort.programme_id)):
        page = browser.get(f"programmes.{endpoint}", id=id)
        assert counts(page, "Alive or sold") == [
            ("In business", "3", "0"), ("Sold or merged", "1", "0"), ("Closed down", "1", "1"),
            ("Not reached", "1", "0"), ("No answer", "2", "0"),
        ]  # fmt: skip


@pytest.fixture
def unticked(browser, session, team, cohort, place, run_jobs) -> FigureRequest:
    """What a company is asked at its start once staff have taken that tick away."""
    browser.sign_in(team)
    browser.fill("programmes.plan_figures", {"fate_at_start": ""}, id=cohort.programme_id)
    run_jobs()
    return session.query(FigureRequest).one()


@pytest.mark.both_databases
def test_unticked_it_is_neither_asked_nor_counted_until_its_time_comes(
    browser, session, cohort, unticked, later, run_jobs
):
    link = newest_link(session)
    assert not browser.get("figures.answer", token=link).select("#fate")
    assert (
        "Write at least one figure." in browser.fill("figures.answer", token=link, expect=422).text
    )
    browser.fill("figures.answer", {"figure_employees": "2", "fate": "closed"}, token=link)
    assert (unticked.state, unticked.fate) == ("answered", None)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert not page.find("h2", string="Alive or sold")
    later(2026, 8, 31)
    run_jobs()
    assert browser.get("figures.answer", token=newest_link(session)).select("#fate")


@pytest.mark.parametrize(
    ("state", "row"), [("sold", "01000"), ("closed", "00100"), ("unreachable", "00010")]
)
def test_staff_enter_it_though_it_is_not_asked(browser, cohort, unticked, state, row):
    answers = {"fate": state, "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", answers, id=unticked.id)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert counts(page, "Alive or sold") == list(zip(WORDS["en"][2], row, strict=True))


@pytest.mark.parametrize("answers", [True, False])
def test_a_bankruptcy_counts_though_it_is_not_asked(
    browser, session, company, unticked, later, run_jobs, answers
):
    session.add(record(company, clock.now(), bankrupt=True))
    session.commit()
    if answers:
        browser.fill("figures.answer", token=newest_link(session))
    later(2026, 4, 1)
    run_jobs()
    assert unticked.fate is CompanyFate.CLOSED


@pytest.mark.both_databases
def test_it_is_asked_by_itself(browser, session, team, cohort, place, run_jobs):
    browser.sign_in(team)
    others = {f"at_start_{key}": "" for key in ("employees", "turnover", "grants_raised")}
    browser.fill("programmes.plan_figures", others, id=cohort.programme_id)
    run_jobs()
    browser.fill("figures.answer", token=newest_link(session))
    browser.get("figures.answer", token=newest_link(session))
    page = browser.get("programmes.figure_request", id=session.query(FigureRequest).one().id)
    assert "only asked how it is" in page.text
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert counts(page, "Alive or sold")[0] == ("In business", "1")


def test_a_figure_that_the_page_did_not_show_is_not_planned(browser, session, make, team):
    programme = make.Programme()
    browser.sign_in(team)
    form = browser.get("programmes.plan_figures", id=programme.id).select_one("main form")
    make.Figure()
    browser.send("programmes.plan_figures", filled_in(form), id=programme.id)
    assert session.scalars(select(PlannedFigure.figure_id)).all() == [None]
