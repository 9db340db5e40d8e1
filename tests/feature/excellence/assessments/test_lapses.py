"""Rounds that are begun and then left lying."""

from portal.models import AssessmentState
from tests.factories.base import days


def test_a_round_without_a_visit_hides_no_certificate_that_has_ended(
    browser, make, indicators, office
):
    chosen = indicators[0].indicator_set
    make.FrozenAssessment(
        indicator_set=chosen, state=AssessmentState.PASSED, certificate_from=days(-750).date(),
        certificate_to=days(-20).date(), created_at=days(-800),
    )  # fmt: skip
    before = browser.get("site.desk").main.text
    newer = make.Assessment(indicator_set=chosen, created_at=days(-5))
    assert browser.get("site.desk").main.text == before
    newer.visit_starts_at, newer.visit_ends_at = days(60), days(61)
    assert browser.get("site.desk").main.text != before


def test_a_visit_that_is_over_without_frozen_evidence_says_what_to_do(
    browser, make, indicators, office
):
    visit = {"visit_starts_at": days(-5), "visit_ends_at": days(-4)}
    begun = make.Assessment(indicator_set=indicators[0].indicator_set, **visit)
    browser.get("assessments.result", id=begun.id, expect=302)
    assert "was not frozen before the visit" in browser.get("assessments.index").text


def test_a_certificate_that_was_never_entered_is_asked_for_until_the_next_round(
    browser, make, indicators, office
):
    make.FrozenAssessment(
        indicator_set=indicators[0].indicator_set, state=AssessmentState.PASSED,
        created_at=days(-800), visit_starts_at=days(-702), visit_ends_at=days(-700),
    )  # fmt: skip
    assert "Enter the certificate of the label" in browser.get("site.desk").text
    browser.press("assessments.index", "Begin to get ready")
    assert "Enter the certificate of the label" not in browser.get("site.desk").text
