"""An application or a call ends while talks and reviews are still to come."""

from sqlalchemy import select

from portal.models import ApplicationDecision, InterviewTime, ReviewerState, ReviewState
from tests.feature.programmes.records import mails
from tests.feature.programmes.reviews.test_interviews import TIMES


def test_the_time_of_who_is_turned_down_is_free_again(
    browser, session, make, team, colleague, read
):
    read.stage.kind, call_id = "interview", read.stage.call_id
    application = read("Alfa", 50.0)[0].application
    browser.sign_in(team)
    browser.fill("programmes.interview_times", TIMES | {"number": "1"}, id=read.stage.id)
    time = session.scalars(select(InterviewTime)).one()
    time.application_id = application.id
    no = {"applications": [str(application.id)], "outcome": "unsuccessful", "feedback": "Sorry."}
    browser.fill("programmes.decide_together", no, id=read.stage.id)
    browser.sign_in(colleague)
    tick = browser.get("programmes.approve_together", id=call_id).select_one("[name=decisions]")
    browser.fill("programmes.approve_together", {"decisions": tick["value"]}, id=call_id)
    decision = session.scalars(select(ApplicationDecision)).one()
    browser.send("programmes.publish_decision", {"version": decision.version}, id=decision.id)
    assert time.application_id is None


def test_who_has_reviews_to_write_hears_that_the_call_is_cancelled(
    browser, session, make, team, read
):
    owed, done = read("Alfa", 50.0, 60.0)
    owed.state, owed.submitted_at, owed.score = ReviewState.ASSIGNED, None, None
    elsewhere = make.Reviewer()
    theirs = make.Application(call=elsewhere.stage.call, stage=elsewhere.stage, reviewed=True)
    sent = make.ApplicationRevision(
        application_id=theirs.id, form_version_id=make.questions(theirs.call).id,
        submitted_by_id=team.id,
    )  # fmt: skip
    make.Review(reviewer=elsewhere, application=theirs, revision=sent)
    browser.sign_in(team)
    why = {"reason": "There is no money for it this year."}
    browser.fill("programmes.cancel_call", why, id=read.stage.call_id)
    told = [to for to, subject in mails(session) if subject.startswith("No more reviews")]
    assert told == [owed.reviewer.person.email] != [done.reviewer.person.email]


def test_who_has_reviews_to_write_hears_that_the_cohort_ends_and_goes_on(
    browser, session, team, colleague, read
):
    owed, _done = read("Alfa", 50.0, 60.0)
    owed.state, owed.submitted_at, owed.score = ReviewState.ASSIGNED, None, None
    why, cohort_id = {"reason": "The funding ends."}, read.stage.call.cohort_id
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", why, id=cohort_id, move="cancel")
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", why, id=cohort_id)
    told = [subject for to, subject in mails(session) if to == owed.reviewer.person.email]
    assert [subject.partition(":")[0] for subject in told] == [
        "No more reviews are needed",
        "Applications for you to read",
    ]


def withdraw(browser, make, application):
    browser.sign_in(make.colleague(application.organisation, "administrator"))
    browser.fill("programmes.withdraw", id=application.id)


def test_a_withdrawn_application_frees_its_reviewer(browser, make, team, read):
    [review] = read("Alfa", 50.0)
    review.state, review.score, review.submitted_at = ReviewState.ASSIGNED, None, None
    read.reviewers[0].capacity, read.stage.reviews_wanted = 1, 1
    for other in read.reviewers[1:]:
        other.state = ReviewerState.INVITED
    read.update(review)
    read("Beta")
    withdraw(browser, make, review.application)
    browser.sign_in(team)
    assert "Alfa" not in browser.get("programmes.reviewers", id=read.stage.id).text
    assert "too few reviewers" not in browser.get("programmes.share_out", id=read.stage.id).text


def test_the_panel_does_not_talk_about_who_withdrew(browser, make, team, read):
    read("Alfa", 90.0, 80.0)
    withdraw(browser, make, read("Beta", 90.0, 20.0)[0].application)
    browser.sign_in(team)
    agenda = browser.get("programmes.panel_agenda", id=read.stage.id).text
    assert "Alfa" in agenda
    assert "Beta" not in agenda
