"""An official sheet need not say what is measured, or which documents experts ask for."""

import pytest


def paragraphs(page):
    return [each.text.strip() for each in page.select("main p")]


@pytest.mark.parametrize("calculation", ["", "management_years"])
@pytest.mark.parametrize("evidence", ["", "Minutes of the board."])
def test_documents_are_named_once_or_not_at_all(browser, indicators, ready, calculation, evidence):
    indicator = indicators[2]
    indicator.calculation, indicator.evidence_en = calculation, evidence
    for page in (
        browser.get("label.indicator", id=indicator.id),
        browser.get("assessments.question", id=ready.id, position=3),
    ):
        asked = [text for text in paragraphs(page) if "Experts ask for" in text]
        assert asked == ([f"Experts ask for: {evidence}"] if evidence else [])
        assert not [text for text in paragraphs(page) if text.endswith((":", ": .", ".."))]


def test_a_task_names_its_question_alone(browser, make, office, indicators, ready):
    task = make.AssessmentTask(assessment=ready, indicator=indicators[2], owner=office)
    assert "It is about “Question 3”." in paragraphs(browser.get("assessments.task", id=task.id))
