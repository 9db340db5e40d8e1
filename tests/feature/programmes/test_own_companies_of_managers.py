"""What the company of a cohort's own manager needs reaches the rest of the team."""

import pytest
from sqlalchemy import select

from portal.models import CohortState, MilestoneState, OutgoingMail, PersonState
from portal.programmes import jobs
from tests.factories.base import days
from tests.feature.programmes.records import mails

DESK = {"kind": "desk", "quantity": 6, "worth": 2300_00, "price": 0, "scheme": "small"}


@pytest.fixture
def cohort(make, team, company):
    make.Affiliation(person=team, organisation=company, role="member")
    return make.Cohort(manager=team, state=CohortState.RUNNING, starts_on=days(-30).date())


def test_a_colleague_reads_of_its_missed_milestone_and_of_no_other(
    browser, make, cohort, company, colleague
):
    for organisation in (company, make.Organisation()):
        place = make.Participation(cohort=cohort, organisation=organisation, state="active")
        make.Milestone(participation=place, state=MilestoneState.MISSED)
    browser.sign_in(colleague)
    [line] = browser.get("site.desk").select("main a[href*='need=missed']")
    assert company.display_name in line.text


def test_a_colleague_who_is_back_hears_that_it_cannot_sign(
    browser, session, make, cohort, company, founder, colleague
):
    make.AidScheme(key="small")
    agreement = make.Agreement(cohort_id=cohort.id, support=[DESK])
    place = make.Participation(cohort=cohort, organisation=company, agreement=agreement)
    browser.sign_in(founder)
    for state in (PersonState.BLOCKED, PersonState.ACTIVE):
        colleague.state = state
        browser.fill("programmes.sign_agreement", {"agrees": "y", "declares": "y"}, id=place.id)
    assert [address for address, _subject in mails(session)] == [colleague.email]
    browser.sign_in(colleague)
    assert "it cannot sign" in browser.get("site.desk").text


def test_its_letter_about_a_missed_milestone_names_who_can_open_it_again(
    app, browser, session, make, cohort, company, founder, team, colleague
):
    other = make.Organisation()
    stranger = make.colleague(other)
    for organisation in (other, company):
        place = make.Participation(cohort=cohort, organisation=organisation, state="active")
        milestone = make.Milestone(participation=place, due_on=days(-10).date())
    session.commit()
    with app.app_context():
        jobs.miss_milestones()
    browser.sign_in(team)
    assert "Open again" not in browser.get("programmes.milestone", id=milestone.id).main.text
    browser.sign_in(colleague)
    browser.press("programmes.milestone", "Open again", id=milestone.id)
    texts = {each.person_id: each.text for each in session.scalars(select(OutgoingMail))}
    assert "Talk to Ingrid Vik" in texts[stranger.id]
    assert "Talk to the programme team" in texts[founder.id]
