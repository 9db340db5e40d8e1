"""A question whose answer is a list of rows: written without script, sent, read and exported."""

import pytest
from hypothesis import given, settings, strategies as st

from portal.models import Question, QuestionKind
from portal.programmes.rules import answer_values
from tests.support.drafts import saved_answers

COLUMNS = [{"code": "no", "en": "Norway", "nb": "Norge"}, {"code": "eu", "en": "", "nb": "Europa"}]


@pytest.fixture
def draft(make, browser):
    call = make.Call()
    make.questions(call, "rows")
    organisation = make.Organisation()
    founder = make.colleague(organisation, "administrator")
    browser.sign_in(founder)
    return make.Application(call=call, organisation=organisation, lead_id=founder.id)


def test_rows_are_kept_without_the_empty_ones_and_more_appear(browser, session, draft):
    where = {"id": draft.id, "position": 1}
    page = browser.get("programmes.section", **where)
    assert len(page.select("[name=answer_rows]")) == 6
    assert not page.select("[data-autosave-url]")
    typed = ["Oslo", "Kiel", "", " ", "", "Turku  West"]
    browser.fill("programmes.section", {"answer_rows": typed}, **where)
    assert saved_answers(session) == {
        "rows": [{"no": "Oslo", "eu": "Kiel"}, {"no": "", "eu": "Turku West"}]
    }
    page = browser.get("programmes.section", **where)
    assert [box["value"] for box in page.select("[name=answer_rows]")] == [
        "Oslo", "Kiel", "", "Turku West", *[""] * 6
    ]  # fmt: skip
    browser.fill("programmes.section", **where)
    assert len(saved_answers(session)["rows"]) == 2
    browser.fill("programmes.section", {"answer_rows": [""] * 10}, **where)
    assert saved_answers(session) == {"rows": None}


def test_what_is_too_much_is_told_and_kept_on_the_page(browser, session, draft):
    where = {"id": draft.id, "position": 1, "expect": 422}
    page = browser.fill("programmes.section", {"answer_rows": ["x"] * 102}, **where)
    assert page.select_one("#answer_rows-error").text == "Write at most 50 rows. You wrote 51."
    assert len(page.select("[name=answer_rows][value=x]")) == 102
    page = browser.fill("programmes.section", {"answer_rows": ["x" * 301]}, **where)
    assert "Write at most 300 characters. You wrote 301." in page.text
    assert saved_answers(session) == {}


def test_rows_that_were_sent_are_a_table_and_a_line_in_exports(browser, make, draft):
    typed = {"answer_rows": ["Oslo", "Kiel", "", "Turku"]}
    browser.fill("programmes.section", typed, id=draft.id, position=1)
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    browser.sign_in(make.staff("programmes"))
    table = browser.get("programmes.assess", id=draft.id).select_one("dd table")
    assert [cell.text for cell in table.select("td")] == ["Oslo", "Kiel", "", "Turku"]
    browser.get("programmes.export_applications", id=draft.call_id, kind="csv")
    assert "Norway: Oslo, Rest of Europe: Kiel; Rest of Europe: Turku" in browser.response.text


@settings(derandomize=True, max_examples=60)
@given(st.lists(st.text(max_size=5), max_size=12))
def test_what_is_kept_is_read_again_as_it_is(typed):
    question = Question(kind=QuestionKind.ROWS, options=COLUMNS)
    rows = answer_values.read_answer(question, typed)
    assert answer_values.read_answer(question, answer_values.cells(question, rows or ())) == rows


def test_a_correction_of_rows_shows_what_differs(browser, draft):
    where = {"id": draft.id, "position": 1}
    browser.fill("programmes.section", {"answer_rows": ["Oslo", "Kiel"]}, **where)
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    browser.fill("programmes.section", {"answer_rows": ["Oslo", "Riga", "Bodø", ""]}, **where)
    page = browser.get("programmes.send", id=draft.id)
    assert [each.text for each in page.select("main del, main ins")] == ["Kiel", "Riga\nBodø"]
