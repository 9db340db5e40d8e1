"""Rates of exchange by currency and day: Norges Bank told them, or staff entered them."""

from collections.abc import Collection, Sequence
from datetime import date, datetime, timedelta
from decimal import Decimal

from babel.numbers import format_decimal
from sqlalchemy import ColumnElement, and_, exists, func, select
from sqlalchemy.orm import aliased

from portal.core import clock
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import ExchangeRate
from portal.platform import language
from portal.platform.database import insert

KRONER, EURO, BANK = "NOK", "EUR", "Norges Bank"
LaterRate = aliased(ExchangeRate)
#: Banks are closed for five days at Easter; a rate that is older than this is nobody's any more.
OLDEST = timedelta(days=7)
NO_RATE = N_(
    "There is no exchange rate for %(currency)s on %(day)s, nor for the seven days before it."
)


def rate_on(currency: str, day: date) -> ExchangeRate:
    """Return the rate of a day, or the last before it: a Sunday takes Friday's, with its day.

    Raises Refused where that is older than seven days.
    """
    if currency == KRONER:
        return ExchangeRate(currency=KRONER, quoted_on=day, millionths=1_000_000)
    rows = select(ExchangeRate).where(is_rate_of(currency, day))
    latest = db.session.scalar(rows.order_by(ExchangeRate.quoted_on.desc()).limit(1))
    if latest is None:
        raise Refused(Sentence(NO_RATE, {"currency": currency, "day": day}))
    return latest


def is_rate_of(currency: str, day: date) -> ColumnElement[bool]:
    """Select the rates that may be used on a day."""
    recent = ExchangeRate.quoted_on.between(day - OLDEST, day)
    return and_(ExchangeRate.currency == currency, recent)


def has_rate(currency: str, day: date) -> ColumnElement[bool]:
    """Select whether there is a rate that may be used on a day."""
    return exists().where(is_rate_of(currency, day))


def is_quoted(currency: str, day: date) -> bool:
    """Tell whether there is a rate of this very day."""
    rows = select(ExchangeRate).filter_by(currency=currency, quoted_on=day)
    return db.session.scalar(rows) is not None


def rate_to_compare(currency: str, day: date) -> ExchangeRate | None:
    """Return the last rate that is known, but for one that somebody typed on this day."""
    typed_now = and_(ExchangeRate.quoted_on == day, ExchangeRate.source != BANK)
    rows = select(ExchangeRate).where(ExchangeRate.currency == currency, ~typed_now)
    return db.session.scalar(rows.order_by(ExchangeRate.quoted_on.desc()).limit(1))


def latest_rates() -> Sequence[ExchangeRate]:
    """Return the last rate of each currency."""
    last = select(func.max(LaterRate.quoted_on)).where(LaterRate.currency == ExchangeRate.currency)
    rows = select(ExchangeRate).where(ExchangeRate.quoted_on == last.scalar_subquery())
    return db.session.scalars(rows.order_by(ExchangeRate.currency)).all()


def currencies_fetched_since(moment: datetime) -> Collection[str]:
    """Return the currencies whose rate was asked for since a moment."""
    rows = select(ExchangeRate.currency).where(ExchangeRate.asked_at > moment)
    return set(db.session.scalars(rows))


def has_rates_since(currency: str, time: timedelta) -> bool:
    """Tell whether the rates of a currency go back so far."""
    rows = select(ExchangeRate.currency).where(
        ExchangeRate.currency == currency, ExchangeRate.quoted_on < clock.now().date() - time
    )
    return db.session.scalar(rows.limit(1)) is not None


def last_day_of_bank(currency: str) -> date | None:
    """Return the last day for which the bank told a rate of a currency."""
    last = select(func.max(ExchangeRate.quoted_on))
    return db.session.scalar(last.filter_by(currency=currency, source=BANK))


def store_rate(
    currency: str, quoted_on: date, rate: Decimal, *, source: str = BANK, now: datetime
) -> None:
    """Keep what one unit of a currency costs; a rate that was put right replaces the wrong one."""
    values = {"millionths": round(rate.scaleb(6)), "source": source, "asked_at": now}
    row = insert(ExchangeRate).values(currency=currency, quoted_on=quoted_on, **values)
    keys = [ExchangeRate.currency, ExchangeRate.quoted_on]
    db.session.execute(row.on_conflict_do_update(index_elements=keys, set_=values))


def write_rate(rate: Decimal) -> str:
    """Write a rate as banks do: with four digits after the comma, or as many as it has."""
    return format_decimal(rate, "#,##0.0000##", locale=language.LOCALES[language.current()])
