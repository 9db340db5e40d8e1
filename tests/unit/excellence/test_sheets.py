"""An official sheet is read as people have it: any columns, and what spreadsheets make of 1.1."""

from datetime import date
from io import BytesIO

import pytest
from hypothesis import given, settings, strategies as st
from openpyxl import Workbook

from portal.core.errors import Refused
from portal.excellence.indicators.sheets import (
    SheetIndicator,
    read_indicators,
    read_sheet,
    write_lines,
)
from portal.models import IndicatorUnit


def workbook(*rows):
    book, content = Workbook(), BytesIO()
    for row in rows:
        book.active.append(row)
    book.save(content)
    return write_lines(read_sheet(content.getvalue(), "sheet.xlsx"))


def test_a_workbook_with_headings_groups_and_numbers_that_became_days():
    read = read_indicators(
        workbook(
            ["Quality indicators"],
            ["No.", "Indicator", "Threshold"],
            [1, "Structure of the cluster", None],
            [date(2027, 1, 1), "Commitment", "≥ 75 %"],
            [1.2, "Composition", "min. 3 kinds"],
            [2, "Governance", None],
            [2.9, "Cooperation", "at most 10 %"],
            [2.1, "Innovation", None],
        )
    )
    assert [each.code for each in read] == ["1.1", "1.2", "2.9", "2.10"]
    assert [each.group for each in read][::2] == ["Structure of the cluster", "Governance"]
    assert (read[0].unit, read[0].minimum) == (IndicatorUnit.PERCENT, 75_00)
    assert (read[1].unit, read[1].minimum) == (IndicatorUnit.NUMBER, 3_00)
    assert (read[2].minimum, read[2].unread) == (None, "at most 10 %")


OFFICIAL = [
    ("Structure", 1.1, "Commitment"),
    ("Structure", 1.2, "Composition"),
    ("Governance", 2.9, "Cooperation"),
    ("Governance", 2.1, "Innovation"),
    ("Strategy", date(2027, 2, 4), "Documents"),
]


@pytest.mark.parametrize("merged", [True, False], ids=["merged cells", "on every row"])
def test_the_official_sheet_has_its_dimension_before_the_numbers(merged):
    rows = [
        (None if merged and at and OFFICIAL[at - 1][0] == row[0] else row[0], *row[1:])
        for at, row in enumerate(OFFICIAL)
    ]
    read = read_indicators(workbook(["Dimension", "No.", "Indicator"], *rows))
    assert [each.code for each in read] == ["1.1", "1.2", "2.9", "2.10", "4.2"]
    assert [(each.group, each.name) for each in read] == [(row[0], row[2]) for row in OFFICIAL]


def test_an_indicator_may_have_a_row_for_each_of_its_documents():
    rows = ("No.\tIndicator\tEvidence", "1.1\tCommitment\tList", "1.1\tCommitment\tContracts")
    (read,) = read_indicators("\n".join(rows))
    assert read.evidence == "List; Contracts"


@pytest.mark.parametrize("day", ["04.feb", "4. feb.", "04.02.2027", "2027-02-04"])
def test_a_number_that_a_spreadsheet_shows_as_a_day(day):
    assert read_indicators(f"4.1\tPlan\n{day}\tDocuments")[1].code == "4.2"


def test_a_list_without_names_has_no_other_column_for_them():
    with pytest.raises(Refused, match="no indicators"):
        read_indicators("No.;Indicator;Minimum\n1.1;;75 %\n1.2;;80 %")


@pytest.mark.parametrize(
    "text",
    [
        "1.1\tParticipants\n1.2\tComposition",
        "1.1 Participants\n1.2 Composition",
        "Kode;Navn\n1,1;Participants\n1,2;Composition",
        "1. Structure\n1.1. Participants\n1.2. Composition",
    ],
)
def test_pasted_lines_need_no_headings(text):
    named = [(each.code, each.name) for each in read_indicators(text)]
    assert named == [("1.1", "Participants"), ("1.2", "Composition")]


@pytest.mark.parametrize("text", ["Hello\nthere", "1.1 One\n1.1 Two", "x", "1.1\n1.2"])
def test_what_is_no_list_of_indicators_is_refused(text):
    with pytest.raises(Refused):
        read_indicators(text)


@pytest.mark.parametrize("text", [b"Hello", b"Hello\nthere, all of you"])
def test_a_text_that_is_named_as_a_workbook_is_called_what_it_is(text):
    with pytest.raises(Refused, match="it holds plain text"):
        read_sheet(text, "Sheet.XLSX")
    assert read_sheet(b"No;Name\n1.1;Participants", "sheet.xlsx").rows


NAMES = st.text("abcdefg æøå", min_size=1, max_size=12).map(lambda name: f"A{name.strip()}")


@settings(max_examples=40, derandomize=True, deadline=None)
@given(st.lists(NAMES, min_size=2, max_size=12))
def test_what_was_written_as_lines_is_read_the_same(names):
    rows = [SheetIndicator(code=f"3.{at}", name=name) for at, name in enumerate(names, start=1)]
    lines = "\n".join(f"{row.code}\t{row.name}" for row in rows)
    again = write_lines(read_sheet(lines.encode(), ""))
    assert read_indicators(lines) == read_indicators(again)
    assert [each.code for each in read_indicators(lines)] == [row.code for row in rows]


def test_a_column_before_the_numbers_holds_the_groups_and_a_note_begins_none():
    lines = "Structure;;\n;1.1;Commitment\n;;See the appendix\n;1.2;Composition\nStrategy;4.1;Plan"
    read = read_indicators(lines)
    assert [each.group for each in read] == ["Structure", "Structure", "Strategy"]


def test_a_minimum_of_yes_asks_that_something_is_there():
    (read,) = read_indicators("No.;Indicator;Minimum\n4.1;Plan;Ja")
    assert (read.unit, read.minimum) == (IndicatorUnit.PRESENT, 100)


def minimum_of(text):
    (read,) = read_indicators(f"No.;Indicator;Minimum\n1.1;Commitment;{text}")
    return read.minimum, read.unread


@pytest.mark.parametrize(
    "text", ["10 %", ">= 10 %", "At least 10 % of them", "Members: minst 10", "10 or more"]
)
def test_the_least_that_passes_is_read(text):
    assert minimum_of(text) == (10_00, "")


@pytest.mark.parametrize(
    "text",
    [
        "less than 10 %", "under 10 %", "up to 10", "not more than 10 %", "10 % or less",
        "inntil 10 %", "ikke mer enn 10", "10 eller færre", "more than 10", "1,000", "1.000",
    ],
)  # fmt: skip
def test_any_other_limit_is_left_to_people(text):
    assert minimum_of(text) == (None, text)


@pytest.mark.parametrize("second", ["2.1;Innovation", ";"], ids=["repeated", "merged cells"])
def test_a_minimum_may_stand_on_the_second_row_of_an_indicator(second):
    lines = ("No.;Indicator;Evidence;Minimum", "2.9;Cooperation;;", "2.1;Innovation;List;",
             f"{second};Contracts;90 %", "2.11;Growth;;")  # fmt: skip
    _before, read, after = read_indicators("\n".join(lines))
    assert (read.code, read.evidence, read.minimum) == ("2.10", "List; Contracts", 90_00)
    assert after.group == ""


def test_two_minimums_of_one_indicator_are_left_to_people():
    (read,) = read_indicators("No.;Indicator;Minimum\n1.1;Commitment;90 %\n1.1;Commitment;15")
    assert (read.minimum, read.unread) == (None, "90 %; 15")


def test_a_number_may_end_in_a_letter():
    read = read_indicators("1.1;Commitment\n1.2a;Companies\n1.2b;Research\n1.3;Size")
    assert [each.code for each in read] == ["1.1", "1.2a", "1.2b", "1.3"]


def test_what_stands_below_a_heading_says_nothing_of_the_indicator_above_it():
    (read,) = read_indicators("No.;Indicator;Minimum\n1.1;Commitment;2\n;Total;\n;;17")
    assert read.minimum == 2_00


def test_a_measure_may_run_over_several_rows():
    lines = "No.;Indicator;Measure;Minimum\n1.1;Commitment;Share;\n;;of members;\n;;;15\n1.2;Size;;"
    read, after = read_indicators(lines)
    assert (read.measure, read.minimum, after.group) == ("Share; of members", 15_00, "")
