"""Sizes are read by their whole column: one meaning holds for all its cells."""

import pytest
from hypothesis import given, settings, strategies as st

from portal.core.errors import Refused
from portal.members.imports.reader.sizes import find_meaning, read_size

PEOPLE = [3, 9, 10, 12, 49, 50, 249, 250, 1200]
CLASSES = ["micro", "micro", "small", "small", "small", "medium", "medium", "large", "large"]


def read(column, answer=""):
    """Read a column; what cannot be read is None."""
    meaning = answer or find_meaning(column)

    def each(cell):
        try:
            return str(read_size(cell, meaning))
        except Refused:
            return None

    return [each(cell) for cell in column]


@pytest.mark.parametrize(
    "written",
    ["{}", "ca. {}", "ca {} ansatte", "{} årsverk", "~{}", "{} (2025)", "{} people", "{},0", "{}+",
     "Rundt {}", "minst {}", "{} employees", "{} Pers.", "{}–{}", "{} til {} ansatte"],
)  # fmt: skip
def test_a_clean_list_and_its_variants_say_the_same(written):
    assert read([written.format(number, number) for number in PEOPLE]) == CLASSES


@pytest.mark.parametrize(
    ("column", "sizes"),
    [
        (["1-9", "10-49", "50-249", "250+"], "micro small medium large"),
        (["1-10", "11-50", "51-250", ">250"], "micro small medium large"),
        (["<10", "<50", "under 250", "over 250"], "micro small medium large"),
        (["færre enn 10", "mellom 10 og 49", "50 to 249", "250 eller flere"],
         "micro small medium large"),
        # as Excel keeps them in a workbook, and as it writes them into CSV
        (["2026-04-01", "2026-09-05", "2019-10-01", "20-49"], "micro micro small small"),
        (["2026-10-01", "1950-11-01", "51-200"], "micro small medium"),
        (["01.apr", "05.sep", "okt.19", "20-49"], "micro micro small small"),
        (["4-Jan", "Oct-49", "01.04.2026", "2026-04-01 00:00"], "micro small micro micro"),
        (["1", "2", "4", "12"], "micro micro micro small"),
        (["3", "1-4"], "micro micro"),
    ],
)  # fmt: skip
def test_classes_are_read_however_they_are_written(column, sizes):
    assert read(column) == sizes.split()


@pytest.mark.parametrize(
    ("column", "asked", "answers"),
    [
        (["1", "", "-", "3", "4"], "ask_codes",
         {"people": ["micro", "micro", "micro"], "codes": ["micro", "medium", "large"]}),
        (["2019-10-01", "20-49"], "ask_october",
         {"from_one": ["micro", "small"], "from_ten": ["small", "small"]}),
    ],
)  # fmt: skip
def test_what_may_be_two_things_is_asked_once(column, asked, answers):
    assert find_meaning(column) == asked
    filled = [cell for cell in column if cell.strip("-")]
    assert {answer: read(filled, answer) for answer in answers} == answers
    assert read(filled)[0] is None


@pytest.mark.parametrize("cell", ["10 kontorer", "201-500", "5 + 3", "1-2-3", "12 eller 60", ""])
def test_what_is_no_size_is_never_guessed(cell):
    assert read([cell]) == [None]


@settings(derandomize=True, max_examples=60, deadline=None)
@given(st.lists(st.text("0123456789 -–+.,<>()caokt", max_size=9), max_size=4))
def test_whatever_stands_there_is_read_or_refused(column):
    assert len(read(column)) == len(column)
