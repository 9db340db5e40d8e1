"""The funder's report counts the milestones that a company owed, and no others."""

import pytest

from portal.models import CohortState, MilestoneState, ParticipationState
from tests.factories import days
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers


@pytest.fixture
def place(browser, make, team):
    first, last = days(-30).date(), days(90).date()
    cohort = make.Cohort(
        manager=team, state=CohortState.RUNNING, starts_on=first, ends_on=last, held=1
    )
    browser.sign_in(team)
    return make.Participation(cohort=cohort, state=ParticipationState.ACTIVE, joined_on=first)


@pytest.fixture
def counted(app, browser, session, place):
    def count():
        period = {"from_on": str(days(-60).date()), "to_on": str(days(60).date())}
        found = numbers(made(app, browser, session, place.cohort.programme, **period))
        return found["milestones.due"], found["milestones.ahead"]

    return count


def test_a_company_that_left_owed_only_those_until_then(browser, make, place, counted):
    for day in (-5, 20):
        make.Milestone(participation=place, due_on=days(day).date())
    browser.fill("programmes.end_participation", {"reason": "Closed."}, id=place.id)
    assert counted() == (1, 0)


def test_a_company_that_never_began_owed_none(browser, session, make, place, counted):
    place.state = ParticipationState.ONBOARDING
    make.Milestone(participation=place, due_on=days(-5).date())
    session.commit()
    browser.fill("programmes.end_participation", {"reason": "A mistake."}, id=place.id)
    assert counted() == (0, 0)


def test_a_dropped_one_is_not_due_before_its_day(make, place, counted):
    for day in (-5, 20):
        dropped = {"title": f"Day {day}", "state": MilestoneState.DROPPED}
        make.Milestone(participation=place, due_on=days(day).date(), **dropped)
    make.Milestone(participation=place, due_on=days(20).date(), title="Another")
    assert counted() == (1, 1)


def test_one_that_was_achieved_early_counts_though_its_company_left(browser, make, place, counted):
    achieved = {"state": MilestoneState.ACHIEVED, "assessed_at": days(-1), "evidence": "Signed."}
    make.Milestone(participation=place, due_on=days(20).date(), **achieved)
    browser.fill("programmes.end_participation", {"reason": "Sold."}, id=place.id)
    assert counted() == (1, 0)
