"""The demo on a fixed day: loaded once, shared by tests that read, copied for those that write."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from portal.demo.load import load as load_cluster
from portal.extensions import db
from tests.support.databases import Database, temporary_database

#: A Monday in winter, at two in the afternoon in Bergen.
NOW = datetime(2026, 11, 23, 13, tzinfo=UTC)
PASSWORD = "winter-ferry-42"


@dataclass(frozen=True, kw_only=True)
class DemoPortal:
    """A portal with the demo in it."""

    database: Database
    url: str
    folder: Path

    @contextmanager
    def copy(self, server: str | None, folder: Path) -> Iterator[Database]:
        """Yield a copy, with its files, for a test that changes it."""
        self.database.close()
        own = folder / "invented"
        shutil.copytree(self.folder, own, ignore=shutil.ignore_patterns("*.db*", "*.copy*"))
        with temporary_database(server, own, like=self.url) as url:
            database = Database(url, own)
            yield database
            database.close()


@contextmanager
def load(server: str | None, folder: Path) -> Iterator[DemoPortal]:
    """Yield a portal with the demo in it."""
    with temporary_database(server, folder) as url:
        database = Database(url, folder)
        with database.app.app_context():
            load_cluster(password=PASSWORD, now=NOW)
            db.session.remove()
        yield DemoPortal(database=database, url=url, folder=folder)
        database.close()
