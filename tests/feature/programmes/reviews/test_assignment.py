"""Applications are shared out among reviewers, and what a panel agrees on counts."""

import pytest
from sqlalchemy import func, select

from portal.models import (
    Affiliation,
    Application,
    ApplicationState,
    ConflictOfInterest,
    Organisation,
    OutgoingMail,
    Reminder,
    Review,
    ReviewerTie,
    ReviewState,
    StageResult,
)
from portal.platform import jobs
from portal.programmes.queries import reviews as review_queries
from tests.factories.base import days
from tests.feature.programmes.records import actions
from tests.support.overlaps import click_twice


@pytest.fixture
def stage(browser, make, session, team, read):
    """Three applications that want a review each, and two who read."""
    for reviewer in read.reviewers:
        reviewer.state = "released"
    read.stage.reviews_wanted = 1
    for name in ("Alfa", "Beta", "Gamma"):
        read(name)
    session.commit()
    browser.sign_in(team)
    return read.stage


def share_out(browser, stage, **more):
    return browser.press("programmes.share_out", "Give it to them", id=stage.id, **more)


def test_reviewers_get_their_share_and_a_letter(browser, session, make, stage):
    for name in ("Ann", "Bo"):
        person = make.Person(name=name, email=f"{name.lower()}@example.org")
        make.Reviewer(stage=stage, person=person, capacity=5)
    share_out(browser, stage)
    given = (
        session.execute(select(func.count(Review.id)).group_by(Review.reviewer_id)).scalars().all()
    )
    assert sorted(given) == [1, 2]
    written = session.scalars(select(OutgoingMail.recipient)).all()
    assert sorted(written) == ["ann@example.org", "bo@example.org"]
    assert "nothing to share out" in browser.get("programmes.share_out", id=stage.id).text


def test_staff_read_who_gets_what_before_and_after_but_not_who_reads_their_own(
    browser, session, make, stage, team
):
    make.Reviewer(stage=stage, capacity=5)
    own = session.scalars(select(Organisation).filter_by(display_name="Gamma")).one()
    make.Affiliation(person=team, organisation=own)
    row = browser.get("programmes.share_out", id=stage.id).select_one(".rows li")
    assert (row.summary.text, row.details.p.text) == ("Gets now: 3", "Alfa, Beta")
    share_out(browser, stage)
    page = browser.get("programmes.reviewers", id=stage.id)
    assert page.select_one("td details p").text == "Alfa, Beta"


@pytest.mark.parametrize("scores", [(), (20,)], ids=["to be read", "read"])
def test_the_plan_does_not_tell_staff_who_reads_their_own(
    browser, session, make, team, colleague, read, scores
):
    read.stage.reviews_wanted = 1
    read("Alfa")
    read("Gamma", *scores)
    own = session.scalars(select(Organisation).filter_by(display_name="Gamma")).one()
    make.Affiliation(person=team, organisation=own)
    for person, is_told in ((colleague, True), (team, False)):
        browser.sign_in(person)
        text = browser.get("programmes.share_out", id=read.stage.id).main.text
        assert {each.person.name in text for each in read.reviewers} == {is_told}
    assert "counts reviews, not applications" in text
    share_out(browser, read.stage)
    assert session.scalar(select(func.count(Review.id))) == 2


def test_the_counts_of_reviewers_do_not_tell_staff_who_read_their_own(browser, make, team, read):
    read("Alfa", 50, 60, 70)
    [own] = read("Gamma", 20)
    make.Affiliation(person=team, organisation=own.application.organisation)
    browser.sign_in(team)
    page = browser.get("programmes.reviewers", id=read.stage.id)
    for column in ("Given", "Done"):
        assert [cell.text for cell in page.select(f"td[data-label={column}]")] == ["1"] * 3


def test_nobody_gets_an_application_of_a_company_they_once_worked_for(
    browser, session, make, stage
):
    ann = make.Person(name="Ann")
    make.Reviewer(stage=stage, person=ann, capacity=5)
    alfa = session.scalars(
        select(StageResult).join(StageResult.application).order_by(StageResult.id)
    ).first()
    tied = alfa.application.organisation
    make.Affiliation(person=ann, organisation=tied, ends_at=make.days(-30))
    page = browser.get("programmes.share_out", id=stage.id)
    assert f"{alfa.application.applicant_name} (1)" in page.text
    share_out(browser, stage)
    read = session.scalars(select(Review.application_id)).all()
    assert len(read) == 2
    assert alfa.application_id not in read
    conflict = session.scalars(select(ConflictOfInterest)).one()
    assert (conflict.application_id, conflict.source, conflict.state) == (
        alfa.application_id, "portal", "open",
    )  # fmt: skip
    assert session.scalar(select(func.count(Affiliation.id))) == 1


def test_the_mentor_of_an_applicant_is_proposed_as_a_conflict(browser, session, make, stage):
    applied = session.scalars(select(StageResult)).first().application
    mentor = make.Mentoring(participation__organisation=applied.organisation).mentor
    make.Reviewer(stage=stage, person=mentor.person, capacity=5)
    share_out(browser, stage)
    read = session.scalars(select(Review.application_id)).all()
    assert (len(read), applied.id in read) == (2, False)
    conflict = session.scalars(select(ConflictOfInterest)).one()
    assert (conflict.application_id, conflict.person_id) == (applied.id, mentor.person_id)
    assert (conflict.source, conflict.state) == ("portal", "open")


def test_a_tie_that_a_reviewer_named_is_told_as_theirs(browser, session, make, stage):
    ann = make.Person(name="Ann")
    make.Reviewer(stage=stage, person=ann, capacity=5)
    applied = session.scalars(select(StageResult)).first().application
    session.add(ReviewerTie(person_id=ann.id, name="Alfa", organisation_id=applied.organisation_id))
    session.commit()
    share_out(browser, stage)
    assert session.scalars(select(ConflictOfInterest)).one().source == "reviewer"


@pytest.mark.both_databases
def test_a_tie_that_is_spelt_otherwise_is_judged_by_the_team_first(
    browser, session, make, team, stage
):
    ann = make.Person(name="Ann")
    reviewer = make.Reviewer(stage=stage, person=ann, capacity=5)
    browser.sign_in(ann)
    said = {"capacity": "5", "ties": "Alfabetet AS\nBe", "confidential": "y"}
    browser.fill("programmes.accept_reviewing", said, id=reviewer.id)
    browser.sign_in(team)
    share_out(browser, stage)
    conflict = session.scalars(select(ConflictOfInterest)).one()
    assert (conflict.application.applicant_name, conflict.source) == ("Alfa", "reviewer")
    assert len(session.scalars(select(Review)).all()) == 2
    assert "Alfabetet AS" in browser.get("programmes.reviewers", id=stage.id).text


def applicant(make, stage, **more):
    """Somebody who reads in a stage, and whose own company applies to its call."""
    ann = make.Person(name="Ann")
    own = make.Affiliation(person=ann).organisation
    make.Application(call=stage.call, organisation=own, **more)
    return make.Reviewer(stage=stage, person=ann, capacity=5)


@pytest.mark.both_databases
def test_who_applies_gets_no_application_of_a_competitor(browser, session, make, stage):
    applicant(make, stage)
    withdrawn = applicant(make, stage, state=ApplicationState.WITHDRAWN, ended_at=make.days(-1))
    share_out(browser, stage)
    assert session.scalars(select(Review.reviewer_id)).all() == [withdrawn.id] * 3
    assert session.scalars(select(ConflictOfInterest.kind)).all() == ["competitor"] * 3
    page = browser.get("programmes.reviewers", id=stage.id)
    assert page.find("summary", string="Ann: their own company applies, too (3)")


def test_who_applies_is_given_a_competitor_by_hand_once_staff_say_that_they_may_read_it(
    browser, session, make, stage
):
    reviewer = applicant(make, stage)
    applied = session.scalars(select(StageResult)).first().application
    chosen = {"reviewer_id": str(reviewer.id)}
    browser.fill("programmes.application_reviews", chosen, id=applied.id)
    assert session.scalars(select(Review)).all() == []
    assert "Ann has ties to the applicant." in browser.get("programmes.reviewers", id=stage.id).text
    browser.press("programmes.reviewers", "May read it Ann", id=stage.id)
    browser.fill("programmes.application_reviews", chosen, id=applied.id)
    assert session.scalars(select(Review.application_id)).all() == [applied.id]


def test_staff_learn_that_nothing_is_scored_before_they_share_out(browser, make, stage):
    make.Reviewer(stage=stage, capacity=5)
    assert "only write comments" in browser.get("programmes.share_out", id=stage.id).text
    make.RubricCriterion(stage=stage)
    assert "only write comments" not in browser.get("programmes.share_out", id=stage.id).text


def test_a_plan_that_is_out_of_date_gives_nothing(browser, session, make, stage):
    make.Reviewer(stage=stage, capacity=5)
    page = browser.fill("programmes.share_out", {"seen": "old"}, id=stage.id, expect=422)
    assert "Look at the plan again" in page.text
    assert session.scalars(select(Review.id)).all() == []


def test_who_has_read_all_asks_for_one_more(browser, session, make, stage):
    ann = make.Person(name="Ann")
    reviewer = make.Reviewer(stage=stage, person=ann, capacity=1)
    browser.sign_in(ann)
    for more in (True, True, False):
        browser.send("programmes.one_more", id=reviewer.id)
        session.rollback()
        review = session.scalars(select(Review).order_by(Review.id.desc())).first()
        review.state, review.submitted_at = ReviewState.SUBMITTED, days(-1)
        session.commit()
        assert ("Give me one more" in browser.get("programmes.reviews").text) is more
    assert session.scalars(select(Review.reviewer_id)).all() == [reviewer.id] * 3


def test_a_double_click_gives_one_more_and_not_two(browser, session, make, stage):
    ann = make.Person(name="Ann")
    reviewer = make.Reviewer(stage=stage, person=ann, capacity=1)
    browser.sign_in(ann)
    browser.send("programmes.one_more", id=reviewer.id)
    review = session.scalars(select(Review)).one()
    review.state, review.submitted_at = ReviewState.SUBMITTED, days(-1)
    key = browser.get("programmes.reviews").select_one("form[action$='/more'] [name=key]")["value"]
    for _click in range(2):
        browser.send("programmes.one_more", {"key": key}, id=reviewer.id)
    assert session.scalar(select(func.count(Review.id))) == 2


def test_what_a_panel_agreed_on_counts_until_it_is_taken_back(browser, session, read, team):
    application = read("Alfa", 20.0, 80.0)[0].application
    browser.sign_in(team)
    agreed = {"agreed": "70", "reason": "We all read it."}
    browser.fill("programmes.agree_on_score", agreed, id=application.id)
    result = session.scalars(select(StageResult)).one()
    assert (result.score, result.mean) == (70, 50)
    page = browser.fill(
        "programmes.agree_on_score", {"agreed": "70", "reason": ""}, id=application.id, expect=422
    )
    assert "Write why" in page.text
    browser.fill("programmes.agree_on_score", {"agreed": ""}, id=application.id)
    session.refresh(result)
    assert (result.score, result.agreed) == (50, None)


def test_a_reason_without_a_score_takes_nothing_back(browser, session, read, team):
    id, agree = read("Alfa", 20.0, 80.0)[0].application.id, "programmes.agree_on_score"
    browser.sign_in(team)
    browser.fill(agree, {"agreed": "70", "reason": "We all read it."}, id=id)
    page = browser.fill(agree, {"agreed": "", "reason": "We met them, too."}, id=id, expect=422)
    assert "A reason is saved only with a score" in page.text
    assert "We met them, too." in page.select_one("[name=reason]").text
    assert session.scalars(select(StageResult.score)).one() == 70


def test_who_is_late_is_reminded_once(app, session, make, read):
    read.stage.reviews_due_at = make.days(0.5)
    scored = read("Alfa", 50.0)[0]
    ann = make.Person(name="Ann", email="ann@example.org")
    reviewer = make.Reviewer(stage=read.stage, person=ann)
    make.Review(reviewer=reviewer, application=scored.application, revision=scored.revision)
    session.add(Reminder(subject_id=reviewer.id, rule="reviews-week", sent_at=days(-4)))
    session.commit()
    for _round in range(2):
        with app.app_context():
            jobs.REGISTRY["reviews.remind"]()
    assert session.scalars(select(OutgoingMail.recipient)).all() == ["ann@example.org"]
    assert sorted(session.scalars(select(Reminder.rule))) == ["reviews-day", "reviews-week"]


def test_a_later_deadline_repeats_only_its_own_reminders_that_are_yet_to_come(
    browser, session, make, stage
):
    own, other = make.Reviewer(stage=stage), make.Reviewer()
    for reviewer in (own, other):
        for rule in ("reviews-day", "reviews-week"):
            session.add(Reminder(subject_id=reviewer.id, rule=rule, sent_at=days(0)))
    browser.sign_in(make.staff("programmes"))
    later = {"reviews_due_at": f"{days(3):%Y-%m-%dT%H:%M}"}
    browser.fill("programmes.edit_stage", later, id=stage.id)
    assert set(session.execute(select(Reminder.subject_id, Reminder.rule))) == {
        (own.id, "reviews-week"), (other.id, "reviews-day"), (other.id, "reviews-week"),
    }  # fmt: skip


@pytest.mark.parametrize("state", ["blocked", "closed"])
def test_who_cannot_sign_in_is_given_nothing_to_read(browser, session, make, stage, state):
    make.Reviewer(stage=stage, person=make.Person(name="Ann Gone", state=state), capacity=5)
    present = make.Reviewer(stage=stage, capacity=5)
    applied = session.scalars(select(StageResult)).first().application
    assert "Ann Gone" not in browser.get("programmes.application_reviews", id=applied.id).text
    share_out(browser, stage)
    assert session.scalars(select(Review.reviewer_id)).all() == [present.id] * 3


@pytest.mark.both_databases
def test_what_somebody_left_unread_when_they_were_blocked_is_shared_out_again(
    browser, session, make, stage
):
    blocked = make.Reviewer(stage=stage, capacity=5)
    share_out(browser, stage)
    done = session.scalars(select(Review)).first()
    done.state, done.submitted_at, blocked.person.state = "submitted", days(0), "blocked"
    present = make.Reviewer(stage=stage, capacity=5)
    assert "Blocked" in browser.get("programmes.reviewers", id=stage.id).table.text
    share_out(browser, stage)
    assert session.query(Review).filter_by(reviewer_id=present.id).count() == 2


def test_who_is_given_one_application_by_hand_gets_a_letter(browser, session, make, stage):
    reviewer = make.Reviewer(stage=stage)
    id = session.scalars(select(StageResult.application_id)).first()
    browser.fill("programmes.application_reviews", {"reviewer_id": reviewer.id}, id=id)
    assert session.scalars(select(OutgoingMail.recipient)).all() == [reviewer.person.email]


def test_a_withdrawn_application_is_given_to_nobody(browser, session, make, stage):
    reviewer = make.Reviewer(stage=stage)
    application = session.scalars(select(StageResult)).first().application
    application.state = ApplicationState.WITHDRAWN
    page = browser.get("programmes.application_reviews", id=application.id)
    assert not page.select("#reviewer_id")
    given = {"reviewer_id": reviewer.id}
    browser.send("programmes.application_reviews", given, id=application.id, expect=422)


@pytest.mark.on_postgresql
def test_a_double_click_writes_to_a_reviewer_once(app, browser, session, make, stage):
    reviewer = make.Reviewer(stage=stage, capacity=5)
    chosen, id = (
        {"reviewer_id": str(reviewer.id)},
        session.scalar(select(StageResult.application_id)),
    )
    answers = click_twice(app, browser, "programmes.application_reviews", chosen, id=id)
    assert [each.status_code for each in answers] == [302, 302]
    assert session.scalars(select(OutgoingMail.recipient)).all() == [reviewer.person.email]


@pytest.mark.parametrize("left", [0.5, 3])
def test_more_reviewers_than_one_run_takes_are_all_reminded(
    app, session, make, read, monkeypatch, left
):
    monkeypatch.setattr(review_queries, "MOST", 1)
    read.stage.reviews_due_at = make.days(left)
    scored = read("Alfa", 50.0)[0]  # by those who were asked first, and owe nothing
    late = [make.Reviewer(stage=read.stage) for _ in range(2)]
    for reviewer in late:
        make.Review(reviewer=reviewer, application=scored.application, revision=scored.revision)
    session.commit()
    for _round in range(3):
        with app.app_context():
            jobs.REGISTRY["reviews.remind"]()
    reminded = session.scalars(select(OutgoingMail.recipient))
    assert sorted(reminded) == sorted(reviewer.person.email for reviewer in late)


def letters_to(session, person):
    query = select(OutgoingMail.subject).where(OutgoingMail.recipient == person.email)
    return session.scalars(query).all()


@pytest.mark.both_databases
def test_who_was_released_and_is_asked_again_is_given_what_they_had_left(
    browser, another_browser, session, make, stage
):
    reviewer = make.Reviewer(stage=stage, capacity=5)
    ann = reviewer.person
    share_out(browser, stage)
    browser.press("programmes.reviewers", f"Release {ann.name}", id=stage.id)
    another_browser.sign_in(ann)
    assert "Alfa" not in another_browser.get("programmes.reviews").text
    browser.fill(
        "programmes.reviewers", {"people": ann.email}, id=stage.id, form="form:has(#people)"
    )
    assert (reviewer.state, len(letters_to(session, ann))) == ("invited", 3)
    another_browser.fill("programmes.accept_reviewing", id=reviewer.id)
    share_out(browser, stage)
    listed = another_browser.get("programmes.reviews").select(".rows a")
    assert sorted(link.text for link in listed) == ["Alfa", "Beta", "Gamma"]
    assert len(letters_to(session, ann)) == 4


def test_what_staff_took_away_comes_back_by_hand_and_not_by_sharing_out(
    browser, session, read, team
):
    review = read("Alfa", 40.0, 80.0)[0]
    read.reviewers[2].state = "released"
    result = session.scalars(select(StageResult)).one()
    browser.sign_in(team)
    browser.send("programmes.take_review_away", id=review.id)
    assert result.score == 80
    assert "Alfa (1)" in browser.get("programmes.share_out", id=read.stage.id).text
    again = {"reviewer_id": review.reviewer_id}
    browser.fill(
        "programmes.application_reviews", again, id=result.application_id, form="form:has(select)"
    )
    assert (review.state, result.score) == (ReviewState.SUBMITTED, 60)
    assert actions(session) == ["review.taken_away", "review.assigned"]


def test_staff_whose_own_company_applies_release_a_reviewer_and_share_out_again(
    browser, session, make, team, stage
):
    reviewer = make.Reviewer(stage=stage, capacity=5)
    own = session.scalars(select(Organisation).filter_by(display_name="Gamma")).one()
    make.Affiliation(person=team, organisation=own)
    share_out(browser, stage)
    browser.send("programmes.release_reviewer", id=reviewer.id)
    assert session.scalars(select(Review.state)).all() == [ReviewState.VOID] * 3
    reviewer.state = "ready"
    share_out(browser, stage)
    assert session.scalars(select(Review.state)).all() == [ReviewState.ASSIGNED] * 3


@pytest.mark.parametrize("by_hand", [True, False])
def test_who_said_no_and_then_yes_reads_what_was_corrected_meanwhile(
    browser, another_browser, session, make, read, stage, by_hand
):
    reviewer = make.Reviewer(stage=stage, capacity=5)
    share_out(browser, stage)
    another_browser.sign_in(reviewer.person)
    another_browser.send("programmes.decline_reviewing", id=reviewer.id)
    review = session.scalars(select(Review)).first()
    make.ApplicationRevision(
        application_id=review.application_id, form_version_id=read.form.id, number=2,
        submitted_by_id=reviewer.person_id, answers={"short": "We dub."},
    )  # fmt: skip
    another_browser.fill("programmes.accept_reviewing", id=reviewer.id)
    another_browser.send("programmes.one_more", id=reviewer.id, expect=409)
    if by_hand:
        chosen = {"reviewer_id": reviewer.id}
        browser.send("programmes.application_reviews", chosen, id=review.application_id)
    else:
        share_out(browser, stage)
    another_browser.fill("programmes.ties", {"kind": "none"}, id=review.id)
    assert "We dub." in another_browser.get("programmes.review", id=review.id).text


def test_the_share_of_the_whole_panel_names_each_application_once(
    browser, session, make, stage, team
):
    beta = session.scalars(select(Application).filter_by(applicant_name="Beta")).one()
    beta.applicant_name = "Alfa"
    stage.reviews_wanted = 2
    for _reviewer in range(2):
        make.Reviewer(stage=stage, capacity=5)
    own = session.scalars(select(Organisation).filter_by(display_name="Gamma")).one()
    make.Affiliation(person=team, organisation=own)
    row = browser.get("programmes.share_out", id=stage.id).select_one(".rows li")
    assert (row.summary.text, row.details.p.text) == ("Gets now: 6", "Alfa, Alfa")
