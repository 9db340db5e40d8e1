"""What staff, reviewers and applicants are told when a stage has moved on under their page."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, InterviewTime
from tests.factories.base import days
from tests.feature.programmes.reviews.test_interviews import TIMES, invited
from tests.feature.programmes.reviews.test_late_changes import case, turn_down
from tests.support.open_forms import OpenForm, refusal_of_button

__all__ = ["case", "invited"]
OVER = "This call is over. Its stages stay as they were."
NO_MONEY = {"reason": "No money."}


@pytest.fixture
def stage(browser, team, read):
    browser.sign_in(team)
    return read.stage


@pytest.fixture
def time(session, invited):
    return session.scalars(select(InterviewTime)).first()


def test_no_talks_are_offered_in_the_past(browser, stage):
    stage.kind = "interview"
    typed = {"starts_at": f"{days(-2):%Y-%m-%dT10:00}", "place": TIMES["place"]}
    form = OpenForm(browser, "programmes.interview_times", typed, id=stage.id)
    assert form.refusal(at="starts_at") == "This time has passed. Choose a later one."


def test_a_time_that_was_taken_meanwhile_is_not_removed(browser, another_browser, invited, time):
    application, founder = invited[0]
    another_browser.sign_in(founder)
    another_browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=application.id)
    said = refusal_of_button(browser, "programmes.remove_interview_time", id=time.id)
    assert said == "An applicant has taken this time. Agree on another with them first."


def test_an_application_that_was_withdrawn_meanwhile_takes_no_time(browser, invited, time):
    application, founder = invited[0]
    browser.sign_in(founder)
    typed = {"time_id": time.id}
    form = OpenForm(browser, "programmes.take_interview_time", typed, id=application.id)
    browser.fill("programmes.withdraw", {"reason": "No time."}, id=application.id)
    assert form.refusal() == "There is nothing to choose a time for any more."


def test_nobody_is_asked_to_read_for_a_call_that_was_cancelled(browser, stage):
    typed = {"people": "Kari Moe, kari@example.org"}
    form = OpenForm(browser, "programmes.reviewers", typed, id=stage.id)
    browser.fill("programmes.cancel_call", NO_MONEY, id=stage.call_id)
    assert form.refusal() == OVER


def test_nobody_is_reminded_of_a_call_that_was_cancelled(browser, make, stage):
    make.Reviewer(stage=stage, invited=True)
    browser.fill("programmes.cancel_call", NO_MONEY, id=stage.call_id)
    assert refusal_of_button(browser, "programmes.remind_reviewers", id=stage.id) == OVER


def test_a_stage_does_not_become_blind_once_reviews_are_in(browser, read, stage):
    read("Alfa Marine", 50.0)
    form = OpenForm(browser, "programmes.edit_stage", {"blind": "y"}, id=stage.id)
    assert form.refusal(at="blind") == "Reviews were handed in, so this cannot be changed any more."


def test_no_first_stage_is_planned_once_assessment_has_begun_without(browser, make, team):
    application = make.Application(call__closed=True, sent=True)
    browser.sign_in(team)
    form = OpenForm(browser, "programmes.stages", {"name_en": "Two read"}, id=application.call_id)
    form.data |= {"reviews_wanted": "2", "reviews_from_trade": "0"}
    application.state = ApplicationState.IN_REVIEW
    assert form.refusal().startswith("Applications to this call are being assessed without stages.")


def test_a_review_is_not_saved_once_its_stage_is_over(browser, case):
    browser.sign_in(case.review.reviewer.person)
    form = OpenForm(browser, "programmes.review", {"note": "A strong team."}, id=case.review.id)
    case.application.state = ApplicationState.UNSUCCESSFUL
    assert form.refusal() == "This stage is over for the application. Your review stays as it is."


def test_a_review_saved_in_another_tab_is_not_promised_a_second_try_after_its_stage(browser, case):
    browser.sign_in(case.review.reviewer.person)
    form = OpenForm(browser, "programmes.review", {"note": "A strong team."}, id=case.review.id)
    OpenForm(browser, "programmes.review", {"note": "A team."}, id=case.review.id).send()
    case.application.state = ApplicationState.UNSUCCESSFUL
    assert form.refusal().startswith("This stage is over for the application.")


def test_a_review_is_not_handed_in_without_what_is_added_at_that_moment(browser, make, read, case):
    browser.sign_in(case.review.reviewer.person)
    typed = {"note": "A strong team.", "finished": "y"}
    form = OpenForm(browser, "programmes.review", typed, id=case.review.id)
    said = form.refusal(at="finished", meanwhile=lambda: make.RubricCriterion(stage=read.stage))
    assert said == "The team has just added something to score. Save again to see it."


def test_a_decision_that_was_approved_meanwhile_is_not_reworded(
    browser, another_browser, session, team, colleague, case
):
    decision = turn_down(browser, session, team, case.application)
    typed = {"feedback": "Sorry, not this time."}
    form = OpenForm(browser, "programmes.prepare_decision", typed, id=case.application.id)
    another_browser.sign_in(colleague)
    another_browser.fill("programmes.approve_decision", id=decision.id)
    assert form.refusal() == "This decision is approved. Take it back first, then prepare another."


def test_nobody_is_sent_on_to_a_stage_that_is_removed_at_that_moment(
    browser, session, make, stage, case
):
    following = make.CallStage(call=stage.call, position=2)
    typed = {"outcome": "advance", "rationale": "Worth a talk."}
    form = OpenForm(browser, "programmes.prepare_decision", typed, id=case.application.id)
    said = form.refusal(at="outcome", meanwhile=lambda: session.delete(following))
    assert said == "There is no stage after this one. Decide about the application."


@pytest.mark.parametrize("others", [[], ["Beta Sound"]])
def test_who_was_found_to_have_a_conflict_meanwhile_prepares_none_of_the_decisions(
    browser, make, team, colleague, read, stage, others
):
    applications = [read(name, 50.0)[0].application for name in ("Alfa Marine", *others)]
    typed = {"outcome": "unsuccessful", "feedback": "Sorry, not this time."}
    form = OpenForm(browser, "programmes.decide_together", typed, id=stage.id)
    form.data["applications"] = [str(each.id) for each in applications]
    make.ConflictOfInterest(
        application=applications[0], person=team, state="upheld", judged_at=days(-1),
        judged_by_id=colleague.id,
    )  # fmt: skip
    assert "You may not decide on all of these any more." in form.refusal(at="applications")
