"""Nobody approves or publishes a draft that a colleague changed after they opened the page."""

import pytest
from sqlalchemy import select

from portal.models import FormVersion
from tests.feature.programmes.questions.records import NOW, question
from tests.support.browser import data_to_submit

CHANGED = "The draft was changed since you opened this page."


@pytest.fixture
def colleague(another_browser, make, page_of):
    page_of("One", "a")
    another_browser.sign_in(make.staff("programmes"), now=NOW)
    return another_browser


def test_a_preview_is_right_only_as_it_was_read(browser, colleague, session, call):
    page = browser.get("programmes.preview", id=call.id)
    read = data_to_submit(page.select_one("main aside form"))
    colleague.fill("programmes.edit_question", {"label_en": "Half a"}, id=question(session, "a").id)
    assert CHANGED in browser.send("programmes.preview", read, id=call.id, expect=409).text
    assert call.previewed_at is None
    browser.press("programmes.preview", "I have read it", id=call.id)
    assert call.previewed_at == NOW


@pytest.mark.parametrize(
    ("endpoint", "change"),
    [
        ("programmes.edit_call", {"decision_on": "2026-06-04"}),
        ("programmes.criteria", {"text_en": "Under a year old", "text_nb": "Under ett år"}),
    ],
)
def test_a_call_is_published_as_it_was_read(browser, colleague, call, endpoint, change):
    page = browser.get("programmes.publish_call", id=call.id)
    read = data_to_submit(page.select_one("main form"))
    colleague.fill(endpoint, change, id=call.id)
    page = browser.send("programmes.publish_call", read, id=call.id, expect=409)
    assert CHANGED in page.text
    assert call.state == "draft"
    browser.fill("programmes.publish_call", id=call.id)
    assert call.state == "published"


def test_new_questions_are_published_as_they_were_read(browser, colleague, session, call):
    browser.fill("programmes.publish_call", id=call.id)
    browser.press("programmes.questions", "Begin a new version", id=call.id)
    draft = session.scalars(select(FormVersion).where(FormVersion.number == 2)).one()
    page = browser.get("programmes.questions", id=call.id)
    read = data_to_submit(page.select_one("form[action$='/publish']"))
    colleague.fill("programmes.edit_question", {"label_en": "Half a"}, id=draft.questions[0].id)
    assert CHANGED in browser.send("programmes.publish_form", read, id=call.id, expect=409).text
    assert draft.state == "draft"
    browser.press("programmes.questions", "Publish this version", id=call.id)
    assert draft.state == "published"
