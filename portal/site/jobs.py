"""What the worker does for the whole portal: the day's rates, and upkeep of the tables."""

import logging
from collections.abc import Sequence
from datetime import timedelta

from portal.core import clock
from portal.extensions import db
from portal.platform import cluster, double_submits, exchange_rates, jobs
from portal.platform.database import transaction
from portal.registers import rates, sources
from portal.registers.client import NotRegistered, Register, RegisterUnavailable
from portal.registers.rates import QuotedRate

#: Those in which companies here write their accounts, and the euro of all limits for aid.
CURRENCIES = ("EUR", "USD", "GBP", "SEK", "DKK")
#: The bank tells the rates of a day in its afternoon, so it is asked several times a day.
FRESH = timedelta(hours=3)
#: Earlier aid may be in kroner, so rates go back a year more than aid counts, and at least so far.
HISTORY = timedelta(days=4 * 365)

log = logging.getLogger("portal.registers")


@jobs.job("site.ask_rates", every=timedelta(minutes=15), patience=timedelta(minutes=1))
def ask_rates() -> None:
    """Ask for the rates that were not asked for lately. A bank that is silent is asked later."""
    with transaction(writing=False):
        bank = sources.rates()
        known = exchange_rates.currencies_fetched_since(clock.now() - FRESH)
    if bank is None:
        return
    for currency in CURRENCIES:
        if currency in known:
            continue
        try:
            rates = missing_rates(bank, currency)
        except (NotRegistered, RegisterUnavailable) as error:
            log.warning("no rate for %s: %s", currency, error)
            continue
        with transaction():
            for rate in rates:
                exchange_rates.store_rate(currency, rate.on, rate.rate, now=clock.now())


def missing_rates(bank: Register, currency: str) -> Sequence[QuotedRate]:
    """Ask for the rates since the last known, at first for the years that earlier aid is from."""
    today = clock.now().date()
    with transaction(writing=False):
        history = max(HISTORY, timedelta(days=(cluster.aid_years() + 1) * 365))
        begun = exchange_rates.has_rates_since(currency, history - timedelta(days=60))
        last = exchange_rates.last_day_of_bank(currency)
    if not begun:
        return rates.rates_since(bank, currency, today - history)
    if last and last < today - timedelta(days=1):  # the days between may have had rates
        return rates.rates_since(bank, currency, last)
    return [rates.latest_rate(bank, currency)]


@jobs.job("site.forget_sent_forms", every=timedelta(days=1))
def forget_sent_forms() -> None:
    """Forget which forms were sent long ago."""
    with transaction():
        double_submits.forget_old_forms(now=clock.now())


#: ANALYZE passes over empty tables, and SQLite takes what it knows nothing of for a million rows.
#: Newer versions write a 0 for the partial indexes of an empty table, which says nothing of it.
COUNT_EMPTY_TABLES = """
    INSERT INTO sqlite_stat1 (tbl, idx, stat)
    SELECT name, NULL, '1' FROM sqlite_schema
    WHERE type = 'table' AND rootpage > 0 AND name NOT LIKE 'sqlite_%'
    AND name NOT IN (SELECT tbl FROM sqlite_stat1 WHERE stat NOT LIKE '0%')
"""


@jobs.job("site.keep_statistics", every=timedelta(days=1))
def update_statistics() -> None:
    """Let SQLite count its tables, so that it takes the best index. PostgreSQL does by itself."""
    with transaction():
        connection = db.session.connection()
        if connection.dialect.name == "sqlite":
            connection.exec_driver_sql("PRAGMA analysis_limit = 1000")
            connection.exec_driver_sql("ANALYZE")
            connection.exec_driver_sql(COUNT_EMPTY_TABLES)
            connection.exec_driver_sql("ANALYZE sqlite_schema")  # reads what was written
