"""What staff are told when a call or its cohort ended while their page was open."""

from portal.models import CohortState
from tests.factories.base import days
from tests.support.open_forms import OpenForm, refusal_of_button


def test_no_call_is_drafted_for_a_cohort_that_was_cancelled_meanwhile(browser, cohort):
    typed = {
        "title_en": "Autumn intake", "summary_en": "Twelve weeks.", "text_en": "For everybody.",
        "opens_at": "2026-04-01T09:00", "closes_at": "2026-05-01T12:00",
        "decision_on": "2026-06-01",
    }  # fmt: skip
    form = OpenForm(browser, "programmes.make_call", typed, id=cohort.id)
    cohort.state = CohortState.CANCELLED
    assert form.refusal() == "This cohort is over. Plan another one for new companies."


def test_a_call_that_was_cancelled_meanwhile_is_not_edited(browser, make, team, cohort):
    call = make.Call(cohort=cohort, contact=team)
    form = OpenForm(browser, "programmes.edit_call", {"title_en": "Late intake"}, id=call.id)
    browser.fill("programmes.cancel_call", {"reason": "No money."}, id=call.id)
    assert form.refusal() == "This call is “Cancelled” and is not edited any more."


def test_no_new_questions_are_begun_once_the_call_has_closed(browser, make, cohort):
    call = make.Call(cohort=cohort)
    make.questions(call)
    assert browser.get("programmes.questions", id=call.id).select("form[action$=draft]")
    call.closes_at = days(-1)
    said = refusal_of_button(browser, "programmes.draft_form", id=call.id)
    assert said == "This call has closed. Its questions stay as they were asked."
