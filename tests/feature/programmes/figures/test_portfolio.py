"""A company sees its own curve, staff what all companies add up to."""

import csv
from datetime import UTC, date, datetime, timedelta
from io import BytesIO, StringIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    ApplicationState,
    CompanyFate,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureTotal,
    FigureUnit,
    FigureValue,
    ParticipationState,
    Programme,
)
from portal.programmes.queries.report_figures import figures
from portal.programmes.queries.report_sections import ReportPeriod
from tests.support.spreadsheets import read_csv
from tests.support.statements import recorded_statements

M, S = FigureMoment, FigureRequestState
TIMES = ((M.START, 0, 0), (M.END, 0, 6), *((M.AFTERWARDS, 12 * n, 6 + 12 * n) for n in range(1, 6)))


@pytest.fixture
def report_jobs(make, cohort, employees):
    """Put down what companies told: a list of jobs, a time each. None is no answer."""

    def put(name, *values, fate=None, organisation=None, times=TIMES, **more):
        organisation = organisation or make.Organisation(display_name=name)
        place = make.Participation(
            cohort=cohort, organisation=organisation, joined_on=date(2026, 3, 1), **more
        )
        for (moment, months, after), value in zip(times, values, strict=False):
            told = CompanyFate.TRADING if value is not None else None
            last = fate if fate and value is values[-1] else told
            answered = value is not None or last
            request = make.FigureRequest(
                participation=place, moment=moment, months=months, fate=last,
                as_of=date(2026, 3, 2) + timedelta(days=30 * after),
                due_on=date(2026, 3, 23) + timedelta(days=30 * after),
                state=S.ACCEPTED if answered else S.OPEN,
                answered_at=datetime(2026, 3, 9, tzinfo=UTC) if answered else None,
                figures=[employees],
            )  # fmt: skip
            if value is not None:
                make.FigureValue(request=request, figure=employees, hundredths=value * 100)
        return place

    return put


def cells(page, heading):
    """Return the texts of the first row of the table below a heading."""
    table = page.find("h2", string=heading).find_next("table")
    return [
        " ".join(cell.get_text(" ").split()) for cell in table.select("tbody tr:first-child > *")
    ]


def change_of(browser, team, cohort):
    """Return what staff read of a cohort's first figure from the start to now."""
    browser.sign_in(team)
    return cells(browser.get("programmes.cohort_figures", id=cohort.id), "From the start to now")[1]


def who_answered(page):
    """Return each company of the list with what it says of its answer."""
    rows = page.find("h2", string="Who answered").find_next("ul").select("li")
    return [row.get_text(" ", strip=True) for row in rows]


@pytest.mark.both_databases
def test_the_portfolio_counts_those_who_answered_both_times(
    browser, report_jobs, later, team, cohort
):
    report_jobs("Aa", 2, 5)
    report_jobs("Bb", 4, None)
    report_jobs("Cc", 3, None, fate=CompanyFate.CLOSED)
    later(2026, 12, 1)
    browser.sign_in(team)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    change = cells(page, "From the start to now")
    assert change[1] == "2 of 3 companies: 5 → 5 jobs closed: 1, an answer is missing: 1"
    assert "9 → 5" not in page.text
    assert cells(page, "At the end") == ["Employees", "5", "2.5", "2 of 3"]
    assert who_answered(page) == ["Bb Not answered", "Aa Accepted", "Cc Closed down Accepted"]
    page = browser.get("programmes.cohort_figures", id=cohort.id, at="start-0")
    assert cells(page, "At the start") == ["Employees", "9", "3", "3 of 3"]
    assert who_answered(page) == ["Aa Accepted", "Bb Accepted", "Cc Accepted"]
    whole = browser.get("programmes.programme_figures", id=cohort.programme_id)
    assert cells(whole, "From the start to now") == change


@pytest.mark.both_databases
def test_a_request_that_still_waits_for_its_answer_is_not_now(
    browser, report_jobs, later, team, cohort
):
    report_jobs("Aa", 2, 5, None)
    report_jobs("Bb", 9, None, times=TIMES[::2])
    later(2027, 9, 14)  # the last day to answer about the first year after the programme
    assert change_of(browser, team, cohort) == "1 of 1 company: 2 → 5 jobs"
    later(2027, 9, 15)
    assert change_of(browser, team, cohort) == "Nothing to compare yet an answer is missing: 2"


@pytest.mark.both_databases
def test_what_adds_up_is_what_came_since_the_start(
    browser, report_jobs, later, team, cohort, employees
):
    employees.total = FigureTotal.SUM
    report_jobs("Aa", 100, 5, 7)
    report_jobs("Bb", 1, 3, None)
    later(2027, 12, 1)
    change = "1 of 2 companies: 12 jobs since the start an answer is missing: 1"
    assert change_of(browser, team, cohort) == change


@pytest.mark.both_databases
def test_what_adds_up_and_is_not_asked_at_the_start_counts_from_the_first_answer(
    browser, report_jobs, later, team, cohort, employees
):
    employees.total = FigureTotal.SUM
    report_jobs("Aa", 5, 7, times=TIMES[1:])
    report_jobs("Bb", 3, times=TIMES[1:])
    later(2027, 12, 1)
    assert change_of(browser, team, cohort) == "2 of 2 companies: 15 jobs since the start"


@pytest.mark.both_databases
def test_the_last_correction_counts_and_nothing_that_staff_asked_back(
    browser, session, make, report_jobs, later, team, cohort, employees
):
    employees.total = FigureTotal.SUM
    report_jobs("Aa", 1, 20, 300, 4000)
    values = {each.hundredths: each for each in session.scalars(select(FigureValue))}
    values[20_00].request.state = S.RETURNED
    for old, new in ((300_00, 500_00), (4000_00, 6000_00)):
        make.FigureValue(request=values[old].request, figure=employees, number=2, hundredths=new)
    later(2028, 12, 1)
    assert change_of(browser, team, cohort) == "1 of 1 company: 6,500 jobs since the start"


@pytest.mark.both_databases
def test_what_adds_up_counts_in_the_cohort_that_a_company_came_to_last(
    browser, make, report_jobs, later, team, cohort, company, employees
):
    employees.total = FigureTotal.SUM
    report_jobs("", 1, 20, 300, organisation=company)
    place = make.Participation(cohort=make.Cohort(programme=cohort.programme), organisation=company)
    for moment, day, value in ((M.START, date(2027, 1, 4), 9), (M.END, date(2027, 6, 1), 4000)):
        request = make.FigureRequest(
            participation=place, moment=moment, as_of=day, figures=[employees], state=S.ACCEPTED,
            answered_at=datetime(2027, 6, 9, tzinfo=UTC),
        )  # fmt: skip
        make.FigureValue(request=request, figure=employees, hundredths=value * 100)
    later(2027, 12, 1)
    assert change_of(browser, team, cohort) == "1 of 1 company: 320 jobs since the start"
    page = browser.get("programmes.programme_figures", id=cohort.programme_id)
    assert cells(page, "From the start to now")[1] == "1 of 1 company: 4,020 jobs since the start"


def test_the_button_counts_the_answers_that_it_accepts(browser, make, team, cohort, employees):
    answer = {"state": S.ANSWERED, "answered_at": datetime(2026, 3, 1, tzinfo=UTC)}
    answer |= {"figures": [employees]}
    call = make.Call(cohort=cohort, programme=cohort.programme)
    refused = make.Application(call=call, sent=True, state=ApplicationState.UNSUCCESSFUL)
    make.FigureRequest(
        participation=None, application=refused, organisation=refused.organisation, **answer
    )
    browser.sign_in(team)
    assert "Accept all that wait: 1" in browser.get("programmes.cohort_figures", id=cohort.id).text
    make.FigureRequest(participation=make.Participation(cohort=cohort), **answer)
    browser.press("programmes.cohort_figures", "Accept all that wait: 2", id=cohort.id)
    page = browser.get("programmes.cohort_figures", id=cohort.id).text
    assert "Accepted: 2." in page
    assert "Accept all" not in page


def test_applicants_who_were_turned_down_stand_beside_the_companies_and_in_no_sum_of_theirs(
    browser, make, report_jobs, later, team, cohort, employees
):
    report_jobs("Aa", 2, 5)
    call = make.Call(cohort=cohort, programme=cohort.programme)
    for of, jobs in ((call, (3, 4)), (call, (10, 7)), (make.Call(), (100, 200))):
        refused = make.Application(call=of, sent=True, state=ApplicationState.UNSUCCESSFUL)
        for year, value in enumerate(jobs, start=1):
            day = date(2026 + year, 2, 1)
            request = make.FigureRequest(
                participation=None, application=refused, organisation=refused.organisation,
                moment=M.AFTERWARDS, months=12 * year, as_of=day, due_on=day, figures=[employees],
                state=S.ACCEPTED, answered_at=datetime(2026 + year, 2, 1, tzinfo=UTC),
            )  # fmt: skip
            make.FigureValue(request=request, figure=employees, hundredths=value * 100)
    later(2028, 3, 1)
    browser.sign_in(team)
    for endpoint, id in (("cohort_figures", cohort.id), ("programme_figures", cohort.programme_id)):
        page = browser.get(f"programmes.{endpoint}", id=id)
        assert page.select("thead th")[2].text == "Turned down, to compare"
        assert cells(page, "From the start to now") == [
            "Employees", "1 of 1 company: 2 → 5 jobs", "2 of 2 companies: 13 → 11 jobs",
        ]  # fmt: skip
        assert cells(page, "At the end") == ["Employees", "5", "5", "1 of 1"]
        assert who_answered(page) == ["Aa Accepted"]


def test_what_a_register_says_of_a_company_that_was_sold_is_in_no_sum(
    browser, session, report_jobs, later, team, cohort
):
    report_jobs("Aa", 2, 5)
    report_jobs("Bb", 4, 9, fate=CompanyFate.SOLD)
    report_jobs("Cc", 4, 8, fate=CompanyFate.SOLD)
    last = session.scalars(select(FigureValue).where(FigureValue.hundredths == 900)).one()
    last.source = FigureSource.REGISTER
    later(2026, 12, 1)
    browser.sign_in(team)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    said = "2 of 3 companies: 6 → 13 jobs sold, without a figure: 1"
    assert cells(page, "From the start to now")[1] == said
    assert "Turned down" not in page.main.text  # none was asked


def test_per_cents_are_averaged_and_never_added_up(
    browser, report_jobs, later, team, cohort, employees
):
    employees.unit = FigureUnit.PERCENT
    report_jobs("Aa", 20, 60)
    report_jobs("Bb", 50, 85)
    later(2026, 12, 1)
    browser.sign_in(team)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    change = "2 of 2 companies: 35 % → 72.5 % on average"
    assert cells(page, "From the start to now")[1] == change


@pytest.mark.parametrize(
    ("total", "change"),
    [
        (FigureTotal.LATEST, "1 of 1 company: 2 → 7 jobs"),
        (FigureTotal.SUM, "1 of 1 company: 12 jobs since the start"),
    ],
)
def test_a_company_that_was_in_two_cohorts_of_a_programme_counts_once(
    browser, make, report_jobs, later, team, cohort, company, employees, total, change
):
    employees.total = total
    report_jobs("", 2, 5, organisation=company)
    again = make.Cohort(programme=cohort.programme)
    place = make.Participation(cohort=again, organisation=company, joined_on=date(2027, 1, 4))
    for moment, day, value in ((M.START, date(2027, 1, 4), 6), (M.END, date(2027, 6, 1), 7)):
        request = make.FigureRequest(
            participation=place, moment=moment, as_of=day, due_on=day, figures=[employees],
            state=S.ACCEPTED, answered_at=datetime(2027, 6, 9, tzinfo=UTC),
        )  # fmt: skip
        make.FigureValue(request=request, figure=employees, hundredths=value * 100)
    later(2027, 12, 1)
    browser.sign_in(team)
    page = browser.get("programmes.programme_figures", id=cohort.programme_id)
    assert cells(page, "From the start to now")[1] == change
    assert cells(page, "At the end") == ["Employees", "7", "7", "1 of 1"]


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("state", "fate", "jobs"),
    [(S.OPEN, None, "5"), (S.WAIVED, None, "5"), (S.WAIVED, CompanyFate.CLOSED, "0")],
)
def test_an_unanswered_request_of_a_second_cohort_hides_no_answer(
    browser, make, report_jobs, team, cohort, company, employees, state, fate, jobs
):
    report_jobs("", 2, 5, organisation=company)
    again, day = make.Cohort(programme=cohort.programme), date(2027, 6, 1)
    place = make.Participation(cohort=again, organisation=company, joined_on=date(2027, 1, 4))
    newer = make.FigureRequest(
        participation=place, moment=M.END, as_of=day, due_on=day, figures=[employees],
        state=state, fate=fate,
    )  # fmt: skip
    browser.sign_in(team)
    page = browser.get("programmes.programme_figures", id=cohort.programme_id, at="end-0")
    assert cells(page, "At the end") == ["Employees", jobs, jobs, "1 of 1"]
    assert page.select(f"a[href$='{newer.id}']")  # the list still leads to what is owed


def test_where_nobody_answered_no_sum_is_told(browser, report_jobs, later, team, cohort):
    report_jobs("Aa", 2, None)
    later(2026, 12, 1)
    browser.sign_in(team)
    change = cells(browser.get("programmes.cohort_figures", id=cohort.id), "From the start to now")
    assert change[1] == "Nothing to compare yet an answer is missing: 1"


def test_the_file_keeps_numbers_and_empty_cells(browser, report_jobs, team, cohort):
    report_jobs("=Aa", 2, None)
    browser.sign_in(team)
    at = {"id": cohort.id}
    browser.get("programmes.export_cohort_figures", kind="csv", **at)
    rows = list(csv.reader(StringIO(browser.response.data.decode("utf-8-sig")), delimiter=";"))
    assert rows[0][7] == "Employees"
    assert [(row[0], row[3], row[7]) for row in rows[1:]] == [
        ("'=Aa", "At the start", "2"), ("'=Aa", "At the end", ""),
    ]  # fmt: skip
    browser.get("programmes.export_programme_figures", kind="xlsx", id=cohort.programme_id)
    sheet = load_workbook(BytesIO(browser.response.data)).active
    assert [sheet.cell(row, 8).value for row in (1, 2, 3)] == ["Employees", 2, None]


def test_the_file_names_its_columns_in_norwegian_and_says_the_unit(
    browser, make, team, cohort, turnover
):
    make.FigureRequest(participation=make.Participation(cohort=cohort), figures=[turnover])
    browser.language, turnover.name_nb = "nb", "Omsetning"
    browser.sign_in(team)
    browser.get("programmes.export_cohort_figures", kind="csv", id=cohort.id)
    headings = browser.response.text.splitlines()[0].split(";")
    assert (headings[2], headings[7]) == ("Deltakelse", "Omsetning (kr)")


@pytest.mark.both_databases
def test_a_company_sees_its_curve_and_where_five_others_are(
    browser, report_jobs, company, founder, cohort
):
    place = report_jobs("", 2, 5, organisation=company, state=ParticipationState.ACTIVE)
    for number in range(4):
        report_jobs(f"Other {number}", 1, 10 * number)
    report_jobs("Not reached", 1, 90, fate=CompanyFate.UNREACHABLE)
    browser.sign_in(founder)
    page = browser.get("programmes.participation", id=place.id)
    assert [text.text for text in page.select(".chart .value")] == ["2", "5"]
    assert "Half of the others" not in page.text
    report_jobs("The fifth", 1, 40)
    page = browser.get("programmes.participation", id=place.id)
    assert "Half of the others in your cohort lie between 10 and 30." in page.text


def test_for_staff_too_a_company_is_none_of_its_own_five_others(browser, report_jobs, team):
    for number in range(5):
        place = report_jobs(f"Firm {number}", 1, 10 * number, state=ParticipationState.ACTIVE)
    browser.sign_in(team)
    page = browser.get("programmes.participation", id=place.id)
    assert page.select(".chart")
    assert "Half of the others" not in page.text


def test_a_company_of_the_same_person_is_none_of_the_others(
    browser, make, report_jobs, company, founder
):
    place = report_jobs("", 2, 5, organisation=company)
    for number in range(5):
        last = report_jobs(f"Other {number}", 1, 10 * number)
    make.Affiliation(person=founder, organisation=last.organisation)
    browser.sign_in(founder)
    assert "Half of the others" not in browser.get("programmes.participation", id=place.id).text


def test_the_others_are_those_of_the_cohort_whose_answer_for_the_same_time_stands(
    browser, session, make, report_jobs, cohort, company, founder
):
    place = report_jobs("", 2, 5, 7, organisation=company)
    for number in range(4):
        report_jobs(f"Other {number}", 1, 1, 10 * number)
    report_jobs("Another year", 1, 1, None, 40)
    elsewhere, asked_back = (
        report_jobs("Another cohort", 1, 1, 40),
        report_jobs("Asked back", 1, 1, 40),
    )
    elsewhere.cohort = make.Cohort(programme=cohort.programme)
    of_this_year = select(FigureRequest).filter_by(participation_id=asked_back.id, months=12)
    request = session.scalars(of_this_year).one()
    request.state, request.question = S.RETURNED, "So many?"
    browser.sign_in(founder)
    assert "Half of the others" not in browser.get("programmes.participation", id=place.id).text
    request.state = S.ANSWERED
    assert "between 10 and 30." in browser.get("programmes.participation", id=place.id).text


def test_fifty_companies_with_five_years_cost_no_more_than_ten(
    browser, session, report_jobs, later, team, cohort, company, founder
):
    place = report_jobs("", *range(1, 8), organisation=company)
    counted = []
    for size in (10, 40):
        for number in range(size):
            report_jobs(f"Company {size} {number}", *range(number, number + 7))
        later(2032, 1, 1)
        for person, endpoint, id in (
            (team, "cohort_figures", cohort.id), (founder, "participation", place.id),
        ):  # fmt: skip
            browser.sign_in(person)
            browser.get(f"programmes.{endpoint}", id=id)
            with recorded_statements() as statements:
                browser.get(f"programmes.{endpoint}", id=id)
            counted.append(len(statements))
    assert counted[:2] == counted[2:]
    assert max(counted) <= 12, counted


def test_a_figure_that_is_not_asked_any_more_counts_and_is_told_from_its_namesake(
    app, browser, make, team, cohort, report_jobs, employees
):
    place = report_jobs("Alfa", 2, 5)
    browser.sign_in(team)
    browser.send("programmes.move_figure", id=employees.id, move="archive")
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert "asked until" not in page.text
    assert "2 → 5" in page.text
    namesake = make.Figure(key="employees_2", name_en="Employees", name_nb="Ansatte")
    make.FigureRequest(
        participation=place, moment=M.AFTERWARDS, months=12, as_of=date(2027, 8, 31),
        figures=[namesake],
    )  # fmt: skip
    names = ["Employees (asked until 2 March 2026)", "Employees"]
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert [each.text for each in page.select("tbody th")][:2] == names
    browser.get("programmes.export_cohort_figures", id=cohort.id, kind="csv")
    assert names[0] in browser.response.text.replace("\u00a0", " ")
    programme_id = cohort.programme_id
    with app.app_context():
        period = ReportPeriod(date(2026, 1, 1), date(2027, 12, 31), today=date(2027, 12, 31))
        section = figures(db.session.get_one(Programme, programme_id), period)
    assert [each.name["nb"] for each in section.numbers] == [
        "Ansatte (spurt om fram til 2.\u00a0mars 2026)", "Ansatte",
    ]  # fmt: skip


def test_the_file_marks_what_the_sums_leave_out(browser, session, report_jobs, team, cohort):
    report_jobs("Aa", 2, 5)
    doubted = select(FigureRequest).filter_by(
        participation_id=report_jobs("Bb", 4, 900).id, moment="end"
    )
    request = session.scalars(doubted).one()
    request.question, request.state = "900?", FigureRequestState.RETURNED
    browser.sign_in(team)
    browser.get("programmes.export_cohort_figures", id=cohort.id, kind="csv")
    marks = {
        row["Employees"]: row["Not counted in the sums"] for row in read_csv(browser.response.data)
    }
    assert (marks[900], bool(marks[5])) == ("Employees", False)


@pytest.mark.both_databases
def test_the_range_of_a_figure_stays_after_a_quarter_that_asks_for_another(
    browser, make, report_jobs, company, founder, grants
):
    place = report_jobs("", 2, organisation=company)
    others = [report_jobs(f"Other {number}", 10 * number) for number in range(5)]
    for number, each in enumerate([*others, place]):
        quarter = make.FigureRequest(
            participation=each, moment=M.DURING, months=3, as_of=date(2026, 6, 2),
            figures=[grants], state=S.ACCEPTED, answered_at=datetime(2026, 6, 9, tzinfo=UTC),
        )  # fmt: skip
        make.FigureValue(request=quarter, figure=grants, hundredths=number * 500_00)
    browser.sign_in(founder)
    page = browser.get("programmes.participation", id=place.id)
    assert "between NOK 500 and NOK 1,500." in page.text
    assert "between 10 and 30." in page.text


def test_the_range_is_of_the_time_at_which_the_curve_ends(browser, report_jobs, company, founder):
    place = report_jobs("", 2, None, fate=CompanyFate.TRADING, organisation=company)
    for number in range(5):
        report_jobs(f"Other {number}", 10 * number, 100 * number)
    browser.sign_in(founder)
    page = browser.get("programmes.participation", id=place.id)
    assert [text.text for text in page.select(".chart .value")] == ["2"]
    assert "between 10 and 30." in page.text


def test_a_company_that_was_not_reached_is_noted_and_leaves_both_sums(
    browser, report_jobs, later, team, cohort
):
    report_jobs("Aa", 2, 5)
    report_jobs("Bb", 4, 9, fate=CompanyFate.UNREACHABLE)
    later(2026, 12, 1)
    assert change_of(browser, team, cohort) == "1 of 2 companies: 2 → 5 jobs not reached: 1"


def test_the_link_says_that_the_file_has_all_periods(browser, report_jobs, team, cohort):
    report_jobs("Aa", 2, None)
    browser.sign_in(team)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert page.select_one(".exports a").text == "Download all periods as CSV"
