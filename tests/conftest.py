"""What every test may ask for: a portal on an empty database with a cluster in it.

A test runs on SQLite. Those marked `both_databases` run on a real PostgreSQL as well: tests of
locks, constraints, sorting, search, migrations and races. `--db sqlite` or `--db postgresql` runs
whatever is chosen on that one alone, `--db both` on both.
"""

import gc
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from datetime import datetime
from pathlib import Path
from unittest.mock import patch

import pytest
from flask import Flask
from sqlalchemy.orm import Session

from portal.cli.catalogues import compile_all
from portal.core import clock
from portal.extensions import db
from portal.platform import throttle
from portal.web import failed_commits
from tests import factories
from tests.support import postgres
from tests.support.browser import Browser
from tests.support.databases import Database, migrated_database, temporary_database
from tests.support.read_committed import read_committed

pytest_plugins = ["tests.support.midnight", "tests.support.order", "tests.support.parts"]

KINDS = ("sqlite", "postgresql")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--db", choices=[*KINDS, "both"], help="run on this kind of database")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "both_databases: runs on SQLite and on PostgreSQL")
    config.addinivalue_line("markers", "on_postgresql: runs there, for others do it on SQLite")


def pytest_collection_finish() -> None:
    """Freeze what is loaded by now: the garbage collector would scan it again and again."""
    gc.freeze()
    gc.set_threshold(100_000, 20, 100)


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "dialect" in metafunc.fixturenames:
        marked = metafunc.definition.get_closest_marker
        usual = "both" if marked("both_databases") else "sqlite"
        usual = "postgresql" if marked("on_postgresql") else usual
        chosen = metafunc.config.getoption("db") or usual
        kinds = list(KINDS) if chosen == "both" else [chosen]
        metafunc.parametrize("dialect", kinds, ids=kinds, scope="session")


@pytest.fixture(scope="session", autouse=True)
def _compile_catalogues() -> None:
    compile_all()


@pytest.fixture(autouse=True)
def _no_retry() -> Iterator[None]:
    """Let a deadlock fail its request: a second try would hide a wrong order of locks."""
    with patch.object(failed_commits, "DEADLOCK_DETECTED", ""):
        yield


@pytest.fixture(scope="session")
def postgres_server() -> Iterator[str]:
    with postgres.server() as url:
        yield url


@pytest.fixture(scope="session")
def server(dialect: str, request: pytest.FixtureRequest) -> str | None:
    """The PostgreSQL server of this worker, or nothing for SQLite."""
    return request.getfixturevalue("postgres_server") if dialect == "postgresql" else None


@pytest.fixture(scope="session")
def migrated_sqlite(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with migrated_database(None, tmp_path_factory.mktemp("migrated")) as url:
        yield url


@pytest.fixture(scope="session")
def migrated_postgresql(
    postgres_server: str, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[str]:
    with migrated_database(postgres_server, tmp_path_factory.mktemp("migrated")) as url:
        yield url


@pytest.fixture(scope="session")
def database(server: str | None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Database]:
    folder = tmp_path_factory.mktemp("database")
    with temporary_database(server, folder) as url:
        database = Database(url, folder)
        yield database
        database.close()


@pytest.fixture
def app(database: Database) -> Iterator[Flask]:
    yield database.app
    database.app.extensions.pop("failures", None)
    database.clear()


@pytest.fixture
def empty(app: Flask) -> Flask:
    """A portal that nobody has set up: ask for it instead of `session`, `make` or `browser`."""
    return app


@pytest.fixture
def session(app: Flask) -> Iterator[Session]:
    """What a test writes and reads beside the portal; a cluster and its first pages are there."""
    with app.app_context():
        engine = db.engine
    with Session(engine.execution_options(writing=False)) as session:
        with factories.filling(session):
            factories.set_up()
        session.commit()
        if engine.dialect.name == "sqlite":
            read_committed(session)
        yield session
        session.rollback()


@pytest.fixture
def make(session: Session) -> Iterator[object]:
    """Factories, usable only where there is a session to put things in."""
    with factories.filling(session):
        yield factories


@pytest.fixture
def browser(app: Flask, session: Session) -> Browser:
    return Browser(app, session)


@pytest.fixture
def another_browser(app: Flask, session: Session) -> Browser:
    """A second one, for tests with two people."""
    return Browser(app, session)


@pytest.fixture
def at(monkeypatch: pytest.MonkeyPatch) -> Callable[[datetime], None]:
    """Set the clock: `at(datetime(2026, 12, 1, 12, tzinfo=UTC))`."""

    def set_clock(moment: datetime) -> None:
        # Not `clock.now` itself: the defaults of columns hold that function, and would not follow.
        monkeypatch.setattr(clock, "FIXED_TIME", ContextVar("fixed_time", default=moment))

    return set_clock


@pytest.fixture
def data() -> Path:
    """Files that tests upload."""
    return Path(__file__).parent / "data"


@pytest.fixture
def no_throttle(monkeypatch: pytest.MonkeyPatch) -> None:
    """Switch the rate limits off."""
    monkeypatch.setattr(throttle, "hit", lambda *_: None)
