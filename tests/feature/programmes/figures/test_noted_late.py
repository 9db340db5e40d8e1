"""What staff learn or ask for in January stays in the report of the year that it is about."""

from datetime import UTC, date, datetime

import pytest

from portal.core import clock
from portal.models import CompanyFate, FigureMoment, MilestoneState
from tests.feature.programmes.figures.request_steps import record
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers


@pytest.fixture
def report_of(app, browser, session, later, team, cohort):
    cohort.ends_on = date(2027, 6, 30)
    later(2027, 1, 28)
    browser.sign_in(team)

    def read(first, last):
        return numbers(made(app, browser, session, cohort.programme, from_on=first, to_on=last))

    return read


def test_a_missed_milestone_that_was_reached_keeps_its_day(browser, make, place, report_of):
    missed = make.Milestone(participation=place, state="missed", due_on=date(2026, 12, 10))
    browser.press("programmes.milestone", "It was reached after all", id=missed.id)
    assert "has handed in nothing" in browser.get("programmes.judge_milestone", id=missed.id).text
    assert missed.title in browser.get("site.desk").text
    browser.fill("programmes.judge_milestone", {"verdict": "achieved"}, id=missed.id)
    assert (missed.state, missed.due_on) == (MilestoneState.ACHIEVED, date(2026, 12, 10))
    assert report_of("2026-01-01", "2026-12-31")["milestones.achieved"] == 1


@pytest.mark.both_databases
@pytest.mark.parametrize(("asked_on", "in_years"), [(10, [1, 0]), (11, [0, 1])])
def test_more_time_to_answer_moves_no_request(make, place, report_of, asked_on, in_years):
    make.FigureRequest(
        participation=place, moment=FigureMoment.DURING, months=9, as_of=date(2026, 12, 2),
        created_at=datetime(2026, 12, asked_on, 12, tzinfo=UTC), due_on=date(2027, 1, 26),
    )  # fmt: skip
    reports = report_of("2026-01-01", "2026-12-31"), report_of("2027-01-01", "2027-01-27")
    assert [each["answers.asked"] for each in reports] == in_years


@pytest.mark.parametrize(
    ("page", "answers", "state"),
    [
        ("programmes.judge_milestone", {"verdict": "achieved"}, "achieved"),
        ("programmes.drop_milestone", {"reason": "It shows nothing."}, "dropped"),
    ],
)
def test_what_was_handed_in_is_judged_after_its_company_has_left(
    browser, make, team, place, page, answers, state
):
    handed_in = make.Milestone(participation=place, state="submitted", evidence="A contract.")
    planned = make.Milestone(participation=place)
    browser.sign_in(team)
    browser.fill("programmes.leave_cohort", {"reason": "No time."}, id=place.id)
    assert handed_in.title in browser.get("site.desk").text
    assert "Read and answer" in browser.get("programmes.milestone", id=handed_in.id).text
    assert "ask for more" not in browser.get("programmes.judge_milestone", id=handed_in.id).text
    browser.fill(page, answers, id=handed_in.id)
    assert handed_in.state == state
    browser.send("programmes.drop_milestone", {"reason": "Gone."}, id=planned.id, expect=409)


def test_a_later_closure_does_not_wipe_the_figures_of_the_start(
    browser, team, figure_request, link
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    browser.sign_in(team)
    closed, at = {"fate": "closed", "source_note": "By phone"}, {"id": figure_request.id}
    page = browser.fill("programmes.enter_figures", closed, expect=422, **at)
    assert "The figures of its start would count as 0." in page.text
    browser.fill("programmes.enter_figures", closed | {"figure_employees": ""}, **at)


def test_a_company_that_has_closed_since_does_not_wipe_its_own_start(browser, figure_request, link):
    figure_request.asks_fate = True
    closed = {"figure_employees": "8", "fate": "closed"}
    page = browser.fill("figures.answer", closed, token=link, expect=422)
    assert "These are the figures of your start" in page.text
    assert page.select_one("[name=figure_employees]")["value"] == "8"
    browser.fill("figures.answer", closed | {"figure_employees": ""}, token=link)
    assert figure_request.fate == "closed"


def test_a_company_that_the_register_calls_gone_was_in_business_at_its_start(
    browser, session, team, company, figure_request, later, run_jobs
):
    later(2026, 8, 31)
    run_jobs()
    session.add(record(company, clock.now(), deleted_on=date(2026, 8, 20)))
    browser.sign_in(team, now=clock.now())
    learned = {"figure_employees": "3", "source_note": "Its application"}
    browser.fill("programmes.enter_figures", learned, id=figure_request.id)
    assert figure_request.fate is CompanyFate.TRADING
