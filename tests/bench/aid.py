"""The ledger of aid: 200 companies, every tenth with a daughter, and as many lines as the size.

With four lines for each company in a year, 800 are one year and 8,000 are ten.
"""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any
from uuid import UUID

from flask import Flask
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.extensions import db
from portal.models import AidEntry, AidKind, AidNotice, ControlLink, LinkState, Organisation
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.measurement import Page
from tests.bench.pages import SIGNED_IN
from tests.bench.seeding import tune_for_load
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import organisation
from tests.support.databases import refresh_statistics

COMPANIES, A_YEAR = 200, 800


def pages(refs: Mapping[str, str]) -> list[Page]:
    """Return what staff open: all that waits, one company's account, and the form for a grant."""
    account, cookie = f"/aid/organisations/{refs['slug']}", refs["cookie"]
    return [
        Page(name="aid", endpoint="aid.index", path="/aid/", cookie=cookie, times=SIGNED_IN),
        Page(name="account", endpoint="aid.account", path=account, cookie=cookie, times=SIGNED_IN),
        Page(name="grant", endpoint="aid.grant", path=f"{account}/grant", cookie=cookie,
             times=SIGNED_IN),
    ]  # fmt: skip


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the address and the sign-in token that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        factories.set_up()
        factories.Organisation(display_name="Aa mine", slug="mine")  # which the floor shows
        staff = factories.staff("programmes", email="staff@example.org").id
        scheme = factories.AidScheme().id
        session.commit()
    tables = rows_by_table(scheme, size)
    with app.app_context(), db.engine.connect() as connection:
        tune_for_load(connection)
        with connection.begin():
            for table, rows in tables.items():
                bulk_insert(connection, table, rows)
    refresh_statistics(app)
    [browser] = sign_in(app, [staff])
    return {"slug": tables[Organisation.__table__][0]["slug"], "cookie": browser.cookie}


def rows_by_table(scheme: UUID, size: int) -> dict[Any, list[dict[str, Any]]]:
    """Return the rows of each table, in the order in which they are put in."""
    now = clock.now()
    base: dict[str, Any] = {"created_at": now, "version": 1}
    firms = [uuid7() for _number in range(COMPANIES)]
    grants = [
        base | {
            "id": uuid7(), "organisation_id": firms[number % COMPANIES], "scheme_id": scheme,
            "kind": AidKind.GRANTED, "cents": 9_000_00, "amount": 9_000_00, "currency": "EUR",
            "rate_millionths": 11_500_000, "rate_source": "Norges Bank", "purpose": "A desk",
            "rate_on": now.date(),
            "granted_on": (now - timedelta(days=365 * number // A_YEAR)).date(),
        }
        for number in range(size)
    ]  # fmt: skip
    return {
        Organisation.__table__: [organisation(n, firm, base) for n, firm in enumerate(firms)],
        ControlLink.__table__: [
            base | {"id": uuid7(), "parent_id": firms[n], "child_id": firms[n + 1], "basis": "owns",
                    "valid_from": (now - timedelta(days=4000)).date(), "state": LinkState.CONFIRMED,
                    "judged_at": now}
            for n in range(0, COMPANIES, 10)
        ],
        AidEntry.__table__: grants,
        AidNotice.__table__: [
            base | {"id": uuid7(), "entry_id": grant["id"], "register_due_on": now.date()}
            for grant in grants[:100]
        ],
    }  # fmt: skip
