"""A page that is sent again loses no answer, and leaves no copy of its file in the store."""

from io import BytesIO

import pytest
from openpyxl import Workbook
from sqlalchemy import select

from portal.models import AgendaItem, StoredFile
from portal.platform import files
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.both_databases

PDF = b"%PDF-1.7 salaries"


@pytest.fixture
def add_item(browser, make):
    """Return what sends one and the same page, with a title and a paper."""
    id = make.BodyMeeting().id
    browser.sign_in(make.staff("administrator"))
    opened = data_to_submit(browser.get("governance.add_item", id=id).select_one("main form"))
    opened["purpose"] = "discuss"

    def send(title="Pay", paper=PDF, *, expect=302, **more):
        answers = opened | {"title": title, "paper": (BytesIO(paper), "pay.pdf")} | more
        return browser.send("governance.add_item", answers, id=id, expect=expect)

    return send


def stored_keys(app):
    with app.app_context():
        return set(files.every_key())


@pytest.mark.parametrize(("title", "paper"), [("Rent", PDF), ("Pay", PDF + b" corrected")])
def test_other_answers_come_back_and_can_be_added(session, add_item, title, paper):
    titles = select(AgendaItem.title).order_by(AgendaItem.position)
    add_item()
    for _press in range(2):
        page = add_item(title, paper, expect=422)
    assert "sent before with other answers" in page.select_one(".errors--calm").text
    assert page.select_one("#title")["value"] == title
    assert session.scalars(titles).all() == ["Pay"]
    add_item(title, paper, key=page.select_one("[name=key]")["value"])
    assert session.scalars(titles).all() == ["Pay", title]


def test_a_file_that_is_sent_twice_is_stored_once(app, session, add_item):
    before = stored_keys(app)
    add_item()
    add_item()
    add_item("Rent", expect=422)
    assert stored_keys(app) - before == {session.scalars(select(StoredFile.key)).one()}


def test_what_both_presses_say_is_shown_once(browser, add_item):
    add_item()
    add_item()
    assert len(browser.open("GET", browser.response.location).select(".banner--good")) == 1


def test_who_goes_back_for_another_sheet_begins_another_import(browser, make):
    book, saved = Workbook(), BytesIO()
    for title in ("Members", "Partners"):
        sheet = book.create_sheet(title)
        sheet.append(["Name", "Town"])
        sheet.append([f"{title} AS", "Bergen"])
    book.save(saved)
    browser.sign_in(make.staff("membership"))
    key = browser.get("members.new_import").select_one("[name=key]")["value"]
    imports = set()
    for title in ("Members", "Partners"):
        file = (BytesIO(saved.getvalue()), "lists.xlsx")
        browser.send("members.new_import", {"key": key, "sheet": title, "file": file})
        imports.add(browser.response.location)
    assert len(imports) == 2
