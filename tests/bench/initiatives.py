"""As many members as the size, which ask an initiative once each: 500 a year, for 20 at most."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from flask import Flask
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.extensions import db
from portal.models import HelpRequest, HelpState, Organisation
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.measurement import Page
from tests.bench.pages import SIGNED_IN
from tests.bench.seeding import tune_for_load
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import insert_memberships, organisation
from tests.factories.initiatives import CatalogueItem
from tests.support.databases import refresh_statistics

A_YEAR, YEARS = 500, 20


def pages(refs: Mapping[str, str]) -> list[Page]:
    """Return what members open, and what those who answer open."""
    of, centre = {"cookie": refs["cookie"], "times": SIGNED_IN}, f"/initiatives/{refs['centre']}"
    return [
        Page(name="get help", endpoint="initiatives.index", path="/initiatives", **of),
        Page(name="initiative", endpoint="initiatives.initiative", path=centre, **of),
        Page(name="its figures", endpoint="initiatives.manage", path=f"{centre}/manage", **of),
        Page(name="requests", endpoint="initiatives.help_requests", path="/initiatives/requests",
             **of),
    ]  # fmt: skip


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the address and the sign-in token that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        factories.set_up()
        factories.Organisation(display_name="Aa mine", slug="mine")  # which the floor shows
        staff = factories.staff("programmes", email="staff@example.org").id
        tier, item = factories.MembershipTier().id, CatalogueItem()
        item_id, centre = item.id, item.initiative.slug
        session.commit()
    now = clock.now()
    base: dict[str, Any] = {"created_at": now, "version": 1}
    firms = [(number, uuid7()) for number in range(size)]
    days = {
        firm: (now - timedelta(days=365 * number // A_YEAR)).date()
        for number, firm in firms[: A_YEAR * YEARS]
    }
    requests = [
        base | {"id": uuid7(), "item_id": item_id, "organisation_id": firm,
                "asked_by_id": staff, "asked_on": day, "due_on": day, "quantity": 3,
                "wish": "Sort our pictures.", "state": HelpState.DELIVERED, "agreed": 3,
                "agreed_on": day, "delivered": 3, "delivered_on": day, "rating": 4}
        for firm, day in days.items()
    ]  # fmt: skip
    with app.app_context(), db.engine.connect() as connection:
        tune_for_load(connection)
        with connection.begin():
            companies = (organisation(number, firm, base) for number, firm in firms)
            bulk_insert(connection, Organisation.__table__, companies)
            insert_memberships(connection, firms, base, tier)
            bulk_insert(connection, HelpRequest.__table__, requests)
    refresh_statistics(app)
    [browser] = sign_in(app, [staff])
    return {"centre": centre, "cookie": browser.cookie}
