"""A report counts the end of a place also where it is entered late, or merged."""

from datetime import date

import pytest

from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers

pytestmark = pytest.mark.both_databases


@pytest.fixture
def cohort(browser, make):
    """A cohort of 2025 that nobody has completed yet."""
    browser.sign_in(make.staff("programmes"))
    first, last = date(2025, 3, 1), date(2025, 12, 15)
    return make.Cohort(state="running", held=2, starts_on=first, ends_on=last)


def test_nobody_takes_part_after_the_last_day_of_their_cohort(app, browser, session, make, cohort):
    place = make.Participation(cohort=cohort, state="active", joined_on=cohort.starts_on)
    quarter = {"from_on": "2026-01-01", "to_on": "2026-03-31"}
    before = numbers(made(app, browser, session, cohort.programme, **quarter))
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    after = numbers(made(app, browser, session, cohort.programme, **quarter))
    assert (before["companies.took_part"], after["companies.took_part"]) == (0, 0)


def test_a_graduate_stays_one_when_merged_into_a_company_that_never_began(
    app, browser, session, make, cohort
):
    kept, lost = (
        make.Participation(cohort=cohort, state=state, joined_on=cohort.starts_on)
        for state in ("onboarding", "active")
    )
    browser.fill("programmes.end_participation", {"reason": "Entered twice."}, id=kept.id)
    browser.send("programmes.move_participation", id=lost.id, move="graduate")
    assert numbers(made(app, browser, session, cohort.programme))["companies.graduated"] == 1
    merge_organisations(app, session, make, kept.organisation, lost.organisation)
    counts = numbers(made(app, browser, session, cohort.programme))
    assert [counts[f"companies.{key}"] for key in ("took_part", "ended", "graduated")] == [1, 1, 1]
