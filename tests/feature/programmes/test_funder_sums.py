"""Figures that add up, such as grants, in the report to the funder."""

from datetime import date

import pytest

from portal.models import CompanyFate, FigurePeriod, FigureTotal, FigureUnit
from portal.programmes.presentation.funder_reports import sections_of
from tests.feature.programmes.report_data import at, made
from tests.feature.programmes.test_funder_copies import hand_over, workbook_of


@pytest.fixture
def programme(browser, make):
    browser.sign_in(make.staff("programmes"))
    return make.Programme()


@pytest.fixture
def report_grants(make, programme):
    """Add a company that began with nothing, and told its grants three months later or closed."""
    grants = make.Figure(
        name_en="Grants", unit=FigureUnit.MONEY, period=FigurePeriod.YEAR, total=FigureTotal.SUM
    )
    make.PlannedFigure(programme=programme, figure=grants)
    cohort = make.Cohort(programme=programme, starts_on=date(2025, 1, 1), ends_on=date(2025, 12, 1))

    def answer(place, month, kroner, **more):
        day = date(2025, month, 1)
        request = make.FigureRequest(
            participation=place, as_of=day, due_on=day, state="accepted", answered_at=at(month),
            figures=[grants], fate=CompanyFate.CLOSED if kroner is None else None, **more,
        )  # fmt: skip
        if kroner is not None:
            make.FigureValue(request=request, figure=grants, hundredths=kroner * 100)

    def company(kroner, *, month=1):
        place = make.Participation(cohort=cohort, joined_on=date(2025, month, 1), state="active")
        answer(place, month, 0)
        answer(place, month + 3, kroner, moment="during", months=3)

    return company


def grants_in(browser, report):
    [row] = [row for row in workbook_of(browser, report)["Numbers"] if row[1] == "Grants"]
    return row


@pytest.mark.parametrize(("others", "is_told"), [(0, True), (None, False)])
def test_companies_that_closed_without_a_figure_are_not_among_the_three(
    app, browser, session, programme, report_grants, others, is_told
):
    for kroner in (750_000, others, others):
        report_grants(kroner)
    assert (750_000 in grants_in(browser, made(app, browser, session, programme))) is is_told


@pytest.mark.parametrize("order", [1, -1])
def test_nor_among_the_three_by_which_two_reports_differ(
    app, browser, session, programme, report_grants, order
):
    for kroner in (750_000, None, None):
        report_grants(100_000)
        report_grants(kroner, month=7)
    told = []
    for last, total in [("2025-06-30", 300_000), ("2025-12-31", 1_050_000)][::order]:
        report = made(app, browser, session, programme, to_on=last)
        hand_over(browser, report)
        told.append(total in grants_in(browser, report))
    assert told == [True, False]


def test_the_list_names_no_start_of_what_adds_up(app, browser, session, programme, report_grants):
    report_grants(100_000)
    report = made(app, browser, session, programme)
    [figures] = [each for each in sections_of(report) if each.key == "figures"]
    assert [row[2:] for row in figures.rows] == [["", 100_000]]
    assert "100,000" in browser.get("programmes.funder_report", id=report.id).text


def test_nor_where_the_draft_is_older_than_their_closing(
    app, browser, session, programme, report_grants
):
    for _company in range(3):
        report_grants(100_000)
    half = made(app, browser, session, programme, to_on="2025-06-30")
    for kroner in (750_000, None, None):
        report_grants(kroner, month=7)
    year = made(app, browser, session, programme)
    hand_over(browser, year)
    assert 1_050_000 in grants_in(browser, year)
    assert 300_000 not in grants_in(browser, half)
