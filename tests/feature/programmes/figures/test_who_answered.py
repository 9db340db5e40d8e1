"""The report to the funder and the programme's page agree on who was asked for figures."""

from datetime import date

import pytest

from portal.core import clock
from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.figures.test_portfolio import cells
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers

pytestmark = pytest.mark.both_databases


@pytest.fixture
def answer_rates(app, browser, session, team, cohort, later):
    """Return how many were known of how many on the page, and answered of asked in the report."""

    def read():
        later(2026, 5, 4)
        browser.sign_in(team, now=clock.now())
        page = browser.get("programmes.programme_figures", id=cohort.programme_id)
        known = cells(page, "At the start")[3]
        period = {"from_on": "2026-01-01", "to_on": "2026-04-30"}
        told = numbers(made(app, browser, session, cohort.programme, **period))
        assert told["companies.took_part"] == 1
        return known, f"{told['answers.answered']} of {told['answers.asked']}"

    return read


def test_a_company_that_never_began_is_no_missing_answer(
    browser, make, team, cohort, link, later, run_jobs, answer_rates
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    cohort.held = 2
    gone = make.Participation(cohort=cohort, state="onboarding", joined_on=date(2026, 3, 2))
    make.colleague(gone.organisation, "administrator")
    run_jobs()
    later(2026, 3, 5)
    browser.sign_in(team, now=clock.now())
    browser.fill("programmes.end_participation", {"reason": "No time."}, id=gone.id)
    assert answer_rates() == ("1 of 1", "1 of 1")


def test_a_duplicate_is_no_missing_answer(
    app, browser, session, make, cohort, company, link, later, run_jobs, answer_rates
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    cohort.held = 2
    twice = make.Participation(cohort=cohort, state="active", joined_on=date(2026, 3, 2))
    run_jobs()
    later(2026, 3, 5)
    merge_organisations(app, session, make, company, twice.organisation)
    session.expire_all()
    assert answer_rates() == ("1 of 1", "1 of 1")
