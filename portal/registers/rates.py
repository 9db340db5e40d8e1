"""Rates of exchange as Norges Bank tells them, on days when banks are open."""

import csv
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from portal.registers.client import NOT_AS_DESCRIBED, Register, RegisterUnavailable

#: No currency costs as much for one unit; what is more is a mistake.
MOST = 1_000


@dataclass(frozen=True, kw_only=True)
class QuotedRate:
    """What one unit of a currency costs in Norwegian kroner, and since which day."""

    currency: str
    on: date
    rate: Decimal


def latest_rate(register: Register, currency: str) -> QuotedRate:
    """Return the last rate of a currency: on a Sunday that of Friday, with its day."""
    return ask_for_rates(register, currency, {"lastNObservations": "1"})[-1]


def rates_since(register: Register, currency: str, day: date) -> Sequence[QuotedRate]:
    """Return the rates of a currency from a day on."""
    return ask_for_rates(register, currency, {"startPeriod": day.isoformat()})


def ask_for_rates(
    register: Register, currency: str, question: Mapping[str, str]
) -> Sequence[QuotedRate]:
    """Ask for some rates of a currency, in the order of their days; there is at least one."""
    body = register.ask(f"EXR/B.{currency}.NOK.SP", {"format": "csv", **question})
    try:
        rows = csv.DictReader(body.decode("utf-8-sig").splitlines(), delimiter=";")
        quotes = sorted(map(read_rate, rows), key=lambda rate: rate.on)
    except (*NOT_AS_DESCRIBED, csv.Error) as error:
        raise RegisterUnavailable("the answer is no rate") from error
    if not quotes:
        raise RegisterUnavailable("the answer is no rate")
    return quotes


def read_rate(row: Mapping[str, str]) -> QuotedRate:
    """Read a row. Some currencies are quoted for a hundred, which UNIT_MULT says as a power."""
    rate = Decimal(row["OBS_VALUE"].replace(",", ".")).scaleb(-int(row["UNIT_MULT"]))
    if not 0 < rate < MOST:
        raise ValueError(rate)
    return QuotedRate(
        currency=row["BASE_CUR"], on=date.fromisoformat(row["TIME_PERIOD"]), rate=rate
    )
