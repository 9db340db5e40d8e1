"""Transactions: each is begun to read or to write, so that SQLite and PostgreSQL behave alike."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from hashlib import sha256
from typing import TYPE_CHECKING, Any, cast

from flask import Flask
from sqlalchemy import (
    BigInteger,
    Connection,
    CursorResult,
    Executable,
    Update,
    event,
    func,
    literal,
    select,
    text,
)
from sqlalchemy.dialects import postgresql, sqlite as sqlite_dialect

from portal.extensions import db
from portal.models import Base
from portal.platform import sqlite

if TYPE_CHECKING:
    import psycopg

#: What does not count as a statement: the frame of a transaction.
FRAME = ("BEGIN", "COMMIT", "ROLLBACK", "SET", "PRAGMA", "SAVEPOINT", "RELEASE")
#: What PostgreSQL is told at the beginning of each transaction. Times are in milliseconds.
POSTGRESQL_SETTINGS = {
    "timezone": "UTC",
    "datestyle": "ISO",  # the driver reads no other
    "lock_timeout": round(sqlite.PATIENCE * 1000),
    "statement_timeout": 15_000,
    "idle_in_transaction_session_timeout": 30_000,
    "jit": "off",  # compiling a statement with many subqueries takes seconds, running it does not
}

#: How many statements this request, job or command has sent.
statements: ContextVar[int] = ContextVar("statements", default=0)


def engine_options(url: str) -> dict[str, object]:
    """Return how the engine connects: nobody waits for ever.

    Parameters stay out of the words of its errors, which end in the log.
    """
    if url.startswith("sqlite"):
        return {"hide_parameters": True, "connect_args": {"timeout": sqlite.PATIENCE}}
    return {
        "hide_parameters": True,
        # Whatever the server's default: who waited for a lock must read what was done meanwhile.
        "isolation_level": "READ COMMITTED",
        "pool_size": 8,
        "max_overflow": 8,
        "pool_timeout": 10,
        "pool_recycle": 1800,
        "pool_pre_ping": True,
        "connect_args": {
            "application_name": "portal",
            "client_encoding": "utf8",  # else a database without an encoding answers in bytes
            "connect_timeout": 5,
            "tcp_user_timeout": 30_000,  # a line that is dead, and says so to nobody
        },
    }


def init_app(app: Flask) -> None:
    """Count what the app's engine sends, and let SQLite know who writes."""
    with app.app_context():
        engine = db.engine
    event.listen(engine, "before_cursor_execute", count_statement)
    if engine.dialect.name == "sqlite":
        sqlite.init_engine(engine)
    else:
        event.listen(engine, "connect", prepare_nothing_for_others)
        event.listen(engine, "begin", limit_times)


def prepare_nothing_for_others(connection: "psycopg.Connection", _record: object) -> None:
    """Prepare no statements behind a pooler: it lends the connection that knows them to others.

    Behind one, the process that answers is another than the one that greeted.
    """
    [answering] = connection.execute("SELECT pg_backend_pid()").fetchone() or (None,)
    connection.rollback()
    if answering != connection.info.backend_pid:
        connection.prepare_threshold = None


def limit_times(connection: Connection) -> None:
    """Let nobody on PostgreSQL wait for ever, but for commands that run with `patient`.

    It is said of each transaction, since connection poolers lend another connection to each, and
    take no settings at the start of one.
    """
    settings = dict(POSTGRESQL_SETTINGS)
    if connection.get_execution_options().get("patient"):
        settings |= {name: 0 for name in settings if name.endswith("_timeout")}
    sql = "; ".join(f"SET LOCAL {name} = {value}" for name, value in settings.items())
    connection.exec_driver_sql(sql)


def count_statement(
    _connection: Connection, _cursor: object, statement: str, *_rest: object
) -> None:
    """Count what is sent to the database, for the line in the log and for the budgets."""
    if not statement.startswith(FRAME):
        statements.set(statements.get() + 1)


def begin(*, writing: bool) -> None:
    """Begin a transaction of the session. The one before it ends: what it read may be outdated."""
    db.session.rollback()
    db.session.connection(execution_options={"writing": writing})


def lock_by_name(name: str, *, shared: bool = False) -> None:
    """Wait until no other transaction under this name is left. On SQLite all writers do.

    Call it before any row is locked, so that whoever waits here holds up nobody. Those who
    `shared` the name do not wait for one another.
    """
    if db.engine.dialect.name == "postgresql":
        number = int.from_bytes(sha256(name.encode()).digest()[:8], "big", signed=True)
        lock = func.pg_advisory_xact_lock_shared if shared else func.pg_advisory_xact_lock
        db.session.execute(select(lock(literal(number, BigInteger))))


def read_columns(
    statement: Executable, values: Mapping[str, object] | None = None
) -> CursorResult[*tuple[Any, ...]]:
    """Run a statement that selects columns, for what every page reads.

    The session would make ready for objects first, which takes longer than to read a few rows.
    """
    db.session.flush()
    return db.session.connection().execute(statement, values)


def update_rows(statement: Update) -> int:
    """Run an update, and return how many rows it matched."""
    return cast("CursorResult[()]", db.session.execute(statement)).rowcount


def allow_seconds(seconds: int) -> None:
    """Let each statement take so long until the transaction ends: for one that writes very much."""
    if db.engine.dialect.name == "postgresql":
        db.session.execute(text(f"SET LOCAL statement_timeout = {seconds * 1000}"))


@contextmanager
def transaction(*, writing: bool = True) -> Iterator[None]:
    """Keep all that is done inside, or nothing: for jobs and commands, which have no view."""
    begin(writing=writing)
    try:
        yield
        db.session.commit()
    finally:
        db.session.rollback()


@contextmanager
def separate_transaction() -> Iterator[Connection]:
    """Write something small that stays whatever becomes of the request: throttles, last-seen.

    Only before or after a transaction that writes: on SQLite the second would wait for the first,
    which waits for it. Raises RuntimeError inside one.
    """
    if is_writing():
        raise RuntimeError("separate_transaction() inside one that writes would wait for itself")
    with db.engine.connect().execution_options(writing=True) as connection, connection.begin():
        yield connection


def is_writing() -> bool:
    """Tell whether the session is in a transaction that was begun to write."""
    if not db.session.registry.has() or not db.session().in_transaction():
        return False
    return bool(db.session.connection().get_execution_options().get("writing"))


def insert(model: type[Base]) -> postgresql.Insert | sqlite_dialect.Insert:
    """Return the INSERT of the database in use: unlike SQLAlchemy's own it knows ON CONFLICT."""
    if db.engine.dialect.name == "postgresql":
        return postgresql.insert(model)
    return sqlite_dialect.insert(model)


#: What `transaction` was called before.
unit = transaction
