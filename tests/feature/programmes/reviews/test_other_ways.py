"""Whoever is told of a step is told of it whichever way it was taken."""

import pytest
from sqlalchemy import select

from portal.models import InterviewTime, OutgoingMail, ParticipationState, ReviewState
from tests.factories import days
from tests.feature.programmes.reviews.test_interviews import TIMES


@pytest.fixture
def place(make, company, founder, team):
    cohort = make.Cohort(held=1, state="running", manager=team)
    call = make.Call(closed=True, cohort=cohort, contact=team)
    application = make.Application(call=call, organisation=company, sent=True, state="accepted")
    return make.Participation(
        cohort=cohort, organisation=company, application=application,
        state=ParticipationState.ACTIVE, responsible=founder,
    )  # fmt: skip


def letters_to(session, person):
    texts = session.scalars(select(OutgoingMail.text).filter_by(person_id=person.id))
    return [" ".join(text.split()) for text in texts]


def test_withdrawing_an_accepted_application_is_leaving(browser, session, place, founder, team):
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", id=place.application_id)
    [to_manager], [receipt] = letters_to(session, team), letters_to(session, founder)
    assert ("Its place is free." in to_manager, "What they say" in to_manager) == (True, False)
    assert "has left its place in the cohort" in receipt


def test_a_company_hears_once_of_a_milestone_that_it_did_not_plan(
    browser, session, place, founder, team
):
    for person, title in ((founder, "Our own"), (team, "Budget"), (team, "Budget")):
        browser.sign_in(person)
        words = {"title": title, "due_on": str(days(6).date())}
        browser.fill("programmes.plan_milestone", words, id=place.id)
    [letter] = letters_to(session, founder)
    assert "a new milestone in “Spring cohort”: “Budget”" in letter


def test_both_sides_hear_of_a_signature_without_an_offer(
    browser, session, make, company, founder, team
):
    cohort = make.Cohort(held=1, manager=team)
    agreement = make.Agreement(cohort_id=cohort.id)
    place = make.Participation(cohort=cohort, organisation=company, agreement=agreement)
    browser.sign_in(founder)
    browser.fill("programmes.sign_agreement", {"name": "Kari", "agrees": "y"}, id=place.id)
    for person in (founder, team):
        [letter] = letters_to(session, person)
        assert "Kari signed version 1 of the agreement" in letter


@pytest.mark.parametrize("what", ["call", "cohort"])
def test_a_talk_is_called_off_with_what_is_cancelled(browser, session, make, team, read, what):
    read.stage.kind = "interview"
    application = read("Alfa", 50.0)[0].application
    applicant = make.colleague(application.organisation, "administrator")
    browser.sign_in(team)
    browser.fill("programmes.interview_times", TIMES | {"number": "1"}, id=read.stage.id)
    time = session.scalars(select(InterviewTime)).one()
    time.application_id, why = application.id, {"reason": "No money."}
    if what == "call":
        browser.fill("programmes.cancel_call", why, id=read.stage.call_id)
    else:
        browser.fill("programmes.end_cohort", why, id=read.stage.call.cohort_id, move="cancel")
    assert time.application_id is None
    assert any("does not take place" in letter for letter in letters_to(session, applicant))


def test_a_released_reviewer_hears_of_it_if_they_owed_a_review(browser, session, team, read):
    owed, done = read("Alfa", 50.0, 60.0)
    owed.state, owed.submitted_at, owed.score = ReviewState.ASSIGNED, None, None
    browser.sign_in(team)
    for review in (owed, done):
        browser.send("programmes.release_reviewer", id=review.reviewer_id)
    [letter] = letters_to(session, owed.reviewer.person)
    assert "others take over" in letter
    assert letters_to(session, done.reviewer.person) == []


def test_when_a_cohort_comes_back_an_applicant_is_asked_for_a_new_time(
    browser, session, make, team, colleague, read
):
    read.stage.kind, cohort_id = "interview", read.stage.call.cohort_id
    application = read("Alfa", 50.0)[0].application
    founder = make.colleague(application.organisation, "administrator")
    browser.sign_in(team)
    browser.fill("programmes.interview_times", TIMES, id=read.stage.id)
    session.scalars(select(InterviewTime)).first().application_id = application.id
    browser.fill("programmes.end_cohort", {"reason": "No money."}, id=cohort_id, move="cancel")
    before = len(letters_to(session, founder))
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "A mistake."}, id=cohort_id)
    assert sum("times for our talk" in text for text in letters_to(session, founder)[before:]) == 1


def test_who_only_claims_the_address_does_not_answer_for_its_owner(
    browser, session, make, team, read
):
    stranger = make.Person(email="professor@uni.example", verified_at=None)
    reviewer = make.Reviewer(stage=read.stage, person=stranger, state="invited")
    browser.sign_in(stranger)
    answers = {"capacity": "5", "confidential": "y"}
    browser.send("programmes.accept_reviewing", answers, id=reviewer.id, expect=409)
    browser.send("programmes.decline_reviewing", id=reviewer.id, expect=409)
    assert reviewer.state == "invited"
    page = browser.get("programmes.accept_reviewing", id=reviewer.id)
    assert "Confirm your e-mail address first" in page.main.text
    stranger.verified_at = days(0)
    browser.fill("programmes.accept_reviewing", answers, id=reviewer.id)
    assert reviewer.state == "ready"


def test_a_reviewer_who_must_prove_the_address_again_reads_no_application(browser, read):
    [review] = read("Nordlys", 40)
    browser.sign_in(review.reviewer.person)
    link = f"a[href*='{review.id}']"
    assert browser.get("programmes.reviews").select(link)
    review.reviewer.person.verified_at = None
    assert not browser.get("programmes.reviews").select(link)
    browser.get("programmes.review", id=review.id, expect=404)
    refusal = browser.send("programmes.one_more", id=review.reviewer_id, expect=409)
    assert "Confirm your e-mail address first" in refusal.text
