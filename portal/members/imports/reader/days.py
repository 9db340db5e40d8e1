"""Days as people, spreadsheets and other programs write them."""

import re
from calendar import monthrange
from datetime import date, timedelta

from portal.core.dates import ASK, MONTH_FIRST, MONTHS, is_meant
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence

#: Days as Excel counts them, where a cell lost that it is a day.
FIRST_SERIAL, LAST_SERIAL, EPOCH = 20_000, 80_000, date(1899, 12, 30)
#: A year of two figures up to this is of our century.
PIVOT = 69
TIME = re.compile(
    r"[t ,]+\d\d?[:.]\d\d(?:[:.]\d\d(?:\.\d+)?)?(?: ?[ap]\.?m\.?)?(?: ?z|[+-]\d\d:?\d\d)?\Z"
)
#: 31.12.2026 or 12/31/26, as the list has it.
EITHER = re.compile(r"(?P<day>\d\d?)[-./] ?(?P<month>\d\d?)[-./] ?(?P<year>\d{4}|\d\d)")
FORMS = (
    EITHER,
    re.compile(r"(?P<year>\d{4})([-./])(?P<month>\d\d?)\2(?P<day>\d\d?)"),
    re.compile(r"(?P<year>\d{4})(?P<month>\d\d)(?P<day>\d\d)"),
    re.compile(
        r"(?P<day>\d\d?)(?:st|nd|rd|th|\.)?[- ]*(?P<name>[a-z]+)\.?,?[- ]*(?P<year>\d{4}|\d\d)"
    ),
    re.compile(r"(?P<name>[a-z]+)\.? (?P<day>\d\d?)(?:st|nd|rd|th)?,? (?P<year>\d{4})"),
    re.compile(r"(?P<name>[a-z]+)\.?[- ](?P<year>\d{4})"),
    re.compile(r"(?P<month>\d\d?)[./-](?P<year>\d{4})"),
    re.compile(r"(?P<year>\d{4})(?:-(?P<month>\d\d))?"),
)  # fmt: skip

NOT_A_DAY = Sentence(N_("Write the day like 31.12.2026."))
NOT_MEANT = Sentence(N_("Write a year between 1900 and 2199."))
TWO_DAYS = N_("This may be %(one)s or %(other)s. Write the year first, like 2026-12-31.")


def read_day(text: str, order: str) -> tuple[date, date]:
    """Return the first and the last day that a text means: two for a month or a year.

    `order` says whether 03/04/2026 begins with the day or with the month, or has to be asked.
    """
    plain = TIME.sub("", text.casefold())
    if re.fullmatch(r"\d{5}", plain) and FIRST_SERIAL <= int(plain) <= LAST_SERIAL:
        return (EPOCH + timedelta(days=int(plain)),) * 2
    match = next((match for form in FORMS if (match := form.fullmatch(plain))), None)
    parts = match.groupdict() if match else {}
    if match is None or {parts.get("day"), parts.get("month")} & {"0", "00"}:
        raise Refused(NOT_A_DAY)
    year, day = full_year(parts["year"]), int(parts.get("day") or 0)
    if name := parts.get("name"):
        month = MONTHS.get(name[:3], 13)
    else:
        month = int(parts.get("month") or 0)
    if match.re is EITHER:
        day, month = put_in_order(day, month, year, order=order)
    return span_of(year, month, day)


def put_in_order(one: int, other: int, year: int, *, order: str) -> tuple[int, int]:
    """Return day and month. Raises Refused where the text may mean two days."""
    if order == ASK and one != other and max(one, other) <= 12:
        days = {"one": span_of(year, other, one)[0], "other": span_of(year, one, other)[0]}
        raise Refused(Sentence(TWO_DAYS, days))
    month_first = order == MONTH_FIRST or (order == ASK and other > 12)
    return (other, one) if month_first else (one, other)


def span_of(year: int, month: int, day: int) -> tuple[date, date]:
    """Return a day twice, or the first and the last of a month or a year, which have none."""
    try:
        first = date(year, month or 1, day or 1)
    except ValueError as error:
        raise Refused(NOT_A_DAY) from error
    if not is_meant(first):
        raise Refused(NOT_MEANT)
    last = first.replace(month=month or 12)
    return first, last if day else last.replace(day=monthrange(year, last.month)[1])


def full_year(text: str) -> int:
    """Return the year that two figures mean, or four."""
    year = int(text)
    return year if len(text) == 4 else year + (2000 if year <= PIVOT else 1900)
