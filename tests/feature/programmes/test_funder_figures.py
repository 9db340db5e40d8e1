"""Two reports to a funder do not give away where one company began."""

from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import insert, select

from portal.models import BudgetLine, requested_figure
from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.report_data import at, made, make_year
from tests.feature.programmes.test_funder_copies import workbook_of


@pytest.fixture
def programme(make):
    return make.Programme()


@pytest.fixture
def figure(make, programme):
    return make.PlannedFigure(programme=programme).figure


@pytest.fixture
def places(browser, make, programme):
    browser.sign_in(make.staff("programmes"))
    return [place for place, _entry in make_year(make, programme)]


@pytest.fixture
def report_jobs(make, session, figure):
    """Let a company tell its jobs on the first day of a month."""

    def record_jobs(place, month, jobs):
        day = date(2025, month, 1)
        asked = make.FigureRequest(
            participation=place, as_of=day, due_on=day, state="accepted", answered_at=at(month)
        )
        session.execute(insert(requested_figure).values(request_id=asked.id, figure_id=figure.id))
        make.FigureValue(request=asked, figure=figure, hundredths=jobs * 100)
        session.commit()

    return record_jobs


def in_workbook(browser, report, figure):
    copy = browser.client.get(f"/programmes/manage/reports/{report.id}/copy?kind=xlsx")
    rows = load_workbook(BytesIO(copy.data)).worksheets[0].values
    return next(row[2:4] for row in rows if row[1] == figure.name_en)


def test_the_start_of_a_newcomer_is_not_the_difference_of_two_reports(
    app, browser, session, programme, places, figure, report_jobs
):
    for place in places[:3]:
        for month, jobs in ((2, 2), (5, 3), (11, 5)):
            report_jobs(place, month, jobs)
    report_jobs(places[3], 7, 40)
    report_jobs(places[3], 11, 41)
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=spring.id)
    year = made(app, browser, session, programme)
    assert in_workbook(browser, spring, figure) == (6, 9)
    start, now = in_workbook(browser, year, figure)
    assert (str(start)[:8], now) == ("Not told", 56)
    page = browser.get("programmes.funder_report", id=year.id).text
    assert "46 → 56" in page
    assert "leaves the start out" in page


@pytest.mark.parametrize("into", ["another", "one_of_them"])
def test_a_merge_between_two_reports_does_not_give_a_newcomer_away(
    app, browser, session, make, programme, places, figure, report_jobs, into
):
    for place in places[:3]:
        for month, jobs in ((2, 2), (5, 3), (11, 5)):
            report_jobs(place, month, jobs)
    report_jobs(places[3], 7, 40)
    report_jobs(places[3], 11, 41)
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=spring.id)
    kept = make.Organisation() if into == "another" else places[1].organisation
    merge_organisations(app, session, make, kept, places[0].organisation)
    year = made(app, browser, session, programme)
    assert in_workbook(browser, spring, figure) == (6, 9)
    assert str(in_workbook(browser, year, figure)[0]).startswith("Not told")


@pytest.mark.parametrize("is_counted", [True, False])
def test_a_draft_is_made_again_when_one_of_its_companies_was_merged(
    app, browser, session, make, programme, places, is_counted
):
    year = made(app, browser, session, programme)
    gone = places[0].organisation if is_counted else make.Organisation()
    merge_organisations(app, session, make, make.Organisation(), gone)
    final, status = {"comment": "", "is_final": "y"}, 409 if is_counted else 302
    page = browser.fill("programmes.funder_report", final, id=year.id, expect=status)
    assert ("was merged since it was made" in page.text) is is_counted


def test_the_start_is_told_again_of_the_same_companies(
    app, browser, session, programme, places, figure, report_jobs
):
    for place in places[:3]:
        for month, jobs in ((2, 2), (5, 3), (11, 5)):
            report_jobs(place, month, jobs)
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=spring.id)
    assert in_workbook(browser, made(app, browser, session, programme), figure) == (6, 15)


def test_corrected_starts_do_not_hide_that_one_company_alone_has_moved(
    app, browser, session, programme, places, figure, report_jobs
):
    for place in places[:3]:
        for month, jobs in ((3, 2), (5, 3)):
            report_jobs(place, month, jobs)
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=spring.id)
    for place in places[:2]:
        report_jobs(place, 2, 1)
    report_jobs(places[2], 11, 43)
    year = made(app, browser, session, programme)
    assert "4 → 49" in browser.get("programmes.funder_report", id=year.id).text
    assert 49 not in in_workbook(browser, year, figure)
    assert in_workbook(browser, spring, figure) == (6, 9)


def test_companies_that_told_only_their_start_are_not_said_to_be_none(
    app, browser, session, programme, places, figure, report_jobs
):
    for place in places[:3]:
        report_jobs(place, 2, 4)
    report = made(app, browser, session, programme)
    assert "No company to compare yet." in in_workbook(browser, report, figure)


def test_per_cents_are_averaged_and_the_funder_does_not_read_that_just_one_is_missing(
    app, browser, session, make, programme, places, figure, report_jobs
):
    figure.unit = "percent"
    for place, share in zip(places, (20, 30, 41), strict=False):
        report_jobs(place, 2, 10)
        report_jobs(place, 11, share)
    report_jobs(places[3], 2, 50)
    day = date(2025, 5, 1)
    make.FigureRequest(participation=places[3], as_of=day, due_on=day, figures=[figure])
    report = made(app, browser, session, programme)
    page = browser.get("programmes.funder_report", id=report.id)
    assert "10 % → 30.33 %" in " ".join(page.text.split())
    assert "3 of 4 companies" in page.text
    assert "the average of the companies" in page.text
    [row] = [row for row in workbook_of(browser, report)["Numbers"] if row[1] == figure.name_en]
    assert row[2:6] == [10, 30.33, "%", "at least 3 of 4 companies"]
    book = dict(row[:2] for row in workbook_of(browser, report)["Code book"])
    assert [name for name in book if "the average" in book[name]] == [figure.name_en]


def test_an_applicant_who_was_turned_down_is_none_of_the_companies_that_a_figure_covers(
    app, browser, session, make, programme, places, figure, report_jobs
):
    for place in places[:3]:
        report_jobs(place, 2, 2)
        report_jobs(place, 11, 5)
    refused = make.Application(call=make.Call(programme=programme), sent=True, state="unsuccessful")
    for month in (2, 11):
        day = date(2025, month, 1)
        asked = make.FigureRequest(
            participation=None, application=refused, organisation=refused.organisation, as_of=day,
            due_on=day, state="accepted", answered_at=at(month), figures=[figure],
        )  # fmt: skip
        make.FigureValue(request=asked, figure=figure, hundredths=40_00)
    report = made(app, browser, session, programme)
    [row] = [row for row in workbook_of(browser, report)["Numbers"] if row[1] == figure.name_en]
    assert row[2:] == [6, 15, None, "3 of 3 companies"]


def test_an_average_is_rounded_as_in_the_portfolio(
    app, browser, session, programme, places, figure, report_jobs
):
    figure.unit = "percent"
    for place, share in zip(places, (20, 30, 42), strict=False):
        report_jobs(place, 2, 10)
        report_jobs(place, 11, share)
    report = made(app, browser, session, programme)
    assert "30.67" in browser.get("programmes.funder_report", id=report.id).text


def test_a_payment_that_was_cancelled_with_a_minus_can_be_entered_again(browser, make, session):
    browser.sign_in(make.staff("programmes"))
    budget = {"title": "Mentors", "year": "2025", "amount": "100 000"}
    browser.fill("programmes.budget", budget, id=make.Programme().id)
    line = session.scalars(select(BudgetLine)).one()
    for amount, status in (("40 000", 302), ("-kr 40 000", 302), ("40 000", 302), ("40 000", 422)):
        paid = {"text": "Invoice 17", "spent_on": "2025-03-01", "amount": amount}
        browser.fill("programmes.expenses", paid, id=line.id, expect=status)
    assert "40,000 of" in browser.get("programmes.expenses", id=line.id).select_one(".lead").text


def test_an_overspent_line_says_by_how_much(browser, make, session):
    browser.sign_in(make.staff("programmes"))
    budget = {"title": "Mentors", "year": "2025", "amount": "1000"}
    browser.fill("programmes.budget", budget, id=make.Programme().id)
    line = session.scalars(select(BudgetLine)).one()
    pages = {"programmes.budget": line.programme_id, "programmes.expenses": line.id}
    for amount, said in (("1000", []), ("250", ["NOK 250 over budget"])):
        paid = {"text": "Invoice", "spent_on": "2025-03-01", "amount": amount}
        browser.fill("programmes.expenses", paid, id=line.id)
        for page, id in pages.items():
            marks = browser.get(page, id=id).select("main .status")
            assert [" ".join(each.text.split()) for each in marks] == said


def test_from_the_start_to_now_the_closed_count_as_none_and_the_silent_not_at_all(
    app, browser, session, make
):
    browser.sign_in(make.staff("programmes"))
    cohort = make.Cohort(starts_on=date(2025, 2, 1), ends_on=date(2025, 11, 1))
    figure = make.Figure(name_en="Jobs")
    for start, end, fate in (
        (2, 5, "trading"), (4, None, None), (3, None, "closed"), (10, None, "unreachable"),
        (20, None, "sold"),
    ):  # fmt: skip
        place = make.Participation(cohort=cohort, joined_on=cohort.starts_on, state="active")
        for moment, day, jobs, said in (
            ("start", cohort.starts_on, start, "trading"), ("end", cohort.ends_on, end, fate),
        ):  # fmt: skip
            answer = {"state": "accepted", "answered_at": at(11), "fate": said} if said else {}
            request = make.FigureRequest(
                participation=place, moment=moment, as_of=day, due_on=day, figures=[figure],
                **answer,
            )  # fmt: skip
            if jobs:
                make.FigureValue(request=request, figure=figure, hundredths=jobs * 100)
    report = made(app, browser, session, cohort.programme)
    page = browser.get("programmes.funder_report", id=report.id)
    said = page.select_one("[aria-labelledby=figures] .facts").text
    assert "5 → 5" in said
    assert "2 of 5 companies" in said


@pytest.mark.parametrize(("made_on", "covers"), [(2, "3 of 3"), (20, "3 of 6")])
def test_who_was_asked_in_december_is_silent_once_their_time_is_over(
    at, app, browser, session, make, programme, figure, report_jobs, made_on, covers
):
    cohort = make.Cohort(programme=programme, starts_on=date(2025, 1, 1))
    places = [make.Participation(cohort=cohort, joined_on=date(2025, 1, 1)) for _ in range(6)]
    for place in places:
        report_jobs(place, 1, 2)
    for place in places[:3]:
        report_jobs(place, 12, 5)
    for place in places[3:]:
        days = {"as_of": date(2025, 12, 15), "due_on": date(2026, 1, 5)}
        asked = make.FigureRequest(participation=place, **days)
        session.execute(insert(requested_figure).values(request_id=asked.id, figure_id=figure.id))
    now = datetime(2026, 1, made_on, 12, tzinfo=UTC)
    at(now)
    browser.sign_in(make.staff("programmes"), now=now)
    report = made(app, browser, session, programme, from_on="2025-01-01", to_on="2025-12-31")
    [row] = [each for each in workbook_of(browser, report)["Numbers"] if each[1] == figure.name_en]
    assert row[-1] == f"{covers} companies"


def test_a_draft_leads_nobody_to_the_figures_of_their_own_company(
    app, browser, session, make, team, programme, places, report_jobs
):
    for place in places[:2]:
        report_jobs(place, 2, 3)
    make.Affiliation(person=team, organisation=places[0].organisation)
    browser.sign_in(team)
    report = made(app, browser, session, programme)
    page = browser.get("programmes.funder_report", id=report.id)
    (link,) = page.select("a[href*='/figure-requests/']")
    browser.open("GET", link["href"])
