"""Lookups in the register of companies: they fill empty fields and flag rows for staff."""

import logging
import time
from collections import defaultdict
from collections.abc import Iterable, Mapping

from portal.core.alphabet import organisation_key
from portal.members.imports.reader.values import NORWAY, RowValues
from portal.members.organisations.service.registered_companies import facts_of
from portal.models import OrganisationKind, RegisterMark, SizeClass
from portal.platform.database import transaction
from portal.registers import sources
from portal.registers.client import Register, RegisterUnavailable
from portal.registers.companies import RegisteredCompany, companies_by_number

#: So many organisations are asked about with one question, and for so many seconds in all.
TOGETHER, LONGEST = 100, 60.0
#: What the register adds to a new organisation.
ADDED = ("display_name", "legal_name", "kind", "size", "place", "website")
#: Who has a legal name in the list is called by it.
GOES_BY = {"display_name": "legal_name"}

log = logging.getLogger("portal.registers")


def look_up(rows: Iterable[RowValues]) -> int:
    """Ask about the organisations of some rows, where staff switched that on.

    Return about how many there was no answer. A sole proprietor is a person, of whom nothing is
    told here.
    """
    with transaction(writing=False):
        register = sources.companies(seconds=sources.AT_WORK)
    return ask_register(register, rows) if register else 0


def ask_register(register: Register, rows: Iterable[RowValues]) -> int:
    """Look numbers up in batches until the time is up; earlier answers are reused."""
    by_number: dict[str, list[RowValues]] = defaultdict(list)
    for row in rows:
        number = row.fields.get("number", "")
        if row.registered.get("number") != number:
            row.registered = {}
            if number and row.fields["country"] == NORWAY:
                by_number[number].append(row)
    numbers, until = list(by_number), time.monotonic() + LONGEST
    try:
        while numbers and time.monotonic() < until:
            companies = {
                one.number: one for one in companies_by_number(register, numbers[:TOGETHER])
            }
            for number in numbers[:TOGETHER]:
                for row in by_number[number]:
                    row.registered = {"number": number} | register_facts(companies.get(number))
            del numbers[:TOGETHER]
    except RegisterUnavailable as error:
        log.warning("the register of companies does not answer: %s", error)
    return len(numbers)


def register_facts(company: RegisteredCompany | None) -> dict[str, str]:
    """Return what the register tells of a company, as it is kept beside its row."""
    if company is None:
        return {}
    facts = facts_of(company, language="")
    values = {name: getattr(facts, name) for name in ADDED}
    if values["kind"] is OrganisationKind.COMPANY:
        del values["kind"]  # a limited company may be a start-up or a bank: staff know, or the list
    if not company.active:
        values["ended"] = (
            RegisterMark.BANKRUPT if company.bankrupt
            else RegisterMark.DELETED if company.deleted_on
            else RegisterMark.WINDING_UP
        )  # fmt: skip
    return {name: str(value) for name, value in values.items() if value}


def added_facts(row: RowValues) -> Mapping[str, object]:
    """Return what the register tells that a row leaves empty."""
    words = {"kind": OrganisationKind, "size": SizeClass}
    return {
        name: words[name].of(row.registered[name]) if name in words else row.registered[name]
        for name in ADDED
        if name in row.registered and not row.fields.keys() & {name, GOES_BY.get(name)}
    }


def mark_of(row: RowValues) -> RegisterMark | None:
    """Say why staff should look at an organisation before it is taken in.

    One that the list calls by a part of its name is not called otherwise.
    """
    if ended := row.registered.get("ended"):
        return RegisterMark.of(ended)
    words = set(organisation_key(row.registered.get("legal_name", "")).split())
    called = [set(organisation_key(name).split()) for name in row.names]
    same = any(each <= words or words <= each for each in called)
    return RegisterMark.RENAMED if called and not same else None
