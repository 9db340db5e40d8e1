"""A database that is full or gone: people are told, read on where they can, and all comes back."""

from collections.abc import Callable, Iterator
from datetime import timedelta
from socketserver import BaseRequestHandler, ThreadingTCPServer
from threading import Event, Thread
from time import monotonic
from typing import Any

import pytest
from sqlalchemy import event, func, select

from portal import create_app
from portal.core import clock
from portal.extensions import db
from portal.models import Job
from portal.platform import database, jobs, sqlite
from portal.platform.database import transaction
from tests.support.databases import settings

ENOUGH = 1 << 30
LONG = {
    "title_en": "All about us",
    "title_nb": "Alt om oss",
    "body_en": "We are. " * 6000,
    "body_nb": "Vi er. " * 6000,
}


@pytest.fixture
def fill_disk(app, session, dialect) -> Iterator[Callable[..., None]]:
    """Let the database grow no more, or let it grow again: `fill_disk(full=False)`."""
    if dialect != "sqlite":
        pytest.skip("SQLite alone can be told how large its file may be")
    most = [ENOUGH]

    def limit(connection, *_rest):
        connection.execute(f"PRAGMA max_page_count = {most[0]}")

    def fill(*, full: bool = True) -> None:
        most[0] = 1 if full else ENOUGH

    with app.app_context():
        engine = db.engine
    event.listen(engine, "checkout", limit)
    yield fill
    event.remove(engine, "checkout", limit)
    session.close()  # a connection in use would stay open
    engine.dispose()  # its connections keep their limit


def test_who_waited_in_vain_reads_that_their_first_click_may_go_through(
    app, browser, make, dialect, monkeypatch
):
    if dialect != "sqlite":
        pytest.skip("SQLite alone has one lock for all who write")
    monkeypatch.setattr(sqlite, "PATIENCE", 0.05)
    browser.sign_in(make.staff("editor"))
    with app.app_context():
        engine = db.engine
    with engine.connect().execution_options(writing=True) as first_click, first_click.begin():
        refused = browser.fill("site.edit_page", LONG, key="about", expect=503)
    engine.dispose()  # its connections keep their short patience
    assert "this was not saved. If you pressed the button twice, the first may" in refused.text
    assert "We are. We are." in refused.text


def test_with_a_full_disk_people_read_on_and_are_told(browser, make, fill_disk):
    browser.sign_in(make.staff("editor"), now=clock.now() - timedelta(minutes=10))
    fill_disk()
    browser.get("site.page", key="about")  # though it cannot be noted that somebody was here
    refused = browser.fill("site.edit_page", LONG, key="about", expect=503)
    assert "Something that the portal needs is not there just now. Nothing was" in refused.text
    fill_disk(full=False)
    browser.fill("site.edit_page", LONG, key="about")
    assert browser.get("site.page", key="about").h1.text == "All about us"


def test_the_portal_is_not_ready_while_nothing_can_be_written(browser, session, fill_disk):
    browser.open("GET", "/readyz", expect=503)
    assert browser.response.json["database"] == "ok"
    fill_disk()
    browser.open("GET", "/readyz", expect=503)
    assert browser.response.json["database"] == "takes nothing"
    fill_disk(full=False)
    browser.open("GET", "/readyz", expect=503)
    assert browser.response.json["database"] == "ok"
    assert session.scalar(select(func.count(Job.id))) == 0


def test_a_full_disk_costs_a_job_no_try(app, session, fill_disk, monkeypatch):
    def write() -> None:
        with transaction():
            jobs.enqueue("more", {"text": "." * 100_000})

    monkeypatch.setitem(jobs.REGISTRY, "write", write)
    with app.app_context():
        with transaction():
            jobs.enqueue("write")
        fill_disk()
        assert jobs.run_one()
        waiting = db.session.scalars(select(Job)).one()
        assert (waiting.tries, waiting.lease, waiting.failed_at) == (0, None, None)
        assert waiting.run_at > clock.now()


class Stranger(BaseRequestHandler):
    """Answers where a PostgreSQL should, and not as one."""

    def handle(self) -> None:
        if self.server.manner == "silent":
            self.server.over.wait(30)
        elif self.server.manner == "cut":
            self.request.recv(8)
            self.request.sendall(b"N")


@pytest.mark.parametrize("manner", ["silent", "cut", "empty"])
def test_a_database_that_is_none_keeps_nobody_for_long(tmp_path, monkeypatch, manner):
    options = database.engine_options

    def hurried(url: str) -> dict[str, Any]:
        given = options(url)
        return given | {"connect_args": given["connect_args"] | {"connect_timeout": 2}}

    monkeypatch.setattr(database, "engine_options", hurried)
    with ThreadingTCPServer(("127.0.0.1", 0), Stranger) as server:
        server.daemon_threads, server.manner, server.over = True, manner, Event()
        Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        url = f"postgresql+psycopg://portal@127.0.0.1:{server.server_address[1]}/portal"
        client = create_app(settings(url, tmp_path)).test_client()
        began = monotonic()
        answer = client.get("/readyz")
        assert (answer.status_code, answer.json["database"]) == (503, "silent")
        assert client.get("/healthz").status_code == 200
        assert monotonic() - began < 5
        server.over.set()
        server.shutdown()
