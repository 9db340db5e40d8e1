"""Nothing is promised to somebody who was blocked while they wrote."""

from portal.models import PersonState, UnsentForm
from tests.support.refusals import change, count, keep_open


def test_what_they_wrote_is_not_said_to_be_kept(browser, session, make):
    editor = make.staff("editor")
    browser.sign_in(editor)
    send = keep_open(browser, "news.add_tag", {"label_en": "Ferries", "label_nb": "Ferjer"})
    change(session, editor, state=PersonState.BLOCKED)
    assert send(401).select_one(".refusal .lead").text == "Sign in first, then do it once more."
    assert count(session, UnsentForm) == 0
