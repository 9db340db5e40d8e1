"""Lists as files that open clean in a spreadsheet."""

import csv
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime
from decimal import Decimal
from io import BytesIO, StringIO
from zoneinfo import ZoneInfo

from flask import Response

from portal.platform import language

CSV = "text/csv; charset=utf-8"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
#: A cell that begins like this is a formula to a spreadsheet, whoever typed it.
FORMULA = ("=", "+", "-", "@", "\t", "\r", "\n", "\uff1d", "\uff0b", "\uff0d", "\uff20")
#: A telephone number is none: a plus and figures in groups, with nothing to count between.
DIALLED = re.compile(r"\+[0-9](?:[ \u00a0]?[0-9]){4,}")
#: What can be written in pairs: figures, however they are grouped.
FIGURES = re.compile(r"\+?[0-9](?:[ \u00a0./-]*[0-9]){4,}")
#: More characters do not fit in a cell of a workbook.
LONGEST_CELL = 32_000
#: In pixels: a long sentence does not push the columns beside it out of sight.
WIDEST_COLUMN = 420
#: Characters in a line of such a column, its height in points, and the most lines in a row.
LINE_LENGTH, LINE_HEIGHT, MOST_LINES = 56, 15, 10

Rows = Iterable[Sequence[object]]


class PhoneNumber(str):
    """A telephone number for a file: text, also where a spreadsheet would count its figures."""

    __slots__ = ()


def download(
    kind: str,
    name: str,
    rows: Rows,
    *,
    first_sheet: str | None = None,
    more_sheets: Mapping[str, Rows] | None = None,
    at: datetime | None = None,
) -> Response:
    """Return rows, the first being the headings, as a file to be saved: "csv" or "xlsx".

    In a workbook they stand on the `first_sheet`, and `more_sheets` follow, each under its
    own; `at` is when it was made, if that is not now.
    """
    if kind == "xlsx":
        response, ending = (
            Response(as_xlsx(rows, more_sheets, first_sheet=first_sheet, at=at), content_type=XLSX),
            "xlsx",
        )
    else:
        response, ending = Response(as_csv(rows), content_type=CSV), "csv"
    response.headers.set("Content-Disposition", "attachment", filename=f"{name}.{ending}")
    return response


def as_csv(rows: Rows) -> bytes:
    """Write rows with semicolons and a byte-order mark, as Excel in Norway reads them."""
    text = StringIO()
    writer = csv.writer(text, delimiter=";", lineterminator="\r\n")
    writer.writerows([csv_text(cell) for cell in row] for row in rows)
    return b"\xef\xbb\xbf" + text.getvalue().encode()


def as_xlsx(
    rows: Rows,
    more_sheets: Mapping[str, Rows] | None = None,
    *,
    first_sheet: str | None = None,
    at: datetime | None = None,
) -> bytes:
    """Write rows as a workbook; moments, days and numbers keep their kind.

    Text is kept as text, whatever it begins with, also when somebody edits its cell: it becomes no
    formula.
    """
    from xlsxwriter import Workbook  # noqa: PLC0415 - heavy

    buffer = BytesIO()
    as_written = {"strings_to_formulas": False, "strings_to_urls": False}
    options = {"in_memory": True, "default_format_properties": {"valign": "top"}, **as_written}
    with Workbook(buffer, options) as book:
        if at:
            book.set_properties({"created": at})
        bold = book.add_format({"bold": True})
        styles = {
            datetime: book.add_format({"num_format": "yyyy-mm-dd hh:mm"}),
            date: book.add_format({"num_format": "yyyy-mm-dd"}),
            str: book.add_format({"quote_prefix": True}),
        }
        styles[PhoneNumber] = styles[str]
        wrapped = book.add_format({"quote_prefix": True, "text_wrap": True})
        for name, lines in [(first_sheet, rows), *(more_sheets or {}).items()]:
            sheet = book.add_worksheet(name)
            for number, row in enumerate(lines):
                heights = [count_lines(cell) if number else 1 for cell in row]
                for column, cell in enumerate(row):
                    style = wrapped if heights[column] > 1 else styles.get(type(cell))
                    sheet.write(number, column, cell_value(cell), style if number else bold)
                if (height := max(heights, default=1)) > 1:  # LibreOffice would leave it low
                    sheet.set_row(number, height * LINE_HEIGHT)
            sheet.freeze_panes(1, 0)
            sheet.autofit(WIDEST_COLUMN)
    return buffer.getvalue()


def count_lines(cell: object) -> int:
    """Estimate the lines of a cell. An essay stays on one: its row would fill the screen."""
    lines = cell.splitlines() if isinstance(cell, str) else ()
    count = sum(len(line) // LINE_LENGTH + 1 for line in lines)
    return count if 1 < count <= MOST_LINES else 1


def cell_value(cell: object) -> str | float | date:
    """Return what a cell of a workbook holds."""
    if isinstance(cell, datetime):
        return cell.astimezone(ZoneInfo(language.zone())).replace(tzinfo=None)
    if isinstance(cell, int | float | date):
        return cell
    text = as_text(cell)
    return text if len(text) <= LONGEST_CELL else f"{text[:LONGEST_CELL]}…"


def as_text(cell: object) -> str:
    """Return a cell as text, a number as a Norwegian spreadsheet reads it."""
    if cell is None:
        return ""
    if isinstance(cell, datetime):
        return cell.astimezone(ZoneInfo(language.zone())).strftime("%Y-%m-%d %H:%M")
    if isinstance(cell, float):
        return f"{Decimal(str(cell)):f}".removesuffix(".0").replace(".", ",")
    return cell.isoformat() if isinstance(cell, date) else str(cell)


def csv_text(cell: object) -> str:
    """Return a cell of a CSV file, so that a spreadsheet takes text for text."""
    if isinstance(cell, PhoneNumber) and FIGURES.fullmatch(cell):
        return in_pairs(cell)
    return without_formula(cell) if isinstance(cell, str) else as_text(cell)


def in_pairs(number: str) -> str:
    """Return a telephone number in pairs of figures, which no spreadsheet takes for an amount.

    Else it would drop the plus or the zero that the number begins with.
    """
    figures = re.sub("[^0-9]", "", number)
    pairs = " ".join(figures[at : at + 2] for at in range(0, len(figures), 2))
    return f"+{pairs}" if number.startswith("+") else pairs


def without_formula(text: str) -> str:
    """Keep a text from becoming a formula or a number when a spreadsheet opens it."""
    formula = text.startswith(FORMULA) and not DIALLED.fullmatch(text)
    return f"'{text}" if formula else text
