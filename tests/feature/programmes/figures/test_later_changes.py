"""What companies told stays where it is when a cohort gets other days."""

from datetime import date

import pytest

from portal.models import FigureMoment, FigureRequestState


@pytest.fixture
def extend(browser, team, cohort, later):
    """Give the cohort more time, once its last day has come."""

    def until_december():
        later(2026, 9, 1)
        browser.sign_in(team)
        browser.fill("programmes.edit_cohort", {"ends_on": "2026-12-15"}, id=cohort.id)

    return until_december


def test_companies_that_began_together_stay_together_when_their_cohort_is_extended(
    make, cohort, extend
):
    requests = [
        make.FigureRequest(
            participation=make.Participation(cohort=cohort, state="active", joined_on=day),
            moment=FigureMoment.END, as_of=cohort.ends_on,
        )
        for day in (date(2025, 12, 1), date(2026, 3, 2))
    ]  # fmt: skip
    extend()
    assert [(each.moment, each.months) for each in requests] == [(FigureMoment.DURING, 6)] * 2


def test_the_figures_of_a_quarter_stay_when_the_cohort_is_extended_soon_after_it(
    browser, make, team, cohort, place, employees, extend
):
    place.joined_on, cohort.ends_on = cohort.starts_on, date(2026, 6, 20)
    asked = {"participation": place, "figures": [employees]}
    quarter = make.FigureRequest(
        moment=FigureMoment.DURING, months=3, as_of=date(2026, 6, 2),
        state=FigureRequestState.ANSWERED, answered_at=place.created_at, **asked,
    )  # fmt: skip
    make.FigureValue(request=quarter, figure=employees, hundredths=47_00)
    make.FigureRequest(moment=FigureMoment.END, as_of=cohort.ends_on, **asked)
    extend()
    page = browser.get("programmes.cohort_figures", id=cohort.id, at="during-3")
    assert [cell.text for cell in page.select("td.num")][-3:] == ["47", "47", "1 of 1"]
