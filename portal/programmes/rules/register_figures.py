"""What open registers know of the figures that companies are asked for."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta

from portal.core.dates import months_after
from portal.core.wording import N_, Money, Sentence
from portal.models import SOLE_PROPRIETOR, CompanyAccounts, CompanyRecord, Organisation
from portal.platform import language

#: The figures of the dictionary that registers know, by their keys.
EMPLOYEES, TURNOVER = "employees", "turnover"
KNOWN = (EMPLOYEES, TURNOVER)
COMPANIES, ACCOUNTS = "Enhetsregisteret", "Regnskapsregisteret"
#: How old the accounts may be, in months, and how far from the day the number of employees.
ACCOUNTS_COUNT, RECORD_COUNTS = 18, timedelta(days=120)
#: How long a year of accounts is; the first one of a company is often another.
A_YEAR = range(350, 381)
#: Returns an amount of another currency in hundredths of a krone on a day, if there is a rate.
ToKroner = Callable[[int, str, date], int | None]

FEW = N_("%(register)s says 1 to 4 employees.")
BANKRUPT = N_("%(register)s says that the company is bankrupt.")
DELETED = N_("%(register)s says that the company was deleted on %(day)s.")
FOREIGN = N_("%(register)s says %(currency)s %(amount)s for %(year)s. Write it in kroner.")
LOOKED_UP = N_("%(register)s, looked up on %(day)s")
OF_YEAR = N_("annual accounts for %(year)s in %(register)s, looked up on %(day)s")
CONVERTED = N_("%(source)s, converted from %(amount)s")
#: A source as it is stored: the register and the day, then the year and an amount not in kroner.
SOURCE = re.compile(
    rf"(?P<register>{COMPANIES}|{ACCOUNTS}) (?P<day>\d{{4}}-\d\d-\d\d)"
    r"(: (?P<year>\d{4})(, (?P<currency>[A-Z]{3}) (?P<amount>-?\d+))?)?"
)


@dataclass(frozen=True, kw_only=True)
class RegisterFigure:
    """What a register tells of a figure: a value with its source, or else a `hint`.

    `label` names the register, and the year that a value is of.
    """

    hundredths: int | None = None
    source: str = ""
    label: str = ""
    hint: Sentence | None = None


def may_be_looked_up(organisation: Organisation) -> bool:
    """Tell whether registers are asked about a company: not about sole proprietors."""
    return organisation.legal_form != SOLE_PROPRIETOR


def accounts_year(source: str) -> str:
    """Return the year of the accounts that a value is from, given its source; else nothing."""
    register, _colon, year = source.partition(": ")
    return year[:4] if register.startswith(ACCOUNTS) else ""


def source_in_words(source: str) -> Sentence | None:
    """Say which register a stored source names and when it was asked; None for any other text."""
    parts = SOURCE.fullmatch(source)
    if parts is None:
        return None
    try:
        values = parts.groupdict() | {"day": date.fromisoformat(parts["day"])}
    except ValueError:
        return None
    words = Sentence(OF_YEAR if parts["year"] else LOOKED_UP, values)
    if parts["currency"] is None:
        return words
    amount = Money(int(parts["amount"]) * 100, parts["currency"])
    return Sentence(CONVERTED, {"source": words, "amount": amount})


def employees(record: CompanyRecord | None, *, as_of: date) -> RegisterFigure | None:
    """Return how many work there, if the register says it. Fewer than five are no number."""
    if record is None or record.asked_at is None:
        return None
    asked_on = language.day_of(record.asked_at, language.zone())
    if abs(asked_on - as_of) > RECORD_COUNTS:
        return None
    if record.few_employees:
        return RegisterFigure(hint=Sentence(FEW, {"register": COMPANIES}))
    if record.employees is None:
        return None
    source = f"{COMPANIES} {asked_on}"
    return RegisterFigure(hundredths=record.employees * 100, source=source, label=COMPANIES)


def closure_figure(record: CompanyRecord | None) -> RegisterFigure | None:
    """Return that a company is bankrupt or gone, if the register says so."""
    if record is None or record.asked_at is None:
        return None
    source = f"{COMPANIES} {language.day_of(record.asked_at, language.zone())}"
    if record.deleted_on:
        values = {"register": COMPANIES, "day": record.deleted_on}
        return RegisterFigure(source=source, hint=Sentence(DELETED, values))
    if record.bankrupt:
        return RegisterFigure(source=source, hint=Sentence(BANKRUPT, {"register": COMPANIES}))
    return None


def turnover(
    accounts: CompanyAccounts | None, *, as_of: date, to_kroner: ToKroner
) -> RegisterFigure | None:
    """Return the turnover of the last accounts. Of a group, or missing or below 0, it is None."""
    if accounts is None or accounts.of_group or accounts.turnover is None or accounts.turnover < 0:
        return None
    is_year = (accounts.last_on - accounts.first_on).days + 1 in A_YEAR
    if not is_year or not months_after(as_of, -ACCOUNTS_COUNT) < accounts.last_on <= as_of:
        return None
    year = accounts.last_on.year
    kroner = to_kroner(accounts.turnover, accounts.currency, accounts.last_on)
    if kroner is None:
        values = {"register": ACCOUNTS, "currency": accounts.currency, "year": year}
        amount = f"{accounts.turnover:,}".replace(",", "\N{NO-BREAK SPACE}")
        return RegisterFigure(hint=Sentence(FOREIGN, values | {"amount": amount}))
    foreign = "" if accounts.currency == "NOK" else f", {accounts.currency} {accounts.turnover}"
    asked_on = language.day_of(accounts.asked_at, language.zone())
    source = f"{ACCOUNTS} {asked_on}: {year}{foreign}"
    return RegisterFigure(hundredths=kroner, source=source, label=f"{ACCOUNTS} {year}")
