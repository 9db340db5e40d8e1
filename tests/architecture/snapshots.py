"""Snapshots of a database, which restore only what was written to."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Protocol

from sqlalchemy import Connection, text

from portal.extensions import db
from portal.models import Base
from tests.support.databases import Database

NAMES = [table.name for table in Base.metadata.sorted_tables]
#: How many rows every table has, and who wrote the newest: transactions have rising numbers.
STAMPS = " UNION ALL ".join(
    f"SELECT '{name}', count(*), max(xmin::text::bigint) FROM \"{name}\""  # noqa: S608 - our names
    for name in NAMES
)
#: Stored functions, whose plans PostgreSQL caches: faster than sending the SQL each time.
WORKS = (
    f"""CREATE FUNCTION kept.stamps() RETURNS TABLE (name text, amount bigint, newest bigint)
LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY {STAMPS}; END $$""",
    "CREATE TABLE kept.stamp AS SELECT * FROM kept.stamps()",
    """CREATE FUNCTION kept.touched() RETURNS SETOF text LANGUAGE plpgsql AS $$ BEGIN
    RETURN QUERY SELECT now.name FROM kept.stamps() now JOIN kept.stamp was USING (name)
    WHERE (now.amount, now.newest) IS DISTINCT FROM (was.amount, was.newest);
END $$""",
    """CREATE FUNCTION kept.restore() RETURNS void LANGUAGE plpgsql AS $$
DECLARE touched text;
BEGIN
    PERFORM set_config('session_replication_role', 'replica', true);
    FOR touched IN SELECT kept.touched() LOOP
        EXECUTE format('DELETE FROM %I', touched);
        EXECUTE format('INSERT INTO %I SELECT * FROM kept.%I', touched, touched);
        EXECUTE format('UPDATE kept.stamp SET newest = (SELECT max(xmin::text::bigint) FROM %I)'
            ' WHERE name = %L', touched, touched);
    END LOOP;
END $$""",
)


class Snapshot(Protocol):
    """A portal as it was when this was made."""

    def touched_tables(self) -> set[str]:
        """Name every table that was written to since, and perhaps others."""

    def restore(self) -> None:
        """Make the sample data what it was."""


def take_snapshot(database: Database) -> Snapshot:
    """Keep a database as it is now."""
    return FileSnapshot(database, database.file) if database.file else TableSnapshot(database)


class FileSnapshot:
    """A copy of an SQLite file, which does not tell what table was written to."""

    def __init__(self, database: Database, file: Path) -> None:
        self.database, self.copy = database, database.keep_rows(file)

    def touched_tables(self) -> set[str]:
        return set(NAMES) if self.copy.has_changed() else set()

    def restore(self) -> None:
        if self.copy.has_changed():
            self.database.clear()


class TableSnapshot:
    """A copy of every table of a PostgreSQL, beside them."""

    def __init__(self, database: Database) -> None:
        self.database = database
        with self.connection() as connection:
            connection.exec_driver_sql("CREATE SCHEMA kept")
            for name in NAMES:
                connection.exec_driver_sql(f'CREATE TABLE kept."{name}" AS TABLE "{name}"')
            for work in WORKS:
                connection.execute(text(work))

    @contextmanager
    def connection(self) -> Iterator[Connection]:
        with self.database.app.app_context(), db.engine.begin() as connection:
            yield connection

    def touched_tables(self) -> set[str]:
        with self.connection() as connection:
            return set(connection.exec_driver_sql("SELECT kept.touched()").scalars())

    def restore(self) -> None:
        with self.connection() as connection:
            connection.exec_driver_sql("SELECT kept.restore()")
