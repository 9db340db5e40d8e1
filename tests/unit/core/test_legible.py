"""Text as people type and paste it, and text that machines write of people."""

import pytest
from hypothesis import given, settings, strategies as st

from portal.core.legible import legible, without_addresses


@pytest.mark.parametrize(
    "text",
    ["Åse Ærlig", "日本語", "two\nlines\tand a tab", "👩‍🔬 and نام‌ها", "“quoted” – 1 200 m²"],
)
def test_what_people_type_stays(text):
    assert legible(text) == text


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("a\x00b", "ab"),
        ("\x1b[31mred\x7f", "[31mred"),
        ("gnp.\u202eexe", "gnp.exe"),
        ("\u2066turned\u2069", "turned"),
        ("half \ud800", "half "),
        ("\ufeffbeginning", "beginning"),
        ("Fjord\u00adlys\u200b M\u200dedia", "Fjordlys Media"),
    ],
)
def test_what_nobody_sees_is_dropped(text, left):
    assert legible(text) == left


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("Three signed\x0bNo churn\x0bDanish first", "Three signed\nNo churn\nDanish first"),
        ("one page\x0canother\r\nand\ranother\u2028line", "one page\nanother\nand\nanother\nline"),
        ("17:00\x07Doors\x07\x07", "17:00 Doors"),
        ("e\x1email, e\u2011mail", "e-mail, e-mail"),
        ("\uf0b7\tBring a coat", "•\tBring a coat"),
        ("2019\x962020, it\x92s", "2019–2020, it’s"),
        ("A\u030ase in the o\ufb03ce", "Åse in the office"),
    ],
)  # fmt: skip
def test_what_stood_between_words_and_letters_is_kept(text, meant):
    assert legible(text) == meant


@settings(max_examples=200, deadline=None, derandomize=True, database=None)
@given(st.text())
def test_a_text_that_is_kept_is_read_back_the_same(text):
    assert legible(legible(text)) == legible(text)


def test_technical_messages_are_told_without_addresses():
    error = "SMTPRecipientsRefused: {'kari@firma.no': (550, b'<kari@firma.no> unknown')}"
    assert without_addresses(error) == "SMTPRecipientsRefused: {'…': (550, b'<…> unknown')}"
