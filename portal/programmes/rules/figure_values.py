"""What people type for a figure, and whether they meant another one."""

import re
from decimal import Decimal

from portal.core.amounts import read_amount, read_number
from portal.models import FigureTotal, FigureUnit

#: The factors by which an amount is off when thousands or millions are mistaken.
SLIPS = (1_000, 1_000_000)
#: What people put before a figure that is about right, and behind one to say what is counted.
ABOUT = re.compile(r"(?:ca\.?|cirka|omtrent|about|~)\s*(?=\d)", re.IGNORECASE)
COUNTED = re.compile(r"(?<=\d)\s*(?:ansatte?|personer|stk\.?|employees?|people|%)$", re.IGNORECASE)
#: The largest factor by which an amount usually changes from one request to the next.
USUAL = 5


def read_figure(text: str, unit: FigureUnit) -> int | None:
    """Return a figure in hundredths. None is for what is no number, may be two, or is below 0."""
    figure = ABOUT.sub("", text.strip(), count=1)
    if unit is FigureUnit.MONEY:
        plain = read_amount(figure)
    else:
        plain = read_number(COUNTED.sub("", figure), decimals=2)
    if plain is None or plain.startswith("-"):
        return None
    return int(Decimal(plain) * 100)


def is_counted_whole(unit: FigureUnit, total: FigureTotal) -> bool:
    """Tell whether only whole numbers are valid: for people, and for counts that add up.

    Other numbers, such as full-time equivalents, may have decimals.
    """
    return unit is FigureUnit.PEOPLE or (unit is FigureUnit.NUMBER and total is FigureTotal.SUM)


def guess_meant(value: int | None, before: int | None, unit: FigureUnit) -> int | None:
    """Return what somebody probably meant who left out the thousands, or wrote them twice."""
    if unit is not FigureUnit.MONEY or not value or not before:
        return None
    for times in SLIPS:
        for meant in (value * times, value // times):
            if meant and before <= meant * USUAL and meant <= before * USUAL:
                return meant
    return None
