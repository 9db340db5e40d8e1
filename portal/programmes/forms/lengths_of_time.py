"""How long something takes, as people write it: 45 min, 1,5 time, 2 hours."""

import re
from collections.abc import Sequence
from decimal import Decimal

from portal.core.amounts import read_number
from portal.web.forms.fields import WholeField

WITH_UNIT = re.compile(
    r"(?P<number>.*?\d)\s*(?:(?P<minutes>min(?:utes?|utt(?:er)?)?\.?)|(?:t|timer?|h|hours?)\.?)",
    re.IGNORECASE,
)
HOUR = 60


class MinutesField(WholeField):
    """A whole number of minutes. Whoever writes hours means as many minutes."""

    unit = 1

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Leave out the unit that was written."""
        super().process_formdata([count_in(self.unit, typed) for typed in valuelist])


class HoursField(MinutesField):
    """A whole number of hours."""

    unit = HOUR


def count_in(unit: int, typed: str) -> str:
    """Return a length of time in minutes or hours, without its own unit. Others stay as typed."""
    match = WITH_UNIT.fullmatch(typed.strip())
    number = read_number(match["number"], decimals=2) if match else None
    if match is None or number is None:
        return typed
    minutes = Decimal(number) * (1 if match["minutes"] else HOUR)
    return f"{(minutes / unit).normalize():f}"
