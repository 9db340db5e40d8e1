"""Nobody needs a mouse: signing in, writing, confirming, by the keys alone and with a focus."""

import re

import pytest
from playwright.sync_api import expect

from portal.models import Answer, Criterion

EMAIL = "tuva@lyng.example"
RINGED = """() => {
  if (document.activeElement === document.body) return true;  // the browser's own buttons
  const style = getComputedStyle(document.activeElement);
  const over = getComputedStyle(document.activeElement, "::after");
  return [style, over].some(s => s.outlineStyle !== "none" && parseFloat(s.outlineWidth) >= 2);
}"""


def test_signing_in_and_writing_need_no_mouse(db_session, make, credentials, visitor):
    organisation = make.Organisation(display_name="Lyng")
    make.colleague(organisation, name="Tuva Eide", email=EMAIL, **credentials)
    call = make.Call()
    make.questions(call, "short", "single", "multiple")
    application = make.Application(call=call, organisation=organisation)
    db_session.commit()

    visitor.go("/sign-in")
    tab_to(visitor, "[name=email]")
    visitor.page.keyboard.type(EMAIL)
    tab_to(visitor, "[name=password]")
    visitor.page.keyboard.type("a quiet harbour at 5")
    enter(visitor)
    assert visitor.page.url.endswith("/desk")

    visitor.go(f"/programmes/applications/{application.id}")
    tab_to(visitor, f"main a[href$='{application.id}/sections/1']")
    enter(visitor)
    tab_to(visitor, "[name=answer_short]")
    visitor.page.keyboard.type("Heather, dried and sold")
    tab_to(visitor, "[name=answer_single]")
    visitor.page.keyboard.press("ArrowDown")
    tab_to(visitor, "[name=answer_multiple]")
    visitor.page.keyboard.press("Space")
    tab_to(visitor, "main form .btn-primary")
    enter(visitor)
    assert "/send" in visitor.page.url
    visitor.sees("Heather, dried and sold")

    db_session.rollback()
    answers = {answer.key: answer.value for answer in db_session.query(Answer)}
    assert answers == {"short": "Heather, dried and sold", "single": "eu", "multiple": ["no"]}


def test_the_first_key_leads_past_the_menu(db_session, visitor):
    visitor.go("/")
    visitor.page.keyboard.press("Tab")
    skip = visitor.page.get_by_role("link", name=visitor.t("Skip to the content"))
    expect(skip).to_be_focused()
    expect(skip).to_be_in_viewport()
    visitor.page.keyboard.press("Enter")
    expect(visitor.page.locator("main")).to_be_focused()


def test_the_keys_reach_first_what_a_phone_shows_first(db_session, make, visitor):
    call = make.Call(text_en="Read [the terms](/pages/terms).", text_nb="Les [dem](/pages/terms).")
    db_session.commit()
    for width, is_aside_first in ((360, True), (1280, False)):
        visitor.page.set_viewport_size({"width": width, "height": 800})
        visitor.go(f"/programmes/calls/{call.slug}")
        tab_to(visitor, ".grid--two a")
        assert visitor.page.locator("aside :focus").count() == is_aside_first


def test_what_is_wrong_is_where_the_reader_lands(db_session, visitor):
    visitor.go("/sign-up")
    visitor.press("Open an account")
    expect(visitor.page.get_by_role("alert")).to_be_focused()
    tab_to(visitor, "[role=alert] a")
    visitor.page.keyboard.press("Enter")
    expect(visitor.page.locator("[name=name]")).to_be_focused()


@pytest.fixture
def terms(db_session, make, credentials):
    """The page on which the terms of a draft call stand, and somebody who may remove them."""
    make.staff("programmes", name="Petra Holm", email=EMAIL, **credentials)
    call = make.Call(draft=True)
    make.Criterion(call_id=call.id, text_en="Younger than five years", text_nb="Under fem år")
    db_session.commit()
    return f"/programmes/manage/calls/{call.id}/criteria"


def test_a_question_before_a_deed_is_answered_by_keys(db_session, terms, visitor):
    visitor.sign_in(EMAIL)
    visitor.go(terms)
    page, asked = visitor.page, visitor.page.get_by_role("dialog")
    remove = "main form[data-confirm] button"

    tab_to(visitor, remove)
    page.keyboard.press("Enter")
    visitor.says(asked, "Remove this term?")
    expect(asked).to_have_accessible_description(re.compile("five years|fem år"))
    expect(asked.get_by_role("button", name=visitor.t("No, go back"))).to_be_focused()
    visitor.check_page()
    page.keyboard.press("Escape")
    expect(asked).to_have_count(0)
    expect(page.locator(remove)).to_be_focused()
    assert terms_left(db_session) == 1

    page.keyboard.press("Enter")
    expect(asked.get_by_role("button", name=visitor.t("No, go back"))).to_be_focused()
    page.keyboard.press("Shift+Tab")
    expect(asked.get_by_role("button", name=visitor.t("Remove"))).to_be_focused()
    enter(visitor)
    assert terms_left(db_session) == 0


def test_without_script_a_page_of_its_own_asks_first(db_session, terms, visitors):
    visitor = visitors(script=False)
    visitor.sign_in(EMAIL)
    visitor.go(terms)
    visitor.press("Remove")
    visitor.sees("Remove this term?")
    assert terms_left(db_session) == 1
    visitor.press("Remove")
    assert terms_left(db_session) == 0


def test_the_page_and_the_keys_go_on_at_a_row_that_was_moved(db_session, make, terms, visitor):
    call_id = db_session.query(Criterion).one().call_id
    for position in range(2, 15):
        last = make.Criterion(call_id=call_id, position=position)
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go(terms)
    row = visitor.page.locator(f"[id='{last.id}']")
    row.get_by_role("button").first.focus()
    for below in (1, 2):
        enter(visitor)
        expect(row).to_be_in_viewport()
        expect(row.locator("~ li")).to_have_count(below)
        visitor.page.keyboard.press("Tab")
        expect(row.get_by_role("button").first).to_be_focused()


def terms_left(session) -> int:
    """Count the terms on record."""
    session.rollback()
    return session.query(Criterion).count()


def tab_to(visitor, selector: str, most: int = 60):
    """Press Tab until this has the focus, which must be seen at every step."""
    for _ in range(most):
        visitor.page.keyboard.press("Tab")
        assert visitor.page.evaluate(RINGED), visitor.page.evaluate(
            "() => `no ring around ${document.activeElement.outerHTML.slice(0, 200)}`"
        )
        if visitor.page.evaluate("s => document.activeElement.matches(s)", selector):
            return
    raise AssertionError(f"{selector} is not reached by Tab")


def enter(visitor):
    """Press Enter, which leads to another page."""
    with visitor.page.expect_navigation():
        visitor.page.keyboard.press("Enter")
    visitor.check_page()
