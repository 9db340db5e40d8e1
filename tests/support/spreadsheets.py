"""Files as somebody reads them who opens them in a spreadsheet with Norwegian settings."""

import csv
import re
from datetime import date
from io import BytesIO, StringIO

from openpyxl import load_workbook

#: Figures, with spaces between thousands and a comma before decimals. Some programs take groups of
#: other lengths, too, as long as three figures stand at the end.
NUMBER = re.compile(r"[+-]?(?:[0-9]+|[0-9]+(?:[ \u00a0][0-9]+)*[ \u00a0][0-9]{3,})(?:,[0-9]+)?")
FORMULA = re.compile(r"[=@\t\r-]|\+(?![0-9 ]+\Z)")
DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")


def read_csv(content: bytes) -> list[dict]:
    """Return the rows of a CSV file by their headings, each cell as what it is taken for."""
    text = StringIO(content.decode("utf-8-sig"), newline="")
    assert content.startswith(b"\xef\xbb\xbf"), "without the mark, “ø” is read as “Ã¸”"
    heading, *rows = csv.reader(text, delimiter=";", strict=True)
    return by_heading(heading, [[parse_cell(cell) for cell in row] for row in rows])


def parse_cell(cell: str) -> object:
    """Return what a spreadsheet takes a text for that it reads from a file."""
    if NUMBER.fullmatch(cell):
        plain = re.sub("[ \u00a0]", "", cell).replace(",", ".")
        return float(plain) if "." in plain else int(plain)
    if DAY.fullmatch(cell):
        return date.fromisoformat(cell)
    assert not FORMULA.match(cell), f"a formula: {cell}"
    return cell


def read_xlsx(content: bytes) -> dict[str, list[dict]]:
    """Return the sheets of a workbook, their rows by headings; no cell may be a formula."""
    sheets = {}
    for sheet in load_workbook(BytesIO(content)):
        assert "f" not in {cell.data_type for row in sheet.iter_rows() for cell in row}
        heading, *rows = sheet.iter_rows(values_only=True)
        sheets[sheet.title] = by_heading(heading, rows)
    return sheets


def by_heading(heading, rows) -> list[dict]:
    assert len(set(heading)) == len(heading), "two columns are called the same"
    return [dict(zip(heading, row, strict=True)) for row in rows]
