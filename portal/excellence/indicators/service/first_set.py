"""The set of indicators that every portal begins with, until staff bring the official one."""

import csv
from datetime import date, datetime
from importlib.resources import files

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Indicator, IndicatorSet, IndicatorUnit

#: Migration 0065 gave the same file to the portals that were there.
KEY = "recalled-2012"
NAME = N_("31 indicators, written down from memory")


def write_first_set(*, now: datetime) -> None:
    """Write the indicators that a portal begins with. A portal that has a set keeps it."""
    if db.session.scalar(select(IndicatorSet.id).limit(1)):
        return
    first = IndicatorSet(key=KEY, name=NAME, valid_from=date(2012, 1, 1), created_at=now)
    for position, row in enumerate(read_first_rows(), start=1):
        words = {name: text for name, text in row.items() if name not in ("unit", "minimum", "aim")}
        unit = IndicatorUnit.of(row["unit"]) if row["unit"] else None
        aim = int(row["aim"]) * 100 if row["aim"] else None
        first.indicators.append(
            Indicator(position=position, created_at=now, unit=unit, aim=aim, **words)
        )
    db.session.add(first)
    db.session.flush()


def read_first_rows() -> list[dict[str, str]]:
    """Return the rows of the first set, as its file has them."""
    text = files("portal").joinpath("excellence/indicators/sets", f"{KEY}.csv").read_text("utf-8")
    return list(csv.DictReader(text.splitlines()))
