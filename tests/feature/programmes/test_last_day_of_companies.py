"""What the end of a company's part says of its milestones."""

import pytest

from portal.models import MilestoneState, ParticipationState
from tests.factories.base import days

pytestmark = pytest.mark.both_databases


@pytest.fixture
def place(browser, make, team):
    browser.sign_in(team)
    cohort = make.Cohort(state="running", held=1, starts_on=days(-30).date())
    return make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)


@pytest.mark.parametrize(
    ("due_in", "given_again", "is_proposed"),
    [(-20, False, False), (-20, True, True), (20, False, True)],
)
def test_a_milestone_that_was_dropped_after_its_day_is_not_achieved(
    browser, make, place, due_in, given_again, is_proposed
):
    sale = {"title": "Sale", "due_on": days(due_in).date(), "created_at": days(-50)}
    dropped = make.Milestone(participation=place, **sale)
    browser.fill("programmes.drop_milestone", {"reason": "Not now."}, id=dropped.id)
    achieved = {"state": MilestoneState.ACHIEVED, "assessed_at": days(-1)}
    make.Milestone(participation=place, title="Sale" if given_again else "Pitch", **achieved)
    page = browser.get("programmes.end_cohort", id=place.cohort_id, move="complete")
    assert ("It achieved all" in page.text) is is_proposed
    assert bool(page.select("[value=graduates][checked]")) is is_proposed
    assert "It missed a milestone" not in page.text


def test_completing_names_a_missed_milestone(browser, make, place):
    make.Milestone(participation=place, state=MilestoneState.MISSED)
    page = browser.get("programmes.end_cohort", id=place.cohort_id, move="complete")
    assert "It missed a milestone" in page.text


def test_a_company_that_left_has_no_next_milestone(browser, make, place):
    make.Milestone(participation=place, title="Pitch", due_on=days(10).date())
    assert "Pitch" in browser.get("programmes.cohort", id=place.cohort_id).text
    place.state, place.left_on = ParticipationState.LEFT_EARLY, days(-1).date()
    assert "Pitch" not in browser.get("programmes.cohort", id=place.cohort_id).text
