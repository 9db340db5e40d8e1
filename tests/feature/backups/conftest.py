"""Portals to back up and to restore into."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from flask import Flask
from sqlalchemy.orm import Session

from portal import create_app
from portal.extensions import db
from portal.models import (
    AuditEvent,
    MailState,
    OutgoingMail,
)
from portal.platform import files
from tests import factories
from tests.feature.backups.steps import PICTURE, run
from tests.support.databases import settings, temporary_database

Open = Callable[..., Flask]


@pytest.fixture
def opened(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Open]:
    """Portals on empty databases of their own, each with its own folder, as many as asked for.

    Tables are there already, unless a `bare` one is asked for.
    """
    loans, apps = [], []

    def open_another(kind: str, *, bare: bool = False) -> Flask:
        folder = tmp_path / str(len(apps))
        folder.mkdir()
        server = request.getfixturevalue("postgres_server") if kind == "postgresql" else None
        like = None if bare else request.getfixturevalue(f"migrated_{kind}")
        loan = temporary_database(server, folder, like)
        apps.append(create_app(settings(loan.__enter__(), folder, port=0)))
        loans.append(loan)
        return apps[-1]

    yield open_another
    for app, loan in zip(apps, loans, strict=True):
        with app.app_context():
            db.engine.dispose()
        loan.__exit__(None, None, None)


@pytest.fixture
def lived_in(opened: Open, dialect: str) -> Flask:
    """A portal with something of every kind: people, words, trails, letters, a file."""
    app = opened(dialect)
    with app.app_context():
        with Session(db.engine) as session, factories.filling(session):
            fill(session)
            session.commit()
        files.store().put("organisation/picture", PICTURE)
    run(app, "search", "rebuild")
    return app


def fill(session: Session) -> None:
    factories.set_up()
    person = factories.Person(name="Åse Ødegård “Ås” 🌊")
    organisation = factories.Organisation()
    factories.Affiliation(person=person, organisation=organisation)
    factories.StoredFile(key="organisation/picture", uploaded_by_id=person.id)
    application = factories.Application()
    session.flush()
    factories.Answer(application_id=application.id, value=None)  # which was taken back
    factories.Person(name="")  # somebody who was erased
    factories.Milestone()
    for number in range(3):
        session.add(
            AuditEvent(
                at=factories.base.days(-number),
                action="person.signed-up",
                actor_name=person.name,
                subject_type="person",
                subject_id=person.id,
                details={"number": number, "words": ["ett", None]},
            )
        )
    session.add(
        OutgoingMail(
            message_id="<1@cluster.example>",
            recipient=person.email,
            subject="Hello",
            text="a\nb\u2028c",
            html="<p>a</p>",
            language="nb",
            state=MailState.SENT,
        )
    )
