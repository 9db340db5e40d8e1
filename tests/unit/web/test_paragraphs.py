"""What people write with marks keeps its meaning in documents and in plain text."""

import re
from unittest.mock import patch

import pytest
from hypothesis import given, settings, strategies as st

from portal.web.markdown import render
from portal.web.paragraphs import plain_text, read_paragraphs


def test_headings_and_quotations_stay_and_an_empty_item_keeps_its_mark():
    read = read_paragraphs("## Money\n\n> We pay.\n\n- soon\n-\n\nAgreed.")
    assert [(each["heading"], each["level"], each["mark"]) for each in read] == [
        (True, 0, ""), (False, 1, ""), (False, 1, "–"), (False, 1, "–"), (False, 0, ""),
    ]  # fmt: skip


def test_bold_and_italics_stay_also_in_each_other():
    [paragraph] = read_paragraphs("We *may **not*** **pay**")
    assert [tuple(each.values()) for each in paragraph["words"]] == [
        ("We ", False, False), ("may ", False, True), ("not", True, True), (" ", False, False),
        ("pay", True, False),
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("written", "shown"),
    [
        ("", ""),
        ("## Bring\n\n**your** *pass*,\n3*4*5", "Bring\n\nyour pass,\n3*4*5"),
        ("Take:\n•\ta coat\n•\ta friend\nThanks", "Take:\n\n– a coat\n– a friend\n\nThanks"),
        ("1. one\n   and more\n   - below\n2. two", "1. one\n   and more\n  – below\n2. two"),
        ("She said:\n\n> Yes.\n> Gladly.", "She said:\n\n  Yes.\n  Gladly."),
        ("[The plan](https://fair.example/a)", "The plan (https://fair.example/a)"),
        ("www.fair.example or ola@fair.example", "www.fair.example or ola@fair.example"),
        ("17. mai: Smith & <Sons>", "17. mai: Smith & <Sons>"),
        ("- >50 employees\n- 17. mai", "– >50 employees\n– 17. mai"),
        ("1. 15. mars: opens\n2. 1. juni: closes", "1. 15. mars: opens\n2. 1. juni: closes"),
        ("+ Good food\n+ 20 guests", "+ Good food\n+ 20 guests"),
        ("_See https://fair.example/a-_bc_-d_", "See https://fair.example/a-_bc_-d"),
        ("```\n**as typed**\n```", "**as typed**"),
    ],
)
def test_plain_text_has_no_marks_but_lists_and_addresses(written, shown):
    assert plain_text(written) == shown


@settings(max_examples=200, deadline=None, derandomize=True, database=None)
@given(st.text("aøb *_#>-`\n", max_size=60))
def test_plain_text_has_the_letters_that_a_page_shows(text):
    assert re.findall("[aøb]", plain_text(text)) == re.findall("[aøb]", render(text).striptags())


def test_a_text_that_goes_to_many_is_read_once():
    with patch("portal.web.paragraphs.read_paragraphs", wraps=read_paragraphs) as read:
        texts = {plain_text("To **all** of the assembly") for _reader in range(3)}
    assert (texts, read.call_count) == ({"To all of the assembly"}, 1)
