"""Conflicts of interest and deadlines outlast a stage, a decision, a withdrawal and a merge."""

import pytest
from sqlalchemy import select

from portal.models import (
    Application,
    ApplicationDecision,
    ApplicationState,
    ConflictOfInterest,
    Review,
    StaffGrant,
    StageResult,
)
from portal.platform import files
from portal.programmes.jobs import lapse_drafts
from tests.factories.base import days
from tests.feature.governance.merges import merge_people
from tests.feature.members.test_merging_organisations import merged, staff
from tests.feature.programmes.reviews.test_late_changes import case, turn_down

__all__ = ["case", "merged", "staff"]


@pytest.fixture
def decide(browser, session, team, colleague):
    """Prepare, approve and publish a decision; the colleague stays signed in."""

    def done(application, outcome):
        browser.sign_in(team)
        words = {"outcome": outcome, "feedback": "Thank you."}
        browser.fill("programmes.prepare_decision", words, id=application.id)
        decision = session.scalars(select(ApplicationDecision).filter_by(state="draft")).one()
        browser.sign_in(colleague)
        browser.fill("programmes.approve_decision", {}, id=decision.id)
        browser.send("programmes.publish_decision", id=decision.id)

    return done


def give(browser, session, application, reviewer):
    chosen = {"reviewer_id": str(reviewer.id)}
    browser.send("programmes.application_reviews", chosen, id=application.id)
    given = select(Review).filter_by(application_id=application.id, reviewer_id=reviewer.id)
    return session.scalar(given)


def give_time(browser, call, company):
    until = f"{days(3):%Y-%m-%dT%H:%M}"
    answers = {"organisation": company.display_name, "until": until, "reason": "You were ill."}
    browser.fill("programmes.extensions", answers, id=call.id)


def test_a_tie_that_is_not_judged_holds_when_the_application_goes_on(
    browser, session, make, team, read, decide
):
    application, reviewer = read("Alfa", 80.0, 70.0)[0].application, read.reviewers[2]
    make.CallStage(call=read.stage.call, position=2)
    browser.sign_in(team)
    review = give(browser, session, application, reviewer)
    own = make.Affiliation(person=reviewer.person).organisation
    make.Application(call=read.stage.call, organisation=own, sent=True)
    browser.sign_in(reviewer.person)
    browser.fill("programmes.ties", {"kind": "none"}, id=review.id)
    browser.get("programmes.review", expect=302, id=review.id)
    decide(application, "advance")
    browser.sign_in(reviewer.person)
    assert browser.get("programmes.reviews").select(f'a[href$="{review.id}"]')
    assert "you do not need to read it" in browser.get("programmes.ties", id=review.id).text
    browser.send("programmes.ties", {"kind": "none"}, id=review.id, expect=409)
    assert session.scalars(select(ConflictOfInterest)).one().state == "open"
    browser.get("programmes.review", expect=302, id=review.id)


def test_an_agreed_score_goes_with_a_conflict_that_is_upheld_after_a_complaint(
    browser, session, make, team, read, decide
):
    application = read("Alfa", 80.0, 70.0)[0].application
    browser.sign_in(team)
    own = give(browser, session, application, make.Reviewer(stage=read.stage, person=team))
    browser.fill("programmes.agree_on_score", {"agreed": "5", "reason": "Poor"}, id=application.id)
    browser.fill("programmes.ties", {"kind": "family", "note": "My former husband"}, id=own.id)
    decide(application, "unsuccessful")
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    browser.fill("programmes.assess_again", {"reason": "You complained."}, id=application.id)
    assert session.scalars(select(StageResult.score)).one() == 75


def test_a_tie_that_sharing_out_finds_stops_a_review_that_was_begun(
    browser, session, make, team, read, case
):
    reader = case.review.reviewer.person
    own = make.Affiliation(person=reader).organisation
    make.Application(call=read.stage.call, organisation=own, sent=True)
    browser.sign_in(team)
    browser.press("programmes.share_out", "Give it to them", id=read.stage.id)
    browser.sign_in(reader)
    assert "The team looks at your tie" in browser.get("programmes.reviews").text
    score = {f"score_{read.stage.criteria[0].id.hex}": "5", "finished": "y"}
    seen = {"edited_version": str(case.review.version)}
    browser.send("programmes.review", score | seen, id=case.review.id)
    assert session.scalars(select(StageResult.score)).one() is None


def test_more_time_outlasts_a_merge_with_the_double_that_had_it_by_mistake(
    browser, session, make, team, merged
):
    call = make.Call(closed=True)
    make.questions(call, "short")
    kept = make.Organisation(display_name="Nordlys Graphics")
    lost = make.Organisation(display_name="Nordlys Grafikk")
    draft = make.Application(call=call, organisation=lost, state=ApplicationState.LAPSED)
    browser.sign_in(team)
    give_time(browser, call, kept)
    browser.press("programmes.extensions", "Take back", id=call.id)
    give_time(browser, call, lost)
    assert draft.state == "draft"
    merged(lost, kept)
    session.commit()
    with browser.app.app_context():
        lapse_drafts()
    session.expire_all()
    assert (draft.organisation_id, draft.state) == (kept.id, "draft")


def test_an_upheld_conflict_holds_when_the_applicant_begins_again(
    browser, session, make, team, read, case
):
    call, first, reviewer = read.stage.call, case.application, case.review.reviewer
    call.closes_at = days(2)
    make.ConflictOfInterest(application=make.Application(sent=True))  # in another call
    browser.sign_in(reviewer.person)
    browser.fill("programmes.ties", {"kind": "family", "note": "My sister"}, id=case.review.id)
    browser.sign_in(team)
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    browser.sign_in(make.colleague(first.organisation, "administrator"))
    browser.fill("programmes.withdraw", {}, id=first.id)
    browser.press("programmes.application", "Begin again", id=first.id)
    second = session.scalars(select(Application).filter_by(state="draft")).one()
    browser.fill("programmes.section", {"answer_short": "Anew"}, id=second.id, position=1)
    browser.fill("programmes.send", {"confirm": "y"}, id=second.id)
    browser.sign_in(team)
    browser.press("programmes.assess", "Take into assessment", id=second.id)
    browser.press("programmes.share_out", "Give it to them", id=read.stage.id)
    readers = session.scalars(select(Review.reviewer_id).filter_by(application_id=second.id))
    assert reviewer.id not in readers.all()
    rows = browser.get("programmes.reviewers", id=read.stage.id).select("#conflicts ~ div li")
    assert ["Withdrawn" in row.text for row in rows] == [False, True]


def test_who_joins_the_applicant_reads_no_further(browser, session, make, case):
    reader = case.review.reviewer.person
    make.Affiliation(person=reader, organisation=case.application.organisation)
    browser.sign_in(reader)
    browser.get("programmes.review", expect=302, id=case.review.id)
    browser.fill("programmes.ties", {"kind": "none"}, id=case.review.id)
    assert session.scalars(select(ConflictOfInterest.kind)).one() == "employment"
    assert "The team looks at your tie" in browser.get("programmes.reviews").text


@pytest.mark.parametrize("why", ["joined", "too_late"])
def test_who_may_not_read_gets_no_file(app, browser, make, read, case, why):
    application, review = case.application, case.review
    form = make.questions(make.Call(), "file")
    stored = make.StoredFile(owner_type="application", owner_id=application.id)
    with app.app_context():
        files.store().put(stored.key, b"%PDF-1.4 budget")
    review.revision = make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, number=2,
        answers={"file": str(stored.id)}, submitted_by_id=review.revision.submitted_by_id,
    )  # fmt: skip
    if why == "joined":
        make.Affiliation(person=review.reviewer.person, organisation=application.organisation)
    else:
        review.independent_since = None
        application.stage = make.CallStage(call=read.stage.call, position=2)
    browser.sign_in(review.reviewer.person)
    browser.get("programmes.review", id=review.id, expect=302)
    address = browser.address("programmes.review_file", id=review.id, key="file")
    browser.open("GET", address, expect=404)
    assert b"budget" not in browser.response.data


def test_staff_hear_of_who_scores_a_new_employer_in_a_blind_stage(
    browser, session, make, read, case
):
    read.stage.blind, reader = True, case.review.reviewer.person
    make.Affiliation(person=reader, organisation=case.application.organisation)
    browser.sign_in(reader)
    score = {f"score_{read.stage.criteria[0].id.hex}": "5", "finished": "y"}
    score["edited_version"] = str(case.review.version)
    browser.send("programmes.review", score, id=case.review.id)
    assert session.scalars(select(ConflictOfInterest.state)).one() == "open"


def test_who_is_hired_after_the_decision_has_no_conflict_by_looking_back(
    browser, session, make, read, decide
):
    review = read("Alfa", 80.0, 70.0)[0]
    review.independent_since = days(-2)
    decide(review.application, "unsuccessful")
    make.Affiliation(person=review.reviewer.person, organisation=review.application.organisation)
    browser.sign_in(review.reviewer.person)
    browser.get("programmes.review", id=review.id, expect=200)
    assert session.scalars(select(ConflictOfInterest.state)).all() == []


def test_who_joined_the_applicant_reads_no_scores_while_it_is_assessed(browser, make, read):
    review = read("Alfa", 80.0, 70.0)[0]
    review.independent_since, read.stage.shows_other_scores = days(-2), True
    make.Affiliation(person=review.reviewer.person, organisation=review.application.organisation)
    browser.sign_in(review.reviewer.person)
    browser.get("programmes.review", id=review.id, expect=302)
    review.application.stage = make.CallStage(call=read.stage.call, position=2)
    page = browser.get("programmes.review", id=review.id)
    assert "What others gave" not in page.text


def test_the_norwegian_error_on_ties_names_a_choice_that_is_offered(browser, make, case):
    reader = case.review.reviewer.person
    make.Affiliation(person=reader, organisation=case.application.organisation)
    browser.sign_in(reader)
    browser.language = "nb"
    page = browser.fill("programmes.ties", {}, expect=422, id=case.review.id).main.text
    assert "Ingen: Jeg kan vurdere" in page
    assert "«Ingen» går fint" in page


def test_an_agreed_score_of_a_barred_colleague_goes_when_the_offer_is_taken_back(
    browser, session, make, team, read, decide
):
    application = read("Alfa", 40.0, 30.0)[0].application
    make.Agreement(cohort_id=application.call.cohort_id, number=9)
    browser.sign_in(team)
    own = give(browser, session, application, make.Reviewer(stage=read.stage, person=team))
    browser.fill("programmes.agree_on_score", {"agreed": "95", "reason": "Fine"}, id=application.id)
    browser.fill("programmes.ties", {"kind": "family", "note": "My brother"}, id=own.id)
    decide(application, "offer")
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    browser.fill("programmes.take_back_offer", {"reason": "A conflict."}, id=application.id)
    assert session.scalars(select(StageResult.score)).one() == 35


def test_an_upheld_conflict_voids_the_review_of_an_account_that_was_merged(
    app, browser, session, make, team, read
):
    review = read("Alfa", 100.0, 40.0)[0]
    lost = review.reviewer.person
    make.ConflictOfInterest(application=review.application, person=lost)
    merge_people(app, session, make, make.Person(), lost)
    browser.sign_in(team)
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    assert (review.state, session.scalars(select(StageResult.score)).one()) == ("void", 40)


def test_and_takes_back_what_that_account_agreed_on_and_approved(
    app, browser, session, make, team, colleague, read
):
    application = read("Alfa", 40.0, 30.0)[0].application
    decision = turn_down(browser, session, colleague, application)
    browser.sign_in(team)
    browser.fill("programmes.agree_on_score", {"agreed": "5", "reason": "Poor"}, id=application.id)
    browser.fill("programmes.approve_decision", {}, id=decision.id)
    make.ConflictOfInterest(application=application, person=team)
    session.scalars(select(StaffGrant).filter_by(person_id=team.id)).one().ends_at = days(0)
    merge_people(app, session, make, make.Person(), team)
    browser.sign_in(colleague)
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    assert (decision.state, session.scalars(select(StageResult.score)).one()) == ("revoked", 35)


def test_a_conflict_with_one_applicant_is_not_copied_to_another(
    browser, session, make, read, case, company, founder
):
    read.stage.call.closes_at = days(2)
    conflict = make.ConflictOfInterest(application=case.application)
    draft = make.Application(call=read.stage.call, organisation=company)
    make.Answer(application_id=draft.id)
    browser.sign_in(founder)
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    assert session.scalars(select(ConflictOfInterest)).all() == [conflict]


def test_who_reviewed_with_a_merged_account_is_given_other_applications(
    app, browser, session, make, team, read
):
    [review], kept = read("Alfa", 100.0), make.Person()
    other = read("Beta", 40.0)[0]
    other.reviewer = read.reviewers[1]
    reviewer = make.Reviewer(stage=read.stage, person=kept)
    merge_people(app, session, make, kept, review.reviewer.person)
    browser.sign_in(team)
    assert give(browser, session, other.application, reviewer)


def test_an_agreed_score_of_a_barred_colleague_goes_when_the_cohort_comes_back(
    browser, session, make, team, read, decide
):
    application = read("Alfa", 40.0, 30.0)[0].application
    cohort_id = application.call.cohort_id
    browser.sign_in(team)
    own = give(browser, session, application, make.Reviewer(stage=read.stage, person=team))
    browser.fill("programmes.agree_on_score", {"agreed": "95", "reason": "Fine"}, id=application.id)
    browser.fill("programmes.ties", {"kind": "family", "note": "My brother"}, id=own.id)
    decide(application, "waitlist")
    browser.press("programmes.reviewers", "May not read it", id=read.stage.id)
    browser.fill("programmes.end_cohort", {"reason": "No funding."}, id=cohort_id, move="cancel")
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reopen_cohort", {"reason": "New funding."}, id=cohort_id)
    assert application.state is ApplicationState.IN_REVIEW
    assert session.scalars(select(StageResult.score)).one() == 35
