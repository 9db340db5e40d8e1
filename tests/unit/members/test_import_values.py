"""What the cells of a row mean, and the reason when they mean nothing."""

from datetime import date
from pathlib import Path

import pytest
from babel.messages.pofile import read_po
from hypothesis import given, settings, strategies as st

from portal.config import ROOT
from portal.core.phones import split_phone
from portal.members.imports.reader.layout import find_people_below
from portal.members.imports.reader.values import read_row
from portal.models import AffiliationRole, OrganisationKind, SizeClass


def read(key, text, **more):
    """Read one cell, and return its value or the reason why it has none."""
    typed = {key: text} | more
    columns = {name: at for at, name in enumerate(typed)}
    values = read_row(list(typed.values()), columns, {})
    wrong = [finding.reason for finding in values.findings if finding.field == key]
    told = values.fields | (values.people[0] if values.people else {})
    return wrong[0].text % dict(wrong[0].values) if wrong else told.get(key)


@pytest.mark.parametrize(
    ("text", "country", "number"),
    [
        ("923609016", "", "923609016"),
        ("923 609 016", "NO", "923609016"),
        ("NO 923 609 016 MVA", "Norge", "923609016"),
        ("923609016.0", "", "923609016"),
        ("923609016,0", "", "923609016"),
        ("923,609,016", "", "923609016"),
        ("923.609.016", "", "923609016"),
        ("9.23609016E+08", "", "923609016"),
        ("９２３６０９０１６", "", "923609016"),
        ("5560000167", "SE", "5560000167"),
        ("445790", "GB", "00445790"),  # with the noughts that Excel dropped
        ("0112038-9", "Finland", "0112038-9"),
        ("hrb 12345 b", "Germany", "HRB 12345 B"),
    ],
)
def test_numbers_are_read_as_they_are_kept(text, country, number):
    assert read("number", text, country=country) == number


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("923609017", "would be 6"),
        ("12345678", "has nine digits. This one has 8"),
        ("9236090", "has nine digits. This one has 7"),
        ("9236090166", "has nine digits. This one has 10"),
        ("none yet", "has nine digits. This one has 0"),
        ("9,23609E+08", "shortened this number"),
        ("9.23609E+8", "shortened this number"),
        ("#REF!", "error of Excel"),
    ],
)
def test_a_wrong_number_is_told_with_what_is_wrong(text, words):
    assert words in read("number", text)


def test_a_foreign_number_says_nothing_of_check_digits():
    assert "as your register gives it" in read("number", "?", country="SE")


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("31.12.2026", date(2026, 12, 31)),
        ("1.2.26", date(2026, 2, 1)),
        ("01.02.98", date(1998, 2, 1)),
        ("1/2/2026", date(2026, 2, 1)),
        ("01-02-2026", date(2026, 2, 1)),
        ("2026-02-01", date(2026, 2, 1)),
        ("2026-02-01 00:00", date(2026, 2, 1)),
        ("01.02.2026 00:00:00", date(2026, 2, 1)),
        ("46054", date(2026, 2, 1)),  # a day as Excel counts them
        ("29.02.2028", date(2028, 2, 29)),
        ("1.3.24", date(2024, 3, 1)),
        ("20260201", date(2026, 2, 1)),
        ("1. februar 2026", date(2026, 2, 1)),
        ("1-Feb-26", date(2026, 2, 1)),
        ("February 1st, 2026", date(2026, 2, 1)),
        ("2/1/2026 12:00:00 AM", date(2026, 1, 2)),
        ("2026-02-01T00:00:00Z", date(2026, 2, 1)),
        ("februar 2026", date(2026, 2, 1)),
        ("02.2026", date(2026, 2, 1)),
        ("2026", date(2026, 1, 1)),
    ],
)
def test_days_are_read_as_norway_and_as_machines_write_them(text, day):
    assert read("from_on", text) == day


def test_a_month_or_a_year_ends_on_its_last_day():
    assert [read("last_on", text) for text in ("2025", "feb 2024", "2199")] == [
        date(2025, 12, 31), date(2024, 2, 29), date(2199, 12, 31),
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("31.02.2026", "like 31.12.2026"),
        ("12/31/2026", "like 31.12.2026"),
        ("neste uke", "like 31.12.2026"),
        ("36", "like 31.12.2026"),
        ("200126", "like 31.12.2026"),
        ("202602", "like 31.12.2026"),
        ("15.00.2026", "like 31.12.2026"),
        ("00.03.2026", "like 31.12.2026"),
        ("01.01.0001", "between 1900 and 2199"),
        ("01.01.2200", "between 1900 and 2199"),
    ],
)
def test_what_is_no_day_is_told(text, words):
    assert words in read("last_on", text)


@pytest.mark.parametrize(
    ("key", "text", "value"),
    [
        ("size", "3", "micro"),
        ("size", "10", "small"),
        ("size", "49", "small"),
        ("size", "50", "medium"),
        ("size", "1 200", "large"),
        ("size", "1,200", "large"),
        ("size", "21.000", "large"),
        ("size", "12,5", "small"),
        ("size", "10-49", "small"),
        ("size", "11–50 employees", "small"),
        ("size", "1 - 10", "micro"),
        ("size", "250+", "large"),
        ("size", "Færre enn 10 ansatte", "micro"),
        ("size", "250 people or more", "large"),
        ("kind", "Bedrift", "company"),
        ("kind", "Start-up", "startup"),
        ("kind", "Forskning eller utdanning", "research"),
        ("role", "Representant", "representative"),
        ("role", "ADMINISTRATOR", "administrator"),
        ("language", "Norsk", "nb"),
        ("language", "English", "en"),
        ("country", "Sverige", "SE"),
        ("place", "5000 Nordvik", "Nordvik"),
        ("country", "United Kingdom", "GB"),
        ("country", "no", "NO"),
        ("email", " Kari@Example.ORG ", "kari@example.org"),
        ("email", "mailto:kari@example.org", "kari@example.org"),
        ("email", "kari@xn--blbr-roah.example", "kari@blåbær.example"),
        ("website", "www.fjord.no", "https://www.fjord.no"),
        ("website", "gård.no", "https://gård.no"),
        ("website", "http://fjord.no/om", "http://fjord.no/om"),
        ("person_name", "Kari   Ås ", "Kari Ås"),
        ("person_name", "Ås, Kari Marie", "Kari Marie Ås"),
        ("email", "Kari Ås <kari@example.org>", "kari@example.org"),
        ("email", "Kari Ås kari@example.org", "kari@example.org"),
        ("email", "sean.o'brien@example.org", "sean.o'brien@example.org"),
        ("email", "'kari@example.org'", "kari@example.org"),
        ("title", "Mr.", None),
    ],
)
def test_words_are_read_as_people_write_them(key, text, value):
    assert read(key, text) == value


@pytest.mark.parametrize(
    ("text", "number", "words"),
    [
        ("4741234560", "+4741234560", ""),
        ("47 41 23 45 67", "+47 41 23 45 67", ""),
        ("(+47) 412 34 567", "(+47) 412 34 567", ""),
        ("Mob.: 412.34.567", "412 34 567", ""),
        ("41234567 (Kari)", "41234567", ""),
        ("4.1234567E7", "41234567", ""),
        ("41234567.0", "41234567", ""),
        ("02800", "02800", ""),
        ("41 23 45 67 / 99 88 77 66", "41 23 45 67", "several telephone numbers"),
        ("412345", None, "no whole telephone number"),
        ("spør Kari", None, "no whole telephone number"),
    ],
)
def test_telephone_numbers_are_kept_without_what_is_none(text, number, words):
    values = read_row(["Kari Ås", text], {"person_name": 0, "phone": 1}, {})
    assert values.people[0].get("phone") == number
    assert words in "".join(note.text for note in values.notes)
    assert bool(words) is bool(values.notes)


@pytest.mark.parametrize(
    "text",
    ["Kari Næss, daglig leder", "Kari Næss, CEO", "Kari Næss (daglig leder)", "Kari Næss 41234567",
     "Kari Næss, tlf. +47 412 34 567", "Næss, Kari (vara)", "Kari Næss, ingeniør",
     "Kari Næss (salg/marked)", "v/Kari Næss"],
)  # fmt: skip
def test_what_stands_beside_a_name_is_left_out_and_told_of(text):
    values = read_row([text], {"person_name": 0}, {})
    assert values.people == [{"person_name": "Kari Næss"}]
    assert [note.values["typed"] for note in values.notes] == [text]


def test_names_that_look_like_more_stay_whole():
    for text in ("Person 1", "Dijk Lie, Anna", "Per O. Lie"):
        assert read("person_name", text) == text
    assert read("person_name", "Lie, Ola") == "Ola Lie"
    assert (
        read("person_name", "Fjord (Norge) AS", display_name="Fjord (Norge) AS")
        == "Fjord (Norge) AS"
    )


@given(st.sampled_from(["Kari Næss", "Åse Lie"]), st.text("(), 0123456789/+-.aE", max_size=12))
@settings(derandomize=True, max_examples=50, deadline=None)
def test_whatever_stands_behind_a_name_or_in_a_telephone_number_is_read_or_told(name, more):
    values = read_row([f"{name} {more}", more], {"person_name": 0, "phone": 1}, {})
    assert values.people[0]["person_name"]
    phone = values.people[0].get("phone", "")
    assert not phone or split_phone(phone) == (phone, "")


def test_postcodes_of_other_countries_stay():
    assert read("place", "1000 København", country="DK") == "1000 København"


@pytest.mark.parametrize(
    ("key", "text", "words"),
    [
        ("size", "many", "Write one of these"),
        ("size", "201-500", "as a number"),
        ("kind", "spaceship", "Write one of these"),
        ("role", "boss", "If the column holds job titles"),
        ("language", "Klingon", "English, Norsk"),
        ("country", "Atlantis", "no country"),
        ("email", "kari at example.org", "whole e-mail address"),
        ("email", "kari@", "whole e-mail address"),
        ("email", "kari,lie@example.org", "whole e-mail address"),
        ("email", "kari@mail.fjord,no", "whole e-mail address"),
        ("email", "kari. lie@example.org", "whole e-mail address"),
        ("email", f"kari@{'fjord.' * 41}example", "whole e-mail address"),
        ("website", "not a page", "whole address"),
        ("website", "javascript://x.no/%0aalert(1)", "whole address"),
        ("person_name", "Win at www.evil.example", "without a web address"),
        ("display_name", "x" * 121, "longer than 120"),
        ("place", "#N/A", "error of Excel"),
        ("phone", "4,79E+09", "last digits are lost"),
    ],
)
def test_what_cannot_be_read_is_told_with_the_reason(key, text, words):
    assert words in read(key, text)


def test_first_and_last_name_make_a_name():
    values = read_row(["Kari", "Ås"], {"given_name": 0, "family_name": 1}, {})
    assert values.people == [{"person_name": "Kari Ås"}]


def test_a_short_row_and_empty_cells_say_nothing():
    values = read_row(["Fjord", ""], {"display_name": 0, "place": 1, "email": 5}, {})
    assert set(values.fields) == {"display_name", "country"}
    assert values.findings == []


@pytest.mark.parametrize(
    ("key", "words"),
    [("kind", OrganisationKind), ("size", SizeClass), ("role", AffiliationRole)],
)
def test_our_own_words_are_known_as_we_write_them_in_norwegian(key, words):
    with Path(ROOT, "translations/nb/LC_MESSAGES/messages.po").open("rb") as file:
        said = read_po(file)
    norwegian = {word: said[word.label].string for word in words}
    assert {word: read(key, text) for word, text in norwegian.items()} == {
        word: word for word in words
    }


def people(**typed):
    """Read the people of a row: name and address of each."""
    values = read_row(list(typed.values()), {key: at for at, key in enumerate(typed)}, {})
    return [(each.get("person_name"), each.get("email")) for each in values.people]


def test_people_who_share_a_cell_are_told_apart():
    assert people(person_name="Per Lie / Kari Næss", email="kari@a.example; per@a.example") == [
        ("Kari Næss", "kari@a.example"), ("Per Lie", "per@a.example"),
    ]  # fmt: skip
    assert people(person_name="Per Lie og Kari Næss", email="pl@a.example, kn@a.example") == [
        ("Per Lie", "pl@a.example"), ("Kari Næss", "kn@a.example"),
    ]  # fmt: skip
    assert people(person_name="Kari Næss", email="post@a.example, kari@a.example") == [
        (None, "post@a.example"), ("Kari Næss", "kari@a.example"),
    ]  # fmt: skip
    assert people(person_name="Ola og Kari", email="post@a.example") == [
        ("Ola og Kari", "post@a.example")
    ]


@pytest.mark.parametrize(
    ("names", "first", "second"),
    [
        (("Per Lie", "Kari Lie"), "kari.lie@a.example", "per.lie@a.example"),
        (("Per Lie", "Kari Lie"), "k.lie@a.example", "p.lie@a.example"),
        (("Ann Berg", "Johanne Vik"), "johanne@a.example", "ann@a.example"),
        (("Ola", "Kari"), "kari@a.example", "ola@a.example"),
    ],
)
@pytest.mark.parametrize("sign", [" / ", ", "])
def test_an_address_goes_to_the_name_that_fits_it_best(names, first, second, sign):
    assert people(person_name=sign.join(names), email=f"{first}; {second}") == [
        (names[1], first), (names[0], second),
    ]  # fmt: skip


@pytest.mark.parametrize(
    "name",
    ["Næss, Kari", "Kari Næss, daglig leder", "Kari Næss, ingeniør", "Kari Næss\nDaglig leder",
     "Kari Næss / CEO", "Kari Næss, tlf 41234567", "Kari Næss (salg/marked)"],
)  # fmt: skip
def test_what_stands_beside_a_name_is_no_second_person(name):
    kari = ("Kari Næss", "kari@a.example")
    assert people(person_name=name, email="kari@a.example") == [kari]
    both = people(person_name=name, email="post@a.example, kari@a.example")
    assert both == [(None, "post@a.example"), kari]


def test_first_and_last_name_go_to_the_address_that_holds_them():
    both = people(given_name="Kari", family_name="Næss", email="post@a.example, kari@a.example")
    assert both == [(None, "post@a.example"), ("Kari Næss", "kari@a.example")]


def test_a_company_with_a_slash_in_its_name_and_an_address_written_twice_are_one():
    typed = {"person_name": "Dansk A/S", "email": "Post@a.example <post@a.example>"}
    assert people(**typed) == [("Dansk A/S", "post@a.example")]


def test_a_second_address_for_invoices_is_told_of():
    values = read_row(["a@a.example; b@a.example"], {"billing_email": 0}, {})
    assert values.fields["billing_email"] == "a@a.example"
    assert "several e-mail addresses" in values.notes[0].text


@pytest.mark.parametrize("last", ["Totalt 8 medlemmer", "Sum"])
def test_a_row_that_adds_up_people_is_none_of_them(last):
    rows = [(2, ["Kari Ås", "Fjord"]), (3, ["Per Lie", ""]), (4, [last, ""])]
    found = find_people_below(rows, {"person_name": 0, "display_name": 1})
    assert [number for number, _above in found] == [3]


@pytest.mark.parametrize(
    ("cells", "total"),
    [
        (["Sum", "", "74 500"], True),
        (["", "Totalt:", "kr 74.500,-", "12"], True),
        (["Sum", "sum@a.example"], False),
        (["Totalt: 45 medlemmer"], True),
        (["Total Film", "12"], False),
        (["Sum", "923609016", "Bergen"], False),
    ],
)
def test_a_row_that_adds_up_others_is_known(cells, total):
    assert read_row(cells, {"display_name": 0}, {}).is_total is total
