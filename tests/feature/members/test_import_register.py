"""A list is completed from the register of companies, which marks whom staff should look at."""

import pytest
from sqlalchemy import select

from portal.members.imports import queries
from portal.models import Cluster, ImportRow, Organisation
from portal.registers import client, sources
from tests.feature.members.import_steps import checked, csv, newest, verdicts
from tests.support.registers import registers

LYD, LYS, SKOG, SHOP = "389869481", "351930152", "354728036", "366131868"
HEADINGS = ["Bedrift", "Orgnr", "Poststed", "Ansatte"]
COMPLETE = "From the register of companies: "


def register_entry(number, name, form="AS", **more):
    address = {"poststed": "BERGEN", "landkode": "NO"}
    return {
        "organisasjonsnummer": number, "navn": name, "organisasjonsform": {"kode": form},
        "forretningsadresse": address, "antallAnsatte": 21, "hjemmeside": "www.lyd.example",
    } | more  # fmt: skip


@pytest.fixture(autouse=True)
def staff(make, browser):
    browser.sign_in(make.staff("membership", name="Staff One"))


@pytest.fixture
def answers(monkeypatch):
    with registers() as found:
        monkeypatch.setattr(sources, "companies", lambda **_: found.register())
        yield found


def answer(answers, *companies):
    answers.bodies["/enheter"] = {"_embedded": {"enheter": list(companies)}}


def test_what_the_list_leaves_empty_comes_from_the_register(browser, session, work, answers):
    answer(
        answers, register_entry(LYD, "BLÅFJELL LYD AS"), register_entry(SKOG, "SKOGLAGET", "FLI")
    )
    rows = [["Blåfjell Lyd", LYD, "Voss", ""], ["", SKOG, "", "3 årsverk"]]
    row = checked(browser, session, work, csv(HEADINGS, *rows))
    assert row.tallies == {"new": 2}
    page = browser.get("members.member_import", id=row.id)
    assert f"{COMPLETE}Blåfjell Lyd AS, 10 to 49 people, https://www.lyd.example" in page.text
    assert f"{COMPLETE}Skoglaget, Association, Bergen, https://www.lyd.example" in page.text
    browser.press("members.member_import", "Write 2 rows", id=row.id)
    work()
    lyd, skog = session.scalars(select(Organisation).order_by(Organisation.name_key))
    assert (lyd.display_name, lyd.legal_name) == ("Blåfjell Lyd", "Blåfjell Lyd AS")
    assert (lyd.place, lyd.size, lyd.kind) == ("Voss", "small", "company")
    assert (skog.display_name, skog.place, skog.size) == ("Skoglaget", "Bergen", "micro")
    assert skog.kind == "association"
    again = checked(browser, session, work, csv(HEADINGS, *rows))
    assert again.tallies == {"same": 2}


def test_who_ended_or_is_called_otherwise_is_marked_and_can_be_left_out(
    browser, session, work, answers
):
    answer(
        answers, register_entry(LYD, "BLÅFJELL LYD AS", konkurs=True),
        register_entry(LYS, "FJORDLYS NORGE AS"), register_entry(SHOP, "STEINVIK SPORT AS"),
    )  # fmt: skip
    answers.bodies[f"/enheter/{SKOG}"] = register_entry(
        SKOG, "SKOGLAGET", "FLI", slettedato="2026-03-01"
    )
    names = {LYD: "Blåfjell Lyd", LYS: "Blåfjell Lys AS", SHOP: "Steinvik", SKOG: "Skoglaget"}
    content = csv(HEADINGS, *([name, number, "", ""] for number, name in names.items()))
    row = checked(browser, session, work, content)
    assert row.tallies == {"new": 4, "marked": 3}
    marks = dict(session.execute(select(ImportRow.number, ImportRow.mark)).all())
    assert marks == {1: None, 2: "bankrupt", 3: "renamed", 4: None, 5: "deleted"}
    page = browser.get("members.member_import", id=row.id, show="marked")
    assert len(page.select("main tbody tr")) == 3
    assert "The register of companies calls it “Fjordlys Norge AS”" in page.text
    answers.requests.clear()
    page = browser.get("members.import_columns", id=row.id)
    asked = [label.get_text() for label in page.select("#marked .form-check label")]
    assert asked == ["Blåfjell Lyd: Bankrupt", "Blåfjell Lys AS: Renamed", "Skoglaget: Deleted"]
    browser.fill("members.import_columns", {"left_out": [LYD, SKOG]}, id=row.id)
    work()
    assert answers.requests == []
    row = newest(session)
    assert verdicts(session, row) == {2: None, 3: "new", 4: "new", 5: None}
    assert "You left this organisation out." in browser.get("members.member_import", id=row.id).text
    browser.press("members.member_import", "Write 2 rows", id=row.id)
    work()
    written = set(session.scalars(select(Organisation.number)))
    assert written == {LYS, SHOP}


def test_who_is_left_out_does_not_come_in_by_a_row_without_the_number(
    browser, session, work, answers
):
    answer(answers, register_entry(LYD, "BLÅFJELL LYD AS", konkurs=True))
    content = csv(
        ["Bedrift", "Orgnr", "Kontaktperson", "E-post"],
        ["Blåfjell Lyd", LYD, "Kari Ås", "kari@lyd.example"],
        ["Blåfjell Lyd", "", "Ola Ås", "ola@lyd.example"],
        ["Skoglaget", "", "Per Li", "per@skog.example"],
    )
    row = checked(browser, session, work, content)
    browser.fill("members.import_columns", {"left_out": [LYD]}, id=row.id)
    work()
    assert verdicts(session, newest(session)) == {2: None, 3: None, 4: "new"}


def test_the_form_says_when_more_are_marked_than_it_offers(
    browser, session, work, answers, monkeypatch
):
    answer(
        answers,
        register_entry(LYD, "LYD AS", konkurs=True),
        register_entry(LYS, "LYS AS", konkurs=True),
    )
    rows = [["Lyd", LYD, name, f"{name}@lyd.example"] for name in ("Kari", "Ola", "Siv")]
    content = csv(["Bedrift", "Orgnr", "Kontaktperson", "E-post"], *rows, ["Lys", LYS, "", ""])
    row = checked(browser, session, work, content)
    monkeypatch.setattr(queries, "MOST_MARKED", 2)
    page = browser.get("members.import_columns", id=row.id)
    assert len(page.select("#marked .form-check")) == 2
    assert "Only the first" not in page.text
    monkeypatch.setattr(queries, "MOST_MARKED", 1)
    page = browser.get("members.import_columns", id=row.id)
    assert len(page.select("#marked .form-check")) == 1
    assert "Only the first 1 stand here." in page.text


def test_members_who_are_here_are_marked_and_stay_as_they_are(
    browser, session, work, make, answers
):
    make.Organisation(number=LYD, number_kind="norwegian", display_name="Lyd", website="")
    answer(answers, register_entry(LYD, "LYD AS", underAvvikling=True))
    row = checked(browser, session, work, csv(HEADINGS, ["Lyd", LYD, "", ""]))
    assert row.tallies == {"same": 1, "marked": 1}


def test_nothing_is_copied_of_people_who_trade_alone(browser, session, work, answers):
    answer(answers, register_entry(LYD, "KARI ÅS LYD", "ENK", konkurs=True))
    row = checked(browser, session, work, csv(HEADINGS, ["Lyd", LYD, "", ""]))
    assert (row.tallies, COMPLETE in browser.get("members.member_import", id=row.id).text) == (
        {"new": 1}, False,
    )  # fmt: skip
    assert set(answers.requests[0][1]) == {"organisasjonsnummer", "size"}
    assert len(answers.requests) == 1


def test_a_silent_register_leaves_the_list_as_it_was_and_is_asked_again(
    browser, session, work, answers
):
    answers.status = 503
    row = checked(browser, session, work, csv(HEADINGS, ["Lyd", LYD, "", ""]))
    assert row.tallies == {"new": 1, "silent": 1}
    page = browser.get("members.member_import", id=row.id)
    assert "The register of companies did not answer" in page.text
    assert COMPLETE not in page.text
    client.resting.clear()  # a minute later
    answers.status = 200
    answer(answers, register_entry(LYD, "LYD AS"))
    browser.fill("members.import_columns", {}, id=row.id)
    work()
    assert newest(session).tallies == {"new": 1}
    assert COMPLETE in browser.get("members.member_import", id=row.id).text


def test_a_long_list_is_asked_about_in_parts(browser, session, work, answers, monkeypatch):
    monkeypatch.setattr("portal.members.imports.reader.company_register.TOGETHER", 2)
    answer(
        answers,
        register_entry(LYD, "A AS"),
        register_entry(LYS, "B AS"),
        register_entry(SHOP, "C AS"),
        register_entry(SKOG, "D"),
    )
    lines = [["", number, "", ""] for number in (LYD, LYS, SHOP, SKOG, LYD)]
    assert checked(browser, session, work, csv(HEADINGS, *lines)).tallies == {"new": 4, "same": 1}
    assert [question["size"] for _path, question in answers.requests] == ["2", "2"]


def test_nobody_is_asked_before_staff_switch_it_on(browser, session, work, monkeypatch):
    monkeypatch.setattr("portal.registers.client.download", None)
    assert not session.scalar(select(Cluster)).asks_registers
    row = checked(browser, session, work, csv(HEADINGS, ["Lyd", LYD, "", ""]))
    assert row.tallies == {"new": 1}


@pytest.mark.parametrize("options", [["--dry-run"], []])
def test_the_command_tells_of_a_silent_register_and_of_its_marks(
    app, session, answers, tmp_path, options
):
    file = tmp_path / "members.csv"
    file.write_bytes(csv(HEADINGS, ["Lyd", LYD, "", ""]))
    session.commit()
    line = ["members", "import", str(file), *options]
    answers.status = 503
    assert "register of companies did not answer" in app.test_cli_runner().invoke(args=line).output
    client.resting.clear()  # a minute later
    answers.status = 200
    answer(answers, register_entry(LYS, "LYS AS", konkurs=True))
    file.write_bytes(csv(HEADINGS, ["Lys", LYS, "", ""]))
    told = app.test_cli_runner().invoke(args=line).output
    assert "Row 2: Bankrupt, says the register of companies" in told
    assert "did not answer" not in told
