"""Annual accounts as the Norwegian register (Regnskapsregisteret) tells them.

It tells the latest year alone, so that a series is what somebody kept of its answers. Banks and
insurers are answered with an error, and who filed nothing yet with nothing.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from portal.registers.client import NotRegistered, RecordWithdrawn, Register

#: No company of this world has a larger figure; what is larger is a mistake.
LARGEST = 10**15


@dataclass(frozen=True, kw_only=True)
class AnnualAccounts:
    """The key figures of a year, in whole units of a currency; None is absent, and never zero.

    `last_on` is the last day of the year.
    """

    first_on: date
    last_on: date
    currency: str
    of_group: bool
    liquidation: bool
    turnover: int | None
    operating_result: int | None
    result: int | None
    equity: int | None
    assets: int | None


def latest_accounts(register: Register, number: str) -> list[AnnualAccounts]:
    """Return the accounts that are told of a company, the oldest first. May raise Withdrawn."""
    try:
        accounts = register.read(f"regnskap/{number}", lambda years: [*map(read_accounts, years)])
    except RecordWithdrawn:
        raise
    except NotRegistered:
        return []
    return sorted(accounts, key=lambda each: (each.last_on, each.of_group))


def read_accounts(found: Mapping[str, Any]) -> AnnualAccounts:
    """Read the accounts of a year."""
    period = found["regnskapsperiode"]
    return AnnualAccounts(
        first_on=date.fromisoformat(period["fraDato"][:10]),
        last_on=date.fromisoformat(period["tilDato"][:10]),
        currency=read_currency(found.get("valuta", "NOK")),
        of_group=found.get("regnskapstype") == "KONSERN",
        liquidation=found.get("avviklingsregnskap") is True,
        turnover=figure(
            found, "resultatregnskapResultat.driftsresultat.driftsinntekter.sumDriftsinntekter"
        ),
        operating_result=figure(found, "resultatregnskapResultat.driftsresultat.driftsresultat"),
        result=figure(found, "resultatregnskapResultat.aarsresultat"),
        equity=figure(found, "egenkapitalGjeld.egenkapital.sumEgenkapital"),
        assets=figure(found, "eiendeler.sumEiendeler"),
    )


def read_currency(code: str) -> str:
    """Return the code of a currency. Raises ValueError for anything else."""
    if not re.fullmatch("[A-Z]{3}", code):
        raise ValueError(code)
    return code


def figure(found: Mapping[str, object], path: str) -> int | None:
    """Return a figure deep in the accounts, rounded; None where it or its part is absent."""
    value: Any = found
    for name in path.split("."):
        value = value.get(name) if isinstance(value, Mapping) else None
    if value is None:
        return None
    whole = round(value)
    if not isinstance(whole, int) or abs(whole) > LARGEST:
        raise ValueError(path)
    return whole
