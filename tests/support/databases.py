"""Test databases: created once for each kind and each worker, and emptied after every test."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from sqlite3 import Connection as SQLite
from uuid import uuid4

from flask import Flask
from sqlalchemy import Connection, create_engine, event, make_url, text
from sqlalchemy.pool import ConnectionPoolEntry

from portal import create_app
from portal.cli import schema
from portal.config import Settings
from portal.extensions import db
from portal.models import Base
from portal.platform import database, sqlite
from portal.site.jobs import update_statistics
from tests.support.compile_caches import TEMPLATES, CachedRule
from tests.support.sqlite_snapshot import SQLiteSnapshot

Flask.url_rule_class = CachedRule


def settings(url: str, folder: Path, **more: object) -> Settings:
    """Return settings as tests need them: a secret, cheap hashing, files in their own folder."""
    defaults = {
        "secret_key": "for tests alone, and long enough",
        "instance": folder,
        "database_url": url,
        "testing": True,
        "cheap_hashing": True,
        "log_level": "error",
    }
    return Settings(**(defaults | more))


def create_race_app(url: str, folder: str, **more: object) -> Flask:
    """Return an app with long database timeouts, so that races also pass on a slow machine."""
    sqlite.PATIENCE = 60.0
    database.POSTGRESQL_SETTINGS |= dict.fromkeys(
        ("lock_timeout", "statement_timeout", "idle_in_transaction_session_timeout"), 60_000
    )
    return create_app(settings(url, Path(folder), **more))


def create_tables(app: Flask) -> None:
    """Make every table."""
    with app.app_context():
        Base.metadata.create_all(db.engine)
        db.engine.dispose()


def speed_up(app: Flask) -> None:
    """Cache compiled templates and statements, and let SQLite skip fsync."""
    app.jinja_env.bytecode_cache = TEMPLATES
    with app.app_context():
        db.engine.update_execution_options(compiled_cache={})
        if db.engine.dialect.name == "sqlite":
            event.listen(db.engine, "connect", disable_fsync)


def refresh_statistics(app: Flask) -> None:
    """Update the planner's statistics, as the daily job and PostgreSQL's autovacuum would."""
    with app.app_context():
        update_statistics()
        if db.engine.dialect.name == "postgresql":
            with db.engine.connect() as connection:
                autocommit = connection.execution_options(isolation_level="AUTOCOMMIT")
                autocommit.execute(text("VACUUM ANALYZE"))


def disable_fsync(connection: SQLite, _entry: ConnectionPoolEntry) -> None:
    connection.execute("PRAGMA synchronous = OFF")


@contextmanager
def temporary_database(
    server: str | None, folder: Path, like: str | None = None, *, options: str = ""
) -> Iterator[str]:
    """Yield the URL of a new database, empty or a copy of `like`; drop it afterwards."""
    if server is None:
        file = folder / f"{uuid4().hex}.db"
        if like:
            shutil.copyfile(like.removeprefix("sqlite:///"), file)
        yield f"sqlite:///{file}"
        return
    name = f"test_{uuid4().hex}"
    template = f" TEMPLATE {make_url(like).database}" if like else ""
    engine = create_engine(server, isolation_level="AUTOCOMMIT")
    with engine.connect() as connection:
        connection.execute(text(f"CREATE DATABASE {name}{template} {options}"))
    try:
        yield make_url(server).set(database=name).render_as_string(hide_password=False)
    finally:
        with engine.connect() as connection:
            connection.execute(text(f"DROP DATABASE {name} WITH (FORCE)"))
        engine.dispose()


@contextmanager
def migrated_database(server: str | None, folder: Path) -> Iterator[str]:
    """Yield the URL of a migrated database, as a template for others."""
    with temporary_database(server, folder) as url:
        app = create_app(settings(url, folder))
        speed_up(app)
        with app.app_context():
            schema.bring_up_to_date()
            db.engine.dispose()
        yield url


class Database:
    """An app with a database of its own that can be reset."""

    def __init__(self, url: str, folder: Path) -> None:
        self.app = create_app(settings(url, folder))
        speed_up(self.app)
        create_tables(self.app)
        self.file = Path(url.removeprefix("sqlite:///")) if url.startswith("sqlite") else None
        self.snapshot: SQLiteSnapshot | None = None
        if self.file:
            self.keep_rows(self.file)
            self.close()

    def keep_rows(self, file: Path) -> SQLiteSnapshot:
        """Make what an SQLite file holds now that which `clear` goes back to."""
        self.close()
        self.snapshot = SQLiteSnapshot(file)
        return self.snapshot

    def close(self) -> None:
        """Close every connection."""
        with self.app.app_context():
            db.engine.dispose()
        if self.snapshot:
            self.snapshot.close()

    def clear(self) -> None:
        """Empty every table. On SQLite a copy is put back, since some tables refuse to delete."""
        if self.snapshot:
            with self.app.app_context():
                is_in_use = db.engine.pool.checkedout()  # as by a request that a browser left
            if is_in_use or not self.snapshot.has_same_schema():
                self.close()
                self.snapshot.replace_file()
            else:
                self.snapshot.restore()
            return
        with self.app.app_context(), db.engine.begin() as connection:
            connection.execute(text("SET LOCAL lock_timeout = '10s'"))
            delete_all_rows(connection)


#: A line for each table that has rows.
TABLES_WITH_ROWS = " UNION ALL ".join(
    f"SELECT '{table.name}' WHERE EXISTS (SELECT FROM \"{table.name}\")"  # noqa: S608 - our names
    for table in Base.metadata.sorted_tables
)
RESET_SEQUENCES = (
    "SELECT setval(format('%I.%I', schemaname, sequencename)::regclass, 1, false)"
    " FROM pg_sequences WHERE last_value IS NOT NULL"
)
IS_SUPERUSER = "SELECT rolsuper FROM pg_roles WHERE rolname = current_user"


def delete_all_rows(connection: Connection) -> None:
    """Empty a PostgreSQL database and reset its sequences.

    A superuser deletes with triggers off: truncating a hundred tables takes longer than most tests.
    """
    tables = connection.execute(text(TABLES_WITH_ROWS)).scalars().all()
    if not connection.execute(text(IS_SUPERUSER)).scalar_one():
        names = ", ".join(f'"{table.name}"' for table in Base.metadata.sorted_tables)
        connection.execute(text(f"TRUNCATE {names} RESTART IDENTITY CASCADE"))
        return
    connection.execute(text("SET LOCAL session_replication_role = replica"))
    for name in tables:
        connection.execute(text(f'DELETE FROM "{name}"'))  # noqa: S608 - a name of ours
    connection.execute(text(RESET_SEQUENCES))
