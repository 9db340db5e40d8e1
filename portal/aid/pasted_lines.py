"""A list of earlier aid, as people paste it from a spreadsheet: a grant on each line."""

import csv
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from portal.core.amounts import foreign_currencies, named_currencies, without_euro
from portal.core.dates import ASK, MONTH_FIRST, find_day_order, is_meant, read_day
from portal.core.wording import N_, Sentence
from portal.models import Organisation
from portal.platform import language
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.platform.money import parse_amount
from portal.platform.organisations import organisations_meant
from portal.platform.spreadsheets import heading_key, is_total

#: Company, day, sum, currency, who gave it, what for.
COLUMNS, DAY, SUM = 6, 1, 2
MOST = 1_000
#: The most characters of a purpose or a grantor.
LONGEST_TEXT = 200
#: The largest sum that is entered or taken back at once, in hundredths.
LARGEST_SUM = 10_000_000_000
CURRENCIES = {"": "NOK", "NOK": "NOK", "KR": "NOK", "KRONER": "NOK", "EUR": "EUR", "EURO": "EUR",
              "€": "EUR"}  # fmt: skip
#: What people call each column. Where a list names them, they may stand in another order.
HEADINGS = {
    name: at
    for at, names in enumerate((
        "company organisation name bedrift organisasjon selskap foretak firma navn orgnr"
        " organisasjonsnummer organisationnumber",
        "day date grantedon dag dato tildelt innvilget vedtaksdato",
        "sum amount beløp støttebeløp",
        "currency valuta",
        "whogaveit from grantor givenby fra hvemgaden giver støttegiver tilskuddsgiver",
        "whatfor for purpose tilhva hvafor formål gjelder",
    ))
    for name in names.split()
}  # fmt: skip
#: What the heading of the sums may say of them all, and how that is written behind one of them.
UNITS = {
    "tusen": re.compile(
        r"\b1[ .,]?000\b|['’]000|\b(?:tusen|thousand|[kt](?:kr|nok|eur)\b)", re.IGNORECASE
    ),
    "mill": re.compile(r"\b(?:mill|m(?:kr|nok|eur)\b)", re.IGNORECASE),
    # Kroner are Norwegian unless the word before makes them Swedish, Danish or Icelandic.
    "NOK": re.compile(
        r"\b[kmt]?nok\b|(?<![nd]ske )(?<!ish |dic )\b[kmt]?kr(?:oner)?\b", re.IGNORECASE
    ),
}
SCALES = ("tusen", "mill")
#: A title that says so of all sums: “Alle beløp i 1000 kr”.
ALL_SUMS = re.compile(r"\b(?:beløp|tall|amounts|sums|figures) (?:er |are )?in? (.+)", re.IGNORECASE)
#: Kroner that a heading names without saying that all sums are in them.
KRONER_IN_PASSING = re.compile(
    r"\b(?:fra|from) (?:norske )?(?:nok|kr)|\b(?:annet|unless|otherwise)\b", re.IGNORECASE
)
#: What some programs write behind a day.
MIDNIGHT = re.compile(r"[ T]00:00(:00)?\Z")
#: A day first, with a year of two figures: 12.03.25, 12.mar.25. With dashes alone it may begin with
#: the year.
SHORT_YEAR = re.compile(
    r"([0-9]{1,2}(?:([./]) ?[0-9]{1,2}\2 ?|[-. ]+[a-z]{3,9}[-. ]+))([0-9]{2})", re.IGNORECASE
)
#: 3/12/2025 is in December here, and in March where the month comes first.
SLASHED = re.compile(r"([0-9]{1,2})/ ?([0-9]{1,2})(?=/ ?[0-9])")
WRONG = {
    "columns": N_("Line %(line)s has to have six cells, and has %(number)s: company, day, sum,"
                  " currency, who gave it, what for."),
    "company": N_("Line %(line)s: we know no organisation “%(typed)s”."),
    "several": N_("Line %(line)s: “%(typed)s” may be several organisations. Write its number, or"
                  " the address of its page."),
    "day": N_("Line %(line)s: “%(typed)s” is no day, such as 31.12.2025."),
    "two_days": N_("Line %(line)s: “%(typed)s” may be %(one)s or %(other)s."),
    "to_come": N_("Line %(line)s: “%(typed)s” has not come yet."),
    "sum": N_("Line %(line)s: “%(typed)s” is no sum above zero."),
    "too_much": N_("Line %(line)s: “%(typed)s” is more than %(most)s."),
    "currency": N_("Line %(line)s: only NOK and EUR can be entered, but the line or its heading"
                   " says “%(typed)s”."),
    "which_currency": N_("Line %(line)s: “%(typed)s” leaves the currency open. Write NOK or EUR in"
                         " the line’s currency cell."),
    "two_currencies": N_("Line %(line)s: “%(typed)s” has two currencies. Which is it?"),
    "rate": N_("Line %(line)s: the portal knows no exchange rate for %(typed)s. Write this sum in"
               " euro."),
    "place": N_("Line %(line)s: the company got this sum on %(typed)s with a place in a cohort."
                " Leave the line out. If it is another grant, enter it on the company’s account."),
    "purpose": N_("Line %(line)s does not say what the aid was for."),
}  # fmt: skip
UNCONFIRMED = N_(
    "Not confirmed yet: %(names)s. Anybody can register an organisation here, so check who the"
    " administrators are: they will read this aid. If all is right, send the list again."
)
TOO_MANY = N_("That is more than %(most)s lines. Paste them in parts.")
SHORTENED = N_("Only the first %(most)s characters of a text are kept. Lines with more: %(lines)s.")


@dataclass(frozen=True, kw_only=True)
class PastedGrant:
    """A grant as a line tells it; `amount` is in hundredths."""

    line: int
    organisation: Organisation
    granted_on: date
    amount: int
    currency: str
    grantor: str
    purpose: str
    is_shortened: bool = False


class WrongLine(ValueError):
    """A line that cannot be entered, with the sentence that says why."""

    def __init__(self, line: int, name: str, value: object = "", **more: object) -> None:
        super().__init__(name)
        self.line, self.name = line, name
        self.reason = Sentence(WRONG[name], {"line": line, "typed": value, "number": value, **more})


def read_lines(text: str, order: str = "") -> tuple[Sequence[PastedGrant], Sequence[WrongLine]]:
    """Read a list: the grants, and the lines that cannot be read.

    `order` says whether days with slashes begin with the day or the month. Left out, the list does.
    """
    rows, grants, wrong = list(read_rows(text)), [], []
    days = [cells[DAY] for _number, cells in rows if len(cells) == COLUMNS]
    order = order or find_day_order(day for day in days if "/" in day)
    for number, cells in rows:
        try:
            grants.append(read_row(number, cells, order))
        except WrongLine as error:
            wrong.append(error)
    return grants, wrong


def read_rows(text: str) -> Iterator[tuple[int, Sequence[str]]]:
    """Yield the rows of a list, without the title and headings above them, and without sums."""
    between = next((mark for mark in ("\t", ";") if mark in text), ",")
    in_body = False
    order: Sequence[int] = range(COLUMNS)
    units: set[str] = set()
    for number, row in split_rows(text.splitlines(keepends=True), between):
        cells = [" ".join(cell.split()) for cell in row]
        while len(cells) > COLUMNS and not cells[-1]:
            cells.pop()
        if not any(cells) or is_total(cells):
            continue
        if not in_body and stands_above(cells):
            order = order_columns(cells) if sum(map(bool, cells)) > 1 else order
            units |= find_units(cells, order)
            continue
        in_body, unit = True, " ".join(sorted(units))
        yield number, in_order(cells, order, unit) if len(cells) == COLUMNS else cells


def find_units(cells: Sequence[str], order: Sequence[int]) -> set[str]:
    """Return the scale and currency of all sums that a title or their heading names."""
    if sum(map(bool, cells)) > 1:
        text = "".join(cells[order[SUM] : order[SUM] + 1])
    else:
        text = " ".join(ALL_SUMS.findall("".join(cells)))
    units = {unit for unit, pattern in UNITS.items() if pattern.search(text)}
    units |= foreign_currencies(text)
    return units - {"NOK"} if KRONER_IN_PASSING.search(text) else units


def in_order(cells: Sequence[str], order: Sequence[int], unit: str) -> Sequence[str]:
    """Return the cells as we ask for them, with the scale and currency of the heading.

    A sum keeps those that it names itself. Below several currencies a line has to name its own.
    """
    company, day, amount, currency, *others = (cells[at] for at in order)
    scales = [each for each in unit.split() if each in SCALES]
    codes = [each for each in unit.split() if each not in SCALES]
    if not any(letter.isalpha() for letter in amount):
        amount = " ".join([amount, *scales])
    if codes and not named_currencies(amount):
        if not currency or set(codes).isdisjoint(CURRENCIES):
            currency = "/".join(codes)
        elif named_currencies(currency) - set(codes):
            amount = f"{codes[0]} {amount}"  # refused when it is read
    return [company, day, amount, currency, *others]


def order_columns(headings: Sequence[str]) -> Sequence[int]:
    """Return the position of each column; unknown headings stand for the missing columns.

    Without a heading for each column they stand as we ask for them.
    """
    positions = [HEADINGS.get(heading_key(heading)) for heading in headings]
    recognised = [at for at in positions if at is not None]
    if len(headings) != COLUMNS or not all(headings) or len(recognised) != len(set(recognised)):
        return range(COLUMNS)
    lacking = iter([at for at in range(COLUMNS) if at not in recognised])
    order = [next(lacking) if at is None else at for at in positions]
    return [order.index(at) for at in range(COLUMNS)]


def split_rows(lines: Sequence[str], between: str) -> Iterator[tuple[int, Sequence[str]]]:
    """Yield the cells of each row, with the number of the line on which it begins.

    Between quotation marks a cell may run over lines. A lone mark is a letter like others.
    """
    start = 0
    while start < len(lines):
        end = end_of_row(lines, start, between)
        rows = list(csv.reader(lines[start:end], delimiter=between))
        plain = lines[start].split(between)
        if len(rows) != 1 or len(rows[0]) != COLUMNS == len(plain):
            rows, end = [plain], start + 1
        yield start + 1, rows[0]
        start = end


def end_of_row(lines: Sequence[str], start: int, between: str) -> int:
    """Return the line after a row: the next, or that after the one that closes its last cell."""
    marks = lines[start].count('"')
    for end in range(start + 1, len(lines)):
        if marks % 2 == 0:
            return end
        if lines[end].count(between) >= COLUMNS - 1:
            break
        marks += lines[end].count('"')
    return start + 1 if marks % 2 else len(lines)


def stands_above(cells: Sequence[str]) -> bool:
    """Tell whether a line is a title, alone in its cell, or names the columns."""
    headings = sum(heading_key(cell) in HEADINGS for cell in cells)
    return sum(map(bool, cells)) == 1 or headings > 1 or not any(map(str.isdigit, "".join(cells)))


def read_row(line: int, cells: Sequence[str], order: str) -> PastedGrant:
    """Read one line. Raises WrongLine."""
    if len(cells) != COLUMNS:
        raise WrongLine(line, "columns", len(cells))
    company, day, amount_text, currency, grantor, purpose = cells
    granted_on = read_granted_on(line, day, order)
    if granted_on is None or not is_meant(granted_on):
        raise WrongLine(line, "day", day)
    if granted_on > today(now=request_time()):
        raise WrongLine(line, "to_come", day)
    amount, currency_code = read_money(line, amount_text, currency)
    if not purpose:
        raise WrongLine(line, "purpose")
    meant = organisations_meant(company)  # lists leave out the “AS” that tells two apart
    if len(meant) != 1:
        raise WrongLine(line, "several" if meant else "company", company[:80])
    # Cut, not refused: reworded, a line that was entered before would count a second time.
    return PastedGrant(
        line=line, organisation=meant[0], granted_on=granted_on, amount=amount,
        currency=currency_code, grantor=grantor[:LONGEST_TEXT], purpose=purpose[:LONGEST_TEXT],
        is_shortened=max(len(grantor), len(purpose)) > LONGEST_TEXT,
    )  # fmt: skip


def read_granted_on(line: int, text: str, order: str) -> date | None:
    """Parse a date; None if it is invalid. Raises WrongLine if it is ambiguous."""
    day = write_year(MIDNIGHT.sub("", text))
    slashed = SLASHED.match(day)
    if slashed is None or int(slashed[1]) > 12:
        return read_day(day)
    other = read_day(SLASHED.sub(r"\2/\1", day, count=1))
    if int(slashed[2]) > 12 or order == MONTH_FIRST:
        return other
    if order == ASK and other != read_day(day):
        raise WrongLine(line, "two_days", text, one=read_day(day), other=other)
    return read_day(day)


def write_year(day: str) -> str:
    """Write a year of two figures in full. Aid that still counts is of this century."""
    short = SHORT_YEAR.fullmatch(day)
    return f"{short[1]}20{short[3]}" if short else day


def read_money(line: int, text: str, currency: str) -> tuple[int, str]:
    """Read a sum, which may bring its currency along, and the cell beside it. Raises WrongLine."""
    amount = parse_amount(without_euro(text))
    if not amount or amount < 0:
        raise WrongLine(line, "sum", text)
    if amount > LARGEST_SUM:
        raise WrongLine(line, "too_much", text, most=language.number(LARGEST_SUM // 100))
    column_currency = CURRENCIES.get(currency.upper().rstrip("."))
    if column_currency is None:
        is_open = "/" in currency and named_currencies(currency)
        raise WrongLine(line, "which_currency" if is_open else "currency", currency)
    currencies = named_currencies(text)
    if currency or not currencies:
        currencies.add(column_currency)
    if len(currencies) > 1:
        raise WrongLine(line, "two_currencies", f"{text} {currency}".strip())
    return amount, currencies.pop()
