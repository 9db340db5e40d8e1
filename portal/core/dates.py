"""Days as people type them, and as the portal writes them in English and Norwegian."""

import re
from calendar import monthrange
from collections.abc import Iterable, Iterator
from datetime import date

MONTHS = {
    "jan": 1, "feb": 2, "mar": 3, "apr": 4, "may": 5, "mai": 5, "jun": 6, "jul": 7, "aug": 8,
    "sep": 9, "oct": 10, "okt": 10, "nov": 11, "dec": 12, "des": 12,
}  # fmt: skip
ISO = re.compile(r"(?P<year>[0-9]{4})-(?P<month>[0-9]{2})-(?P<day>[0-9]{2})")
#: The day first, as everybody here writes it: 24.12.2026, 24/12/2026.
IN_FIGURES = re.compile(r"(?P<day>[0-9]{1,2})([./-]) ?(?P<month>[0-9]{1,2})\2 ?(?P<year>[0-9]{4})")
#: Spreadsheets write 3-apr-2026 and 3.apr.2026.
IN_WORDS = re.compile(r"(?P<day>[0-9]{1,2})[-. ]+(?P<name>[a-z]{3,9})[-. ]+(?P<year>[0-9]{4})")

#: A day that is written with its year last.
YEAR_LAST = re.compile(r"(\d\d?)([./-]) ?(\d\d?)\2 ?(?:\d{4}|\d\d)(?![\d./-])")

#: How the days of a list are written; ASK where nothing in it says which.
DAY_FIRST, MONTH_FIRST, ASK = "day_first", "month_first", "ask"


def is_meant(day: date) -> bool:
    """Tell whether a day lies in a century that anybody means; the calendar has ends."""
    return 1900 <= day.year <= 2199


def months_after(day: date, months: int) -> date:
    """Return the day with the same number so many months on, or the last day of that month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def read_day(text: str) -> date | None:
    """Return the day that a text means, or None for what is none."""
    plain = " ".join(text.casefold().split())
    match = next((m for form in (ISO, IN_FIGURES, IN_WORDS) if (m := form.fullmatch(plain))), None)
    if match is None:
        return None
    parts = match.groupdict()
    month = MONTHS.get(parts["name"][:3], 0) if "name" in parts else int(parts["month"])
    try:
        return date(int(parts["year"]), month, int(parts["day"]))
    except ValueError:
        return None


def find_day_order(cells: Iterable[str]) -> str:
    """Tell whether the days of a list begin with the day or with the month.

    One 12/31/2026 says it of all others. "" is for a list without slashes: only Europe writes days
    with dots and hyphens, and always in one order.
    """
    days = list(written_days(cells))
    day_first = any(first > 12 for first, _sign, _second in days)
    month_first = any(second > 12 for _first, _sign, second in days)
    if not month_first and all(sign != "/" for _first, sign, _second in days):
        return ""
    if day_first is month_first:
        return ASK
    return DAY_FIRST if day_first else MONTH_FIRST


def written_days(cells: Iterable[str]) -> Iterator[tuple[int, str, int]]:
    """Find the first two numbers of each day in some cells, and the sign between them.

    Those that are the same leave no question.
    """
    for cell in cells:
        if cell[:1].isdigit() and (day := YEAR_LAST.match(cell)) and int(day[1]) != int(day[3]):
            yield int(day[1]), day[2], int(day[3])
