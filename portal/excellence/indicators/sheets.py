"""Indicators as an official sheet has them: any order of columns, and what spreadsheets make of it.

A spreadsheet takes 1.1 for the first of January, and 2.10 for 2.1. Both are put right here.
"""

import csv
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from io import StringIO
from itertools import groupby

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.models import IndicatorUnit
from portal.platform.spreadsheets import (
    LOOKED_AT,
    NO_WORKBOOK,
    Rows,
    Table,
    heading_key,
    is_misnamed,
    read_table,
)

#: What columns are called, as headings are compared.
HEADINGS = {
    "code": "no nr id code kode number nummer indicatorno indikatornr",
    "group": "group gruppe category kategori area område dimension dimensjon section kapittel",
    "name": "indicator indikator name navn title tittel qualityindicator kvalitetsindikator",
    "measure": "measure description beskrivelse definition definisjon explanation forklaring",
    "evidence": "evidence documents dokumenter proof bevis documentation dokumentasjon",
    "minimum": "minimum threshold terskel minstekrav minimumrequirement krav qualitythreshold",
}
COLUMN_OF = {name: column for column, names in HEADINGS.items() for name in names.split()}
#: More indicators than any label has.
MOST = 200
#: No minimum is as large, in hundredths: such a number is a sum of money, or a slip.
TOO_LARGE = 100_000_000
CODE = re.compile(r"[0-9]{1,2}(?:(?:[.,][0-9]{1,2})+[a-z]?)?\.?")
CODE_AND_NAME = re.compile(r"([0-9]{1,2}(?:\.[0-9]{1,2})+[a-z]?)[.:)]?\s+(\S.*)")
#: What a spreadsheet makes of 4.2: as a file has it, and as it is shown and copied.
DAY = re.compile(r"[0-9]{4}-([0-9]{2})-([0-9]{2})")
WRITTEN_DAY = re.compile(r"([0-9]{1,2})\.([0-9]{1,2})\.[0-9]{4}")
NAMED_DAY = re.compile(r"([0-9]{1,2})[. -]+([a-z]{3})[a-z]*\.?")
MONTHS = {
    "jan": 1, "feb": 2, "mar": 3, "apr": 4, "may": 5, "mai": 5, "jun": 6, "jul": 7, "aug": 8,
    "sep": 9, "oct": 10, "okt": 10, "nov": 11, "dec": 12, "des": 12,
}  # fmt: skip
NUMBER = re.compile(r"([0-9]+(?:[.,][0-9]+)?)\s*(%|[^\W\d_]*)")
#: What the word behind a number measures. Any other word is counted, but for those of no unit here.
UNITS = dict.fromkeys(("%", "percent", "prosent", "pct", "pst"), IndicatorUnit.PERCENT)
UNITS |= dict.fromkeys(("year", "years", "år"), IndicatorUnit.YEARS)
MONTHS_IN_WORDS = {"month", "months", "måned", "måneder"}
NO_UNIT = {"fte", "årsverk", "day", "days", "dager", "hours", "timer", "weeks", "uker", "km", "nok",
           "kr", "eur"}  # fmt: skip
#: A minimum is the least that passes. What may mean anything else is entered by hand.
AT_LEAST = re.compile(
    r"(?:\A|≥|>=|\b(?:at least|min\.?|minst|minstekrav|minimum(?: of| på)?):?)\s*\Z", re.IGNORECASE
)
AT_MOST = re.compile(
    r"[<≤]|\b(?:at most|max|høyst|maks"
    r"|(?:or|eller) (?:less|fewer|lower|below|under|mindre|færre|lavere))",
    re.IGNORECASE,
)
#: 1,000 and 1.000 are a thousand to some, and one to others.
THOUSANDS = re.compile(r"[0-9][.,][0-9]{3}")
YES = {"yes", "ja", "required", "påkrevd", "x"}

NONE = Sentence(
    N_("We found no indicators here. The list needs a column with numbers such as 1.1, and one with"
       " names.")
)  # fmt: skip
TOO_MANY = Sentence(N_("This list has more than %(most)s indicators."), {"most": MOST})
TWICE = N_(
    "%(code)s is in this list twice. Correct it here, and look again: a spreadsheet makes 1.1 of"
    " 1.10."
)


@dataclass(frozen=True, kw_only=True)
class SheetIndicator:
    """An indicator as a sheet has it.

    `wanted` is its minimum in the words of the sheet, and `unread` one to be entered by hand.
    """

    code: str
    name: str
    group: str = ""
    measure: str = ""
    evidence: str = ""
    unit: IndicatorUnit | None = None
    minimum: int | None = None
    wanted: str = ""
    unread: str = ""


def count_known(cells: Sequence[object]) -> int:
    """Count the headings in a row that we know."""
    return len({COLUMN_OF.get(heading_key(str(cell))) for cell in cells} - {None})


def read_sheet(content: bytes, name: str) -> Table:
    """Read a file as its rows. Raises Refused with the reason."""
    table = read_table(content, name, count_known=count_known)
    if is_misnamed(content, name) and next(read_rows(table.rows), None) is None:
        raise Refused(NO_WORKBOOK)
    return table


def write_lines(table: Table) -> str:
    """Write a list as text, a line for each row, so that people can see and correct it."""
    text = StringIO()
    writer = csv.writer(text, delimiter="\t", lineterminator="\n")
    writer.writerows([" ".join(cell.split()) for cell in cells] for _number, cells in table.rows)
    return "\n".join(line.rstrip() for line in text.getvalue().splitlines()).strip("\n")


def read_indicators(text: str) -> Sequence[SheetIndicator]:
    """Read indicators from pasted lines. Raises Refused with the reason."""
    rows = read_sheet(text.encode(), "").rows
    indicators: list[SheetIndicator] = []
    for _same, its_rows in groupby(read_rows(rows), key=lambda row: (row.code, row.name)):
        each = join_rows(*its_rows)
        code = restore_last_zero(each.code, indicators[-1].code if indicators else "")
        if code in {other.code for other in indicators}:
            raise Refused(Sentence(TWICE, {"code": code}))
        indicators.append(replace(each, code=code))
    if not indicators:
        raise Refused(NONE)
    if len(indicators) > MOST:
        raise Refused(TOO_MANY)
    return indicators


def join_rows(*rows: SheetIndicator) -> SheetIndicator:
    """Put the rows of one indicator together: a sheet may have one for each document."""
    measure, evidence, wanted = (
        "; ".join(dict.fromkeys(filter(None, (getattr(row, name) for row in rows))))
        for name in ("measure", "evidence", "wanted")
    )
    return with_texts(rows[0], {"measure": measure, "evidence": evidence, "minimum": wanted})


def with_texts(row: SheetIndicator, texts: Mapping[str, str]) -> SheetIndicator:
    """Return an indicator with the measure, the evidence and the minimum that some cells say."""
    wanted = texts.get("minimum", "")
    unit, minimum, unread = read_minimum(wanted)
    return replace(
        row, measure=texts.get("measure", ""), evidence=texts.get("evidence", ""),
        unit=unit, minimum=minimum, wanted=wanted, unread=unread,
    )  # fmt: skip


def read_rows(rows: Rows) -> Iterator[SheetIndicator]:
    """Yield the indicators of a list; a row without a number goes on with one or begins a group."""
    columns, below = find_columns(rows)
    dotted = any("." in read_code(cell_at(cells, columns["code"]))[0] for cells in below)
    group, above = "", None
    for cells in below:
        texts = {key: cell_at(cells, place) for key, place in columns.items()}
        code, rest = read_code(texts["code"])
        if above and continues_indicator(above, texts):
            yield with_texts(above, texts)
        elif not code or (dotted and "." not in code):
            group = begin_group(cells, texts, code) or group
            above = None
        else:
            group = texts.get("group") or group
            name = texts.get("name") or rest or read_beside(cells, columns)
            above = SheetIndicator(code=code, name=name, group=group) if name else None
            if above:
                yield with_texts(above, texts)


def continues_indicator(above: SheetIndicator, texts: Mapping[str, str]) -> bool:
    """Tell whether a row only says more of the indicator above it, as under merged cells."""
    is_same = all(texts.get(key, "") in {"", getattr(above, key)} for key in ("name", "group"))
    return is_same and not texts["code"] and any(map(texts.get, ("measure", "evidence", "minimum")))


def read_beside(cells: Sequence[str], columns: Mapping[str, int]) -> str:
    """Return what stands behind a number, in a column that is for nothing else."""
    free = set(range(columns["code"], len(cells))) - set(columns.values())
    return next((cells[place] for place in sorted(free) if cells[place]), "")


def begin_group(cells: Sequence[str], texts: Mapping[str, str], code: str) -> str:
    """Return the group that a row begins, if it does: a column of groups alone says so."""
    if "group" in texts and not code:
        return texts["group"]
    title = texts.get("group") or texts.get("name")
    return title or next((cell for cell in cells if cell and cell != code), "")


def find_columns(rows: Rows) -> tuple[dict[str, int], Sequence[Sequence[str]]]:
    """Return which column holds what, and the rows below the headings."""
    headed, data_rows = find_headings(rows)
    below = [[" ".join(cell.split()) for cell in cells] for _number, cells in data_rows]
    at = find_codes(below, headed.get("code"))
    columns = {key: place for key, place in headed.items() if place != at} | {"code": at}
    if at and min(columns.values()) == at:
        columns["group"] = at - 1
    return columns, below


def find_headings(rows: Rows) -> tuple[dict[str, int], Rows]:
    """Return which heading stands where, by the row with most of them, and the rows below it."""
    scores = [count_known(cells) for _number, cells in rows[:LOOKED_AT]]
    if max(scores, default=0) < 2:
        return {}, rows
    at = scores.index(max(scores))
    columns: dict[str, int] = {}
    for place, heading in enumerate(rows[at][1]):
        if key := COLUMN_OF.get(heading_key(heading)):
            columns.setdefault(key, place)
    return columns, rows[at + 1 :]


def find_codes(rows: Sequence[Sequence[str]], headed: int | None) -> int:
    """Return the column with the numbers of the indicators, whatever stands before it.

    It has the most numbers such as 1.1; where there are none, it is the one that is headed so.
    """

    def score(at: int) -> tuple[int, bool, int]:
        codes = {read_code(cell_at(cells, at))[0] for cells in rows} - {""}
        return sum("." in code for code in codes), at == headed, len(codes)

    return max(range(max(map(len, rows), default=1)), key=score)


def cell_at(cells: Sequence[str], at: int) -> str:
    """Return a cell of a row, which may end before it."""
    return cells[at] if at < len(cells) else ""


def read_code(cell: str) -> tuple[str, str]:
    """Return the number of an indicator, and the name that follows it in the same cell."""
    if code := read_day(cell):
        return code, ""
    if both := CODE_AND_NAME.fullmatch(cell):
        return both[1], both[2]
    return (cell.replace(",", ".").rstrip("."), "") if CODE.fullmatch(cell) else ("", "")


def read_day(text: str) -> str:
    """Return the number that a spreadsheet took for a day: “04.feb” was 4.2."""
    if day := DAY.fullmatch(text):
        return f"{int(day[2])}.{int(day[1])}"
    if day := WRITTEN_DAY.fullmatch(text):
        return f"{int(day[1])}.{int(day[2])}"
    if (day := NAMED_DAY.fullmatch(text.casefold())) and day[2] in MONTHS:
        return f"{int(day[1])}.{MONTHS[day[2]]}"
    return ""


def restore_last_zero(code: str, before: str) -> str:
    """Return a number whose last zero a spreadsheet dropped: after 2.9 comes 2.10, and no 2.1."""
    group, _dot, last = before.rpartition(".")
    return (
        f"{code}0" if last.endswith("9") and code == f"{group}.{int(last[:-1] or 0) + 1}" else code
    )


def read_minimum(text: str) -> tuple[IndicatorUnit | None, int | None, str]:
    """Return the unit and the hundredths of a minimum, or what of it has to be read by people."""
    if not text or text in {"-", "–"}:
        return None, None, ""
    if text.casefold() in YES:
        return IndicatorUnit.PRESENT, 100, ""
    numbers = NUMBER.findall(text)
    if (
        len(numbers) != 1
        or not is_least(text, numbers[0][0])
        or numbers[0][1].casefold() in NO_UNIT
    ):
        return None, None, text
    value, word = Decimal(numbers[0][0].replace(",", ".")) * 100, numbers[0][1].casefold()
    if value >= TOO_LARGE:
        return None, None, text
    if word in MONTHS_IN_WORDS:
        value, word = value / 12, "years"
    unit = UNITS.get(word, IndicatorUnit.NUMBER) if word else None
    return unit, int(value), ""


def is_least(text: str, number: str) -> bool:
    """Tell whether a text says beyond doubt that its number is the least that passes."""
    before = text.partition(number)[0]
    return bool(AT_LEAST.search(before)) and not (AT_MOST.search(text) or THOUSANDS.search(number))
