"""A real Chromium and a real server: at the width of a phone or a desktop, in two languages."""

import threading
from collections.abc import Callable, Iterator
from datetime import timedelta
from zlib import crc32

import pytest
from flask import Flask
from playwright.sync_api import Browser, sync_playwright
from sqlalchemy import Connection, event
from sqlalchemy.orm import Session
from werkzeug.serving import WSGIRequestHandler, make_server

from portal.core import clock
from portal.platform import passwords
from tests.journeys.visitor import DESK, PASSWORD, PHONE, Variant, Visitor
from tests.support import chromium
from tests.support.parts import DATABASES, excluded_parts
from tests.support.ports import free_port


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "variants(*variants): those in which it can run")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run each journey in one variant, chosen by its name, so that half of them are in English.

    When a database is chosen, it runs in every variant.
    """
    marks = metafunc.definition.iter_markers("parametrize")
    if "variant" not in metafunc.fixturenames or any("variant" in mark.args[0] for mark in marks):
        return
    marked, mark = (
        metafunc.definition.get_closest_marker("variants"),
        metafunc.definition.add_marker,
    )
    variants = marked.args if marked else (DESK, PHONE)
    if metafunc.config.getoption("db") or {*DATABASES} & {*excluded_parts()}:
        mark("both_databases")
    else:
        variants = [variants[crc32(metafunc.definition.name.encode()) % len(variants)]]
        if variants[0].language == "en":
            mark("on_postgresql")
    metafunc.parametrize("variant", variants, ids=str)


class QuietHandler(WSGIRequestHandler):
    """Does not log requests."""

    def log_request(self, *_: object) -> None:
        pass


@pytest.fixture(scope="session")
def chrome() -> Iterator[Browser]:
    place = chromium.find()
    if place is None:
        pytest.fail(chromium.ADVICE)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=str(place), args=chromium.arguments())
        yield browser
        browser.close()


@pytest.fixture
def address(app: Flask) -> Iterator[str]:
    """The portal, served to browsers on a port of its own."""
    port = free_port()
    before = app.config["BASE_URL"]
    app.config["BASE_URL"] = f"http://127.0.0.1:{port}"
    server = make_server("127.0.0.1", port, app, threaded=True, request_handler=QuietHandler)
    serving = threading.Thread(target=server.serve_forever, daemon=True)
    serving.start()
    yield app.config["BASE_URL"]
    server.shutdown()
    serving.join()
    server.server_close()
    app.config["BASE_URL"] = before


@pytest.fixture
def visitors(chrome: Browser, address: str, variant: Variant, app: Flask) -> Iterator[object]:
    """Make people with browsers of their own: `visitors()`, or `visitors(script=False)`."""
    made: list[Visitor] = []

    def make(*, script: bool = True) -> Visitor:
        made.append(Visitor(chrome, address, variant=variant, app=app, script=script))
        return made[-1]

    yield make
    for visitor in made:
        visitor.leave()


@pytest.fixture
def visitor(visitors) -> Visitor:
    return visitors()


@pytest.fixture
def credentials(app: Flask, variant: Variant) -> dict[str, str]:
    """The password and language of a user: `make.staff("programmes", **credentials)`."""
    with app.app_context():
        return {"password_hash": passwords.hash_password(PASSWORD), "language": variant.language}


@pytest.fixture
def pass_time(monkeypatch: pytest.MonkeyPatch) -> Callable[[timedelta], None]:
    """Let the clock run on from later: `pass_time(timedelta(days=8))`."""
    running, passed = clock.now, [timedelta(0)]

    def set_forward(time: timedelta) -> None:
        passed.append(time)
        monkeypatch.setattr(clock, "now", lambda: running() + sum(passed, timedelta(0)))

    return set_forward


@pytest.fixture
def db_session(session: Session) -> Session:
    """The session, committed and without PostgreSQL's idle timeout, which slow pages would hit."""
    session.commit()
    event.listen(session, "after_begin", disable_idle_timeout)
    return session


def disable_idle_timeout(_session: Session, _transaction: object, connection: Connection) -> None:
    """Let a transaction lie idle for as long as it takes."""
    if connection.dialect.name == "postgresql":
        connection.exec_driver_sql("SET LOCAL idle_in_transaction_session_timeout = 0")
