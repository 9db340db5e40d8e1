"""Which row holds the headings and what columns hold: guessed as a person would."""

import pytest

from portal.core.dates import find_day_order
from portal.members.imports.reader.fields import FIELDS
from portal.members.imports.reader.layout import (
    find_header,
    find_other_contacts,
    find_unused_names,
    match_columns,
)


@pytest.mark.parametrize(
    ("headings", "fields"),
    [
        (
            ["Bedrift", "Org.nr.", "Poststed", "Kontaktperson", "E-post", "Mobil"],
            ["display_name", "number", "place", "person_name", "email", "phone"],
        ),
        (
            ["Navn", "Organisasjonsnummer", "Antall ansatte", "Nettside"],
            ["display_name", "number", "size", "website"],
        ),
        (["Fornavn", "Etternavn", "E-postadresse", "Firma", "Stilling"],
         ["given_name", "family_name", "email", "display_name", "title"]),
        (["Navn", "E-post", "Bedrift"], ["person_name", "email", "display_name"]),
        (["Navn", "E-post", "Telefon"], ["person_name", "email", "phone"]),
        (["Name", "Organisation number", "E-mail"], ["display_name", "number", "email"]),
        (
            ["Organisation", "Membership", "From", "To"],
            ["display_name", "tier", "from_on", "last_on"],
        ),
        (["MEDLEM", "ORG NR", "Medlemskap", "Gyldig fra", "Gyldig til"],
         ["display_name", "number", "tier", "from_on", "last_on"]),
        (["Løpenr", "Kommentar"], [None, None]),
        (["E-post", "E-post"], ["email", None]),
        (["", "Org_nr:", "  E-POST  "], [None, "number", "email"]),
        (["Company", "Email", "Contact name"], ["display_name", "email", "person_name"]),
        (["Bedrift", "Navn", "E-post", "Telefon"],
         ["display_name", "person_name", "email", "phone"]),
        (["Organization name", "E-mail", "Full name"], ["display_name", "email", "person_name"]),
        (["Bedrift", "Kontaktperson 1", "E-post 1", "Telefon 1", "Kontaktperson 2", "E-post 2"],
         ["display_name", "person_name", "email", "phone", None, None]),
        # newsletters
        (["Email Address", "First Name", "Last Name", "Phone Number", "MEMBER_RATING"],
         ["email", "given_name", "family_name", "phone", None]),
        # customers
        (["Record ID", "First Name", "Last Name", "Email", "Company name", "Job Title"],
         [None, "given_name", "family_name", "email", "display_name", "title"]),
        (["Person - Name", "Person - Email - Work", "Person - Organization", "Person - Phone"],
         ["person_name", "email", "display_name", "phone"]),
        (["Account Name", "First Name", "Last Name", "Title", "Email", "Mailing City"],
         ["display_name", "given_name", "family_name", "title", "email", "place"]),
        # address books
        (["Title", "First Name", "Middle Name", "Last Name", "Company", "Job Title",
          "Business Phone", "Mobile Phone", "E-mail Address", "E-mail Display Name"],
         [None, "given_name", "middle_name", "family_name", "display_name", "title",
          None, "phone", "email", None]),
        (["First Name", "Last Name", "Organization Name", "Organization Title", "E-mail 1 - Value"],
         ["given_name", "family_name", "display_name", "title", "email"]),
        # associations
        (["First name", "Last name", "Organization", "Membership level", "Member since"],
         ["given_name", "family_name", "display_name", "tier", "from_on"]),
        (["Medlemsnr", "Fornavn", "Etternavn", "Epost", "Mobil", "Kategori", "Innmeldt", "Utmeldt"],
         [None, "given_name", "family_name", "email", "phone", "tier", "from_on", "left_on"]),
        # accounts
        (["Kundenummer", "Navn", "Organisasjonsnummer", "Epost", "Postadresse - sted"],
         [None, "display_name", "number", "email", "place"]),
    ],
)  # fmt: skip
def test_columns_are_known_by_what_people_call_them(headings, fields):
    found = match_columns(headings)
    assert [{at: key for key, at in found.items()}.get(n) for n in range(len(headings))] == fields


def test_columns_of_people_that_are_left_out_are_told_of():
    headings = ["Bedrift", "Kontakt 1", "E-post 1", "Kontakt 2", "E-post 2", "Notat 2"]
    columns = match_columns(headings)
    assert find_other_contacts(headings, columns) == ["Kontakt 2", "E-post 2"]
    assert find_other_contacts(["Kontakt", "E-post", "E-post 2"], {"email": 1}) == []
    samples = [["Fjord"], ["Oslo", "Ny By"], ["Kari Ås", "Per O. Lie"], ["a@b.no"]]
    assert find_unused_names(samples, {"display_name": 0, "email": 3}) == 2
    assert find_unused_names(samples, {"person_name": 0, "email": 3}) is None


def test_a_column_of_roles_without_any_of_ours_holds_job_titles():
    headings = ["Bedrift", "Rolle"]
    assert "title" in match_columns(headings, [["Fjord", "Daglig leder"], ["Skog", ""]])
    assert "role" in match_columns(headings, [["Fjord", "Daglig leder"], ["Skog", "Medlem"]])
    assert "role" in match_columns(headings, [["Fjord", "Administrator"], ["Skog"]])
    assert "role" in match_columns(headings, [["Fjord"]])


@pytest.mark.parametrize(
    ("names", "field"),
    [
        (["Fjord AS", "Skog Ltd.", "Høgskolen"], "display_name"),
        (["Kari Aas", "Ola Ås", "Fjord AS"], "person_name"),
    ],
)
def test_a_bare_name_beside_addresses_is_told_by_how_most_names_end(names, field):
    rows = [[name, "Per Berg", "post@fjord.example"] for name in names]
    assert match_columns(["Navn", "Hvem", "E-post"], rows) == {field: 0, "email": 2}


def test_our_own_headings_are_all_known():
    left_out = {"given_name", "family_name"}
    fields = [field for field in FIELDS if field.key not in left_out]
    found = match_columns([field.label for field in fields])
    assert found == {field.key: number for number, field in enumerate(fields)}


@pytest.mark.parametrize(
    ("rows", "header"),
    [
        ([["Navn", "E-post"], ["Kari", "kari@a.no"]], 1),
        ([["Medlemsliste"], ["Skrevet ut 01.02.2026"], ["Navn", "Orgnr"], ["A", "1"]], 3),
        ([["Medlem"], ["Navn", "Orgnr"], ["A", "1"]], 2),
        ([["x", "y", "z"], ["1", "2", "3"]], 1),
        ([["a title"], ["x", "y", "z"], ["1", "2", "3"]], 2),
    ],
)
def test_the_headings_stand_anywhere_in_the_first_rows(rows, header):
    assert find_header(list(enumerate(rows, start=1))) == header


def test_a_list_without_headings_loses_no_row():
    rows = [(1, ["Fjord", "post@fjord.example"]), (2, ["Skog", "post@skog.example"])]
    assert find_header(rows) == 0
    assert match_columns(["", ""], [cells for _number, cells in rows]) == {"email": 1}


def test_a_row_about_somebody_is_no_row_of_headings_for_a_word_in_it():
    rows = [(1, ["Fjord", "kari@fjord.example", ""]), (2, ["Skog", "ola@skog.example", "Medlem"])]
    assert find_header(rows) == 0
    assert find_header([(1, ["Hvem", "Hvor", "Hva"]), *((n + 1, row) for n, row in rows)]) == 1


@pytest.mark.parametrize(
    ("days", "order"),
    [
        (["03/04/2026", "12/31/2026"], "month_first"),
        (["03/04/2026", "31/12/2026"], "day_first"),
        (["03/04/2026", "05/06/2026"], "ask"),
        (["03.04.2026", "31.3.24"], ""),
        (["03/03/2026"], ""),
        (["12/31/2026", "31/12/2026"], "ask"),
        (["2026-12-31", "22-33-44-55", "2.10"], ""),
    ],
)
def test_all_days_of_a_list_have_one_order(days, order):
    assert find_day_order(days) == order
