"""The demo, loaded once for all tests of a worker that read it."""

from collections.abc import Iterator

import pytest
from flask import Flask
from sqlalchemy import select
from sqlalchemy.orm import Session

from portal.core import clock
from portal.extensions import db
from portal.models import Cluster, EmailAddress, PrivacyRequest
from portal.models.members.addresses import Delivery
from tests.support.demo_portal import DemoPortal, load
from tests.support.registers import Answers, registers


@pytest.fixture(scope="session")
def demo_portal(
    server: str | None, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[DemoPortal]:
    """A portal with the demo in it, which the tests that only read share."""
    with load(server, tmp_path_factory.mktemp("demo")) as demo_portal:
        yield demo_portal


@pytest.fixture
def open_registers(
    app: Flask, session: Session, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Answers]:
    """The open registers, on this machine, and a cluster that asks them."""
    with registers() as answers:
        monkeypatch.setitem(app.config, "SETTINGS", answers.settings(app.config["SETTINGS"]))
        cluster = session.scalars(select(Cluster)).one()
        cluster.asks_registers = True
        session.commit()
        yield answers


@pytest.fixture
def demo_app(demo_portal: DemoPortal) -> Iterator[Flask]:
    with demo_portal.database.app.app_context():
        yield demo_portal.database.app
        db.session.rollback()


@pytest.fixture
def bounce(session):
    """Let the letters to somebody come back."""

    def mark(person):
        address = session.scalars(select(EmailAddress).filter_by(person_id=person.id)).one()
        address.delivery, address.unreachable_since = Delivery.UNREACHABLE, clock.now()
        session.commit()

    return mark


@pytest.fixture
def erase_on_request(another_browser, session, make):
    def through_pages(person):
        another_browser.sign_in(person)
        another_browser.fill("members.ask_privacy", {"kind": "erase", "wish": "Please"})
        id, words = session.scalar(select(PrivacyRequest.id)), {"words": "They called us back."}
        another_browser.sign_in(make.staff("administrator"))
        another_browser.fill("members.step_privacy_request", words, id=id, move="check")
        another_browser.sign_in(make.staff("administrator"))
        another_browser.fill("members.erase_person", {"sure": "y"}, id=id)
        assert person.pseudonymised_at

    return through_pages
