"""What the office reads when an assessment cannot be begun or added to as it asked."""

from io import BytesIO

from sqlalchemy import select

from portal.excellence.assessments.service.preparation import MOST_BYTES
from portal.models import Assessment, AssessmentDocument, StoredFile
from tests.factories.base import days
from tests.feature.excellence.assessments.conftest import PDF
from tests.feature.excellence.assessments.test_earlier_label import gold
from tests.feature.excellence.assessments.test_results import report
from tests.support.refusals import count, error_at, keep_open, typed_in


def test_no_assessment_begins_without_indicators(browser, session, office):
    page = browser.press("assessments.index", "Begin to get ready", expect=409)
    assert "There are no indicators yet. Enter them first." in page.main.text
    assert count(session, Assessment) == 0


def test_no_certificate_is_entered_after_the_result_was_corrected_to_a_fail(
    browser, make, office, indicators
):
    assessment = make.FrozenAssessment(
        indicator_set=indicators[0].indicator_set, visit_starts_at=days(-9), visit_ends_at=days(-7)
    )
    for indicator in indicators:
        make.AssessmentScore(assessment=assessment, indicator=indicator)
    browser.fill("assessments.result", report(100), id=assessment.id)
    send = keep_open(browser, "assessments.certificate", gold(-1), id=assessment.id)
    browser.fill("assessments.result", report(99), id=assessment.id)
    refusal = send(409).main
    assert "There is a certificate only for an assessment that was passed." in refusal.text
    assert "Excellence Gold" in refusal.text
    assert not assessment.certificate_name


def test_the_time_to_renew_does_not_end_before_the_certificate(
    browser, session, office, indicators
):
    answers = gold(last=200) | {"renewable_to": f"{days(199):%Y-%m-%d}"}
    page = browser.fill("assessments.earlier_label", answers, expect=422)
    assert "Choose a day that is not before the certificate ends." in error_at(page, "renewable_to")
    assert typed_in(page).items() >= answers.items()
    assert count(session, Assessment) == 0


def test_a_document_that_makes_all_together_too_large_is_not_kept(browser, session, ready):
    first = session.scalars(select(AssessmentDocument)).one()
    first.file.size = MOST_BYTES - len(PDF) + 1
    answers = {"title": "The budget", "file": (BytesIO(PDF), "budget.pdf")}
    page = browser.fill("assessments.add_document", answers, id=ready.id, position=1, expect=422)
    assert "All documents together may have 100 megabytes." in error_at(page, "file")
    assert typed_in(page)["title"] == "The budget"
    assert (count(session, AssessmentDocument), count(session, StoredFile)) == (1, 1)


def test_a_task_is_not_moved_to_a_day_that_is_past(browser, make, office):
    task = make.AssessmentTask(owner=office)
    due_on, answers = task.due_on, {"title": "Ask the bank", "due_on": f"{days(-2):%Y-%m-%d}"}
    page = browser.fill("assessments.change_task", answers, id=task.id, expect=422)
    assert "Choose a day that is not past." in error_at(page, "due_on")
    assert typed_in(page).items() >= answers.items()
    assert (task.title, task.due_on) == ("Ask the auditor", due_on)
