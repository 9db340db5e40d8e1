"""Somebody is asked to read applications, says yes, reads and scores."""

from datetime import UTC, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    PORTAL,
    ApplicationState,
    CommentRule,
    ConflictOfInterest,
    Outcome,
    OutgoingMail,
    Person,
    Review,
    Reviewer,
    ReviewerState,
    ReviewerTie,
    ReviewState,
    StageResult,
)
from portal.platform.database import transaction
from portal.programmes import jobs
from portal.programmes.queries import results
from tests.factories.base import days
from tests.feature.members.conftest import path_in
from tests.feature.programmes.records import approved
from tests.support.browser import filled_in
from tests.support.places import reload


@pytest.fixture
def reader(make):
    return make.Person(name="Eva Lund", email="eva@abroad.example")


@pytest.fixture
def task(make, session, read, reader):
    """An application that Eva was given, not yet begun."""
    scored = read("Alfa", 80.0)[0]
    make.RubricCriterion(stage=read.stage, label_en="Team", weight=2)
    reviewer = make.Reviewer(stage=read.stage, person=reader)
    review = make.Review(
        reviewer=reviewer, application=scored.application, revision=scored.revision
    )  # fmt: skip
    session.commit()
    return review


def answers(session, review, value, **more):
    criterion = review.stage.criteria[0]
    version = session.scalar(select(Review.version).where(Review.id == review.id))
    return {f"score_{criterion.id.hex}": value, "edited_version": str(version), **more}


def test_somebody_from_outside_comes_from_the_letter_to_the_desk(
    browser, another_browser, session, team, read
):
    read.stage.call.contact = team
    browser.sign_in(team)
    asked = {"people": "Nora New <nora@example.org>", "language": "en"}
    browser.send("programmes.reviewers", asked, id=read.stage.id)
    session.rollback()
    letters = select(OutgoingMail).where(OutgoingMail.recipient == "nora@example.org")
    letter, contact = session.scalars(letters).one(), read.stage.call.contact
    assert f"Questions? Ask {contact.name}: {contact.email}" in letter.text
    path = path_in(letter, "/reset/")
    page = another_browser.open("GET", path)
    assert page.h1.text == "Choose a password"
    chosen = filled_in(page.select_one("main form")) | {"password": "a long quiet harbour"}
    another_browser.open("POST", path, data=chosen, expect=302)
    assert "/reviews/invitations/" in another_browser.response.location
    for each in (browser, another_browser):  # the same letter, opened again
        each.open("GET", path, expect=302)
        assert "/reviews/invitations/" in each.response.location
    browser.open("GET", path.replace("?", "x?"), expect=409)
    reviewer = session.scalars(
        select(Reviewer).join(Reviewer.person).where(Person.name == "Nora New")
    ).one()
    another_browser.fill(
        "programmes.accept_reviewing", {"capacity": "5", "confidential": "y"}, id=reviewer.id
    )
    session.refresh(reviewer)
    assert (reviewer.state, reviewer.capacity) == ("ready", 5)


def test_several_people_are_asked_by_what_a_mail_program_copies(browser, session, team, read):
    browser.sign_in(team)
    copied = (
        "Kåre Øvrebø <kare@example.org>; Moe, Nora <nora@example.org>, Per Dal, per@example.org"
    )
    asked = {"people": f"{copied}\n{team.email}", "language": "nb"}
    for _press in range(2):
        browser.send("programmes.reviewers", asked, id=read.stage.id)
    query = select(Person.name).where(Person.email.endswith("@example.org"), Person.id != team.id)
    assert {"Kåre Øvrebø", "Nora Moe", "Per Dal"} <= set(session.scalars(query))
    assert len(session.scalars(select(OutgoingMail)).all()) == 4
    assert "Asked before, so not again: kare@" in browser.get("site.desk").text


def test_nobody_is_asked_while_a_line_is_wrong(browser, session, team, read):
    browser.sign_in(team)
    for typed, said in (
        ("<b>Kari; nora@example.org; per@", "We find no e-mail address here: <b>Kari; per@"),
        ("Kari <kari@example.org>, nora@example.org", "nora@example.org: We do not know this"),
        ("", "Write at least one e-mail address."),
    ):
        asked = {"people": typed, "language": "en"}
        page = browser.send("programmes.reviewers", asked, id=read.stage.id, expect=422)
        assert said in page.select_one("#people-error").text
        assert page.select_one("#people").text.strip() == typed
    assert session.scalars(select(OutgoingMail)).all() == []


def test_who_read_for_the_programme_before_is_asked_by_a_tick(
    browser, session, make, team, reader, task
):
    """Given is what somebody reads in an earlier call of the programme."""
    call = make.Call(programme=task.stage.call.programme)
    stage = make.CallStage(call=call)
    browser.sign_in(team)
    browser.fill("programmes.reviewers", {"earlier": reader.id}, id=stage.id)
    asked = session.scalars(select(Reviewer).where(Reviewer.stage_id == stage.id)).one()
    assert (asked.person_id, asked.state) == (reader.id, "invited")
    page = browser.get("programmes.reviewers", id=stage.id)
    offered = [box["value"] for box in page.select("input[name=earlier]")]
    assert offered
    assert str(reader.id) not in offered


def test_somebody_whose_own_company_applies_is_not_asked_to_read(
    browser, session, make, team, reader, read
):
    own = make.Affiliation(person=reader).organisation
    make.Application(call=read.stage.call, organisation=own)
    browser.sign_in(team)
    asked = {"people": reader.email, "language": "en"}
    page = browser.send("programmes.reviewers", asked, id=read.stage.id, expect=422)
    assert "Their own company applies to this call." in page.select_one("#people-error").text
    assert session.scalars(select(Reviewer).where(Reviewer.person == reader)).all() == []
    assert session.scalars(select(OutgoingMail)).all() == []


def test_ties_are_asked_before_anything_is_read(browser, session, reader, task):
    browser.sign_in(reader)
    assert "Alfa" in browser.get("programmes.reviews").text
    doubt = {"kind": "none", "note": "I taught the founder."}
    page = browser.fill("programmes.ties", doubt, id=task.id, expect=422)
    assert "only with a tie" in page.select_one("#note-error").text
    browser.get("programmes.review", id=task.id, expect=302)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    assert "We make subtitles." in browser.get("programmes.review", id=task.id).text


def test_who_applied_meanwhile_does_not_open_an_application_of_a_competitor(
    browser, make, reader, task
):
    own = make.Affiliation(person=reader).organisation
    make.Application(call=task.stage.call, organisation=own)
    browser.sign_in(reader)
    for _time in range(2):
        browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
        assert "your company applies, too" in browser.get("programmes.reviews").text
        browser.get("programmes.review", id=task.id, expect=302)


@pytest.mark.both_databases
def test_an_upheld_conflict_takes_the_application_away_and_a_cleared_one_gives_it_back(
    browser, another_browser, session, team, reader, task
):
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "family", "note": "My sister."}, id=task.id)
    browser.get("programmes.review", id=task.id, expect=302)
    assert "The team looks at your tie" in browser.get("programmes.reviews").text
    conflict = session.scalars(select(ConflictOfInterest)).one()
    another_browser.sign_in(team)
    another_browser.send("programmes.uphold_conflict", id=conflict.id)
    browser.get("programmes.review", id=task.id, expect=404)
    assert "Alfa" not in browser.get("programmes.reviews").text
    another_browser.send("programmes.clear_conflict", id=conflict.id)
    assert "We make subtitles." in browser.get("programmes.review", id=task.id).text


def test_a_tie_that_is_seen_while_reading_is_told_then_also_after_one_that_was_cleared(
    browser, another_browser, session, team, reader, task
):
    browser.sign_in(reader)
    another_browser.sign_in(team)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    for kind in ("family", "business"):
        page = browser.get("programmes.review", id=task.id)
        assert page.select_one(f"main a[href='/programmes/reviews/{task.id}/ties']")
        browser.fill("programmes.ties", {"kind": kind}, id=task.id)
        browser.get("programmes.review", id=task.id, expect=302)
        session.rollback()
        conflict = session.scalars(select(ConflictOfInterest)).one()
        assert (conflict.kind, conflict.state) == (kind, "open")
        another_browser.send("programmes.clear_conflict", id=conflict.id)


def test_a_review_counts_once_it_is_finished(browser, session, reader, task):
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    assert "Begun" not in browser.get("programmes.reviews").text
    browser.fill("programmes.review", answers(session, task, "4"), id=task.id)
    assert "Begun" in browser.get("programmes.reviews").text
    result = session.scalars(select(StageResult)).one()
    assert (result.score, result.reviews) == (80, 1)
    browser.fill("programmes.review", answers(session, task, "4", finished="y"), id=task.id)
    session.expire_all()
    assert (task.state, task.score) == (ReviewState.SUBMITTED, 75)
    assert (result.score, result.reviews, result.spread) == (77.5, 2, 5)


def test_the_desk_leads_to_reviews_while_they_can_be_changed(browser, session, reader, task):
    task.state, task.submitted_at = ReviewState.SUBMITTED, days(-1)
    session.commit()
    browser.sign_in(reader)
    assert browser.get("site.desk").select_one("main a[href='/programmes/reviews']")
    task.application.state = ApplicationState.UNSUCCESSFUL
    session.commit()
    assert not browser.get("site.desk").select_one("main a[href='/programmes/reviews']")


@pytest.mark.both_databases
def test_an_applicant_reads_what_is_shared_once_a_decision_is_published(
    browser, another_browser, make, session, team, colleague, reader, task
):
    [team_criterion], application = task.stage.criteria, task.application
    told = make.RubricCriterion(stage=task.stage, label_en="Market", shared=True)
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    why = browser.get("programmes.review", id=task.id).select_one(f"#comment_{told.id.hex}-help")
    assert "The applicant reads it, without your name" in why.text
    said = {f"score_{told.id.hex}": "4", f"comment_{told.id.hex}": "Ask ten customers."}
    said |= {f"comment_{team_criterion.id.hex}": "They quarrel.", "finished": "y"}
    browser.fill("programmes.review", answers(session, task, "2", **said), id=task.id)

    another_browser.sign_in(make.colleague(application.organisation))
    at = {"id": application.id}
    assert "Ask ten customers." not in another_browser.get("programmes.application", **at).text
    decision = approved(make, application, team, colleague, outcome=Outcome.UNSUCCESSFUL)
    browser.sign_in(team)
    browser.send("programmes.publish_decision", id=decision.id)
    team_criterion.shared = True  # too late: whoever wrote it was told that only staff read it
    page = another_browser.get("programmes.application", **at)
    assert "Ask ten customers." in page.text
    assert "They quarrel." not in page.text
    assert reader.name not in page.text


def test_what_has_to_be_scored_is_scored_before_it_is_finished(browser, session, reader, task):
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    assert "I cannot judge it" not in browser.get("programmes.review", id=task.id).text
    sent = answers(session, task, "", finished="y")
    page = browser.send("programmes.review", sent, id=task.id, expect=422)
    assert "Choose a number." in page.text


def test_all_that_a_review_lacks_is_told_at_once(browser, session, make, reader, task):
    [first] = task.stage.criteria
    first.comment = CommentRule.EXTREMES
    make.RubricCriterion(stage=task.stage, label_en="Market", comment=CommentRule.ALWAYS)
    session.commit()
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    sent = answers(session, task, "5", finished="y")
    page = browser.send("programmes.review", sent, id=task.id, expect=422)
    why = "Write a sentence that says why."
    assert [each.text for each in page.select("p.error")] == [why, "Choose a number.", why]


def test_a_reviewer_reads_when_a_score_needs_a_reason(browser, reader, task):
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    [criterion] = task.stage.criteria
    for rule, label, hint in (
        (CommentRule.NEVER, "Why (optional)", None),
        (CommentRule.EXTREMES, "Why", "Write it when you give a 1 or a 5."),
        (CommentRule.ALWAYS, "Why", "Write it whatever number you give."),
    ):
        criterion.comment = rule
        page, name = browser.get("programmes.review", id=task.id), f"comment_{criterion.id.hex}"
        assert page.select_one(f"label[for={name}]").text == label
        assert [each.text for each in page.select(f"#{name}-help")] == [hint] * bool(hint)


def test_changing_how_many_one_reads_keeps_the_ties_that_were_named(browser, session, reader, task):
    browser.sign_in(reader)
    at = {"id": task.reviewer_id}
    said = {"capacity": "3", "ties": "Alfa\nMy brother’s firm", "confidential": "y"}
    browser.fill("programmes.accept_reviewing", said, **at)
    browser.fill("programmes.accept_reviewing", {"capacity": "5"}, **at)
    named = session.scalars(select(ReviewerTie.name).order_by(ReviewerTie.id)).all()
    assert named == ["Alfa", "My brother’s firm"]


def test_more_ties_than_are_kept_are_refused_and_none_is_dropped(browser, session, reader, task):
    browser.sign_in(reader)
    said = {"capacity": "3", "ties": "\n".join(map(str, range(51))), "confidential": "y"}
    page = browser.fill("programmes.accept_reviewing", said, id=task.reviewer_id, expect=422)
    assert "Name at most 50 companies. These are 51." in page.text
    said["ties"] = "Alfa, Beta, " * 20
    page = browser.fill("programmes.accept_reviewing", said, id=task.reviewer_id, expect=422)
    assert "Write each company on a line of its own." in page.text
    assert session.scalars(select(ReviewerTie.name)).all() == []


def test_a_blind_reviewer_learns_nothing_of_who_applied(browser, session, make, reader, task):
    task.stage.blind = True
    session.commit()
    browser.sign_in(reader)
    for endpoint, about in (("programmes.reviews", {}), ("programmes.review", {"id": task.id})):
        page = browser.get(endpoint, **about)
        assert "Alfa" not in str(page)
        assert "subtitles" not in str(page)
        assert "Application 1" in page.text


def test_nobody_else_opens_a_review(browser, make, founder, task):
    browser.sign_in(founder)
    browser.get("programmes.review", id=task.id, expect=404)


def test_staff_with_an_upheld_conflict_see_nothing_of_the_application(
    browser, another_browser, session, make, team, colleague, task
):
    tied = make.ConflictOfInterest(application=task.application, person=team)
    session.commit()
    browser.sign_in(team)
    browser.get("programmes.assess", id=task.application_id)
    another_browser.sign_in(colleague)
    another_browser.send("programmes.uphold_conflict", id=tied.id)
    browser.get("programmes.assess", id=task.application_id, expect=404)
    call = task.stage.call
    for endpoint, about in (
        ("programmes.call_applications", {"id": call.id}),
        ("programmes.stage", {"id": task.stage_id}),
        ("programmes.reviewers", {"id": task.stage_id}),
    ):
        assert "Alfa" not in browser.get(endpoint, **about).text
    browser.open("GET", browser.address("programmes.export_applications", id=call.id, kind="csv"))
    assert b"Alfa" not in browser.response.data


def test_staff_remind_whoever_is_late_or_has_not_answered_once_a_day(
    browser, session, make, team, reader, task
):
    task.stage.reviews_due_at = days(-1)
    make.Reviewer(stage=task.stage, person=make.Person(name="Ola"), state=ReviewerState.INVITED)
    session.commit()
    browser.sign_in(team)
    at = {"id": task.stage_id}
    assert browser.get("programmes.reviewers", **at).text.count("Late") == 1
    for _time in range(2):
        browser.send("programmes.remind_reviewers", **at)
    letters = session.scalars(select(OutgoingMail.subject).order_by(OutgoingMail.subject)).all()
    assert [subject.split()[0] for subject in letters] == ["Due", "Would"]


def test_once_a_day_is_by_the_day_of_the_cluster(browser, session, at, team, task):
    evening = days(2).astimezone(UTC).replace(hour=21, minute=30)
    letters = []
    for hours in (0, 2, 3):  # midnight in Oslo comes first, then midnight in UTC
        at(now := evening + timedelta(hours=hours))
        browser.sign_in(team, now=now)
        browser.send("programmes.remind_reviewers", id=task.stage_id)
        letters.append(len(session.scalars(select(OutgoingMail.id)).all()))
    assert letters == [1, 2, 2]


@pytest.fixture
def withdrawn(browser, make, task):
    """A review that is due soon, of an application that was withdrawn."""
    task.stage.reviews_due_at = days(0.5)
    browser.sign_in(make.colleague(task.application.organisation, "administrator"))
    browser.fill("programmes.withdraw", id=task.application_id)
    return task


def test_the_portal_reminds_nobody_of_a_withdrawn_application(app, session, reader, withdrawn):
    session.commit()
    with app.app_context():
        jobs.remind_of_reviews()
    assert reader.email not in session.scalars(select(OutgoingMail.recipient)).all()


def test_nobody_is_late_with_a_withdrawn_application(browser, session, team, reader, withdrawn):
    withdrawn.stage.reviews_due_at = days(-1)
    browser.sign_in(team)
    assert "Late" not in browser.get("programmes.reviewers", id=withdrawn.stage_id).text
    browser.send("programmes.remind_reviewers", id=withdrawn.stage_id)
    assert reader.email not in session.scalars(select(OutgoingMail.recipient)).all()


def test_a_stage_counts_no_review_of_a_withdrawn_application_as_owed(app, session, withdrawn):
    session.commit()
    with app.app_context(), transaction(writing=False):
        assert results.counts(reload(withdrawn.stage), actor=PORTAL).owed == 0


def test_the_desk_does_not_ask_to_read_a_withdrawn_application(browser, reader, withdrawn):
    browser.sign_in(reader)
    assert "Read one application" not in browser.get("site.desk").text


def test_a_withdrawn_application_keeps_nobody_from_one_more(browser, make, read, reader, withdrawn):
    scored = read("Beta", 50.0)[0]
    make.Review(
        reviewer=withdrawn.reviewer, application=scored.application, revision=scored.revision,
        state=ReviewState.SUBMITTED, submitted_at=days(-1),
    )  # fmt: skip
    read("Gamma")
    browser.sign_in(reader)
    assert "Give me one more" in browser.get("programmes.reviews").text


def test_a_cleared_conflict_gives_nothing_back_to_who_was_released(
    browser, session, make, team, reader, task
):
    conflict = make.ConflictOfInterest(application=task.application, person=reader)
    browser.sign_in(team)
    browser.send("programmes.uphold_conflict", id=conflict.id)
    browser.send("programmes.release_reviewer", id=task.reviewer_id)
    browser.send("programmes.clear_conflict", id=conflict.id)
    session.refresh(task)
    assert task.state is ReviewState.VOID


def test_a_withdrawn_application_does_not_stand_as_unread(browser, reader, withdrawn):
    withdrawn.independent_since = days(0)
    browser.sign_in(reader)
    listed = browser.get("programmes.reviews")
    for page in (listed, browser.get("programmes.review", id=withdrawn.id)):
        assert "To be read" not in page.text
        assert "0 of 1" not in page.text


def test_who_is_blocked_is_not_reminded(app, browser, session, team, reader, task):
    task.stage.reviews_due_at, reader.state = days(0.5), "blocked"
    browser.sign_in(team)
    browser.send("programmes.remind_reviewers", id=task.stage_id)
    with app.app_context():
        jobs.remind_of_reviews()
    assert session.scalars(select(OutgoingMail.recipient)).all() == []


def test_reviewers_are_reminded_of_a_later_deadline_too(app, browser, session, at, team, task):
    task.stage.reviews_due_at = days(0.5)
    session.commit()
    with app.app_context():
        jobs.remind_of_reviews()
    browser.sign_in(team)
    later = {"reviews_due_at": f"{days(10):%Y-%m-%dT%H:%M}"}
    browser.fill("programmes.edit_stage", later, id=task.stage_id)
    at(days(9.5))
    with app.app_context():
        jobs.remind_of_reviews()
    assert session.query(OutgoingMail).count() == 2


def test_nobody_says_yes_to_a_call_that_was_cancelled(browser, make, reader):
    stage = make.CallStage()
    invited = make.Reviewer(stage=stage, person=reader, state=ReviewerState.INVITED)
    stage.call.state = "cancelled"
    browser.sign_in(reader)
    assert "You are asked to read" not in browser.get("programmes.reviews").text
    yes = {"capacity": "3", "confidential": "y"}
    assert "This call is over" in browser.get("programmes.accept_reviewing", id=invited.id).text
    browser.send("programmes.accept_reviewing", yes, id=invited.id, expect=409)


def test_what_a_reviewer_cannot_judge_is_left_out_of_the_score(
    browser, session, make, reader, task
):
    name = f"score_{make.RubricCriterion(stage=task.stage, required=False).id.hex}"
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    said = answers(session, task, "4", finished="y") | {name: "none"}
    browser.fill("programmes.review", said, id=task.id)
    assert task.score == 75
    page = browser.get("programmes.review", id=task.id)
    chosen = page.select_one(f"[name={name}][checked]")["id"]
    assert page.select_one(f"label[for={chosen}]").text == "I cannot judge it"


def test_a_draft_tells_what_cannot_be_judged_from_what_is_not_answered_yet(
    browser, session, make, reader, task
):
    criteria = [make.RubricCriterion(stage=task.stage, required=False) for _each in range(2)]
    ticked, later = (criterion.id.hex for criterion in criteria)
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "none"}, id=task.id)
    said = {f"score_{ticked}": "none", f"comment_{later}": "Ask about this."}
    browser.send("programmes.review", answers(session, task, "4") | said, id=task.id)
    form = filled_in(browser.get("programmes.review", id=task.id).select_one("main form"))
    assert (form[f"score_{ticked}"], form.get(f"score_{later}")) == ("none", None)
