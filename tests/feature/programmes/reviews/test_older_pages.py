"""A form that was opened before something changed does not save as if it had not."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationDecision, RubricCriterion, Section
from tests.factories.base import days
from tests.feature.programmes.reviews.test_late_changes import case, turn_down
from tests.support.browser import filled_in

__all__ = ["case"]
FORM = "main form[method=post]"


@pytest.mark.parametrize("change", ["shared", "corrected"])
def test_a_review_is_handed_in_on_the_terms_that_its_page_showed(
    browser, another_browser, session, make, team, case, change
):
    criterion, application = session.scalars(select(RubricCriterion)).one(), case.application
    criterion.shared = False
    browser.sign_in(team)
    sections = [str(session.scalars(select(Section.id)).one())]
    request = {"sections": sections, "request": "More", "until": f"{days(3):%Y-%m-%dT12:00}"}
    browser.fill("programmes.reopen", request, id=application.id)
    another_browser.sign_in(case.review.reviewer.person)
    typed = filled_in(another_browser.get("programmes.review", id=case.review.id).select_one(FORM))
    if change == "shared":
        browser.fill("programmes.edit_scored", {"shared": "y"}, id=criterion.id)
    else:
        browser.sign_in(make.colleague(application.organisation, "administrator"))
        browser.fill("programmes.section", {"answer_short": "Anew"}, id=application.id, position=1)
        browser.fill("programmes.send", {"confirm": "y"}, id=application.id)
    key = criterion.id.hex
    typed |= {f"score_{key}": "1", f"comment_{key}": "No budget.", "finished": "y"}
    page = another_browser.send("programmes.review", typed, id=case.review.id, expect=422)
    assert "have changed since you opened this page" in page.text
    assert case.review.state == "assigned"
    another_browser.send("programmes.review", filled_in(page.select_one(FORM)), id=case.review.id)
    assert (case.review.state, case.review.scores[0].comment) == ("submitted", "No budget.")


def test_an_old_form_does_not_replace_the_decision_of_a_colleague(
    browser, another_browser, session, team, colleague, case
):
    first, id = turn_down(browser, session, team, case.application), case.application.id
    typed = filled_in(browser.get("programmes.prepare_decision", id=id).select_one(FORM))
    another_browser.sign_in(colleague)
    another_browser.send("programmes.revoke_decision", id=first.id)
    another_browser.fill("programmes.prepare_decision", {"outcome": "offer"}, id=id)
    typed |= {"feedback": "Sorry, not this time."}
    page = browser.send("programmes.prepare_decision", typed, id=id, expect=422)
    assert "published or taken back since" in page.text
    assert "Sorry, not this time." in page.text
    draft = select(ApplicationDecision.outcome).filter_by(state="draft")
    assert session.scalars(draft).all() == ["offer"]
