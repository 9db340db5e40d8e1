"""Lists as people save them, read as rows of text: CSV in any of its spellings, and XLSX.

What is broken, too large or made to be larger than it looks is refused with a sentence.
"""

import csv
import re
import warnings
import zipfile
import zlib
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from io import BytesIO, StringIO
from itertools import islice
from typing import TYPE_CHECKING, Any, NamedTuple
from unicodedata import normalize

from portal.core.alphabet import name_key
from portal.core.amounts import read_amount
from portal.core.errors import Refused
from portal.core.legible import legible
from portal.core.wording import N_, Sentence
from portal.platform.workbook_size import TooLarge, check_part

if TYPE_CHECKING:
    from openpyxl.cell.read_only import ReadOnlyCell

MOST_ROWS, MOST_COLUMNS = 20_000, 400
#: The headings stand somewhere in the first rows; above them are titles and dates of printing.
LOOKED_AT = 25
LARGEST_FILE = 10 * 1024 * 1024
#: What a workbook may weigh when it is unpacked: 20 000 rows of 20 full cells take most of it.
LARGEST_UNPACKED, MOST_PARTS = 40 * 1024 * 1024, 500
#: Nothing that we keep is as long; what is longer is a note that somebody wrote.
LONGEST_CELL = 2_000
#: The last row that a sheet of Excel can have.
LAST_ROW = 1_048_576

#: How archives begin, and documents that Office wrote before 2007 or locked.
ZIP, OLE = b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
#: What opening an archive says of one that is broken, locked, or packed in a way that is not ours.
BROKEN_ARCHIVE = (zipfile.BadZipFile, ValueError, OSError, RuntimeError, EOFError, zlib.error)
DELIMITERS = (";", "\t", ",", "|")
LINE_END = re.compile(r"[\r\n]")
#: A quotation mark with what is no text behind it: spaces, or the Ctrl-Z that ends an old file.
PADDED_QUOTE = re.compile(r'"[ \x1a]+')
#: A cell that our downloads mark so that it does not become a formula; the mark is no part of it.
GUARDED = ("'=", "'+", "'-", "'@", "'\t", "'\r", "'\n", "'\uff1d", "'\uff0b", "'\uff0d", "'\uff20")

#: Norwegian letters as each alphabet writes them, where they are what is no letter in the others.
IN_UTF_8 = re.compile(rb"\xc3[\x80-\xbf]|\xe2\x80[\x90-\xa6]")
IN_WINDOWS = re.compile(rb"[\xe6\xf8\xe5\xc6\xd8\xc5]")
ALPHABETS = {
    "cp850": re.compile(rb"[A-Za-z][\x91\x9b\x86]|(?<![A-Za-z])\x92[a-z]|[\x9d\x8f]"),
    "mac_roman": re.compile(rb"[A-Za-z][\xbe\xbf\x8c]|(?<![A-Za-z])[\xae\xaf\x81][A-Za-z]"),
}

#: A cell of a workbook that covers those below it too: from and to which column and row.
MERGED = re.compile(rb'mergeCell ref="([A-Z]{1,3})([0-9]{1,7}):[A-Z]{1,3}([0-9]{1,7})"')

#: A row that a workbook hides, with its number among the rest.
HIDDEN_ROW = re.compile(rb'<(?:\w+:)?row (?=[^<>]*\bhidden="(?:1|true)")[^<>]*\br="([0-9]{1,7})"')

#: A row of a workbook in which some cell holds a value, as far as the first that does.
FILLED_ROW = re.compile(
    rb"<(?:\w+:)?row\b[^<]*(?:<(?!/?(?:\w+:)?row\b|(?:\w+:)?[vt]\b[^<>]*(?<!/)>[^<\s])[^<]*)*"
    rb"<(?:\w+:)?[vt]\b[^<>]*(?<!/)>[^<\s]"
)
#: A formula with nothing behind it, or with the 0 that some programs write for what they did not
#: work out. Text (t="str") that is empty is a result.
UNSOLVED = re.compile(
    rb'<(?:\w+:)?c\b(?![^<>]*\bt="str")[^<>]*\br="(?P<cell>(?P<column>[A-Z]{1,3})(?P<row>[0-9]{1,7}))"'
    rb"[^<>]*>\s*<(?:\w+:)?f\b(?:[^<>]*/>|[^<>]*>[^<]*</(?:\w+:)?f>)"
    rb"\s*(?:<(?:\w+:)?v\b[^<>]*(?:/>|>(?P<zero>0?)</(?:\w+:)?v>))?\s*</(?:\w+:)?c>"
)

#: How a row begins that adds the others up, as headings are compared: “Totalt: 45 medlemmer”.
TOTAL = re.compile(
    r"(?:sum|totalt?|totals|totalsum|grandtotal|subtotal|delsum|ialt|tilsammen|antall|count)[0-9]*"
    r"(?:medlemmer|bedrifter|virksomheter|organisasjoner|personer|rader"
    r"|members|companies|organi[sz]ations|people|rows)?[0-9]*"
)

EMPTY = Sentence(N_("This list is empty. Choose one with headings and at least one row."))
TOO_LARGE = Sentence(
    N_("This file is too large. Choose one of at most %(most)s megabytes."),
    {"most": LARGEST_FILE // (1024 * 1024)},
)
TOO_MANY = Sentence(
    N_("This list has more than %(most)s rows. Split it and import one part after the other."),
    {"most": MOST_ROWS},
)
TOO_WIDE = Sentence(
    N_("This list has more than %(most)s columns. Remove those that you do not need."),
    {"most": MOST_COLUMNS},
)
TOO_HEAVY = Sentence(
    N_("This workbook becomes too large when it is opened. Copy the list alone into a new workbook"
       " and save that, or save the list as CSV.")
)  # fmt: skip
HIDDEN = Sentence(
    N_("Some rows of this list are hidden, perhaps by a filter. Show them all, or copy those that"
       " you see into a new workbook, and choose that.")
)  # fmt: skip
NO_SUCH_SHEET = N_("This workbook shows no sheet “%(sheet)s”.")
WITHOUT_RESULT = N_(
    "The formula in cell %(cell)s was saved without its result. Open the file in Excel or"
    " LibreOffice, save it once, and choose it again."
)
OLD = Sentence(
    N_("This is an old Excel file, or one with a password. Save it as an Excel workbook (.xlsx)"
       " without a password, or as CSV.")
)  # fmt: skip
NO_WORKBOOK = Sentence(
    N_("This file is named .xlsx, but it holds plain text. Save the list as an Excel workbook or as"
       " CSV, and try again.")
)  # fmt: skip
BROKEN_LETTER = N_(
    "Row %(row)s has a letter that cannot be read. Correct it there, or save the list as CSV"
    " UTF-8 again."
)
OPEN_QUOTE = N_(
    "Row %(row)s has a quotation mark that is never closed. Remove it there, and choose the file"
    " again."
)
BROKEN = Sentence(
    N_("We cannot read this file as a list. Save it as an Excel workbook (.xlsx) or as CSV and try"
       " again.")
)  # fmt: skip

Rows = Sequence[tuple[int, Sequence[str]]]
#: Counts the headings in a row that whoever reads the list knows.
CountKnown = Callable[[Sequence[object]], int]
#: By their row the cells that cover others below, each by its column and last row.
Merged = Mapping[int, Sequence[tuple[int, int]]]


class Formula(NamedTuple):
    """A formula of a workbook: the name of its cell, its row, and its column from 0."""

    cell: str
    row: int
    column: int


@dataclass(frozen=True)
class ReadSheet:
    """A sheet, whether some of its rows are hidden, and its formulas without results.

    `others` are the titles of the other sheets of its workbook that hold lists.
    """

    title: str
    rows: Iterable[Sequence[object]]
    hides_rows: bool = False
    unsolved: Sequence[Formula] = ()
    others: Sequence[str] = ()


@dataclass(frozen=True, kw_only=True)
class Table:
    """The rows of a list that hold anything, each with its number in the file.

    `other_sheets` are the titles of those that hold lists, too.
    """

    name: str
    rows: Rows
    other_sheets: Sequence[str] = ()


def heading_key(heading: str) -> str:
    """Return a heading as it is compared: “Org.nr:”, “org nr” and “orgNr” are one."""
    bare = re.sub(r"\(.*?\)|\[.*?\]", "", heading) or heading
    return re.sub(r"[\W_]+", "", bare.casefold())


def is_total(cells: Sequence[str]) -> bool:
    """Tell whether a row adds up others: it begins with the word, and has only amounts besides."""
    first, *others = [cell for cell in cells if cell] or [""]
    named = TOTAL.fullmatch(heading_key(first)) is not None
    return named and all(read_amount(each) is not None for each in others)


def read_table(content: bytes, name: str, *, count_known: CountKnown, title: str = "") -> Table:
    """Read a list whose headings are known to somebody. Raises Refused with the reason.

    `title` is that of the sheet to read, if somebody chose one.
    """
    if len(content) > LARGEST_FILE:
        raise Refused(TOO_LARGE)
    if content.startswith(OLE):
        raise Refused(OLD)
    import filetype  # noqa: PLC0415 - only where files arrive

    if not content.startswith(ZIP) and filetype.guess(content) is not None:
        raise Refused(BROKEN)  # a PDF, a picture: nothing that has a name of its own is CSV
    if content.startswith(ZIP):
        sheet = read_workbook(content, title)
    else:
        sheet = ReadSheet("", read_text(content, count_known))
    rows = list(number_rows(sheet.rows))
    require_results(sheet.unsolved, rows, count_known)
    if len(rows) < 2:
        raise Refused(NO_WORKBOOK if is_misnamed(content, name) else EMPTY)
    last = legible(name).replace("\\", "/").rpartition("/")[2].strip()[-120:] or "?"
    return Table(
        name=f"{last}, {sheet.title}" if sheet.title else last,
        rows=drop_empty_columns(rows, count_known),
        other_sheets=sheet.others,
    )


def is_misnamed(content: bytes, name: str) -> bool:
    """Tell whether a file is named as a workbook and holds text."""
    return bool(content) and not content.startswith(ZIP) and name.lower().endswith(".xlsx")


def number_rows(raw: Iterable[Sequence[object]]) -> Iterator[tuple[int, Sequence[str]]]:
    """Number the rows and keep those that hold anything, without empty cells at their ends."""
    count = 0
    for number, row in enumerate(raw, start=1):
        cells = [cell_text(cell) for cell in row]
        while cells and not cells[-1]:
            cells.pop()
        if not cells:
            continue
        if len(cells) > MOST_COLUMNS:
            raise Refused(TOO_WIDE)
        count += 1
        if count > MOST_ROWS + 1:
            raise Refused(TOO_MANY)
        yield number, cells


def require_results(unsolved: Iterable[Formula], rows: Rows, count_known: CountKnown) -> None:
    """Refuse formulas without results below headings that we know, or anywhere if we know none."""
    known = {at: number for number, cells in reversed(rows[:LOOKED_AT])
             for at, cell in enumerate(cells) if count_known([cell])}  # fmt: skip
    totals = {number for number, cells in rows if is_total(cells)}
    for formula in unsolved:
        below = formula.row > known.get(formula.column, formula.row)
        if formula.row not in totals and (below or not known):
            raise Refused(Sentence(WITHOUT_RESULT, {"cell": formula.cell}))


def drop_empty_columns(rows: Rows, count_known: CountKnown) -> Rows:
    """Leave out columns with nothing but a heading that we do not know: exports have dozens."""
    filled = Counter(at for _number, cells in rows for at, cell in enumerate(cells) if cell)
    known = {at for _number, cells in rows[:LOOKED_AT] for at, cell in enumerate(cells)
             if count_known([cell])}  # fmt: skip
    positions = [at for at in sorted(filled) if filled[at] > 1 or at in known] or sorted(filled)
    return [(n, [cells[at] for at in positions if at < len(cells)]) for n, cells in rows]


def cell_text(cell: object) -> str:
    """Write a cell as a person would have typed it: whole numbers without a point, days as days."""
    if cell is None:
        return ""
    if isinstance(cell, bool):
        return str(int(cell))
    if isinstance(cell, float) and cell.is_integer():
        return str(int(cell))
    if isinstance(cell, datetime):
        return cell.date().isoformat() if cell.time() == time() else cell.isoformat(" ", "minutes")
    if isinstance(cell, date):
        return cell.isoformat()
    text = normalize("NFC", legible(str(cell))).replace("\u00a0", " ").strip()
    return text[text.startswith(GUARDED) :][:LONGEST_CELL]


def read_text(content: bytes, count_known: CountKnown) -> Iterator[Sequence[str]]:
    """Read CSV: whichever alphabet, and whichever sign between the cells."""
    text = decode_text(content)
    if "\x00" in text:
        raise Refused(BROKEN)
    sign = ""
    if text[:4].lower() == "sep=" and len(text) > 4:  # Excel's own note of the sign it used
        sign, text = text[4], re.sub(r"^[^\r\n]*", "", text)
    sign = sign or find_delimiter(text, count_known)
    text += "\n"  # a cell that is left open in the last row now holds a line end, too
    lines, start = StringIO(text, newline=""), 0
    try:
        for number, row in enumerate(split_cells(lines, sign), start=1):
            if LINE_END.search("".join(row)) and is_left_open(text[start : lines.tell()], sign):
                raise Refused(Sentence(OPEN_QUOTE, {"row": number}))
            start = lines.tell()
            yield row
    except csv.Error as error:
        raise Refused(BROKEN) from error


def split_cells(lines: Iterable[str], sign: str, *, strict: bool = False) -> Iterator[list[str]]:
    """Split lines into rows of cells."""
    return csv.reader(lines, delimiter=sign, skipinitialspace=True, strict=strict)


def is_left_open(row: str, sign: str) -> bool:
    """Tell whether a quoted cell runs to the end, or to a quotation mark that ends no cell."""
    try:
        list(split_cells(StringIO(PADDED_QUOTE.sub('"', row), newline=""), sign, strict=True))
    except csv.Error:
        return True
    return False


def decode_text(content: bytes) -> str:
    """Return the text: UTF-8 and UTF-16 where it is either, else an alphabet that Excel saves in.

    That is Windows-1252, or for “CSV (MS-DOS)” and “CSV (Macintosh)” another. Where all but a
    letter is UTF-8, that letter is broken, and reading the rest otherwise would break it too.
    """
    if content.startswith((b"\xff\xfe", b"\xfe\xff")):
        return content.decode("utf-16", "replace")
    try:
        return content.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        broken = error.start if IN_UTF_8.search(content) else find_foreign_word(content)
        if broken is not None:
            row = content.count(b"\n", 0, broken) + 1
            raise Refused(Sentence(BROKEN_LETTER, {"row": row})) from error
    encodings = (name for name, letters in ALPHABETS.items() if letters.search(content))
    alphabet = "cp1252" if IN_WINDOWS.search(content) else next(encodings, "cp1252")
    return content.decode(alphabet, "replace")


def find_foreign_word(content: bytes) -> int | None:
    """Find where a word has no plain letter: it is Cyrillic or Chinese, and ours would be noise."""
    words = re.finditer(rb"[\x80-\xff]{4,}", content)
    return next((word.start() for word in words if len(set(word[0])) > 2), None)


def find_delimiter(text: str, count_known: CountKnown) -> str:
    """Return the sign that cuts out the most headings we know, and then the most rows alike."""

    def score(sign: str) -> tuple[int, int, int]:
        try:
            rows = list(islice(split_cells(StringIO(text[:65_536], newline=""), sign), 30))
        except csv.Error:
            return (0, 0, 0)
        widths = [len(row) for row in rows if len(row) > 1]
        usual = max(set(widths), key=widths.count, default=0)
        return (max(map(count_known, rows), default=0), widths.count(usual), usual)

    return max(DELIMITERS, key=score)


def read_workbook(content: bytes, title: str) -> ReadSheet:
    """Read the sheet of this title, or else the one that is shown and holds the longest list.

    It is named if others hold lists, too.
    """
    check_size(content)
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # it warns of what Excel can do and it cannot
        try:
            sheets = list(read_sheets(content))
        except Refused:
            raise
        except Exception as error:  # whatever a broken file makes of its reader
            raise Refused(BROKEN) from error
    chosen = [sheet for sheet in sheets if not title or name_key(sheet.title) == name_key(title)]
    if title and not chosen:
        raise Refused(Sentence(NO_SUCH_SHEET, {"sheet": title}))
    best = max(chosen, key=lambda sheet: list_score(sheet.rows), default=ReadSheet("", []))
    if best.hides_rows:
        raise Refused(HIDDEN)
    others = [each.title for each in sheets if each is not best and list_score(each.rows)[0] > 1]
    return replace(best, title=best.title if others else "", others=others)


def read_sheets(content: bytes) -> Iterator[ReadSheet]:
    """Read the sheets that are shown. What lies behind their cells stands in their file alone."""
    from openpyxl.reader.excel import ExcelReader  # noqa: PLC0415 - heavy, and only for a list

    reader = ExcelReader(BytesIO(content), read_only=True, data_only=True, keep_links=False)
    reader.read()
    parts = {sheet.name: place.target for sheet, place in reader.parser.find_sheets()}
    calculation = reader.wb.calculation
    solves_later = calculation is not None and bool(calculation.fullCalcOnLoad)
    for sheet in reader.wb.worksheets:
        if sheet.sheet_state == "visible":
            written = reader.archive.read(parts[sheet.title])
            if sum(1 for _row in FILLED_ROW.finditer(written)) > MOST_ROWS + 1:
                raise Refused(TOO_MANY)  # which reading its cells would find out much later
            rows = list(sheet_rows(sheet, find_merged(written)))
            hidden = map(int, HIDDEN_ROW.findall(written))
            hides_rows = any(at <= len(rows) and any(rows[at - 1]) for at in hidden)
            unsolved = list(find_unsolved(written, solves_later=solves_later))
            yield ReadSheet(legible(sheet.title), rows, hides_rows, unsolved)


def find_unsolved(written: bytes, *, solves_later: bool) -> Iterator[Formula]:
    """Find the formulas without results; 0 is none where the workbook is to be worked out later."""
    from openpyxl.utils import column_index_from_string  # noqa: PLC0415 - as above

    for found in UNSOLVED.finditer(written):
        if solves_later or not found["zero"]:
            column = column_index_from_string(found["column"].decode()) - 1
            yield Formula(found["cell"].decode(), int(found["row"]), column)


def list_score(rows: Iterable[Sequence[object]]) -> tuple[int, int]:
    """Count what makes a sheet a list: rows with several cells, and then rows at all."""
    filled = [len(row) - row.count(None) for row in rows]
    return sum(number > 1 for number in filled), sum(number > 0 for number in filled)


def shown_value(cell: "ReadOnlyCell") -> object:
    """Return what a cell shows: of 0.8 in a column of percent, “80 %”."""
    value = cell.value
    if isinstance(value, int | float) and not isinstance(value, bool) and "%" in cell.number_format:
        return f"{round(value * 100, 6):g} %"
    return value


def sheet_rows(sheet: Any, merged: Merged) -> Iterator[Sequence[object]]:
    """Read a sheet as wide as a list may be, and one column more, whatever it says of its size."""
    from openpyxl.cell.read_only import EMPTY_CELL  # noqa: PLC0415 - as above

    sheet.reset_dimensions()
    above = dict[int, tuple[int, object]]()
    count, gap = 0, None  # rows that are left out, perhaps a million, are all the same one
    every = sheet.iter_rows(max_row=LAST_ROW, max_col=MOST_COLUMNS + 1)
    for number, cells in enumerate(every, start=1):
        if cells is gap:
            yield ()
            continue
        row = [None if cell is EMPTY_CELL else shown_value(cell) for cell in cells]
        empty = row.count(None) == len(row)
        gap = cells if empty else gap
        count += not empty
        if count > MOST_ROWS + 1:
            raise Refused(TOO_MANY)
        above |= {column: (last, row[column]) for column, last in merged.get(number, ())}
        yield () if empty else fill_merged(row, number, above)


def find_merged(written: bytes) -> Merged:
    """Return by their row the cells that cover others below: each by its column and last row."""
    from openpyxl.utils import column_index_from_string  # noqa: PLC0415 - as above

    behind = written.rpartition(b"sheetData>")[2]
    by_first_row = defaultdict(list)
    for name, first, last in MERGED.findall(behind):
        column = column_index_from_string(name.decode()) - 1
        if int(first) < int(last) and column <= MOST_COLUMNS:
            by_first_row[int(first)].append((column, int(last)))
    return by_first_row


def fill_merged(
    row: list[object], number: int, above: Mapping[int, tuple[int, object]]
) -> Sequence[object]:
    """Write in a row what it shares with one above: the first of merged cells alone holds it."""
    for column, (last, value) in above.items():
        if number <= last and row[column] is None:
            row[column] = value
    return row


def check_size(content: bytes) -> None:
    """Refuse a workbook that unpacks into more than a list can be: before anything is kept of it.

    What a part says of its size binds: no more is read of it than that.
    """
    try:
        with zipfile.ZipFile(BytesIO(content)) as archive:
            parts = archive.infolist()
            if len(parts) > MOST_PARTS or sum(part.file_size for part in parts) > LARGEST_UNPACKED:
                raise Refused(TOO_HEAVY)
            if "xl/workbook.xml" not in {part.filename for part in parts}:
                raise Refused(BROKEN)
            for part in parts:
                with archive.open(part) as unpacked:
                    check_part(unpacked)
    except TooLarge as error:
        raise Refused(TOO_HEAVY) from error
    except BROKEN_ARCHIVE as error:
        raise Refused(BROKEN) from error
