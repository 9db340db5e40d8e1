"""A new SQLite file that another process is setting up at the same moment."""

import sqlite3
from contextlib import closing
from threading import Timer

import pytest

from portal.platform import sqlite


@pytest.fixture
def other(tmp_path):
    """A connection that holds the lock of the file before it has a write-ahead log."""
    with closing(sqlite3.connect(tmp_path / "new.db", check_same_thread=False)) as connection:
        connection.execute("BEGIN IMMEDIATE")
        yield connection


@pytest.fixture
def own(tmp_path, other):
    with closing(sqlite3.connect(tmp_path / "new.db")) as connection:
        yield connection


def test_a_connection_waits_for_the_other(own, other):
    release = Timer(0.2, other.rollback)
    release.start()
    try:
        sqlite.connect(own, None)
    finally:
        release.join()
    assert own.execute("PRAGMA journal_mode").fetchone() == ("wal",)


def test_it_does_not_wait_for_ever(own, monkeypatch):
    monkeypatch.setattr(sqlite, "PATIENCE", 0.1)
    with pytest.raises(sqlite3.OperationalError, match="locked"):
        sqlite.connect(own, None)
