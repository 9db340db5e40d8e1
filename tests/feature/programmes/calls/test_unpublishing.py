"""A call that was published too early becomes a draft again, while nobody has begun to apply."""

import pytest
from sqlalchemy import select

from portal.models import DeadlineExtension, FormVersion, OutgoingMail
from tests.feature.programmes.calls.records import NOW, deeds

PRESS = ("programmes.manage_call", "Unpublish")


@pytest.fixture
def call(browser, draft):
    """A call that was published a moment ago."""
    browser.fill("programmes.publish_call", id=draft.id)
    return draft


def forms(session):
    query = select(FormVersion.number, FormVersion.state).order_by(FormVersion.number)
    return [tuple(row) for row in session.execute(query)]


def test_it_is_mended_and_published_again(browser, session, make, call):
    browser.press(*PRESS, id=call.id)
    assert (call.state, call.published_at, forms(session)) == ("draft", None, [(1, "draft")])

    browser.fill("programmes.edit_call", {"closes_at": "2026-04-09T12:00"}, id=call.id)
    texts = {"text_en": "A new term", "text_nb": "Et nytt vilkår"}
    browser.fill("programmes.criteria", texts, form="form:has(#text_en)", id=call.id)
    page = browser.get("programmes.publish_call", id=call.id)
    assert [item.text for item in page.select(".banner li")] == [
        "Look at the preview first, as an applicant will see it."
    ]
    browser.press("programmes.preview", "it is right", id=call.id)
    browser.fill("programmes.publish_call", id=call.id)
    assert (call.state, call.published_at, forms(session)) == ("published", NOW, [(1, "published")])
    assert deeds(session) == [
        "call.published", "call.unpublished", "call.edited", "call.criteria", "call.previewed",
        "call.published",
    ]  # fmt: skip
    assert session.scalars(select(OutgoingMail)).all() == []


def test_others_find_no_trace_of_it(browser, make, call):
    browser.press(*PRESS, id=call.id)
    assert "Only the programme team sees it." in browser.get("programmes.call", slug="spring").text
    browser.sign_out()
    browser.get("programmes.call", slug="spring", expect=404)
    pages = ("/", "/programmes", "/programmes/accelerator", "/sitemap.xml", "/search?q=Spring")
    for path in pages:
        browser.open("GET", path)
        assert "/programmes/calls/spring" not in browser.response.text, path
    browser.sign_in(make.colleague(make.Organisation()), now=NOW)
    browser.send("programmes.begin", slug="spring", expect=404)


def test_a_newer_version_of_the_questions_takes_the_place_of_the_published_one(
    browser, session, call
):
    browser.send("programmes.draft_form", id=call.id)
    browser.press(*PRESS, id=call.id)
    assert forms(session) == [(1, "retired"), (2, "draft")]
    browser.press("programmes.preview", "it is right", id=call.id)
    browser.fill("programmes.publish_call", id=call.id)
    assert forms(session) == [(1, "retired"), (2, "published")]


@pytest.mark.parametrize("state", ["draft", "lapsed", "withdrawn"])
def test_it_stays_public_once_somebody_has_begun(browser, make, call, state):
    make.Application(call=call, state=state)
    page = browser.get("programmes.manage_call", id=call.id)
    assert "Somebody has begun to apply" in page.main.text
    assert not page.select("form[action$='/unpublish']")
    page = browser.send("programmes.unpublish_call", id=call.id, expect=409)
    assert "begin a new version of its questions, or cancel it" in page.text
    assert call.state == "published"


def test_it_stays_public_while_somebody_has_more_time(browser, session, make, call):
    given = {
        "organisation": make.Organisation().display_name, "until": "2026-04-20T12:00",
        "reason": "You were ill.",
    }  # fmt: skip
    browser.fill("programmes.extensions", given, id=call.id)
    browser.send("programmes.unpublish_call", id=call.id, expect=409)
    extension = session.scalar(select(DeadlineExtension))
    browser.send("programmes.take_extension_back", id=extension.id)
    browser.press(*PRESS, id=call.id)
    assert call.state == "draft"


def test_a_second_click_is_refused(browser, session, call):
    browser.press(*PRESS, id=call.id)
    browser.send("programmes.unpublish_call", id=call.id, expect=409)
    assert deeds(session) == ["call.published", "call.unpublished"]


def test_the_hint_does_not_promise_that_a_call_with_a_place_can_be_cancelled(browser, make, call):
    make.Application(call=call, sent=True, state="accepted")
    assert "so it cannot be cancelled" in browser.get("programmes.cancel_call", id=call.id).text
    hint = browser.get("programmes.manage_call", id=call.id).main.text
    assert "or cancel it if nobody has got a place through it." in hint
