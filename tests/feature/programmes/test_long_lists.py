"""What staff work from is shown to its last row, also after many years or a popular call."""

from datetime import date

import pytest

from portal.models import ApplicationState, BudgetLine, Expense
from tests.support.lists import check_three_pages


@pytest.fixture(autouse=True)
def staff(browser, make):
    person = make.staff("programmes")
    browser.sign_in(person)
    return person


def test_the_last_on_a_long_waiting_list_is_shown(browser, make):
    call = make.Call()
    for rank in range(1, 202):
        last = make.Application(
            call=call, sent=True, state=ApplicationState.WAITLISTED, waiting_rank=rank
        )
    page = browser.get("programmes.cohort", id=call.cohort_id)
    assert f"201. {last.applicant_name}" in page.text


def test_the_first_year_of_a_long_budget_is_shown(browser, session, make):
    programme = make.Programme()
    session.add_all(
        BudgetLine(programme_id=programme.id, year=year, title=f"Post {year}-{n}", amount=1000)
        for year in range(2006, 2026)
        for n in range(12)
    )
    session.commit()
    assert "Post 2006-9" in browser.get("programmes.budget", id=programme.id).text


def test_the_first_of_many_expenses_is_shown(browser, session, make, staff):
    line = BudgetLine(programme_id=make.Programme().id, year=2025, title="Travel", amount=9000)
    session.add(line)
    session.flush()
    paid = {"line_id": line.id, "amount": 10, "entered_by_id": staff.id}
    session.add(Expense(text="Ferry", spent_on=date(2025, 1, 2), **paid))
    session.add_all(Expense(text=f"Bus {n}", spent_on=date(2025, 6, 2), **paid) for n in range(500))
    session.commit()
    assert "Ferry" in browser.get("programmes.expenses", id=line.id).text


def test_the_last_of_many_mentors_is_shown(browser, make):
    for number in range(300):
        make.Mentor(person__name=f"Bo {number}")
    make.Mentor(person__name="Yngve Vik")
    assert "Yngve Vik" in browser.get("mentors.index").text


def test_the_last_of_many_milestones_is_shown(browser, make):
    participation = make.Participation()
    for _each in range(200):
        make.Milestone(participation=participation, due_on=date(2030, 1, 1))
    make.Milestone(participation=participation, due_on=date(2030, 6, 1), title="Sold in Japan")
    assert "Sold in Japan" in browser.get("programmes.participation", id=participation.id).text


def test_links_lead_past_a_long_list_of_companies(browser, make):
    def targets() -> list[str]:
        pages = browser.get("programmes.cohort", id=cohort.id), browser.get("mentors.index")
        return [
            page.select_one(link["href"]).text
            for page in pages
            for link in page.select("main a[href^='#']")
        ]

    cohort = make.Cohort(state="running", capacity=20)
    for _each in range(10):
        make.Participation(cohort=cohort)
    assert targets() == []
    make.Participation(cohort=cohort)
    assert targets() == ["Sessions", "Places", "Waiting list", "The pool", "What is missing"]


def test_a_ranking_with_many_ties_goes_on_over_pages(browser, make):
    stage = make.CallStage()
    for number in range(60):
        application = make.Application(call=stage.call, reviewed=True, stage=stage)
        make.StageResult(application=application, stage=stage, score=100 / (3 + number % 3))
    first = browser.get("programmes.stage", id=stage.id, places=5)
    assert "places=5" in first.select_one("a[rel=next]")["href"]
    check_three_pages(browser, first, lambda page: [a.text for a in page.select("td:first-child")])
