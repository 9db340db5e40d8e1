"""A milestone stays that of its template when either is reworded."""

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.models import CohortState, Milestone, ParticipationState, Programme
from portal.programmes.queries.report_sections import ReportPeriod, milestones
from tests.factories.base import days
from tests.support.browser import data_to_submit


@pytest.fixture
def cohort(make):
    return make.Cohort(capacity=9, state=CohortState.RUNNING, starts_on=days(-10).date())


@pytest.fixture
def template(make, cohort):
    return make.MilestoneTemplate(programme_id=cohort.programme_id, title="Ten", days_after=60)


@pytest.fixture
def milestone(browser, make, session, cohort, template):
    make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.give_milestone", id=cohort.id)
    return session.scalars(select(Milestone)).one()


@pytest.mark.parametrize("page", ["edit_milestone_template", "edit_milestone"])
def test_only_a_latecomer_gets_a_milestone_that_was_reworded(
    browser, make, session, cohort, template, milestone, page
):
    reworded = milestone if page == "edit_milestone" else template
    browser.fill(f"programmes.{page}", {"title": "Ten customers"}, id=reworded.id)
    late = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.fill("programmes.give_milestone", id=cohort.id)
    holders = session.scalars(select(Milestone.participation_id)).all()
    assert sorted(holders) == sorted([milestone.participation_id, late.id])


@pytest.mark.both_databases
def test_a_milestone_outlives_its_template(browser, template, milestone):
    assert milestone.template_id == template.id
    browser.send("programmes.remove_milestone_template", id=template.id)
    assert (milestone.title, milestone.template_id) == ("Ten", None)


def test_the_funder_reads_once_of_one_that_was_dropped_reworded_and_given_again(
    app, browser, session, cohort, template, milestone
):
    browser.fill("programmes.drop_milestone", {"reason": "Wrong title."}, id=milestone.id)
    browser.fill("programmes.edit_milestone_template", {"title": "Ten customers"}, id=template.id)
    milestone.created_at = days(-1)
    browser.fill("programmes.give_milestone", id=cohort.id)
    period = ReportPeriod(from_on=days(-20).date(), to_on=days(80).date(), today=days(90).date())
    programme_id = cohort.programme_id
    session.commit()
    with app.app_context():
        section = milestones(db.session.get_one(Programme, programme_id), period)
    assert [row[1] for row in section.rows] == ["Ten customers"]


def test_one_that_was_handed_in_meanwhile_is_not_dropped_unread(
    browser, another_browser, make, milestone
):
    form = browser.get("programmes.drop_milestone", id=milestone.id).select_one("main form")
    typed = data_to_submit(form) | {"reason": "Out of reach."}
    another_browser.sign_in(make.colleague(milestone.participation.organisation))
    another_browser.fill("programmes.hand_in", {"evidence": "Ten contracts."}, id=milestone.id)
    page = browser.send("programmes.drop_milestone", typed, id=milestone.id, expect=422)
    assert ("Read it once more" in page.text, milestone.state) == (True, "submitted")
    again = data_to_submit(page.select_one("main form"))
    browser.send("programmes.drop_milestone", again, id=milestone.id)
    assert milestone.state == "dropped"
