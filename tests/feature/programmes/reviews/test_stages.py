"""Staff plan the stages of a call, and applications go through them."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import (
    CallStage,
    InterviewTime,
    OutgoingMail,
    Review,
    ReviewScore,
    ReviewState,
    RubricCriterion,
    StageResult,
)
from tests.factories.base import days

STAGE = {
    "name_en": "Read by two", "name_nb": "Lest av to", "kind": "scoring", "reviews_wanted": "2",
    "reviews_from_trade": "1", "shows_other_scores": "y",
}  # fmt: skip
TEAM = {"label_en": "Team", "weight": "2", "comment": "extremes", "required": "y"}


@pytest.fixture
def signed_in(browser, team):
    browser.sign_in(team)
    return team


@pytest.fixture
def call(make):
    return make.Call(closed=True)


def test_a_stage_is_planned_with_what_is_scored_in_it(browser, session, signed_in, call):
    browser.fill("programmes.stages", STAGE, id=call.id)
    stage = session.scalars(select(CallStage)).one()
    assert (stage.position, stage.kind, stage.reviews_from_trade) == (1, "scoring", 1)
    browser.fill("programmes.rubric", TEAM, id=stage.id)
    scored = session.scalars(select(RubricCriterion)).one()
    assert (scored.label_en, scored.weight, scored.comment) == ("Team", 2, "extremes")
    page = browser.get("programmes.stages", id=call.id)
    assert "1 thing scored" in page.text


def test_no_more_reviews_come_from_the_trade_than_there_are(browser, session, signed_in, call):
    wrong = STAGE | {"reviews_from_trade": "3"}
    page = browser.fill("programmes.stages", wrong, id=call.id, expect=422)
    assert "at most as many" in page.select_one("#reviews_from_trade-error").text
    assert session.scalars(select(CallStage)).all() == []


def test_the_stages_of_a_call_are_taken_over_by_the_next(browser, session, make, signed_in):
    first = make.CallStage(blind=True)
    make.RubricCriterion(stage=first, weight=3)
    call = first.call
    make.Agreement(cohort_id=call.cohort_id)
    answers = {
        "title_en": "Next", "contact_id": str(signed_in.id), "zone": "Europe/Oslo",
        "opens_at": "2040-01-01T12:00", "closes_at": "2040-02-01T12:00",
        "decision_on": "2040-03-01", "offer_days": "14", "like": str(call.id),
    }  # fmt: skip
    browser.fill("programmes.make_call", answers, id=call.cohort_id)
    copied = session.scalars(select(CallStage).where(CallStage.call_id != call.id)).one()
    assert (copied.blind, copied.reviews_due_at, copied.answer_on) == (True, None, None)
    assert [each.weight for each in copied.criteria] == [3]


def test_what_was_scored_by_keeps_its_weight(browser, session, make, signed_in, read):
    review = read("Alfa", 50.0)[0]
    scored = make.RubricCriterion(stage=review.stage)
    change = {"label_en": "The team", "weight": "5", "comment": "never", "required": "y"}
    version = {"edited_version": str(scored.version)}
    page = browser.fill("programmes.edit_scored", change | version, id=scored.id, expect=409)
    assert "Only their texts can still be changed" in page.text
    browser.fill("programmes.edit_scored", change | version | {"weight": "1"}, id=scored.id)
    session.refresh(scored)
    assert (scored.label_en, scored.weight) == ("The team", 1)


def test_an_application_taken_in_reaches_the_first_stage(
    browser, session, make, signed_in, company
):
    stage = make.CallStage()
    sent = make.Application(call=stage.call, organisation=company, sent=True)
    browser.send("programmes.take_in", id=sent.id)
    session.refresh(sent)
    assert sent.stage_id == stage.id
    assert session.scalars(select(StageResult.stage_id)).all() == [stage.id]


def test_the_best_stand_first_and_ties_at_the_line_are_named(browser, signed_in, read):
    read("Alfa", 90.0, 80.0)
    read("Beta", 60.0, 60.0)
    read("Gamma", 70.0, 50.0)
    read("Delta")
    stage = read.stage
    page = browser.get("programmes.stage", id=stage.id, places=2)
    names = [cell.text.strip() for cell in page.select("tbody td:first-child")]
    assert names[0] == "Alfa"
    assert set(names[1:]) == {"Beta", "Gamma"}
    assert "Tied at the line, so that people have to choose: Beta, Gamma." in page.text
    tied = browser.get("programmes.stage", id=stage.id, places=2, show="tied")
    assert {cell.text.strip() for cell in tied.select("tbody td:first-child")} == {"Beta", "Gamma"}
    assert "Delta" in browser.get("programmes.stage", id=stage.id, show="unscored").text
    page = browser.get("programmes.stage", id=stage.id, places="many")
    assert page.select_one("#places-error").text == "Write a whole number, such as 25."
    assert page.select_one("#places")["value"] == "many"


def test_the_main_action_is_what_is_missing(browser, session, signed_in, read):
    read("Alfa", 80.0, 80.0)
    for state, action in ((ReviewState.SUBMITTED, "Decide on several"), ("assigned", "Reviewers")):
        review = session.scalars(select(Review)).first()
        review.state = state
        session.commit()
        page = browser.get("programmes.stage", id=read.stage.id)
        assert page.select_one("main .btn-primary").text == action


@pytest.mark.both_databases
def test_a_review_that_does_not_count_leaves_the_score_and_comes_back_into_it(session, read):
    reviews = read("Alfa", 75.0, 50.0, None)
    result = session.scalars(select(StageResult)).one()
    assert (result.score, result.reviews, result.spread) == (62.5, 2, 25)
    reviews[0].state = ReviewState.VOID
    read.update(reviews[0])
    assert (result.score, result.reviews, result.spread) == (50, 1, 0)
    reviews[0].state = ReviewState.SUBMITTED
    read.update(reviews[0])
    assert (result.score, result.reviews, result.spread) == (62.5, 2, 25)


def test_an_application_goes_on_when_two_agree(
    browser, another_browser, session, make, team, colleague, company, founder, read
):
    last = make.CallStage(call=read.stage.call, position=2, name_en="Interview", kind="interview")
    application = read("Alfa", 90.0)[0].application
    application.organisation = company
    browser.sign_in(team)
    choice = {"outcome": "advance", "feedback": "Show us the product.", "edited_version": "0"}
    browser.fill("programmes.prepare_decision", choice, id=application.id)
    another_browser.sign_in(colleague)
    decision = application.pending_decision
    another_browser.press("programmes.approve_decision", "Approve", id=decision.id)
    browser.send("programmes.publish_decision", id=decision.id)
    session.expire_all()
    assert (application.state, application.stage_id) == ("in_review", last.id)
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=application.id)
    assert "Your application is in this stage: Interview." in page.text
    assert "Show us the product." in page.text
    letter = session.scalars(select(OutgoingMail.text).filter_by(recipient=founder.email)).one()
    assert "the next stage: Interview." in letter
    assert "Choose a time" in letter
    assert "nothing that you need to do" not in letter


def test_nobody_goes_on_from_the_last_stage(browser, signed_in, read):
    application = read("Alfa", 90.0)[0].application
    page = browser.get("programmes.prepare_decision", id=application.id)
    assert page.select("input[value=advance]") == []


@pytest.mark.both_databases
def test_a_stage_is_removed_with_its_times_once_its_reviewers_are_released(
    browser, session, make, signed_in
):
    stage = make.CallStage()
    reviewer = make.Reviewer(stage=stage, trades=[make.Tag()])
    other = make.CallStage()
    for each in (stage, other):
        session.add(InterviewTime(stage=each, starts_at=days(3), minutes=30))
    page = browser.send("programmes.remove_stage", id=stage.id, expect=409)
    assert "Release them first" in page.text
    browser.send("programmes.release_reviewer", id=reviewer.id)
    browser.send("programmes.remove_stage", id=stage.id)
    assert session.scalars(select(CallStage.id)).all() == [other.id]
    assert session.scalars(select(InterviewTime.stage_id)).all() == [other.id]


@pytest.mark.both_databases
def test_a_criterion_is_removed_though_a_review_was_begun(browser, session, make, signed_in, read):
    review = read("Alfa", 50.0)[0]
    review.state, review.submitted_at = ReviewState.ASSIGNED, None
    scored, stays = (make.RubricCriterion(stage=read.stage) for _each in range(2))
    review.scores.extend(ReviewScore(criterion=each, value=3) for each in (scored, stays))
    browser.send("programmes.remove_scored", id=scored.id)
    assert session.scalars(select(RubricCriterion.id)).all() == [stays.id]
    assert session.scalars(select(ReviewScore.criterion_id)).all() == [stays.id]


def test_letters_promise_the_day_of_the_stage(browser, session, make, signed_in, company, founder):
    stage = make.CallStage(call=make.Call(), answer_on=date(2041, 3, 4))
    sent = make.Application(call=stage.call, organisation=company, sent=True)
    browser.send("programmes.take_in", id=sent.id)
    assert "4 March 2041" in " ".join(session.scalars(select(OutgoingMail.text)).one().split())


def test_a_stage_that_was_reached_is_not_offered_another_place(browser, make, signed_in, read):
    read("Alfa")
    for later in (1, 2):
        make.CallStage(call=read.stage.call, position=read.stage.position + later)
    rows = browser.get("programmes.stages", id=read.stage.call_id).select("main .rows li")
    buttons = [[each.contents[0] for each in row.select("button")] for row in rows]
    assert buttons == [[], ["Down", "Remove"], ["Up", "Remove"]]
    assert "It stays where it is." in rows[0].text
    page = browser.send("programmes.remove_stage", id=read.stage.id, expect=409)
    assert "Applications are in this stage already." in page.text


def test_no_stage_is_offered_while_a_call_is_assessed_without(browser, make, signed_in, call):
    make.Application(call=call, reviewed=True)
    page = browser.get("programmes.stages", id=call.id)
    assert "being assessed without stages" in page.text
    assert "Plan a stage" not in page.text


@pytest.mark.parametrize("deed", ["lower_stage", "remove_stage"])
def test_a_stage_stays_while_a_prepared_decision_leads_into_it(browser, make, team, read, deed):
    following, last = (make.CallStage(call=read.stage.call, position=n) for n in (2, 3))
    make.ApplicationDecision(application=read("Alfa", 90.0)[0].application, outcome="advance")
    browser.sign_in(team)
    page = browser.send(f"programmes.{deed}", id=following.id, expect=409)
    assert "Take the decision back first." in page.text
    browser.send("programmes.remove_stage", id=last.id)


def test_no_criterion_comes_or_goes_once_a_review_is_in(browser, session, make, signed_in, read):
    read("Alfa", 50.0)
    scored = make.RubricCriterion(stage=read.stage)
    browser.send("programmes.rubric", TEAM, id=read.stage.id, expect=409)
    browser.send("programmes.remove_scored", id=scored.id, expect=409)
    assert session.scalars(select(RubricCriterion)).all() == [scored]


def test_a_stage_that_no_decision_leads_into_is_removed(browser, make, team, read):
    following = make.CallStage(call=read.stage.call, position=2)
    alfa, beta = (read(name, 90.0)[0].application for name in ("Alfa", "Beta"))
    make.ApplicationDecision(application=alfa, outcome="unsuccessful")
    make.ApplicationDecision(application=beta, outcome="advance", state="revoked")
    browser.sign_in(team)
    browser.send("programmes.remove_stage", id=following.id, expect=302)


def test_only_who_read_for_this_programme_and_is_not_asked_yet_can_be_ticked(
    browser, make, team, read
):
    free, released, blocked = (each.person for each in read.reviewers)
    blocked.state = "blocked"
    make.Reviewer(stage=read.stage, invited=True)
    make.Reviewer()  # for another programme
    stage = make.CallStage(call=make.Call(programme=read.stage.call.programme))
    make.Reviewer(stage=stage, person=released, state="released")
    browser.sign_in(team)
    boxes = browser.get("programmes.reviewers", id=stage.id).select("input[name=earlier]")
    assert {box["value"] for box in boxes} == {str(free.id), str(released.id)}
