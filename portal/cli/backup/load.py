"""Bringing a backup back, in one transaction."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

from obstore.store import ObjectStore
from sqlalchemy import Connection, Engine, Table, exists, func, inspect, select, text

from portal.cli.backup import rows
from portal.cli.backup.archive import Manifest, saved_files
from portal.cli.backup.problem import BackupError
from portal.cli.backup.rows import SavedTable
from portal.models import Base, Cluster, Organisation, Person, StoredFile
from portal.platform.file_store import list_keys
from portal.platform.files import small_key

#: Without any of these nobody has begun to use the portal: what else there is, it wrote itself.
BEGUN = (Cluster, Organisation, Person)


def restore(
    path: Path,
    manifest: Manifest,
    tables: Iterable[SavedTable],
    *,
    engine: Engine,
    store: ObjectStore,
    replace: bool,
) -> None:
    """Load rows of this version and the files of a checked archive, all of it or nothing."""
    with (
        engine.execution_options(writing=True, patient=True).connect() as connection,
        connection.begin(),
    ):
        if not replace:
            refuse_to_overwrite(connection)
        replace_rows(connection, Base.metadata.tables, tables)
        _move_sequences(connection)
        for key, content in saved_files(path):
            store.put(key, content)
        named = connection.scalars(select(StoredFile.key)).all()
    if replace:  # the store may have a file that the rows name and the archive lacks
        _delete_other_files(store, {*manifest.files, *named, *map(small_key, named)})


def replace_rows(
    connection: Connection, tables: Mapping[str, Table], saved_tables: Iterable[SavedTable]
) -> None:
    """Put saved rows in the place of all that the tables hold."""
    with _constraints_deferred(connection, list(tables)):
        _delete_rows(connection, tables.values())
        for saved in saved_tables:
            rows.load(connection, tables[saved.name], saved)


def refuse_to_overwrite(connection: Connection) -> None:
    """Insist that nobody has begun to use this database, of whichever version it is."""
    tables = inspect(connection).get_table_names()
    for model in BEGUN:
        if model.__tablename__ in tables and connection.scalar(select(exists(select(model.id)))):
            raise BackupError(
                f"The database is not empty ({model.__tablename__} has rows): use another one, or"
                " add --replace to delete what it holds."
            )


@contextmanager
def _constraints_deferred(connection: Connection, tables: Sequence[str]) -> Iterator[None]:
    """Keep triggers quiet, and let foreign keys be checked when all rows are there."""
    if connection.dialect.name == "sqlite":
        connection.exec_driver_sql("PRAGMA defer_foreign_keys = ON")
        query = "SELECT name, sql FROM sqlite_master WHERE type = 'trigger'"
        triggers = connection.exec_driver_sql(query).all()
        for trigger in triggers:
            connection.exec_driver_sql(f'DROP TRIGGER "{trigger.name}"')
        yield
        for trigger in triggers:
            connection.exec_driver_sql(trigger.sql)
        _rebuild_text_indexes(connection)
    else:
        _set_foreign_keys(connection, tables, "DEFERRABLE INITIALLY DEFERRED")
        yield
        connection.exec_driver_sql("SET CONSTRAINTS ALL IMMEDIATE")
        _set_foreign_keys(connection, tables, "NOT DEFERRABLE")


def _rebuild_text_indexes(connection: Connection) -> None:
    """Let SQLite read the texts again that its full-text indexes follow by triggers."""
    query = "SELECT name FROM sqlite_master WHERE sql LIKE 'CREATE VIRTUAL TABLE%fts5%'"
    for name in connection.exec_driver_sql(query).scalars().all():
        connection.exec_driver_sql(f'INSERT INTO "{name}"("{name}") VALUES (\'rebuild\')')  # noqa: S608


def _set_foreign_keys(connection: Connection, tables: Sequence[str], how: str) -> None:
    """Change the keys of these tables alone: the database may hold others that are not ours."""
    query = text(
        "SELECT conrelid::regclass::text AS place, conname FROM pg_constraint"
        " WHERE contype = 'f' AND conrelid = ANY(CAST(:tables AS regclass[]))"
    )
    for key in connection.execute(query, {"tables": tables}).all():
        change = f'ALTER TABLE {key.place} ALTER CONSTRAINT "{key.conname}" {how}'
        connection.exec_driver_sql(change)


def _delete_rows(connection: Connection, tables: Iterable[Table]) -> None:
    if connection.dialect.name == "postgresql":
        names = ", ".join(f'"{table.name}"' for table in tables)
        connection.exec_driver_sql(f"TRUNCATE {names}")
    else:
        for table in tables:
            connection.execute(table.delete())


def _move_sequences(connection: Connection) -> None:
    """Let numbers that PostgreSQL gives out go on after the highest one restored."""
    if connection.dialect.name != "postgresql":
        return
    for table in Base.metadata.tables.values():
        for column in table.columns:
            if column.identity is not None:
                _move_sequence(connection, table, column.name)


def _move_sequence(connection: Connection, table: Table, column: str) -> None:
    highest = connection.scalar(select(func.max(table.columns[column])))
    connection.execute(
        text("SELECT setval(pg_get_serial_sequence(:name, :column), :next, false)"),
        {"name": table.name, "column": column, "next": (highest or 0) + 1},
    )


def _delete_other_files(store: ObjectStore, kept: Container[str]) -> None:
    for key in [key for key in list_keys(store) if key not in kept]:
        store.delete(key)
