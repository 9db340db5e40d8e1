"""Lists as people keep them by hand, as registers give them, and as other programs export them."""

from io import BytesIO

import pytest
from sqlalchemy import select

from portal.members.imports import apply
from portal.models import (
    Affiliation,
    ImportRow,
    Membership,
    MembershipPeriod,
    Organisation,
    OutgoingMail,
    Person,
    PersonState,
)
from tests.feature.members.import_steps import checked, csv, newest, upload, verdicts, written, xlsx
from tests.support.browser import filled_in

BY_HAND = """Medlemsliste Fjordklyngen;;;;;;;;
Oppdatert 12.12.2026;;;;;;;;
;;;;;;;;
Bedrift;Orgnr.;Kontakt;Mail;Mobil;Medlemstype;Innmeldt dato;Utmeldt;Kontingent 2026
Fjellro Lyd AS;312 345 013;Åse Ødegård;ase@fjellro.example;912 34 567;Gull;1.3.24;;60 000
Nordpost AS;NO 334 567 036 MVA;Per Lie / Kari Næss;"per@nordpost.example; kari@nordpost.example";;\
Gull;2019;31.12.2025;12 000
Kveldsø;345.678.042;Kari Næss;"kari@kveldso.example, post@kveldso.example";;Gull;mars 2025;;2500
Sum;;;;;;;;74 500
"""
REGISTER = """"organisasjonsnummer";"navn";"organisasjonsform.kode";"antallAnsatte";"hjemmeside"
"312345013";"HAVGAP KRINGKASTING ASA";"ASA";"21000";"www.havgap.example"
"334567036";"KVELDSØ AS";"AS";"12";""
"345678042";"NORDPOST AS";"AS";"";""
"""
QUOTES = "Company;Contact;E-mail\n{};Ada Lie;ada@a.example\n{};Nils Li;nils@b.example\n"
SHARED = "Company;Org nr;Contact;E-mail\nFjord AS;312345013;{};post@fjord.example\n"
BELOW = """Company;Org nr;Contact;E-mail
Fjord;312345013;;
;;Ada Lie;ada@a.example
;;Nils Li;nils@a.example
;;Feil;feil
Skog;334567036;Kari Ås;kari@b.example
"""


@pytest.fixture(autouse=True)
def staff(make, browser):
    person = make.staff("membership", name="Staff One")
    make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull")
    browser.sign_in(person)
    return person


def belonging(session):
    """Return the organisation of each person who was imported, by their address."""
    session.rollback()
    rows = session.scalars(select(Affiliation))
    return {row.person.email: row.organisation.display_name for row in rows}


def reasons(session, row):
    """Return what is wrong with each row, by its number."""
    found = select(ImportRow.number, ImportRow.findings).where(ImportRow.import_id == row.id)
    return {
        number: findings[0]["reason"]["text"]
        for number, findings in session.execute(found)
        if findings
    }


def test_a_list_that_was_kept_by_hand_is_read_whole(browser, session, work, at):
    row = written(browser, session, work, BY_HAND.encode("cp1252"))
    assert row.tallies == {"new": 3, "written": 3, "refused": 0}
    page = browser.get("members.member_import", id=row.id)
    assert "This row adds up others. It is left out." in page.text
    people = {person.email: person.name for person in session.scalars(select(Person))}
    assert people.items() >= {
        "ase@fjellro.example": "Åse Ødegård", "per@nordpost.example": "Per Lie",
        "kari@nordpost.example": "Kari Næss", "kari@kveldso.example": "Kari Næss",
        "post@kveldso.example": "Kveldsø",
    }.items()  # fmt: skip
    found = session.execute(
        select(Organisation.number, MembershipPeriod.from_on, Membership.ends_on)
        .join(Membership, Membership.organisation_id == Organisation.id)
        .join(MembershipPeriod, MembershipPeriod.membership_id == Membership.id)
        .order_by(MembershipPeriod.from_on)
    ).all()
    begun = {number: str(first) for number, first, _ends in reversed(found)}
    assert begun == {
        "312345013": "2024-03-01", "334567036": "2019-01-01", "345678042": "2025-03-01",
    }  # fmt: skip
    assert {number for number, _first, ends in found if str(ends) == "2026-01-01"} == {"334567036"}
    again = checked(browser, session, work, BY_HAND.encode())
    assert again.tallies == {"same": 3}


@pytest.mark.parametrize(
    ("here", "country", "number", "kind"),
    [("NO", "SE", "556036-0793", "foreign"), ("SE", "NO", "923609016", "norwegian")],
)
def test_a_first_number_brings_its_country(
    browser, session, work, make, here, country, number, kind
):
    firm = make.Organisation(display_name="Norrsken", country=here)
    content = csv(["Bedrift", "Orgnr", "Land"], ["Norrsken", number, country])
    row = written(browser, session, work, content)
    assert (firm.country, firm.number, firm.number_kind) == (country, number, kind)
    shown = browser.get("members.member_import", id=row.id).main.text
    assert f"Norrsken, Country: “{here}” becomes “{country}”" in shown
    assert checked(browser, session, work, content).tallies == {"same": 1}


def test_a_size_that_nobody_knows_stays_unknown(browser, session, work):
    written(browser, session, work, REGISTER.encode())
    sizes = dict(session.execute(select(Organisation.number, Organisation.size)).all())
    assert sizes == {"312345013": "large", "334567036": "small", "345678042": None}
    for each in session.scalars(select(Organisation)):
        browser.get("members.organisation", slug=each.slug)
        browser.get("members.edit_organisation", slug=each.slug)


def test_another_apostrophe_or_hyphen_makes_no_other_organisation(browser, session, work):
    first = QUOTES.format("L'Atelier AS", "Nord-Sør Film AS")
    written(browser, session, work, first.encode())
    row = checked(
        browser, session, work, QUOTES.format("L’Atelier AS", "Nord–Sør Film AS").encode()
    )
    assert row.tallies == {"same": 2}
    rows = "Company;E-mail\nL'Atelier;per@a.example\nL'Atelier;pia@a.example\n"
    row = checked(browser, session, work, rows.encode())
    assert "such names are the same organisation" in reasons(session, row)[2]
    browser.fill("members.import_columns", {"alike": "same"}, id=row.id)
    work()
    assert newest(session).tallies == {"new": 2}
    browser.press("members.member_import", "Write 2 rows", id=row.id)
    work()
    names = session.scalars(select(Organisation.display_name).order_by(Organisation.name_key)).all()
    assert names == ["L'Atelier AS", "Nord-Sør Film AS"]


def test_an_address_that_two_share_makes_nobody_another(browser, session, work):
    written(browser, session, work, SHARED.format("Ingrid O'Hara").encode())
    row = checked(browser, session, work, SHARED.format("Per Næss").encode())
    assert verdicts(session, row) == {2: "wrong"}
    assert "This address belongs to %(name)s" in reasons(session, row)[2]
    married = checked(browser, session, work, SHARED.format("Ingrid Næss").encode())
    assert verdicts(session, married) == {2: "changed"}


def test_what_the_list_lacks_is_asked_once_for_all_its_rows(browser, session, work):
    upload(browser, b"Bedrift;Org.nr;Medlemskap\nFjord;312345013;Gull\nSkog;334567036;Gull\n")
    row = newest(session)
    page = browser.fill("members.import_columns", {}, id=row.id, expect=422)
    assert "does not say on which day the memberships begin" in page.text
    browser.fill("members.import_columns", {"from_on": "2026-01-01"}, id=row.id)
    work()
    assert newest(session).tallies == {"new": 2, "unrepresented": 2}
    upload(browser, b"Bedrift;Org.nr;Innmeldt\nFjord;312345013;2024\nSkog;334567036;2025\n")
    row = newest(session)
    page = browser.fill("members.import_columns", {}, id=row.id, expect=422)
    assert "does not say which kind of membership" in page.text
    browser.fill("members.import_columns", {"tier": "gold"}, id=row.id)
    work()
    assert newest(session).tallies == {"new": 2, "unrepresented": 2}


def test_the_address_of_a_company_is_its_own(browser, session, work):
    heading = "Bedrift;Org.nr;E-post;Medlemskap;Fra;Til"
    year = "Gull;1.1.2026;31.12.2026"
    fjord, skog = "Fjord;312345013;post@fjord.example", "Skog;334567036;post@skog.example"
    content = f"{heading}\n{fjord};{year}\n{skog};{year}\n".encode()
    assert written(browser, session, work, content).tallies["written"] == 2
    roles = {row.person.email: row.organisation.display_name
             for row in session.scalars(select(Affiliation))}  # fmt: skip
    assert roles == {"post@fjord.example": "Fjord", "post@skog.example": "Skog"}
    named = b"Company;Contact name;E-mail\nFjord;Ada Lie;post@fjord.example\n"
    assert verdicts(session, checked(browser, session, work, named)) == {2: "changed"}


def test_people_below_their_company_are_its_own_if_somebody_says_so(browser, session, work):
    rows = BELOW.encode()
    upload(browser, rows)
    row = newest(session)
    page = browser.fill("members.import_columns", {}, id=row.id, expect=422)
    assert "Say whose people they are." in page.select_one("#unnamed-error").text
    assert "Row 3 is the first of them." in page.text
    browser.fill("members.import_columns", {"unnamed": "nobody"}, id=row.id)
    work()
    assert "Nils Li joins" not in browser.get("members.member_import", id=row.id).text
    browser.fill("members.import_columns", {"unnamed": "above"}, id=row.id)
    work()
    assert "Nils Li joins Fjord" in browser.get("members.member_import", id=row.id).text
    refused = browser.get("members.import_refused", id=row.id, kind="csv") and browser.response
    assert "Fjord;312345013;Feil;feil;5" in refused.text
    browser.press("members.member_import", "Write 4 rows", id=row.id)
    work()
    assert belonging(session) == {
        "ada@a.example": "Fjord", "nils@a.example": "Fjord", "kari@b.example": "Skog",
    }  # fmt: skip


def test_a_company_far_above_its_people_is_found_when_they_are_written(
    browser, session, work, monkeypatch
):
    monkeypatch.setattr(apply, "BATCH", 2)
    people = "".join(f";Person {at};person{at}@a.example\n" for at in range(5))
    rows = f"Company;Contact;E-mail\nFjord;;\n{people}Skog;;\n"
    written(browser, session, work, rows.encode(), unnamed="above")
    assert belonging(session) == {f"person{at}@a.example": "Fjord" for at in range(5)}


def test_a_second_sheet_with_members_is_told_of_and_can_be_imported(browser, session, work):
    heading = ["Bedrift", "Sted"]
    fjord, skog, elv = ["Fjord", "Bergen"], ["Skog", "Oslo"], ["Elv", "Voss"]
    content = xlsx(heading, fjord, skog, Standard=[heading, elv])
    row = checked(browser, session, work, content, "to_ark.xlsx")
    for page in ("members.import_columns", "members.member_import"):
        assert "Another sheet of this workbook holds a list" in browser.get(page, id=row.id).text
    browser.get("members.new_import", sheet="Standard")
    file = {"file": (BytesIO(content), "to_ark.xlsx")}
    browser.fill("members.new_import", file, sheet="Standard", expect=302)
    assert newest(session).name == "to_ark.xlsx, Standard"


def test_the_second_contact_of_a_row_can_be_imported_afterwards(browser, session, work):
    headings = "Bedrift;Kontaktperson 1;E-post 1;Kontaktperson 2;E-post 2"
    content = f"{headings}\nFjord;Kari Ås;kari@a.example;Per Lie;per@a.example\n".encode()
    written(browser, session, work, content)
    upload(browser, content)
    page = browser.get("members.import_columns", id=newest(session).id)
    assert "another contact are left out: Kontaktperson 2, E-post 2." in page.text
    others = {"column_1": "", "column_2": "", "column_3": "person_name", "column_4": "email"}
    written(browser, session, work, content, **others)
    assert belonging(session) == {"kari@a.example": "Fjord", "per@a.example": "Fjord"}


def test_people_without_a_company_above_them_are_not_asked_about(browser, session, work):
    rows = "Company;Contact;E-mail\n;Ada Lie;ada@a.example\nFjord;Nils Li;nils@a.example\n"
    assert written(browser, session, work, rows.encode()).tallies["written"] == 2
    assert belonging(session) == {"nils@a.example": "Fjord"}


def test_days_that_may_be_two_are_asked_about(browser, session, work):
    rows = "Company,Membership,From\nFjord,Gold,03/04/2026\nSkog,Gold,{}\n"
    row = checked(browser, session, work, rows.format("12/31/2026").encode())
    assert row.defaults["days"] == "month_first"
    steps = session.scalars(select(ImportRow.steps).where(ImportRow.number == 2)).all()
    assert steps[0][-1]["values"]["first"] == {"day": "2026-03-04"}
    upload(browser, rows.format("05/06/2026").encode())
    row = newest(session)
    page = browser.fill("members.import_columns", {}, id=row.id, expect=422)
    assert "Say how days are written in this list" in page.text
    browser.fill("members.import_columns", {"days": "day_first"}, id=row.id)
    work()
    assert newest(session).tallies["new"] == 2


def test_sizes_that_may_be_codes_are_asked_about(browser, session, work):
    upload(browser, b"Bedrift;Ansatte;Omsetning\nFjord;1;12\nSkog;3;40\nHei;4;7\n")
    row = newest(session)
    assert "Sizes in this list" in browser.get("members.import_columns", id=row.id).text
    page = browser.fill("members.import_columns", {}, id=row.id, expect=422)
    assert "Say what the sizes in this list mean" in page.text
    browser.fill("members.import_columns", {"sizes": "codes"}, id=row.id)
    work()
    browser.press("members.member_import", "Write 3 rows", id=row.id)
    work()
    sizes = dict(session.execute(select(Organisation.display_name, Organisation.size)).all())
    assert sizes == {"Fjord": "micro", "Skog": "medium", "Hei": "large"}


def test_words_of_ones_own_for_kinds_of_membership_are_asked_about_once(
    browser, session, work, make
):
    make.MembershipTier(code="basic", name_en="Standard", name_nb="Standard", rank=2)
    rows = ("Fjord;Bedrift", "Skog;bedrift", "Elv;Standard", "Berg;Gullklubb")
    upload(browser, "\n".join(["Navn;Medlemskap", *rows]).encode())
    row = newest(session)
    page = browser.get("members.import_columns", id=row.id)
    asked = [label.text for label in page.select("label[for^=tier_]")]
    assert asked == [
        "Which kind of membership is “bedrift”?",
        "Which kind of membership is “Gullklubb”?",
    ]
    answers = {field_for(page, "bedrift"): "basic", "from_on": "2026-01-01"}
    browser.fill("members.import_columns", answers, id=row.id)
    work()
    assert list(verdicts(session, newest(session)).values()) == ["new", "new", "new", "wrong"]


def test_another_column_for_kinds_of_membership_is_asked_about_once_it_is_chosen(browser, session):
    upload(browser, b"Navn;Avtale\nFjord;Bedrift\n")
    row = newest(session)
    answers = {"column_1": "tier", "from_on": "2026-01-01"}
    page = browser.fill("members.import_columns", answers, id=row.id, expect=422)
    assert (
        "Say which kind of membership it is"
        in page.select_one(f"#{field_for(page, 'Bedrift')}-error").text
    )


def field_for(page, word):
    return next(each["for"] for each in page.select("label[for^=tier_]") if word in each.text)


def test_an_answer_stays_with_its_word_when_a_kind_is_made_meanwhile(browser, session, make):
    upload(browser, b"Navn;Medlemskap\nFjord;Bedrift\nBerg;Gullklubb\nElv;Student\n")
    id = newest(session).id
    page = browser.get("members.import_columns", id=id)
    answers = {field_for(page, "Gullklubb"): "gold", "from_on": "2026-01-01"}
    make.MembershipTier(code="bedrift", name_nb="Bedrift")
    sent = filled_in(page.select_one("main form[method=post]")) | answers
    browser.send("members.import_columns", sent, id=id)
    chosen = {word: code for word, code in newest(session).defaults["tiers"].items() if code}
    assert chosen == {"gullklubb": "gold"}


def test_a_refused_row_names_its_company_and_every_fault(browser, session, work):
    content = "Navn;Org.nr.;Kontaktperson;Medlemskap\nFjord;923609017;Kari;Bedrift\n"
    row = checked(browser, session, work, content.encode(), from_on="2026-01-01")
    line = browser.get("members.member_import", id=row.id).select_one("tbody tr").text
    assert "Kari, Fjord" in line
    assert "check digit" in line
    assert "no kind of membership called “Bedrift”" in line


def test_another_column_for_sizes_is_asked_about_once_it_is_chosen(browser, session):
    upload(browser, b"Bedrift;Ansatte;Klasse\nFjord;12;1\nSkog;60;3\n")
    row = newest(session)
    assert "Sizes in this list" not in browser.get("members.import_columns", id=row.id).text
    other = {"column_1": "", "column_2": "size"}
    page = browser.fill("members.import_columns", other, id=row.id, expect=422)
    assert "Say what the sizes in this list mean" in page.text


def test_a_list_without_headings_is_read_from_its_first_row(browser, session, work):
    upload(browser, b"Fjord;Bergen;post@fjord.example\nSkog;Oslo;post@skog.example\n")
    row = newest(session)
    assert (row.header, row.headings, row.columns) == (0, ["", "", ""], {"email": 2})
    browser.fill("members.import_columns", {"column_0": "display_name"}, id=row.id)
    work()
    assert newest(session).tallies == {"new": 2}


def test_whoever_was_blocked_after_sending_invitations_invites_nobody(
    browser, session, staff, work
):
    written(
        browser, session, work, b"Bedrift;Kontaktperson;E-post\nFjord;Ada Lie;ada@fjord.example"
    )
    browser.send("members.invite_people")
    staff.state = PersonState.BLOCKED
    session.commit()
    work()
    assert session.scalars(select(OutgoingMail)).all() == []


def test_everybody_who_was_imported_is_invited_once(app, browser, session, work, monkeypatch):
    rows = ["Fjord;Ada Lie;ada@fjord.example", "Skog;Ada Lie;ada@fjord.example"]
    content = "\n".join(["Bedrift;Kontaktperson;E-post", *rows, "Skog;Ola Li;ola@skog.example"])
    written(browser, session, work, content.encode())
    assert "Invite the people whom you brought in" in browser.get("site.desk").text
    page = browser.get("members.invite_people")
    assert "2 people were added and never were here" in page.text
    assert "nobody would get theirs" in page.text
    with monkeypatch.context() as sending:
        sending.setitem(app.config, "MAIL_URL", "smtp://127.0.0.1:9")
        browser.press("members.invite_people", "Send the invitations")
    browser.send("members.invite_people")
    work()
    letters = session.scalars(select(OutgoingMail).order_by(OutgoingMail.recipient)).all()
    assert [letter.recipient for letter in letters] == ["ada@fjord.example", "ola@skog.example"]
    assert "/reset/" in letters[1].text
    assert "Nobody waits for an invitation" in browser.get("members.invite_people").text
    assert "Invite the people whom you brought in" not in browser.get("site.desk").text


def test_people_far_below_their_company_are_its_own_whatever_other_lists_hold(
    browser, session, work, monkeypatch
):
    monkeypatch.setattr("portal.members.imports.apply.BATCH", 2)
    headings = ["Bedrift", "Kontaktperson", "E-post"]
    people = [[f"Per Li{'a' * number}", f"per{number}@fjord.example"] for number in range(5)]
    checked(browser, session, work, csv(headings, *([each[0], *each] for each in people)))
    below = csv(headings, ["Fjord", *people[0]], *(["", *each] for each in people[1:]))
    written(browser, session, work, below, unnamed="above")
    assert len(session.scalars(select(Affiliation.id)).all()) == 5
