"""What comes to light after applications were shared out: ties, corrections, missing reviews."""

from types import SimpleNamespace

import pytest
from sqlalchemy import select

from portal.models import (
    ApplicationDecision,
    ConflictOfInterest,
    OutgoingMail,
    ReviewState,
    RubricCriterion,
    Section,
    StageResult,
)
from tests.factories.base import days


@pytest.fixture
def case(browser, session, make, read):
    """An application with one review that is still to be written; `score` hands it in."""
    read("Alfa Marine")
    application = session.scalars(select(StageResult)).one().application
    criterion = make.RubricCriterion(stage=read.stage, shared=True, required=False)
    review = make.Review(
        reviewer=read.reviewers[0], application=application, revision=application.revision,
        independent_since=days(-1),
    )  # fmt: skip

    def score(value, comment="", expect=302):
        browser.sign_in(review.reviewer.person)
        key = criterion.id.hex
        values = {f"score_{key}": value, f"comment_{key}": comment, "finished": "y"}
        browser.fill("programmes.review", values, expect=expect, id=review.id)

    return SimpleNamespace(application=application, review=review, score=score)


def turn_down(browser, session, team, application):
    browser.sign_in(team)
    words = {"outcome": "unsuccessful", "feedback": "Sorry."}
    browser.fill("programmes.prepare_decision", words, id=application.id)
    return session.scalars(select(ApplicationDecision)).one()


@pytest.mark.parametrize("blind", [False, True])
def test_a_tie_that_is_named_later_goes_to_the_team(browser, session, team, read, case, blind):
    read.stage.blind = blind
    browser.sign_in(case.review.reviewer.person)
    for _twice in range(2):
        ties = {"ties": "Alfa Marine", "confidential": "y"}
        browser.fill("programmes.accept_reviewing", ties, id=case.review.reviewer_id)
    browser.get("programmes.review", expect=200 if blind else 302, id=case.review.id)
    assert session.scalars(select(ConflictOfInterest)).one().state == "open"
    browser.sign_in(team)
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    assert case.review.state == "void"


def test_a_tie_that_is_named_after_another_was_cleared_is_judged_once_more(
    browser, session, team, read, case
):
    reader, ties = case.review.reviewer.person, {"ties": "Alfa Marine", "confidential": "y"}
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "business", "note": "Met once"}, id=case.review.id)
    conflict = session.scalars(select(ConflictOfInterest)).one()
    for state in ("open", "cleared"):
        browser.sign_in(team)
        browser.send("programmes.clear_conflict", id=conflict.id)
        browser.sign_in(reader)
        browser.fill("programmes.accept_reviewing", ties, id=case.review.reviewer_id)
        assert (conflict.state, conflict.note) == (state, "Met once")


@pytest.mark.both_databases
def test_nobody_may_read_for_their_own_company(browser, session, make, team, read, case):
    boss = make.colleague(case.application.organisation, name="Kari Nes")
    reviewer = make.Reviewer(stage=read.stage, person=boss)
    case.review.state = ReviewState.VOID
    browser.sign_in(team)
    given = {"reviewer_id": str(reviewer.id)}
    browser.fill("programmes.application_reviews", given, id=case.application.id)
    conflict = session.scalars(select(ConflictOfInterest)).one()
    page = browser.send("programmes.clear_conflict", expect=409, id=conflict.id)
    assert "Kari Nes belongs to the applicant." in page.text


def test_what_one_of_the_team_decided_goes_with_their_conflict(
    browser, session, make, team, colleague, read, case
):
    case.score("2")
    own = make.Review(
        reviewer=make.Reviewer(stage=read.stage, person=team), application=case.application,
        revision=case.application.revision,
    )  # fmt: skip
    decision = turn_down(browser, session, team, case.application)
    agreed = {"agreed": "5", "reason": "Poor"}
    browser.fill("programmes.agree_on_score", agreed, id=case.application.id)
    browser.fill("programmes.ties", {"kind": "family", "note": "My brother"}, id=own.id)
    browser.sign_in(colleague)
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    assert "had a part in is taken back" in browser.get("programmes.reviews").text
    assert (decision.state, session.scalars(select(StageResult.score)).one()) == ("revoked", 25)


def test_who_approves_reads_the_shared_comments_and_they_stay(
    browser, session, team, colleague, case
):
    case.score("1", "A thin team.")
    decision = turn_down(browser, session, team, case.application)
    browser.sign_in(colleague)
    for page in (
        browser.get("programmes.approve_decision", id=decision.id),
        browser.get("programmes.approve_together", id=case.application.call_id),
    ):
        assert "A thin team." in page.text
        assert "1 of 2 reviews are in." in page.text
    browser.fill("programmes.approve_decision", {}, id=decision.id)
    browser.sign_in(case.review.reviewer.person)
    page = browser.get("programmes.review", id=case.review.id)
    assert "The team has decided about this application." in page.text
    assert not page.select("main form")


def test_a_comment_that_came_after_the_approval_stays_with_the_team(
    browser, session, make, team, colleague, case
):
    decision = turn_down(browser, session, team, case.application)
    browser.sign_in(colleague)
    browser.fill("programmes.approve_decision", {}, id=decision.id)
    case.score("5", "The best of all.")
    browser.sign_in(team)
    browser.fill("programmes.publish_decisions", {"confirm": "y"}, id=case.application.call_id)
    browser.sign_in(make.colleague(case.application.organisation))
    page = browser.get("programmes.application", id=case.application.id)
    assert "Sorry." in page.text
    assert "The best of all." not in page.text


def send_anew(browser, session, make, application):
    """Reopen an application as the staff who are signed in, and let its company send it anew."""
    sections = [str(session.scalars(select(Section.id)).one())]
    request = {"sections": sections, "request": "More", "until": f"{days(3):%Y-%m-%dT12:00}"}
    browser.fill("programmes.reopen", request, id=application.id)
    browser.sign_in(make.colleague(application.organisation, "administrator"))
    browser.fill("programmes.section", {"answer_short": "Anew"}, id=application.id, position=1)
    browser.fill("programmes.send", {"confirm": "y"}, id=application.id)


def test_who_has_handed_in_is_told_of_a_correction_and_reads_it(browser, session, make, team, case):
    application = case.application
    case.score("1")
    browser.sign_in(team)
    send_anew(browser, session, make, application)
    reader = case.review.reviewer.person
    letter = session.scalars(select(OutgoingMail).filter_by(recipient=reader.email)).one()
    assert f"/programmes/reviews/{case.review.id}" in letter.text
    assert "Alfa" not in letter.text
    browser.sign_in(reader)
    page = browser.get("programmes.review", id=case.review.id)
    assert ("Anew" in page.text, "after your review" in page.text) == (True, True)
    case.score("3")
    assert "after your review" not in browser.get("programmes.review", id=case.review.id).text
    assert case.review.revision.number == 2


def test_a_review_without_a_score_leaves_room_for_another(browser, team, read, case):
    read.stage.reviews_wanted = 1
    browser.sign_in(team)
    assert "nothing to share out" in browser.get("programmes.share_out", id=read.stage.id).text
    case.score("none")
    browser.sign_in(team)
    browser.press("programmes.share_out", "Give it to them", id=read.stage.id)
    assert "nothing to share out" in browser.get("programmes.share_out", id=read.stage.id).text


def test_where_nothing_is_weighted_no_score_is_missed(browser, session, team, read, case):
    read.stage.reviews_wanted = 1
    session.scalars(select(RubricCriterion)).one().weight = 0
    case.score("3")
    browser.sign_in(team)
    assert "nothing to share out" in browser.get("programmes.share_out", id=read.stage.id).text


def test_who_approves_reads_of_a_tie_and_of_a_review_without_a_score(
    browser, session, team, colleague, case
):
    case.score("none")
    decision = turn_down(browser, session, team, case.application)
    browser.sign_in(colleague)
    page = browser.get("programmes.approve_decision", id=decision.id)
    assert ("0 of 2 reviews" in page.text, "conflict of interest" in page.text) == (True, False)
    browser.sign_in(case.review.reviewer.person)
    ties = {"ties": "Alfa Marine", "confidential": "y"}
    browser.fill("programmes.accept_reviewing", ties, id=case.review.reviewer_id)
    browser.sign_in(colleague)
    assert "conflict of interest" in browser.get("programmes.approve_decision", id=decision.id).text
    browser.send("programmes.clear_conflict", id=session.scalar(select(ConflictOfInterest.id)))
    page = browser.get("programmes.approve_decision", id=decision.id)
    assert "conflict of interest" not in page.text


@pytest.mark.both_databases
@pytest.mark.parametrize(("comment", "status"), [("A weak team.", 422), ("", 302)])
def test_a_comment_that_comes_while_the_decision_is_read_is_read_too(
    browser, session, team, colleague, case, comment, status
):
    decision = turn_down(browser, session, team, case.application)
    seen = {"edited_version": str(decision.version)}
    case.score("2", comment)
    browser.sign_in(colleague)
    page = browser.send("programmes.approve_decision", seen, id=decision.id, expect=status)
    if comment:
        assert ("has changed since" in page.text, comment in page.text) == (True, True)
    assert decision.state == ("draft" if comment else "approved")


def test_a_correction_is_put_before_no_reviewer_of_another_application(
    browser, session, make, team, read, case
):
    application, page = case.application, session.scalars(select(Section.id)).one()
    other = read("Beta Bygg", 50.0)[0]
    other.state, other.submitted_at = ReviewState.ASSIGNED, None
    browser.sign_in(team)
    request = {"sections": [str(page)], "request": "More", "until": f"{days(3):%Y-%m-%dT12:00}"}
    browser.fill("programmes.reopen", request, id=application.id)
    browser.sign_in(make.colleague(application.organisation, "administrator"))
    browser.fill("programmes.section", {"answer_short": "Anew"}, id=application.id, position=1)
    browser.fill("programmes.send", {"confirm": "y"}, id=application.id)
    assert case.review.revision.number == 2
    assert other.revision.application_id == other.application_id


def test_the_applicant_reads_no_comment_of_a_review_that_was_taken_away(
    browser, session, make, team, colleague, case
):
    case.score("1", "A thin team.")
    decision = turn_down(browser, session, team, case.application)
    browser.sign_in(colleague)
    browser.send("programmes.take_review_away", id=case.review.id)
    browser.fill("programmes.approve_decision", {}, id=decision.id)
    browser.send("programmes.publish_decision", id=decision.id)
    browser.sign_in(make.colleague(case.application.organisation))
    page = browser.get("programmes.application", id=case.application.id)
    assert "Sorry." in page.text
    assert "A thin team." not in page.text


def test_who_approves_is_told_of_the_reviews_of_this_stage_alone(
    browser, session, make, team, colleague, read, case
):
    case.score("3")
    case.application.stage = make.CallStage(call=read.stage.call, position=2)
    decision = turn_down(browser, session, team, case.application)
    browser.sign_in(colleague)
    assert "0 of 2 reviews" in browser.get("programmes.approve_decision", id=decision.id).text


def test_a_tie_by_legal_name_is_found_beside_an_unconfirmed_namesake(browser, session, make, case):
    case.application.organisation.legal_name = "Nordhav Drift AS"
    make.Organisation(display_name="Nordhav Drift", confirmed_at=None)
    browser.sign_in(case.review.reviewer.person)
    ties = {"ties": "Nordhav Drift AS", "confidential": "y"}
    browser.fill("programmes.accept_reviewing", ties, id=case.review.reviewer_id)
    browser.get("programmes.review", expect=302, id=case.review.id)
    assert session.scalars(select(ConflictOfInterest)).one().state == "open"


def test_a_tie_is_stored_beside_those_of_other_readers_and_applications(
    browser, session, make, read, case
):
    reader = case.review.reviewer.person
    make.ConflictOfInterest(application=case.application)
    make.ConflictOfInterest(application=read("Beta", 50.0)[0].application, person=reader)
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "family", "note": "My sister"}, id=case.review.id)
    told = select(ConflictOfInterest.note).filter_by(application=case.application, person=reader)
    assert session.scalars(told).all() == ["My sister"]


def test_a_tie_that_is_named_after_the_decision_is_not_judged(browser, session, team, read, case):
    reader = case.review.reviewer.person
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "business", "note": "Met once"}, id=case.review.id)
    conflict = session.scalars(select(ConflictOfInterest)).one()
    browser.sign_in(team)
    browser.send("programmes.clear_conflict", id=conflict.id)
    other = read("Beta", 50.0)[0].application
    case.application.state = other.state = "unsuccessful"
    browser.sign_in(reader)
    ties = {"ties": "Alfa Marine\nBeta", "confidential": "y"}
    browser.fill("programmes.accept_reviewing", ties, id=case.review.reviewer_id)
    assert session.scalars(select(ConflictOfInterest.state)).all() == ["cleared"]


def test_a_released_reviewer_is_not_told_of_a_correction(browser, session, make, team, case):
    application, reviewer = case.application, case.review.reviewer
    case.score("1")
    browser.sign_in(team)
    browser.press("programmes.reviewers", f"Release {reviewer.person.name}", id=reviewer.stage_id)
    send_anew(browser, session, make, application)
    assert reviewer.person.email not in session.scalars(select(OutgoingMail.recipient)).all()
