"""Indicators as people read them: values with their unit, formulas in words, the lists behind."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import groupby
from operator import attrgetter
from typing import Any

from portal.core.alphabet import name_key
from portal.core.wording import N_, Bilingual
from portal.excellence.indicators.rules import IndicatorStatus, indicator_status, shows_something
from portal.excellence.indicators.service import first_set
from portal.models import Indicator, IndicatorReading, IndicatorSet, IndicatorUnit
from portal.platform import language
from portal.platform.indicators import CALCULATIONS, DETAILS, HOW_MANY

WITH_UNIT = {
    IndicatorUnit.PERCENT: N_("%(number)s %%"),
    IndicatorUnit.YEARS: N_("%(number)s years"),
}
SINGULARS = {
    N_("%(number)s years"): N_("%(number)s year"),
    N_("%(number)s full posts for 50 members"): N_("%(number)s full post for 50 members"),
    N_("%(number)s days for a full post"): N_("%(number)s day for a full post"),
}
EXISTS, LACKS = N_("Exists"), N_("Missing")
AT_MOST = N_("at most %(value)s")


@dataclass(frozen=True, kw_only=True)
class IndicatorLine:
    """An indicator in the list of all, with its value of today."""

    indicator: Indicator
    value: int | None
    lacks: str | None = ""
    documented: bool = False

    @property
    def standing(self) -> IndicatorStatus:
        """How it stands."""
        return indicator_status(
            self.indicator, self.value, lacks=self.lacks, documented=self.documented
        )

    @property
    def has_evidence(self) -> bool:
        """Whether there is a value or a document to show, whatever the minimum is."""
        return self.documented or shows_something(self.indicator, self.value)


@dataclass(frozen=True, kw_only=True)
class YearValue:
    """The last value of a year, as a chart draws it."""

    label: str
    value: float


def by_year(values: Mapping[int, int | None], *, until: int) -> Sequence[YearValue]:
    """Return the value of each year; where nothing changed, that is the one of the year before."""
    years, value = [], None
    for year in range(min(values, default=until), until + 1):
        value = values.get(year, value)
        if value is not None:
            years.append(YearValue(label=str(year), value=value / 100))
    return years


def by_group(lines: Iterable[IndicatorLine]) -> Sequence[Sequence[IndicatorLine]]:
    """Divide the indicators of a set, which are in order, into their groups."""
    lines = list(lines)
    group_of = group_name([line.indicator for line in lines])
    return [list(group) for _name, group in groupby(lines, lambda each: group_of(each.indicator))]


def group_name(indicators: Sequence[Indicator]) -> Callable[[Indicator], str]:
    """Return what tells the groups of a set apart: their names in the language of its sheet.

    The other language has only those that an earlier set had. Where both have all, the reader's.
    """
    own, other = map(attrgetter, language.in_order(Bilingual("group_en", "group_nb")))
    return max(own, other, key=lambda name: sum(bool(name(each)) for each in indicators))


def write_set_name(indicator_set: IndicatorSet) -> str:
    """Write the name of a set as staff typed it; that of the first in the language in force."""
    is_first = indicator_set.key == first_set.KEY
    return language.translate(first_set.NAME) if is_first else indicator_set.name


def write_value(value: int | None, unit: str | None, calculation: str = "") -> str:
    """Write hundredths of a unit, or of what a calculation gives: “80 %”, “4.5 years”, “Exists”."""
    if value is None:
        return "–"
    if unit == IndicatorUnit.PRESENT:
        return language.translate(EXISTS if value else LACKS)
    number = language.number(Decimal(value) / 100)  # not rounded: 79.96 misses a minimum of 80
    definition = CALCULATIONS.get(calculation)
    template = definition.value_words if definition else ""
    template = template or (WITH_UNIT.get(IndicatorUnit.of(unit), "") if unit else "")
    if number == "1":
        template = SINGULARS.get(template, template)
    return language.translate(template, number=number) if template else number


def write_minimum(indicator: Indicator) -> str:
    """Write the official minimum, in the words of the sheet where only people can read it."""
    if indicator.minimum is None:
        return indicator.unread
    value = write_value(indicator.minimum, indicator.unit)
    return language.translate(AT_MOST, value=value) if indicator.at_most else value


def write_formula(reading: IndicatorReading) -> str:
    """Write how a value was worked out, with its numbers."""
    calculation = CALCULATIONS.get(reading.calculation)
    if calculation is None or reading.value is None:
        return ""
    numbers = {key: language.number(each) for key, each in reading.listed["numbers"].items()}
    return language.translate(calculation.formula, **numbers)


def write_table(
    listed: Mapping[str, object], calculation: str, which: str = "counted"
) -> Sequence[Sequence[str]]:
    """Write the rows behind a value below their headings, without columns that say nothing."""
    rows, definition = write_rows(listed, which), CALCULATIONS.get(calculation)
    if not rows:
        return ()
    if definition and definition.by_name:
        rows = sorted(rows, key=lambda row: name_key(row[0]))
    titles = (definition.details, definition.numbers) if definition else (DETAILS, HOW_MANY)
    headings = [language.translate(each) for each in (N_("What"), *titles)]
    columns = zip(headings, *rows, strict=True)
    return list(zip(*(column for column in columns if any(column[1:])), strict=True))


def write_rows(listed: Mapping[str, Any], which: str = "counted") -> Sequence[Sequence[str]]:
    """Write the rows behind a value: what it is, and what is said of it."""
    in_norwegian = language.current() == "nb"
    return [write_row(row, in_norwegian=in_norwegian) for row in listed.get(which, ())]


def write_row(row: Sequence[Any], *, in_norwegian: bool) -> Sequence[str]:
    """Write one row as its name, what it is, and its day or number."""
    en, nb, about, on, number = row
    name = (nb or en) if in_norwegian else (en or nb)
    detail = language.translate(about) if about else ""
    day = language.day(date.fromisoformat(on)) if on else ""
    count = language.number(number) if number is not None else ""
    if not name:
        name, detail = detail, ""
    return name, ", ".join(filter(None, (detail, day))), count
