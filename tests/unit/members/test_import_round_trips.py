"""Whatever stands in a list, and however it is saved: the same is read."""

import csv
from io import StringIO

from hypothesis import given, settings, strategies as st

from portal.members.imports.reader.layout import read_table
from portal.web.exports import as_csv, as_xlsx

HEADINGS = ("Bedrift", "Poststed", "Kontaktperson")
TYPED = "aBcÅø09 .,;|&/()\"'-+=@"
CELLS = (
    st.text(TYPED, min_size=1, max_size=12)
    .map(str.strip)
    .filter(lambda text: text and not text.startswith("'"))
)
WORDS = st.sampled_from(["Ærfugl", "Blåbær; AS", "Sjøkart", "ØRLAND", "Ås, Ski"])
QUICK = settings(derandomize=True, max_examples=25, deadline=None)


def rows_of(cells):
    """Make lists of a few rows."""
    return st.lists(st.tuples(cells, cells, cells), min_size=1, max_size=5)


def read(content):
    """Return the cells below the headings."""
    first, *rows = read_table(content, "list").rows
    assert tuple(first[1]) == HEADINGS
    return [tuple(cells) for _number, cells in rows]


def saved(rows, sign):
    """Write a list as other programs do."""
    text = StringIO(newline="")
    csv.writer(text, delimiter=sign).writerows([HEADINGS, *rows])
    return text.getvalue()


@QUICK
@given(
    rows_of(CELLS),
    st.sampled_from(";,\t|"),
    st.sampled_from(["utf-8", "utf-8-sig", "utf-16", "cp1252"]),
)
def test_plain_values_are_read_as_they_were_written(rows, sign, alphabet):
    assert read(saved(rows, sign).encode(alphabet)) == rows


@QUICK
@given(rows_of(WORDS), st.sampled_from(";,\t|"), st.sampled_from(["cp850", "mac_roman"]))
def test_norwegian_words_are_read_from_old_alphabets(rows, sign, alphabet):
    assert read(saved(rows, sign).encode(alphabet)) == rows


@settings(QUICK, max_examples=10)
@given(rows_of(CELLS))
def test_what_we_write_is_read_back(rows):
    assert read(as_csv([HEADINGS, *rows])) == rows
    assert read(as_xlsx([HEADINGS, *rows])) == rows
