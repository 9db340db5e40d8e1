"""A copy of an SQLite database, which is put back under the connections that are open.

A new connection takes longer to read the schema and to prepare its statements than many a test
takes, so they stay open.
"""

import shutil
import sqlite3
from contextlib import closing
from functools import cached_property
from pathlib import Path


class SQLiteSnapshot:
    """What a database file held when this was made."""

    def __init__(self, file: Path) -> None:
        self.file, self.copy = file, file.with_suffix(".copy")
        with closing(sqlite3.connect(self.copy)) as copy:
            self.connection.backup(copy)
        self.read_versions()

    @cached_property
    def connection(self) -> sqlite3.Connection:
        connection = sqlite3.connect(self.file, isolation_level=None, check_same_thread=False)
        connection.execute("PRAGMA synchronous = OFF")
        return connection

    def pragma(self, name: str) -> int:
        return self.connection.execute(f"PRAGMA {name}").fetchone()[0]

    def read_versions(self) -> None:
        self.schema_version = self.pragma("schema_version")
        self.data_version: int | None = self.pragma("data_version")

    def has_changed(self) -> bool:
        """Tell whether anybody has written since the copy was made or put back."""
        return self.pragma("data_version") != self.data_version

    def has_same_schema(self) -> bool:
        """Tell whether what open connections know of the schema holds for the copy too."""
        return self.pragma("schema_version") == self.schema_version

    def restore(self) -> None:
        """Put the copy back, where the file `has_same_schema` and no connection is in use."""
        with closing(sqlite3.connect(f"{self.copy.as_uri()}?immutable=1", uri=True)) as copy:
            copy.backup(self.connection, progress=refuse_to_wait)
        # A backup counts as a change of the schema, on which every connection would read it anew.
        self.connection.execute(f"PRAGMA schema_version = {self.schema_version}")
        self.read_versions()

    def replace_file(self) -> None:
        """Put the copy in place of the file, whatever became of it. Close all connections first."""
        for side in ("", "-wal", "-shm"):  # a connection that was left keeps the old ones
            self.file.with_name(self.file.name + side).unlink(missing_ok=True)
        shutil.copyfile(self.copy, self.file)
        self.read_versions()

    def close(self) -> None:
        """Close the connection. Whether somebody writes from now on is not known."""
        if "connection" in vars(self):
            self.connection.close()
            del self.connection
        self.data_version = None


def refuse_to_wait(status: int, _remaining: int, _total: int) -> None:
    """Fail where the backup would try again for ever."""
    assert status != sqlite3.SQLITE_BUSY, "a test left a transaction that writes"
