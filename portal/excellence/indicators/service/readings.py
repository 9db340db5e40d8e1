"""Work out the indicators, and keep each value with the day from which it was so.

A day without a row of its own has the value of the row before, so any day can be told later.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import select

from portal.core.wording import Bilingual
from portal.extensions import db
from portal.models import IndicatorReading, IndicatorSet
from portal.platform import indicators, jobs
from portal.platform.indicators import AsOf, ListedRow, Reading

READ = "excellence.read_indicators"
#: So many rows are kept behind a value; frozen evidence has them all, in a file.
MOST_LISTED = 500
#: A value and the details behind it.
ValueWithDetails = tuple[int | None, dict[str, object]]
#: All values, and the day that they are of.
ValuesOfDay = tuple[AsOf, Mapping[str, ValueWithDetails]]


def work_out(*, now: datetime) -> ValuesOfDay:
    """Work out every indicator that a room has a calculation for. It changes nothing.

    Of each, only what is kept stays in memory: a list may have all members in it.
    """
    at, values = indicators.as_of(now=now), {}
    for key, calculation in indicators.CALCULATIONS.items():
        reading = calculation.work_out(at)
        values[key] = (reading.value, as_json(reading))
    return at, values


def save_reading(at: AsOf, readings: Mapping[str, ValueWithDetails]) -> None:
    """Save calculated values. An unchanged value gets no new row."""
    db.session.execute(select(IndicatorSet.id).with_for_update())  # one worker at a time
    for key, (value, listed) in readings.items():
        last = db.session.scalar(
            select(IndicatorReading)
            .where(IndicatorReading.calculation == key, IndicatorReading.as_of <= at.today)
            .order_by(IndicatorReading.as_of.desc())
            .limit(1)
        )
        same = last is not None and (last.value, last.listed) == (value, listed)
        if last is None or (last.as_of < at.today and not same):
            last = IndicatorReading(calculation=key, as_of=at.today)
            db.session.add(last)
        last.value, last.listed, last.calculated_at = value, listed, at.now


def as_json(reading: Reading) -> dict[str, object]:
    """Return what stands behind a value as JSON: numbers, what lacks, both lists, their lengths."""
    return {
        "numbers": dict(reading.numbers),
        "lacks": reading.lacks,
        "counted": as_rows(reading.counted),
        "missing": as_rows(reading.missing),
        "totals": [len(reading.counted), len(reading.missing)],
    }


def as_rows(rows: Sequence[ListedRow], *, whole: bool = False) -> list[list[object]]:
    """Return a list, or its first rows: name in both languages, what of it, day, number."""
    result: list[list[object]] = []
    for row in rows if whole else rows[:MOST_LISTED]:
        name = row.name if isinstance(row.name, Bilingual) else Bilingual(row.name, row.name)
        day = row.on.isoformat() if row.on else None
        result.append([name.en, name.nb, row.about, day, row.number])
    return result


def ask_for_values() -> None:
    """Ask the worker to work out all values now, for somebody who waits for them."""
    jobs.enqueue(READ, urgent=True)
