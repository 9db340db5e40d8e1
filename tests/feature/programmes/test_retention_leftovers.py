"""Nothing that was written in an application or about it is left in any table once it is cleared.

A column of text that is new here says in `KEPT` why it stays, or is emptied when applications are
cleared.
"""

import pytest
from sqlalchemy import JSON, Enum, String, select, update

from portal.models import (
    Answer,
    Application,
    ApplicationDecision,
    ApplicationMessage,
    ApplicationRevision,
    ApplicationState,
    Base,
    ConflictOfInterest,
    DeadlineExtension,
    EligibilityCheck,
    InterviewTime,
    Offer,
    OutgoingMail,
    Reopening,
    Review,
    ReviewScore,
    StageResult,
    SubmittedReview,
)
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.programmes.test_answers_files import pdf, send_file
from tests.feature.programmes.test_messages import write
from tests.feature.programmes.test_retention import SECRET, clear, end

#: What stays of an application, and why.
KEPT = {
    "answer.key": "names a question",
    "application.applicant_key": "which company applied; the name of a person goes",
    "application.applicant_name": "which company applied; the name of a person goes",
    "application.reference": "a number that we gave",
    "audit_event.action": "what was done",
    "audit_event.actor_name": "goes when the person is erased",
    "audit_event.after": "a state",
    "audit_event.before": "a state",
    "audit_event.details": "names calls and pages, and nothing that applicants wrote",
    "audit_event.request_id": "a number that we gave",
    "audit_event.subject_type": "names a table",
    "offer.accepted_name": "signed for a place, and with a place an application is kept",
    "outgoing_mail.language": "a code",
    "outgoing_mail.message_id": "a number that we gave",
    "outgoing_mail.recipient": "goes when the person is erased",
    "outgoing_mail.recipient_name": "goes when the person is erased",
    "outgoing_mail.refusal": "what a mail server said",
    "reopening.sections": "ids of pages",
}
#: What belongs to a place in a cohort: with one, an application is kept. Figures are asked for
#: afterwards, of those alone who agreed to that.
AFTERWARDS = {"figure_request", "figure_value", "milestone", "participation"}
#: What speaks of applications without a key to them. Files go whole.
BESIDE = {"audit_event", "deadline_extension", "outgoing_mail"}


def tables_about_applications():
    """Return the tables whose rows belong to an application, and those that speak of one."""
    names, tables = {"application"}, Base.metadata.sorted_tables
    for table in tables:  # what is pointed at comes first
        if any(key.column.table.name in names for key in table.foreign_keys):
            names |= {table.name} - AFTERWARDS
    return [table for table in tables if table.name in names | BESIDE]


def texts(table):
    """Return the columns in which somebody's words can stand, but for those that stay."""
    return [
        column
        for column in table.columns
        if isinstance(column.type, String | JSON)
        and not isinstance(column.type, Enum)
        and f"{table.name}.{column.name}" not in KEPT
    ]


def written(model):
    """Return the secret word for each column of words."""
    columns = texts(model.__table__)
    return {
        each.name: {"short": SECRET} if isinstance(each.type, JSON) else SECRET for each in columns
    }


@pytest.fixture
def application(browser, another_browser, make, company, founder, team):
    """An application whose applicant had more time, wrote to staff, and withdrew."""
    call = make.Call(contact=team, zone="UTC")
    make.questions(call, "short", "file")
    another_browser.sign_in(team)
    until = f"{days(9):%Y-%m-%dT%H:%M}"
    given = {"organisation": company.display_name, "until": until, "reason": SECRET}
    another_browser.fill("programmes.extensions", given, id=call.id)
    draft = make.Application(call=call, organisation=company, lead_id=founder.id)
    browser.sign_in(founder)
    send_file(browser, draft, pdf(), f"{SECRET}.pdf", answer_short=SECRET)
    browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    write(another_browser, draft, SECRET, staff=True)
    with browser.app.app_context():
        while jobs.run_one():
            pass
    browser.fill("programmes.withdraw", {"reason": SECRET}, id=draft.id)
    return draft


def write_everywhere(session, make, application, team):
    """Write the secret word in each column of words, as people could have."""
    call, theirs = application.call, {"application_id": application.id}
    stage, whole = make.CallStage(call=call), {"application": application}
    make.ApplicationDecision(
        **whole, prepared_by=team, state="revoked", **written(ApplicationDecision)
    )
    make.ApplicationMessage(**whole, author=team, **written(ApplicationMessage))
    make.Offer(**whole, state="declined", answered_at=days(-1), **written(Offer))
    make.ConflictOfInterest(**whole, person=team, **written(ConflictOfInterest))
    make.StageResult(**whole, stage=stage, **written(StageResult))
    revision = make.ApplicationRevision(
        **theirs, number=2, form_version_id=application.revision.form_version_id,
        submitted_by_id=team.id, **written(ApplicationRevision),
    )  # fmt: skip
    review = make.Review(
        **whole, reviewer=make.Reviewer(stage=stage), revision=revision, **written(Review)
    )
    scored = make.RubricCriterion(stage=stage).id
    make.ReviewScore(review_id=review.id, criterion_id=scored, **written(ReviewScore))
    criterion = make.Criterion(call_id=call.id).id
    session.add_all([
        SubmittedReview(review_id=review.id, submitted_at=days(-1), **written(SubmittedReview)),
        EligibilityCheck(
            **theirs, criterion_id=criterion, met=True, checked_by_id=team.id, checked_at=days(-1),
            **written(EligibilityCheck),
        ),
        InterviewTime(
            **theirs, stage_id=stage.id, starts_at=days(1), minutes=30, **written(InterviewTime)
        ),
        Reopening(
            **theirs, sections=[], until=days(-1), opened_by_id=team.id, **written(Reopening)
        ),
    ])  # fmt: skip
    for model in (Answer, Application, DeadlineExtension):
        session.execute(update(model).values(written(model)))
    said = OutgoingMail.text.contains(SECRET)
    session.execute(update(OutgoingMail).where(said).values(subject=SECRET, calendar=SECRET))


def test_no_word_is_left_in_any_table(app, session, make, application, team):
    write_everywhere(session, make, application, team)
    end(session, application, ApplicationState.WITHDRAWN)
    columns = [column for table in tables_about_applications() for column in texts(table)]
    without = [
        f"{column.table.name}.{column.name}"
        for column in columns
        if SECRET not in str(session.scalars(select(column)).all())
    ]
    assert without == [], "say what becomes of these when an application is cleared"
    left = {sent_at is not None for sent_at in session.scalars(select(OutgoingMail.sent_at))}
    assert left == {True, False}, "some letters have left, and some have not"

    assert clear(app) == 1
    session.rollback()
    for table in Base.metadata.sorted_tables:
        for column in table.columns:
            kept = str(session.scalars(select(column)).all())
            assert SECRET not in kept, f"{table.name}.{column.name}"
