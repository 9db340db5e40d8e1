"""A real Chromium before a real server: as wide as a phone or a desk, in one of two languages."""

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
from tests.journeys.visitor import DESK, PASSWORD, PHONE, Visitor, Walk
from tests.support import chromium
from tests.support.parts import DATABASES, chosen
from tests.support.ports import free_port


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "walks(*ways): how this journey can be made")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Make each journey one way: its name decides which, so that half of them are in English.

    Whoever asks for one kind of database makes it every way on that.
    """
    marks = metafunc.definition.iter_markers("parametrize")
    if "walk" not in metafunc.fixturenames or any("walk" in mark.args[0] for mark in marks):
        return
    marked, mark = metafunc.definition.get_closest_marker("walks"), metafunc.definition.add_marker
    ways = marked.args if marked else (DESK, PHONE)
    if metafunc.config.getoption("db") or {*DATABASES} & {*chosen()}:
        mark("both_databases")
    else:
        ways = [ways[crc32(metafunc.definition.name.encode()) % len(ways)]]
        if ways[0].language == "en":
            mark("on_postgresql")
    metafunc.parametrize("walk", ways, ids=str)


class Quiet(WSGIRequestHandler):
    """Answers without telling the terminal."""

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
    server = make_server("127.0.0.1", port, app, threaded=True, request_handler=Quiet)
    serving = threading.Thread(target=server.serve_forever, daemon=True)
    serving.start()
    yield app.config["BASE_URL"]
    server.shutdown()
    serving.join()
    server.server_close()
    app.config["BASE_URL"] = before


@pytest.fixture
def visitors(chrome: Browser, address: str, walk: Walk, app: Flask) -> Iterator[object]:
    """Make people with browsers of their own: `visitors()`, or `visitors(script=False)`."""
    made: list[Visitor] = []

    def make(*, script: bool = True) -> Visitor:
        made.append(Visitor(chrome, address, walk=walk, app=app, script=script))
        return made[-1]

    yield make
    for visitor in made:
        visitor.leave()


@pytest.fixture
def visitor(visitors) -> Visitor:
    return visitors()


@pytest.fixture
def known(app: Flask, walk: Walk) -> dict[str, str]:
    """What somebody is made with who signs in on this walk: `make.staff("programmes", **known)`."""
    with app.app_context():
        return {"password_hash": passwords.hash_password(PASSWORD), "language": walk.language}


@pytest.fixture
def pass_time(monkeypatch: pytest.MonkeyPatch) -> Callable[[timedelta], None]:
    """Let the clock run on from later: `pass_time(timedelta(days=8))`."""
    running, passed = clock.now, [timedelta(0)]

    def set_forward(time: timedelta) -> None:
        passed.append(time)
        monkeypatch.setattr(clock, "now", lambda: running() + sum(passed, timedelta(0)))

    return set_forward


@pytest.fixture
def settled(session: Session) -> Session:
    """A session whose writes are on record before anybody visits, and that waits for the visitors.

    PostgreSQL would cut it off where pages take long and it has looked something up.
    """
    session.commit()
    event.listen(session, "after_begin", be_patient)
    return session


def be_patient(_session: Session, _transaction: object, connection: Connection) -> None:
    """Let a transaction lie idle for as long as it takes."""
    if connection.dialect.name == "postgresql":
        connection.exec_driver_sql("SET LOCAL idle_in_transaction_session_timeout = 0")
