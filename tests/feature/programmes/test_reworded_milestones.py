"""A milestone stays that of its template when either is reworded."""

import pytest
from sqlalchemy import select

from portal.models import CohortState, Milestone, ParticipationState
from tests.factories.base import days


@pytest.fixture
def cohort(make):
    return make.Cohort(capacity=9, state=CohortState.RUNNING, starts_on=days(-10).date())


@pytest.fixture
def template(make, cohort):
    return make.MilestoneTemplate(programme_id=cohort.programme_id, title="Ten", days_after=60)


@pytest.fixture
def given(browser, make, session, cohort, template):
    make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.give_milestone", id=cohort.id)
    return session.scalars(select(Milestone)).one()


@pytest.mark.parametrize("page", ["edit_milestone_template", "edit_milestone"])
def test_only_a_latecomer_gets_a_milestone_that_was_reworded(
    browser, make, session, cohort, template, given, page
):
    reworded = given if page == "edit_milestone" else template
    browser.fill(f"programmes.{page}", {"title": "Ten customers"}, id=reworded.id)
    late = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.fill("programmes.give_milestone", id=cohort.id)
    holders = session.scalars(select(Milestone.participation_id)).all()
    assert sorted(holders) == sorted([given.participation_id, late.id])


@pytest.mark.both_databases
def test_a_milestone_outlives_its_template(browser, template, given):
    assert given.template_id == template.id
    browser.send("programmes.remove_milestone_template", id=template.id)
    assert (given.title, given.template_id) == ("Ten", None)
