"""Filling a database with as many organisations, applications, delegates and articles as asked for.

What is inserted looks as if the portal had written it, the index of the search included.
"""

from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from flask import Flask
from sqlalchemy import Connection, text
from sqlalchemy.orm import Session

from portal.core import clock
from portal.extensions import db
from portal.models import AffiliationRole, Application, SizeClass
from portal.platform.paging import Order, make_mark
from portal.search.index import rebuild
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.seeding import events, index, members, news, words
from tests.support.databases import refresh_statistics

#: As the list of a call's applications is sorted when nobody wishes otherwise.
BY_SENT = Order(Application.submitted_at, Application.id, descending=True)
BATCH = 5_000


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the addresses and sign-in tokens that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        refs = seed_base(session)
        session.commit()
    with app.app_context():
        rebuild()
    with app.app_context(), db.engine.connect() as connection:
        connection.execution_options(patient=True)
        tune_for_load(connection)
        for first in range(0, size, BATCH):
            with connection.begin():
                numbers = range(first, min(first + BATCH, size))
                insert_batch(connection, numbers, refs, now=clock.now())
        with connection.begin():
            index.advance_sequence(connection)
    refresh_statistics(app)
    with app.app_context(), Session(db.engine) as session:
        sent = session.query(Application).filter_by(call_id=UUID(refs["closed"]))
        sent = sent.order_by("submitted_at").offset(size // 10)
        refs["deep"] = make_mark(sent.first(), BY_SENT, back=False)
    who = [name for name in refs if name.endswith("_id")]
    users = sign_in(app, [UUID(refs[name]) for name in who])
    cookies = {f"{name[:-3]}_cookie": each.cookie for name, each in zip(who, users, strict=True)}
    return refs | cookies


def seed_base(session: Session) -> dict[str, str]:
    """Make what there is one of: calls, a founder, staff, the event and the story to be opened."""
    factories.set_up()
    closed, opened = factories.Call(closed=True), factories.Call()
    for call in (closed, opened):
        factories.questions(call, "short", "long", "number", "single", "multiple", "yesno")
    factories.Criterion(call_id=closed.id)
    tier = factories.MembershipTier()
    founder = factories.Person(email="founder@example.org")
    staff = factories.staff("programmes", email="staff@example.org")
    runs = factories.staff("events", email="events@example.org")
    mine = factories.Organisation(display_name="Aa mine", slug="mine")
    factories.MembershipPeriod(membership=factories.Membership(organisation=mine), tier=tier)
    factories.Affiliation(person=founder, organisation=mine, role=AffiliationRole.ADMINISTRATOR)
    application = factories.Application(call=opened, organisation=mine)
    tags = members.tags()
    refs = {
        "call": opened.slug, "closed": str(closed.id), "application": str(application.id),
        "tier": str(tier.id), "founder_id": str(founder.id), "staff_id": str(staff.id),
        "events_id": str(runs.id), "sector": tags[0].key, "class": SizeClass.SMALL.value,
        "question": words.QUESTION.replace(" ", "+"), "tags": " ".join(str(tag.id) for tag in tags),
    }  # fmt: skip
    return refs | events.seed_base(contact=runs) | news.seed_base(tags[:2], [mine])


def tune_for_load(connection: Connection) -> None:
    """Speed up bulk inserts: no fsync and a larger cache on SQLite.

    On PostgreSQL a superuser skips the checks of foreign keys.
    """
    if connection.dialect.name == "sqlite":
        driver: Any = connection.connection.dbapi_connection
        for setting in ("synchronous = OFF", "cache_size = -200000", "temp_store = MEMORY"):
            driver.execute(f"PRAGMA {setting}")
    elif connection.scalar(text("SELECT current_setting('is_superuser')")) == "on":
        connection.execute(text("SET session_replication_role = replica"))
        connection.commit()


def insert_batch(
    connection: Connection, numbers: range, refs: dict[str, str], *, now: datetime
) -> None:
    """Put one batch of everything into its tables."""
    base: dict[str, Any] = {"created_at": now - timedelta(days=1), "version": 1}
    firms = members.insert_organisations(connection, numbers, base, refs)
    events.insert_delegates(connection, firms, base, refs)
    stories = news.insert_articles(connection, firms, base, refs)
    documents = [*members.documents(firms), *news.documents(stories)]
    index.insert_documents(connection, documents)
    if 0 in numbers:
        index.insert_documents(connection, events.insert_other_events(connection, base, refs))
