"""What the worker asks open registers, a little at a time."""

import logging
import time
from collections.abc import Callable
from datetime import date, datetime, timedelta

from sqlalchemy.orm import InstrumentedAttribute

from portal.core import clock
from portal.extensions import db
from portal.members.organisations.service import company_figures, company_records
from portal.models import CompanyRecord, Counter
from portal.platform import cluster, jobs
from portal.platform.database import transaction
from portal.registers import accounts, companies, groups, sources
from portal.registers.client import NotRegistered, RecordWithdrawn, Register, RegisterUnavailable

#: So many seconds the worker asks before other work has its turn.
SECONDS = 10.0
#: How long these jobs are retried while a register is down.
ELSEWHERE = timedelta(minutes=1)
#: So many seconds others may write after each company: SQLite has one writer.
PAUSE = 0.02
#: The counter that stores the last day whose changes were read.
CHANGES = "register-changes"

log = logging.getLogger("portal.registers")


@jobs.job("members.ask_registers", every=timedelta(minutes=15), patience=ELSEWHERE)
def ask_registers() -> None:
    """Ask what changed, then about those who are due. One that is down is asked next time."""
    with transaction(writing=False):
        register = sources.companies(seconds=sources.AT_WORK)
    if register is None:
        return
    try:
        note_changes(register)
        until = time.monotonic() + SECONDS
        while time.monotonic() < until and ask_batch(register):
            pass
    except (NotRegistered, RegisterUnavailable) as error:
        log.warning("the register of companies does not answer: %s", error)


def note_changes(register: Register) -> None:
    """Once a day, read which companies changed since the last day that was read."""
    with transaction(writing=False):
        today, zone = cluster.today(now=clock.now()), cluster.zone()
        counter = db.session.get(Counter, CHANGES)
    if counter is not None and counter.value >= today.toordinal():
        return
    numbers: set[str] = set()
    if counter is not None:
        since = date.fromordinal(counter.value)
        numbers.update(companies.changed_numbers(register, since, zone=zone))
    with transaction():
        our_numbers = set(db.session.scalars(company_records.known_numbers()))
        company_records.note_changes(sorted(numbers & our_numbers), now=clock.now())
        row = db.session.get(Counter, CHANGES) or Counter(series=CHANGES)
        row.value = today.toordinal()
        db.session.add(row)


def ask_batch(register: Register) -> bool:
    """Ask about some organisations with one question; return whether there were any.

    Each is kept in a short transaction of its own, so that nobody else waits to write.
    """
    with transaction(writing=False):
        numbers = [row.number or "" for row in company_records.due_organisations(now=clock.now())]
    if not numbers:
        return False
    registered, withdrawn, failed = companies.known_by_number(register, numbers)
    by_number = {company.number: company for company in registered}
    for number in numbers:
        with transaction():
            row = company_records.with_number(number)
            if row is not None and number in failed:
                company_records.ask_later(row, now=clock.now())
            elif row is not None:
                company_records.store_record(row, by_number.get(number), now=clock.now())
            if row is not None and number in withdrawn:
                company_figures.remove_figures(row.id)
        time.sleep(PAUSE)
    return True


@jobs.job("members.ask_figures", every=timedelta(minutes=1), patience=ELSEWHERE)
def ask_figures() -> None:
    """Ask for the accounts and the groups of some companies, one after another."""
    with transaction(writing=False):
        of_accounts, of_groups = sources.accounts(), sources.companies(seconds=sources.AT_WORK)
    if of_accounts is not None:
        ask_each(
            CompanyRecord.accounts_due_at,
            lambda number: accounts.latest_accounts(of_accounts, number),
            store=company_figures.store_accounts,
        )
    if of_groups is not None:
        ask_each(
            CompanyRecord.group_due_at,
            lambda number: groups.group_links(of_groups, number),
            store=company_figures.store_group,
        )


def ask_each(
    due_at: InstrumentedAttribute[datetime],
    ask: Callable[[str], object],
    *,
    store: Callable[..., None],
) -> None:
    """Ask about those who are due, and keep each answer in a short transaction of its own.

    An error about one company is remembered like an answer; a register that is down ends it.
    """
    with transaction(writing=False):
        waiting = [
            (row.id, row.number or "")
            for row in company_figures.due_companies(due_at, now=clock.now())
        ]
    until = time.monotonic() + SECONDS
    for organisation_id, number in waiting:
        if time.monotonic() > until:
            return
        try:
            answer = ask(number)
        except RecordWithdrawn:
            answer = None
        except RegisterUnavailable as error:
            if error.rest:
                log.warning("a register does not answer: %s", error)
                return
            with transaction():
                later = clock.now() + company_figures.AFTER_ERROR
                company_figures.schedule_lookup(organisation_id, due_at, at=later)
            continue
        with transaction():
            now = clock.now()
            row, later = company_records.with_number(number), now + company_figures.FRESH
            if row and company_figures.schedule_lookup(row.id, due_at, at=later):
                store(row.id, answer, now=now)
