"""Whether a company is alive or sold is in the dictionary, asked every time, and counted."""

from datetime import date

import pytest

from portal.models import ApplicationState, FigureMoment
from tests.factories.base import days

WORDS = {
    "en": (
        "Alive or sold", "Asked every time", "How is the company?",
        ["In business", "Sold or merged", "Closed down", "Not reached", "No answer"],
    ),
    "nb": (
        "I drift eller solgt", "hver gang", "Hvordan står det til med bedriften?",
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
    name, when, question, states = WORDS[language]
    browser.language = language
    assert question in browser.get("figures.answer", token=link).select_one("[for=fate]").text
    browser.fill("figures.answer", {"fate": "sold"}, token=link)
    browser.sign_in(team)
    for page in (
        browser.get("programmes.figures"),
        browser.get("programmes.plan_figures", id=cohort.programme_id),
    ):
        entry = page.find(string=name).find_parent(["li", "section"])
        assert when in entry.text
        assert question in entry.text
        assert not entry.select("input, select, button")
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
