"""What becomes of an application afterwards: kept for some months, then only counted."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.dates import months_after
from portal.members.privacy.retention import batches
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import (
    Answer,
    Application,
    ApplicationMessage,
    ApplicationRevision,
    ApplicationState,
    Base,
    DeadlineExtension,
    Review,
    ReviewScore,
    ReviewState,
    StageResult,
    StoredFile,
    SubmittedReview,
)
from portal.platform import jobs, language
from portal.platform.database import transaction
from portal.programmes.service import extensions
from tests.factories.base import days
from tests.feature.programmes.records import actions
from tests.feature.programmes.test_answers_files import pdf, send_file
from tests.support.places import EventActions, reload

SECRET = "Hemmelig sjokolade"
AFTER_A_YEAR = timedelta(days=400)


@pytest.fixture
def call(make):
    spring_call = make.Call(title_en="Accelerator, spring")
    make.questions(spring_call, "short", "file")
    return spring_call


@pytest.fixture
def draft(browser, make, call, company, founder):
    browser.sign_in(founder)
    return make.Application(call=call, organisation=company, lead_id=founder.id)


def clear(app, *, later=AFTER_A_YEAR):
    """Clear what is due some time from now; return how many applications were."""
    now = clock.now() + later
    with app.app_context():
        with transaction():
            done = batches.clear_batch(BY_KEY["programme_applications"], now=now)
        while jobs.run_one():
            pass
    return done


def numbers(session):
    """Return what statistics are made of: applications, their states and dates, and scores."""
    session.rollback()
    applications = select(
        Application.call_id, Application.state, Application.submitted_at, Application.reference
    )
    scores = select(Review.score, ReviewScore.value, SubmittedReview.score).select_from(Review)
    scores = scores.join(ReviewScore).join(SubmittedReview)
    results = select(StageResult.score, StageResult.reviews)
    return [sorted(map(str, session.execute(query))) for query in (applications, scores, results)]


def end(session, application, state=ApplicationState.UNSUCCESSFUL):
    application.call.opens_at, application.call.closes_at = days(-30), days(-1)
    application.state = state
    session.commit()


def test_figures_are_asked_for_once_and_taken_back_with_one_button(
    browser, session, make, draft, founder
):
    make.Answer(application_id=draft.id, key="short", value="Subtitles")
    send_file(browser, draft, pdf(), "plan.pdf")
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    session.rollback()
    assert draft.figures_agreed_at is None
    browser.press("programmes.application", "Yes, you may ask", id=draft.id)
    session.rollback()
    assert draft.figures_agreed_at is not None
    assert "You agreed on" in browser.get("programmes.application", id=draft.id).text
    browser.press("programmes.application", "Take it back", id=draft.id)
    session.rollback()
    assert draft.figures_agreed_at is None
    assert "You agreed on" not in browser.get("programmes.application", id=draft.id).text
    told = ["application.figures_agreed", "application.figures_taken_back"]
    assert actions(session)[-2:] == told


@pytest.mark.both_databases
def test_what_was_written_goes_and_what_is_counted_stays(
    app, browser, session, make, draft, founder, team
):
    make.Answer(application_id=draft.id, key="short", value=SECRET)
    send_file(browser, draft, pdf(), "plan.pdf")
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    session.rollback()
    make.ApplicationMessage(application=draft, author=team, text=SECRET)
    make.ApplicationDecision(
        application=draft, prepared_by=team, rationale=SECRET, feedback=SECRET,
        reason_en=SECRET, reason_nb=SECRET, state="revoked",
    )  # fmt: skip
    stage = make.CallStage(call=draft.call)
    make.StageResult(application=draft, stage=stage, score=60, reviews=1, agreed_reason=SECRET)
    review = make.Review(
        reviewer=make.Reviewer(stage=stage), application=draft, revision=draft.revision, score=60,
        state=ReviewState.SUBMITTED, submitted_at=days(-1), note=SECRET, feedback=SECRET,
    )  # fmt: skip
    criterion = make.RubricCriterion(stage=stage)
    make.ReviewScore(review_id=review.id, criterion_id=criterion.id, comment=SECRET)
    given = {criterion.id.hex: {"value": 3, "comment": SECRET}}
    session.add(SubmittedReview(review_id=review.id, submitted_at=days(-1), score=60, scores=given))
    browser.fill("programmes.withdraw", {"reason": SECRET}, id=draft.id)
    end(session, draft, ApplicationState.WITHDRAWN)

    before = numbers(session)
    assert clear(app, later=timedelta(days=300)) == 0
    assert clear(app) == 1
    assert numbers(session) == before
    assert clear(app) == 0
    for table in (Answer, ApplicationMessage, StoredFile):
        assert session.scalar(select(func.count()).select_from(table)) == 0
    assert session.scalars(select(ApplicationRevision.answers)).all() == [{}]
    assert session.scalars(select(SubmittedReview.scores)).all() == [{}]
    assert (draft.lead_id, draft.applicant_name) == (None, "Nordlys Graphics")
    for table in Base.metadata.sorted_tables:
        assert SECRET not in str(session.execute(select(table)).all()), table.name

    page = browser.get("programmes.application", id=draft.id)
    assert "was deleted on" in page.text
    browser.sign_in(team)
    assert "States, dates and scores stay." in browser.get("programmes.assess", id=draft.id).text
    browser.get("programmes.call_applications", id=draft.call_id)
    browser.get("programmes.application_reviews", id=draft.id)
    browser.get("programmes.versions", id=draft.id)


def test_only_what_ended_without_a_place_is_cleared(app, session, make, call, company):
    rows = {
        state: make.Application(call=call, state=state, **more)
        for state, more in {
            "submitted": {"sent": True}, "accepted": {"sent": True}, "lapsed": {},
            "unsuccessful": {"sent": True}, "declined": {"sent": True},
            "offer_lapsed": {"sent": True}, "ineligible": {"sent": True}, "withdrawn": {},
        }.items()
    }  # fmt: skip
    took_part = make.Application(call=call, sent=True, state="withdrawn")
    make.Participation(cohort=call.cohort, application_id=took_part.id)
    call.closes_at = clock.now() + timedelta(days=90)
    session.commit()
    assert clear(app, later=timedelta(days=370)) == 0, "the call closed less than a year before"
    assert clear(app, later=timedelta(days=470)) == 6
    session.rollback()
    kept = {state for state, row in rows.items() if row.cleared_at is None}
    assert kept == {"submitted", "accepted"}
    assert took_part.cleared_at is None


def test_who_agreed_to_figures_stays_known_until_that_is_taken_back(
    app, browser, session, make, call, founder, company
):
    company.legal_form = "ENK"
    agreed = make.Application(
        call=call, organisation=company, sent=True, lead_id=founder.id, figures_agreed_at=days(-1)
    )
    other = make.Application(call=call, sent=True, organisation=make.Organisation(legal_form="ENK"))
    for row in (agreed, other):
        end(session, row)
    assert clear(app) == 2
    session.rollback()
    assert (agreed.lead_id, agreed.applicant_name) == (founder.id, "Nordlys Graphics")
    assert other.applicant_name == other.reference
    assert session.scalars(Application.open_to_figures()).all() == [agreed]
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=agreed.id)
    assert "The messages about this application are deleted." in page.text
    browser.press("programmes.application", "Take it back", id=agreed.id)
    session.rollback()
    assert (agreed.lead_id, agreed.applicant_name) == (None, agreed.reference)
    assert session.scalars(Application.open_to_figures()).all() == []


def test_who_got_no_place_reads_until_when_the_answers_are_kept(browser, session, draft):
    end(session, draft, ApplicationState.LAPSED)
    page = browser.get("programmes.application", id=draft.id)
    day = language.day(months_after(clock.now().date(), 12))
    assert " ".join(f"We keep your answers until {day}".split()) in " ".join(page.text.split())


def test_answers_come_along_until_they_are_cleared(app, browser, session, make, draft, call):
    make.Answer(application_id=draft.id, key="short", value="Subtitles")
    send_file(browser, draft, pdf(), "plan.pdf")
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    session.rollback()
    end(session, draft)
    following = make.Call(cohort=call.cohort)
    make.questions(following, "short", "long")
    browser.fill("programmes.begin", slug=following.slug)
    begun = session.scalar(select(Application).where(Application.call_id == following.id))
    assert "Subtitles" in str(browser.get("programmes.section", id=begun.id, position=1))
    browser.fill("programmes.withdraw", id=begun.id)
    assert clear(app, later=timedelta(days=800)) == 2
    browser.fill("programmes.begin", slug=following.slug)
    session.rollback()
    assert session.scalar(select(func.count()).select_from(Answer)) == 0


def test_a_programme_says_for_how_many_months(app, browser, session, draft, team):
    end(session, draft, ApplicationState.LAPSED)
    programme = draft.call.programme
    browser.sign_in(team)
    browser.fill(
        "programmes.edit_programme", {"retention_months": "0"}, expect=422, id=programme.id
    )
    browser.fill("programmes.edit_programme", {"retention_months": "24"}, id=programme.id)
    session.rollback()
    assert programme.retention_months == 24
    assert clear(app) == 0
    browser.fill("programmes.edit_programme", {"retention_months": ""}, id=programme.id)
    assert clear(app) == 1


def test_no_note_is_kept_about_an_application_that_was_cleared(app, browser, session, make, call):
    ended = make.Application(call=call, sent=True, state="unsuccessful")
    browser.sign_in(make.staff("programmes"))
    assert clear(app, later=timedelta(days=800)) == 1
    assert "Add a note" not in browser.get("programmes.messages", id=ended.id).text
    page = browser.send("programmes.notes", {"note": SECRET}, id=ended.id, expect=409)
    assert "The messages about this application are deleted" in page.text
    assert session.scalars(select(ApplicationMessage)).all() == []


def test_more_time_opens_no_draft_that_was_cleared(app, session, draft, team):
    end(session, draft, ApplicationState.LAPSED)
    assert clear(app) == 1
    more = {"until": days(5), "reason": "They ask again.", "by": team}
    EventActions(app, session)(
        lambda call, **given: extensions.extend_deadline(call, reload(draft.organisation), **given),
        draft.call,
        **more,
    )
    assert draft.state is ApplicationState.LAPSED


def test_an_application_that_is_not_due_keeps_every_word_when_another_is_cleared(
    app, session, make, draft, team
):
    stage = make.CallStage()
    kept = make.Application(call=stage.call, sent=True, state="accepted")
    make.Answer(application_id=kept.id, key="short", value=SECRET)
    make.ApplicationMessage(application=kept, author=team, text=SECRET)
    sent = make.ApplicationRevision(
        application_id=kept.id, form_version_id=make.questions(stage.call, "short").id,
        submitted_by_id=team.id, answers={"short": SECRET},
    )  # fmt: skip
    review = make.Review(
        reviewer=make.Reviewer(stage=stage), application=kept, revision=sent, note=SECRET
    )
    criterion = make.RubricCriterion(stage=stage)
    make.ReviewScore(review_id=review.id, criterion_id=criterion.id, comment=SECRET)
    given = {criterion.id.hex: {"value": 3, "comment": SECRET}}
    session.add(SubmittedReview(review_id=review.id, submitted_at=days(-1), score=60, scores=given))
    end(session, draft, ApplicationState.LAPSED)
    assert clear(app) == 1
    session.rollback()
    for column in (
        Answer.value, ApplicationMessage.text, ApplicationRevision.answers, Review.note,
        ReviewScore.comment, SubmittedReview.scores,
    ):  # fmt: skip
        assert SECRET in str(session.scalars(select(column)).all()), column


def test_only_the_reason_for_a_cleared_applicants_extension_goes(app, session, make, draft, team):
    other = make.Application(organisation=draft.organisation, sent=True)
    given = {"until": days(-1), "reason": SECRET, "granted_by_id": team.id}
    extended = [
        DeadlineExtension(call=application.call, organisation=draft.organisation, **given)
        for application in (draft, other)
    ]
    session.add_all(extended)
    end(session, draft, ApplicationState.LAPSED)
    assert clear(app) == 1
    assert [extension.reason for extension in extended] == ["", SECRET]


def test_files_that_a_second_application_does_without_go_with_the_first(
    app, browser, session, draft
):
    send_file(browser, draft, pdf(), "salaries.pdf", answer_short="Subtitles")
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    send_file(browser, draft, pdf(), "plan.pdf")
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    browser.fill("programmes.withdraw", id=draft.id)
    browser.press("programmes.application", "Begin again", id=draft.id)
    second = session.scalars(select(Application).filter_by(state="draft")).one()
    send_file(browser, second, pdf(), "better.pdf")
    browser.fill("programmes.send", {"confirm": "y"}, id=second.id)
    link = browser.get("programmes.application", id=draft.id).select_one("main a[href^='/files/']")
    browser.open("GET", link["href"])
    session.rollback()
    end(session, draft, ApplicationState.WITHDRAWN)
    assert clear(app) == 1
    session.rollback()
    assert session.scalars(select(StoredFile.name)).all() == ["better.pdf"]
    browser.open("GET", link["href"], expect=404)


def test_an_application_that_stands_again_keeps_files_that_a_second_had(
    app, browser, session, make, team, draft
):
    send_file(browser, draft, pdf(), "plan.pdf", answer_short="Subtitles")
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    draft.state, draft.call.cohort.held = ApplicationState.ACCEPTED, 1
    place = make.Participation(
        cohort=draft.call.cohort, organisation=draft.organisation, application=draft
    )
    browser.fill("programmes.withdraw", id=draft.id)
    browser.press("programmes.application", "Begin again", id=draft.id)
    second = session.scalars(select(Application).filter_by(state="draft")).one()
    browser.fill("programmes.withdraw", id=second.id)
    browser.sign_in(team)
    browser.fill("programmes.readmit", {"reason": "By mistake."}, id=place.id)
    end(session, second, ApplicationState.WITHDRAWN)
    assert clear(app) == 1
    session.rollback()
    assert draft.state is ApplicationState.ACCEPTED
    assert session.scalars(select(StoredFile.name)).all() == ["plan.pdf"]
