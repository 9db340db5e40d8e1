"""Every kind of answer in a file, read as a spreadsheet reads it."""

from datetime import date
from urllib.parse import urlsplit

import pytest

from portal.core import clock
from portal.models import ApplicationState, QuestionKind
from tests.feature.programmes.every_kind import PDF, ask, send
from tests.support.spreadsheets import read_csv, read_xlsx

KINDS = {kind.value for kind in QuestionKind}


@pytest.fixture
def call(make):
    spring_call = make.Call(slug="spring")
    ask(make, spring_call)
    return spring_call


@pytest.fixture
def sent(browser, make, call, company, founder):
    """Two applications: one says yes and gives a number, the other no and no reason."""
    browser.sign_in(founder)
    draft = make.Application(call=call, organisation=company, lead_id=founder.id)
    send(browser, draft)
    other = make.Organisation(display_name="Zeta")
    browser.sign_in(make.colleague(other, "administrator"))
    second = make.Application(call=call, organisation=other)
    send(browser, second, yesno="no", reason="", phone="00 47 912 345 678", rows=["", "", ""])


def saved(browser, call, kind):
    browser.get("programmes.export_applications", id=call.id, kind=kind, sort="name")
    return browser.response.data


def heading(key, more=""):
    return f"What about {key}?{more}"


ANSWERS = {
    heading("number", " (NOK)"): 12.5,
    heading("single"): "Rest of Europe",
    heading("multiple"): "Norway, Rest of Europe",
    heading("yesno"): "Yes",
    heading("link"): "https://nordlys.example/demo",
    heading("email"): "kari@nordlys.example",
    heading("amount", " (NOK)"): 1200000.5,
    "Tell us more [reason]": "NOT_ASKED",
}


def test_a_csv_file_keeps_the_kind_of_each_answer(browser, team, call, sent):
    browser.sign_in(team)
    first, second = read_csv(saved(browser, call, "csv"))
    assert ANSWERS.items() <= first.items()
    assert len(first) == 7 + len(KINDS) + 2
    assert first[heading("short")] == "'=SUM(A1:A9)"
    assert first[heading("long")].startswith("'@home; and away.")
    assert first[heading("date")] == date(2026, 12, 1)
    assert first[heading("phone")] == "+47 91 23 45 67"
    assert first["Tell us more [customers]"] == "02 34 56 78"
    assert second[heading("phone")] == "00 47 91 23 45 67 8"
    assert second[heading("rows")] == "NOT_ANSWERED"
    assert second["Tell us more [customers]"] == "NOT_ASKED"
    assert second["Tell us more [reason]"] == "NOT_ANSWERED"


def test_a_workbook_keeps_what_was_typed_and_has_a_sheet_for_each_table(browser, team, call, sent):
    browser.sign_in(team)
    book = read_xlsx(saved(browser, call, "xlsx"))
    first, second = book["Sheet1"]
    assert ANSWERS.items() <= first.items()
    assert first[heading("short")] == "=SUM(A1:A9)"
    assert first[heading("long")].startswith("@home; and away.")
    assert first[heading("date")].date() == date(2026, 12, 1)
    assert first[heading("phone")] == "+4791234567"
    assert second["Tell us more [customers]"] == "NOT_ASKED"
    rows = [tuple(row.values())[1:] for row in book["13 rows"]]
    assert rows == [
        ("Nordlys Graphics", "Oslo", "=2+2"),
        ("Nordlys Graphics", None, "+ Kiel; Turku"),
        ("Nordlys Graphics", "-", None),
    ]
    assert {row["Key"] for row in book["Questions"]} == KINDS | {"customers", "reason"}


def test_the_address_of_a_file_opens_it(browser, team, call, sent):
    browser.sign_in(team)
    first, _second = read_csv(saved(browser, call, "csv"))
    browser.open("GET", urlsplit(first[heading("file")]).path)
    assert browser.response.data == PDF


def test_a_table_that_is_too_long_for_a_cell_is_whole_on_its_sheet(browser, session, make, team):
    call = make.Call(closed=True)
    form = make.questions(call, "rows")
    application = make.Application(call=call, sent=True, state=ApplicationState.IN_REVIEW)
    long = [{"no": "ø" * 300, "eu": "x" * 300}] * 50 + [{"no": "The last", "eu": ""}]
    make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, answers={"rows": long * 2},
        submitted_by_id=team.id, submitted_at=clock.now(),
    )  # fmt: skip
    browser.sign_in(team)
    book = read_xlsx(saved(browser, call, "xlsx"))
    assert book["Sheet1"][0][heading("rows")].endswith("…")
    assert len(book["1 rows"]) == 102
    assert book["1 rows"][-1]["Norway"] == "The last"


def test_a_norwegian_file_has_a_norwegian_name(browser, team, call, sent):
    browser.language = "nb"
    browser.sign_in(team)
    first, _second = read_csv(saved(browser, call, "csv"))
    assert "søknader-spring.csv" in browser.response.headers["Content-Disposition"]
    assert first["Hva med yesno?"] == "Ja"


def test_a_draft_is_not_said_to_lack_the_questions(browser, make, team):
    call = make.Call()
    make.questions(call, "short")
    make.Application(call=call, organisation__display_name="Ferja")
    browser.sign_in(team)
    browser.get("programmes.export_applications", id=call.id, kind="csv", state="draft")
    assert len(browser.response.text.splitlines()) == 2
    assert "NOT_ASKED" not in browser.response.text
