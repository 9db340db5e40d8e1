"""A conflict of interest touches what one person did about one application, and no more."""

import pytest
from sqlalchemy import select

from portal.models import ConflictOfInterest, DecisionState, Review, ReviewState, StageResult
from tests.factories.base import days
from tests.feature.programmes.records import approved


@pytest.fixture
def review(browser, read, team):
    """A review that is handed in; one of the team is signed in."""
    browser.sign_in(team)
    return read("Alfa", 40.0)[0]


def uphold(browser, make, application, person):
    conflict = make.ConflictOfInterest(application=application, person=person)
    browser.send("programmes.uphold_conflict", id=conflict.id)
    return conflict


def test_an_approval_goes_with_the_conflict_of_who_gave_it(browser, make, review, team, colleague):
    decision = approved(make, review.application, team, colleague)
    uphold(browser, make, review.application, colleague)
    assert decision.state is DecisionState.REVOKED


def test_what_others_agreed_and_decided_stays(browser, session, make, review, team, colleague):
    agreed = {"agreed": "70", "reason": "We all read it."}
    browser.fill("programmes.agree_on_score", agreed, id=review.application_id)
    decision = approved(make, review.application, team, colleague)
    uphold(browser, make, review.application, review.reviewer.person)
    assert session.scalars(select(StageResult.score)).one() == 70
    assert decision.state is DecisionState.APPROVED


def test_their_reviews_of_other_applications_stay(browser, make, read, review):
    [other] = read("Beta", 60.0)
    uphold(browser, make, review.application, review.reviewer.person)
    assert (review.state, other.state) == (ReviewState.VOID, ReviewState.SUBMITTED)


def test_clearing_gives_nothing_back_that_staff_took_away(browser, make, review):
    browser.send("programmes.take_review_away", id=review.id)
    conflict = make.ConflictOfInterest(
        application=review.application, person=review.reviewer.person
    )
    browser.send("programmes.clear_conflict", id=conflict.id)
    assert review.state is ReviewState.VOID


def test_the_conflict_of_one_hides_no_tie_of_another(browser, session, make, read, review):
    application, tied = review.application, read.reviewers[1]
    make.ConflictOfInterest(application=application, person=review.reviewer.person)
    make.Affiliation(person=tied.person, organisation=application.organisation, ends_at=days(-30))
    browser.send("programmes.application_reviews", {"reviewer_id": tied.id}, id=application.id)
    assert browser.response.location.endswith("/reviewers"), "the reason stands at the top"
    assert session.scalars(select(Review)).all() == [review]
    assert tied.person_id in session.scalars(select(ConflictOfInterest.person_id)).all()


def test_who_applies_to_another_call_is_no_competitor(browser, session, make, read, review):
    reviewer = read.reviewers[1]
    make.Application(organisation=make.Affiliation(person=reviewer.person).organisation)
    chosen = {"reviewer_id": reviewer.id}
    browser.send("programmes.application_reviews", chosen, id=review.application_id)
    assert reviewer.id in session.scalars(select(Review.reviewer_id)).all()


def test_the_counts_of_reviewers_leave_out_what_a_conflict_took_away(
    browser, make, read, review, colleague
):
    read("Beta", 50, 60, 70)
    uphold(browser, make, review.application, colleague)
    browser.sign_in(colleague)
    page = browser.get("programmes.reviewers", id=read.stage.id)
    for column in ("Given", "Done"):
        assert [cell.text for cell in page.select(f"td[data-label={column}]")] == ["1"] * 3


@pytest.mark.parametrize(("prepared", "reviewed"), [(True, True), (True, False), (False, True)])
def test_staff_hear_of_a_decision_that_may_quote_the_review(
    browser, make, review, colleague, prepared, reviewed
):
    review.feedback = "Their rival does it better."
    if prepared:
        words = {"outcome": "unsuccessful", "feedback": "Why: [reviews]"}
        browser.fill("programmes.prepare_decision", words, id=review.application_id)
    uphold(browser, make, review.application, review.reviewer.person if reviewed else colleague)
    page = browser.open("GET", browser.response.location)
    assert ("It may rest on their review" in page.text) is (prepared and reviewed)


def test_sharing_out_warns_only_of_applications_that_it_names(browser, make, read, team, colleague):
    read.stage.reviews_wanted, read.stage.reviews_from_trade = 5, 1
    application = read("Alfa", 40.0)[0].application
    application.organisation.tags = [make.Tag()]
    browser.sign_in(colleague)
    uphold(browser, make, application, team)
    text = browser.get("programmes.share_out", id=read.stage.id).get_text(" ", strip=True)
    assert "These applications lack some: Alfa (2)" in text
    assert "knows the trade of these applicants: Alfa" in text
    browser.sign_in(team)
    text = browser.get("programmes.share_out", id=read.stage.id).text
    assert "Gets now: 2" in text
    assert not [words for words in ("Alfa", "lack some", "knows the trade") if words in text]


def test_staff_do_not_read_who_has_ties_to_their_own_company(browser, make, read, review, team):
    make.ConflictOfInterest(application=review.application, person__name="Eva Lund")
    assert "Eva Lund" in browser.get("programmes.reviewers", id=read.stage.id).text
    make.Affiliation(person=team, organisation=review.application.organisation)
    assert "Eva Lund" not in browser.get("programmes.reviewers", id=read.stage.id).text


def test_who_is_released_takes_no_review_of_another_along(browser, make, read, review):
    about = {"application": review.application, "revision": review.revision}
    left, other = (make.Review(reviewer=each, **about) for each in read.reviewers[1:])
    browser.press("programmes.reviewers", f"Release {left.reviewer.person.name}", id=read.stage.id)
    assert (left.state, other.state) == (ReviewState.VOID, ReviewState.ASSIGNED)
