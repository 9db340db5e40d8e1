"""What people in a cohort are told of a day that is past, or of a page that has grown old."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, CohortState, MilestoneState, ParticipationState
from tests.factories.base import days
from tests.support.open_forms import OpenForm

WHY = {"reason": "They said so."}
MISTAKE = {"reason": "Another was meant.", "by_mistake": "y"}


@pytest.fixture
def cohort(browser, make, team):
    browser.sign_in(team)
    return make.Cohort(held=1, state=CohortState.RUNNING, starts_on=days(-60).date())


@pytest.fixture
def place(make, cohort, company, founder):
    return make.Participation(cohort=cohort, organisation=company, responsible=founder)


def test_a_session_is_not_moved_into_the_past(browser, make, cohort):
    typed, meeting = {"starts_at": f"{days(-2):%Y-%m-%dT10:00}"}, make.CohortSession(cohort=cohort)
    form = OpenForm(browser, "programmes.edit_cohort_session", typed, id=meeting.id)
    assert form.refusal(at="starts_at") == "Choose a time that is not past."


def test_a_session_that_was_cancelled_meanwhile_is_not_changed(browser, make, cohort):
    meeting = make.CohortSession(cohort=cohort)
    form = OpenForm(browser, "programmes.edit_cohort_session", {"place": "Room 3"}, id=meeting.id)
    browser.send("programmes.cancel_cohort_session", id=meeting.id)
    assert form.refusal() == "This session is cancelled."


def test_a_session_that_began_meanwhile_is_not_changed(browser, make, cohort):
    meeting = make.CohortSession(cohort=cohort)
    form = OpenForm(browser, "programmes.edit_cohort_session", {"place": "Room 3"}, id=meeting.id)
    meeting.starts_at = days(-1)
    assert form.refusal() == "This session has begun. It stays as it was."


def test_nobody_becomes_responsible_for_a_company_that_left(browser, make, company, place):
    typed = {"responsible_id": make.colleague(company, "member").id}
    form = OpenForm(browser, "programmes.name_responsible", typed, id=place.id)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    assert form.refusal().startswith("This company is not in the cohort any more.")


@pytest.mark.parametrize(
    ("page", "field"), [("name_responsible", "responsible_id"), ("edit_milestone", "owner_id")]
)
def test_who_leaves_the_company_at_that_moment_is_given_nothing_to_do(
    browser, session, make, company, place, page, field
):
    leaver = make.colleague(company, "member")
    role = session.scalars(select(Affiliation).filter_by(person=leaver)).one()
    subject = make.Milestone(participation=place) if page == "edit_milestone" else place
    form = OpenForm(browser, f"programmes.{page}", {field: leaver.id}, id=subject.id)
    said = form.refusal(at=field, meanwhile=lambda: setattr(role, "ends_at", days(-1)))
    assert said == "Choose somebody who belongs to the company."


def test_a_milestone_is_not_moved_into_the_past(browser, make, founder, place):
    typed, milestone = {"due_on": days(-3).date()}, make.Milestone(participation=place)
    browser.sign_in(founder)
    form = OpenForm(browser, "programmes.edit_milestone", typed, id=milestone.id)
    assert form.refusal(at="due_on") == "Choose a day that is not past."


def test_a_milestone_that_was_handed_in_meanwhile_is_not_reworded(browser, make, place):
    milestone = make.Milestone(participation=place)
    form = OpenForm(browser, "programmes.edit_milestone", {"title": "Two deals"}, id=milestone.id)
    milestone.state = MilestoneState.SUBMITTED
    assert form.refusal().startswith("This milestone is not edited any more.")


def test_no_letter_goes_to_a_company_that_leaves_at_that_moment(
    browser, another_browser, founder, cohort, place
):
    typed = {"subject": "Demo day", "text": "Bring your slides."}
    form = OpenForm(browser, "programmes.write_to_companies", typed, id=cohort.id)
    another_browser.sign_in(founder)
    leaving = OpenForm(another_browser, "programmes.leave_cohort", WHY, id=place.id)
    said = form.refusal(meanwhile=leaving.send)
    assert said == "None of these companies takes part any more. Look at the list again."


def test_a_letter_is_kept_when_the_last_company_left_while_it_was_written(browser, cohort, place):
    typed = {"subject": "Demo day", "text": "Bring your slides."}
    form = OpenForm(browser, "programmes.write_to_companies", typed, id=cohort.id)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    assert form.refusal(at="companies").startswith("Choose from what is offered now.")


def test_who_was_to_be_taken_out_as_a_mistake_is_not_ended_instead(browser, make, place):
    form = OpenForm(browser, "programmes.end_participation", MISTAKE, id=place.id)
    make.Mentoring(participation=place)
    assert form.refusal(at="by_mistake") == (
        "Something has happened in its part since. End the participation without that tick."
    )
    del form.data["by_mistake"]
    form.send()
    assert place.state is ParticipationState.TERMINATED


def test_a_company_that_left_meanwhile_is_not_taken_out_as_a_mistake(browser, place):
    form = OpenForm(browser, "programmes.end_participation", MISTAKE, id=place.id)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    assert form.refusal().startswith("This company is not in the cohort any more.")


def test_an_agreement_that_is_rewritten_at_that_moment_is_not_signed(
    browser, another_browser, founder, cohort, place
):
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=cohort.id)
    anew = OpenForm(browser, "programmes.write_agreement", {"text_en": "You pay."}, id=cohort.id)
    another_browser.sign_in(founder)
    typed = {"name": "Kari B. Nes"}
    form = OpenForm(another_browser, "programmes.sign_agreement", typed, id=place.id)
    form.data["agrees"] = "y"
    assert form.refusal(meanwhile=anew.send).startswith("The agreement was changed since")


def test_what_a_place_brings_is_not_saved_before_there_is_an_agreement(browser, make, cohort):
    make.AidScheme()
    typed = {"lines-0-kind": "hours", "lines-0-quantity": 20, "lines-0-worth": 1500}
    form = OpenForm(browser, "programmes.write_package", typed, id=cohort.id)
    assert form.refusal() == "Write the agreement first: what a place brings is a part of it."
