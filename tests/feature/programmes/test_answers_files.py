"""Files in answers: known by their content, seen by whoever sees the application."""

from io import BytesIO
from itertools import product

import pytest
from PIL import Image
from sqlalchemy import select

from portal.models import Application, ConflictState, StoredFile
from tests.factories.members import LONG_AGO
from tests.support.browser import filled_in
from tests.support.drafts import saved_answers


@pytest.fixture
def call(make):
    return make.Call(title_en="Accelerator, spring")


@pytest.fixture
def company(make):
    return make.Organisation(display_name="Nordlys Graphics")


@pytest.fixture
def founder(make, company):
    return make.colleague(company, "administrator", name="Kari Nes")


@pytest.fixture
def colleague(make, company):
    return make.colleague(company, "member", name="Jon Dale")


@pytest.fixture
def draft(make, call, company, founder):
    return make.Application(call=call, organisation=company, lead_id=founder.id)


def test_a_file_is_kept_shown_replaced_and_removed(browser, session, make, call, draft, founder):
    make.questions(call, "file", "short")
    browser.sign_in(founder)
    send_file(browser, draft, pdf(), "budget.exe")
    [stored] = session.scalars(select(StoredFile)).all()
    assert (stored.name, stored.owner_type, stored.owner_id) == (
        "budget.pdf", "application", draft.id,
    )  # fmt: skip
    assert saved_answers(session) == {"file": str(stored.id)}
    page = browser.get("programmes.section", id=draft.id, position=1)
    assert page.select_one(f"main a[href='/files/{stored.id}']").text == "budget.pdf"
    browser.get("files.show", id=stored.id)
    assert "attachment" in browser.response.headers["Content-Disposition"]
    browser.fill("programmes.section", {"answer_short": "A"}, id=draft.id, position=1)
    assert saved_answers(session) == {"file": str(stored.id), "short": "A"}
    browser.fill("programmes.section", {"answer_file_remove": "y"}, id=draft.id, position=1)
    assert saved_answers(session) == {"file": None, "short": "A"}
    assert session.scalars(select(StoredFile)).all() == []


@pytest.mark.both_databases
def test_a_replaced_file_goes_unless_an_earlier_application_has_it(
    browser, session, make, call, draft, founder
):
    make.questions(call, "file")
    browser.sign_in(founder)
    for name in ("salaries.pdf", "budget.pdf"):
        send_file(browser, draft, pdf(), name)
    assert session.scalars(select(StoredFile.name)).all() == ["budget.pdf"]
    browser.fill("programmes.withdraw", {"reason": "Not yet."}, id=draft.id)
    browser.fill("programmes.begin", slug=call.slug)
    again = session.scalars(select(Application).filter_by(state="draft")).one()
    send_file(browser, again, pdf(), "better.pdf")
    assert set(session.scalars(select(StoredFile.name))) == {"budget.pdf", "better.pdf"}


NO_FILES_FOR_US = [
    (b"MZ\x90\x00" + b"\x00" * 60, "plan.pdf", "We cannot take this kind of file."),
    (b"", "plan.pdf", "This file is empty."),
    (b"Plain words", "plan.xlsx", "named .xlsx, but it holds plain text."),
]


def test_a_file_of_another_kind_is_refused_at_the_field(
    browser, session, make, call, draft, founder, subtests
):
    make.questions(call, "file", "short")
    browser.sign_in(founder)
    for content, name, words in NO_FILES_FOR_US:
        with subtests.test(name=name):
            page = send_file(
                browser, draft, content, name, expect=422, answer_short="Kept on screen"
            )
            assert words in page.select_one("#answer_file-error").text
            assert page.select_one("#answer_short")["value"] == "Kept on screen"
            assert session.scalars(select(StoredFile)).all() == []


WHO_SEES_FILES = [
    ("colleague", 200),
    ("programme staff", 200),
    ("other staff", 404),
    ("another organisation", 404),
    ("stranger", 404),
]


def test_a_file_is_seen_by_whoever_sees_the_application(
    browser, another_browser, session, make, call, draft, founder, colleague, subtests
):
    make.questions(call, "file")
    browser.sign_in(founder)
    send_file(browser, draft, picture(), "logo.png")
    people = {
        "colleague": lambda: colleague,
        "programme staff": lambda: make.staff("programmes"),
        "other staff": lambda: make.staff("editor"),
        "another organisation": lambda: make.colleague(make.Organisation()),
    }
    stored = session.scalar(select(StoredFile.id))
    for kind, status in WHO_SEES_FILES:
        with subtests.test(kind=kind):
            if kind in people:
                another_browser.sign_in(people[kind]())
            else:
                another_browser.sign_out()
            another_browser.get("files.show", id=stored, expect=status)


@pytest.mark.both_databases
def test_list_page_and_file_agree_for_every_mix_of_roles(
    browser, session, make, call, company, draft, founder, subtests
):
    make.questions(call, "file")
    browser.sign_in(founder)
    send_file(browser, draft, pdf(), "budget.pdf")
    stored = session.scalar(select(StoredFile.id))
    offices = ((), ("editor",), ("programmes",), ("administrator",))
    for office, tie, conflict in product(offices, (None, "now", "ended"), (None, *ConflictState)):
        person = make.staff(*office)
        if tie:
            ends_at = LONG_AGO if tie == "ended" else None
            make.Affiliation(person=person, organisation=company, ends_at=ends_at)
        if conflict:
            at = None if conflict is ConflictState.OPEN else LONG_AGO
            make.ConflictOfInterest(application=draft, person=person, state=conflict, judged_at=at)
        runs_calls = "programmes" in office or "administrator" in office
        sees = tie == "now" or (runs_calls and conflict is not ConflictState.UPHELD)
        with subtests.test(office=office, tie=tie, conflict=str(conflict)):
            browser.sign_in(person)
            lists = [browser.get("programmes.applications")]
            if runs_calls:
                lists.append(browser.get("programmes.call_applications", id=call.id, state="draft"))
            assert any(page.select(f"a[href*='{draft.id}']") for page in lists) is sees
            browser.get("programmes.application", id=draft.id, expect=200 if sees else 404)
            browser.get("files.show", id=stored, expect=200 if sees else 404)


def send_file(browser, draft, content, name, *, expect=302, **answers):
    page = browser.get("programmes.section", id=draft.id, position=1)
    data = filled_in(page.select_one("main form[method=post]")) | answers
    data["answer_file"] = (BytesIO(content), name)
    url = browser.address("programmes.section", id=draft.id, position=1)
    return browser.open("POST", url, data=data, expect=expect, content_type="multipart/form-data")


def pdf() -> bytes:
    return b"%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF\n"


def picture() -> bytes:
    content = BytesIO()
    Image.new("RGB", (20, 20), "teal").save(content, "PNG")
    return content.getvalue()


def test_an_application_that_is_assessed_again_gets_its_files_back(
    browser, session, make, company, founder, team
):
    call = make.Call()
    make.questions(call, "short", "file")
    first = make.Application(call=call, organisation=company)
    browser.sign_in(founder)
    send_file(browser, first, pdf(), "plan.pdf", answer_short="Subtitles")
    browser.fill("programmes.send", {"confirm": "y"}, id=first.id)
    browser.fill("programmes.withdraw", id=first.id)
    browser.press("programmes.application", "Begin again", id=first.id)
    second_id = session.scalar(select(StoredFile.owner_id))
    assert second_id != first.id
    browser.fill("programmes.withdraw", id=second_id)
    browser.sign_in(team)
    browser.fill("programmes.assess_again", {"reason": "Withdrawn by mistake."}, id=first.id)
    assert session.scalar(select(StoredFile.owner_id)) == first.id
