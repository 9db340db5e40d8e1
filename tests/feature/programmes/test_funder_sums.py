"""Figures that add up, such as grants, in the report to the funder."""

from datetime import date

import pytest

from portal.models import CompanyFate, FigurePeriod, FigureTotal, FigureUnit
from portal.programmes.presentation.funder_reports import sections_of
from tests.feature.programmes.report_data import at, made, make_year
from tests.feature.programmes.test_funder_copies import workbook_of


@pytest.fixture
def report_of(app, browser, make, session):
    """Make a report of companies that began with nothing, and told this in November or closed."""
    programme = make.Programme()
    grants = make.Figure(
        name_en="Grants", unit=FigureUnit.MONEY, period=FigurePeriod.YEAR, total=FigureTotal.SUM
    )
    make.PlannedFigure(programme=programme, figure=grants)

    def tell(place, month, kroner, **more):
        day = date(2025, month, 1)
        request = make.FigureRequest(
            participation=place, as_of=day, due_on=day, state="accepted", answered_at=at(month),
            figures=[grants], fate=CompanyFate.CLOSED if kroner is None else None, **more,
        )  # fmt: skip
        if kroner is not None:
            make.FigureValue(request=request, figure=grants, hundredths=kroner * 100)

    def report(*told):
        for (place, _more), kroner in zip(make_year(make, programme), told, strict=False):
            tell(place, 2, 0)
            tell(place, 11, kroner, moment="during", months=9)
        browser.sign_in(make.staff("programmes"))
        return made(app, browser, session, programme)

    return report


@pytest.mark.parametrize(("others", "is_told"), [(0, True), (None, False)])
def test_companies_that_closed_without_a_figure_are_not_among_the_three(
    browser, report_of, others, is_told
):
    numbers = workbook_of(browser, report_of(750_000, others, others))["Numbers"]
    [row] = [row for row in numbers if row[1] == "Grants"]
    assert (750_000 in row) is is_told


def test_the_list_names_no_start_of_what_adds_up(browser, report_of):
    report = report_of(100_000)
    [figures] = [each for each in sections_of(report) if each.key == "figures"]
    assert [row[2:] for row in figures.rows] == [["", 100_000]]
    assert "100,000" in browser.get("programmes.funder_report", id=report.id).text
