"""What a funder was given stays as it was, whatever becomes of the records and of other reports."""

import json
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.members.privacy.retention import batches
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import BudgetLine, Cluster
from portal.platform.database import transaction
from portal.programmes import jobs as programme_jobs
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_copies import (
    NOT_TOLD,
    document_of,
    hand_over,
    workbook_of,
)

TEN_YEARS_LATER = datetime(2035, 2, 1, tzinfo=UTC)


@pytest.fixture
def programme(browser, make):
    browser.sign_in(make.staff("programmes"))
    return make.Programme()


@pytest.fixture
def report_jobs(make):
    """Let companies of a programme tell their jobs on the first day of a month of 2025."""
    figure, places = make.Figure(name_en="Jobs"), {}
    companies = {name: make.Organisation() for name in "abcd"}

    def record_jobs(programme, month, **jobs):
        day, answered_at = date(2025, month, 1), datetime(2025, month, 2, tzinfo=UTC)
        for name, number in jobs.items():
            if (programme, name) not in places:
                of = {"cohort__programme": programme, "organisation": companies[name]}
                places[programme, name] = make.Participation(**of)
            request = make.FigureRequest(
                participation=places[programme, name], as_of=day, due_on=day, state="accepted",
                answered_at=answered_at, figures=[figure],
            )  # fmt: skip
            make.FigureValue(request=request, figure=figure, hundredths=number * 100)

    return record_jobs


def jobs_in(browser, report):
    """Return what the funder reads of the jobs: at the start, and now."""
    return next(row[2:4] for row in workbook_of(browser, report)["Numbers"] if row[1] == "Jobs")


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("in_november", "told"),
    [
        ({"a": 5, "b": 5, "c": 5, "d": 41}, [NOT_TOLD, 56]),
        ({"a": 43, "b": 3, "c": 3}, [None, NOT_TOLD]),
    ],
    ids=["all grew beside a newcomer", "one alone grew"],
)
@pytest.mark.parametrize("from_on", ["2025-01-01", "2025-07-01"], ids=["both", "the first"])
def test_totals_are_told_and_left_out_as_before_once_lists_are_cleared(
    app, browser, session, programme, report_jobs, in_november, told, from_on
):
    report_jobs(programme, 2, a=2, b=2, c=2)
    report_jobs(programme, 5, a=3, b=3, c=3)
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    hand_over(browser, spring)
    if "d" in in_november:
        report_jobs(programme, 7, d=40)
    report_jobs(programme, 11, **in_november)
    later = made(app, browser, session, programme, from_on=from_on)
    hand_over(browser, later)
    assert (jobs_in(browser, spring), jobs_in(browser, later)) == ([6, 9], told)
    session.commit()
    with app.app_context(), transaction():
        assert batches.clear_batch(BY_KEY["report_lists"], now=TEN_YEARS_LATER)
    assert (jobs_in(browser, spring), jobs_in(browser, later)) == ([6, 9], told)


@pytest.mark.both_databases
def test_a_company_leaves_the_lists_of_figures_when_its_start_is_cleared(
    app, browser, session, make, programme, report_jobs
):
    other = make.Programme()
    report_jobs(programme, 1, a=77)
    report_jobs(programme, 3, b=2, c=2, d=2)
    report_jobs(other, 3, a=2)
    report_jobs(other, 11, a=5)
    report_jobs(programme, 11, a=80, b=5, c=5, d=5)
    report, elsewhere = (
        made(app, browser, session, each, from_on="2025-07-01") for each in (programme, other)
    )
    hand_over(browser, report)
    copies, untouched = (
        (workbook_of(browser, report), document_of(browser, report)),
        elsewhere.content,
    )
    assert "[7700, 8000]" in json.dumps(report.content)
    session.commit()
    with app.app_context(), transaction():
        assert batches.clear_batch(BY_KEY["figures"], now=TEN_YEARS_LATER) == 1
    page = browser.get("programmes.funder_report", id=report.id)
    figures = page.select_one("[aria-labelledby=figures]")
    assert [row.select("td")[1].text for row in figures.select("tbody tr")] == ["2"] * 3
    assert "not listed any more" in figures.text
    session.expire_all()
    assert "[7700, 8000]" not in json.dumps(report.content)
    assert (workbook_of(browser, report), document_of(browser, report)) == copies
    assert elsewhere.content == untouched


def test_the_reports_of_two_programmes_do_not_differ_by_one_company(
    app, browser, session, make, programme, report_jobs
):
    other = make.Programme()
    for month, jobs in ((2, 2), (11, 5)):
        report_jobs(programme, month, a=jobs, b=jobs, c=jobs)
        report_jobs(other, month, a=jobs, b=jobs, c=jobs, d=40)
    first, second = (made(app, browser, session, each) for each in (programme, other))
    assert jobs_in(browser, second) == [46, 55]
    hand_over(browser, first)
    assert (jobs_in(browser, first), jobs_in(browser, second)) == ([6, 15], [None, NOT_TOLD])


def test_its_sender_stays_when_the_cluster_gets_another_name(app, browser, session, programme):
    report, draft = (made(app, browser, session, programme) for _each in range(2))
    hand_over(browser, report)
    before = workbook_of(browser, report), document_of(browser, report)
    session.scalars(select(Cluster)).one().name = "Another name"
    assert (workbook_of(browser, report), document_of(browser, report)) == before
    assert document_of(browser, draft)[1]["sender"] == "Another name"


def test_how_one_more_company_ended_is_not_worked_out_from_the_zeros_beside_it(
    app, browser, session, make, programme
):
    cohort = make.Cohort(programme=programme, starts_on=date(2025, 1, 1), ends_on=date(2026, 1, 1))
    for month in (3, 4, 5, 9):
        days = {"joined_on": cohort.starts_on, "left_on": date(2025, month, 1)}
        make.Participation(cohort=cohort, state="left_early", **days)

    def endings(report):
        rows = workbook_of(browser, report)["Numbers"]
        return [row[3] for row in rows if row[0] == "Companies"][3:]

    spring = made(app, browser, session, programme, to_on="2025-06-30")
    hand_over(browser, spring)
    assert endings(spring) == [3, 0, 0, 3, 0]
    assert endings(made(app, browser, session, programme)) == [4, *[NOT_TOLD] * 4]


def clear(app, session, rule):
    session.commit()
    with app.app_context(), transaction():
        assert batches.clear_batch(BY_KEY[rule], now=TEN_YEARS_LATER)
    session.expire_all()


def test_it_stays_when_the_worker_runs_its_job_once_more(
    app, browser, session, programme, report_jobs
):
    report = made(app, browser, session, programme)
    hand_over(browser, report)
    before = workbook_of(browser, report)
    report_jobs(programme, 2, a=2, b=2, c=2)
    session.commit()
    with app.app_context():
        programme_jobs.make_report(str(report.id))
    assert workbook_of(browser, report) == before


def test_figures_that_are_cleared_leave_the_lines_of_what_has_changed(
    app, browser, session, programme, report_jobs
):
    report_jobs(programme, 1, a=77)
    report_jobs(programme, 5, a=80)
    hand_over(browser, made(app, browser, session, programme))
    report_jobs(programme, 11, a=90)
    later = made(app, browser, session, programme)

    def changed_cells():
        page = browser.get("programmes.funder_report", id=later.id)
        return {cell.text for cell in page.select("#changes ~ details td")}

    assert {"77", "80", "90"} < changed_cells()
    clear(app, session, "figures")
    assert not {"77", "80", "90"} & changed_cells()


def test_lists_that_were_cleared_are_not_compared_line_by_line(
    app, browser, session, make, programme
):
    place = make.Participation(cohort__programme=programme, state="active")
    make.Milestone(participation=place, due_on=date(2025, 5, 1))
    hand_over(browser, made(app, browser, session, programme))
    clear(app, session, "report_lists")
    make.Milestone(participation=place, due_on=date(2025, 8, 1))
    page = browser.get("programmes.funder_report", id=made(app, browser, session, programme).id)
    assert "1 → 2" in page.text
    assert not page.select("#changes ~ details")


def test_what_it_says_of_the_older_aid_of_a_company_goes_with_its_lists(
    app, browser, session, make, programme
):
    place = make.Participation(cohort__programme=programme, state="active")
    for first, last in (("2024-01-01", "2024-06-30"), ("2024-07-01", "2024-12-31")):
        hand_over(browser, made(app, browser, session, programme, from_on=first, to_on=last))
    about = {"about_type": "participation", "about_id": place.id, "created_at": clock.now()}
    make.AidEntry(organisation=place.organisation, granted_on=date(2024, 3, 1), **about)
    make.Milestone(participation=place, due_on=date(2025, 5, 1))
    report = made(app, browser, session, programme)
    hand_over(browser, report)
    name = place.organisation.display_name
    assert f"{name} was given" in browser.get("programmes.funder_report", id=report.id).text
    clear(app, session, "report_lists")
    assert name not in browser.get("programmes.funder_report", id=report.id).text


def test_a_draft_does_not_link_to_figures_that_were_cleared(
    app, browser, session, programme, report_jobs
):
    report_jobs(programme, 1, a=77)
    report_jobs(programme, 11, a=80)
    draft = made(app, browser, session, programme)
    clear(app, session, "figures")
    page = browser.get("programmes.funder_report", id=draft.id)
    cleared, kept = page.select("[aria-labelledby=answers] tbody tr")
    assert not cleared.select("a")
    browser.open("GET", kept.select_one("a")["href"], expect=200)


def test_a_draft_does_not_link_to_a_budget_line_that_was_removed(app, browser, session, programme):
    for title in ("Rent", "Travel"):
        line = {"title": title, "year": "2025", "amount": "1000"}
        browser.fill("programmes.budget", line, id=programme.id)
    gone, kept = session.scalars(select(BudgetLine))
    draft = made(app, browser, session, programme)
    browser.send("programmes.remove_budget_line", id=gone.id)
    page = browser.get("programmes.funder_report", id=draft.id)
    assert [a.text for a in page.select("[aria-labelledby=money] tbody a")] == [kept.title]
