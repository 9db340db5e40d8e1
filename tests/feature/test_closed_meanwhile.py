"""An open form whose subject is closed says so, and does not promise that a second try saves."""

import pytest

from portal.models import CohortState, ConsultationState
from tests.support.open_forms import OpenForm

TYPED = "Words that took long to find."


@pytest.fixture(autouse=True)
def administrator(browser, make):
    browser.sign_in(make.staff("administrator"))


@pytest.mark.parametrize(("page", "field"), [("edit_event", "title_en"), ("move_event", "reason")])
def test_an_event_that_was_cancelled(browser, make, page, field):
    event = make.Event()
    form = OpenForm(browser, f"events.{page}", {field: TYPED}, slug=event.slug)
    browser.fill("events.cancel_event", {"reason": "Snow."}, slug=event.slug)
    assert "over or cancelled" in form.refusal()


@pytest.mark.parametrize(("page", "field"), [("edit_text", "body"), ("edit_details", "byline")])
def test_an_article_that_was_put_away(browser, make, page, field):
    article = make.story()
    form = OpenForm(browser, f"news.{page}", {field: TYPED}, id=article.id)
    browser.fill("news.archive", {"reason": "Old."}, id=article.id)
    assert form.refusal().startswith("This article is put away.")


def test_a_cohort_that_was_cancelled(browser, make):
    cohort = make.Cohort()
    form = OpenForm(browser, "programmes.edit_cohort", {"name_en": TYPED}, id=cohort.id)
    cohort.state = CohortState.CANCELLED
    assert "is not edited any more" in form.refusal()


def test_a_consultation_that_was_answered(browser, make):
    asked = make.Consultation()
    form = OpenForm(browser, "governance.edit_consultation", {"title_en": TYPED}, id=asked.id)
    asked.state = ConsultationState.ANSWERED
    assert "is published" in form.refusal()
