"""How transactions begin on SQLite: readers never wait, and writers wait a few seconds at most."""

import sqlite3
from datetime import UTC, datetime
from time import monotonic, sleep
from zoneinfo import ZoneInfo

from sqlalchemy import Connection, Engine, event
from sqlalchemy.exc import OperationalError

from portal.config import SettingError

#: The first version that knows RETURNING.
OLDEST = (3, 35)
#: How long one writer waits for another before the portal says that it is busy, in seconds.
PATIENCE = 5.0


def init_engine(engine: Engine) -> None:
    """Set up the connections and transactions of an engine. Raises SettingError."""
    if sqlite3.sqlite_version_info < OLDEST:
        raise SettingError(
            f"The portal needs SQLite {OLDEST[0]}.{OLDEST[1]} or newer and this Python has"
            f" {sqlite3.sqlite_version}: use a newer one, or name a PostgreSQL in DATABASE_URL."
        )
    event.listen(engine, "connect", connect)
    event.listen(engine, "begin", begin)


def connect(connection: sqlite3.Connection, _record: object) -> None:
    """Set up a new connection."""
    connection.isolation_level = None  # SQLAlchemy says BEGIN, below, in place of the driver
    enable_wal(connection)
    connection.execute("PRAGMA synchronous = NORMAL")
    connection.execute("PRAGMA foreign_keys = ON")
    connection.create_function("timezone", 2, timezone, deterministic=True)
    connection.create_function("lower", 1, lower, deterministic=True)


def enable_wal(connection: sqlite3.Connection) -> None:
    """Turn on the write-ahead log. SQLite does not wait by itself while another process does so."""
    until = monotonic() + PATIENCE
    while True:
        try:
            connection.execute("PRAGMA journal_mode = WAL")
        except sqlite3.OperationalError as error:
            if monotonic() > until or not is_busy(error):
                raise
            sleep(0.01)
        else:
            return


def lower(value: str | float | None) -> str | float | None:
    """Return a text in small letters, as PostgreSQL does: SQLite's own function knows no Ø."""
    return value.lower() if isinstance(value, str) else value


def timezone(zone: str, moment: str | None) -> str | None:
    """Return what the clock shows in a zone at a stored moment, as PostgreSQL's function does."""
    if moment is None:
        return None
    local = datetime.fromisoformat(moment).replace(tzinfo=UTC).astimezone(ZoneInfo(zone))
    return local.replace(tzinfo=None).isoformat(" ")


def begin(connection: Connection) -> None:
    """Begin to read, or take the database's one lock for writing before anything is read.

    SQLite by itself looks for the lock less and less often, so that whoever waited longest would be
    the least likely to get it. Asked again every 50 milliseconds, all have the same chance.
    """
    if not connection.get_execution_options().get("writing"):
        connection.exec_driver_sql("BEGIN")
        return
    until = monotonic() + PATIENCE
    connection.exec_driver_sql("PRAGMA busy_timeout = 50")
    try:
        while not begin_immediate(connection, last_try=monotonic() > until):
            pass
    finally:
        connection.exec_driver_sql(f"PRAGMA busy_timeout = {PATIENCE * 1000:.0f}")


def begin_immediate(connection: Connection, *, last_try: bool) -> bool:
    """Take the lock for writing; tell whether that went well. The last try raises instead."""
    try:
        connection.exec_driver_sql("BEGIN IMMEDIATE")
    except OperationalError as error:
        if last_try or not is_busy(error.orig):
            raise
        return False
    return True


def is_busy(error: BaseException | None) -> bool:
    """Tell whether an error of the driver says that somebody else is writing."""
    return (
        isinstance(error, sqlite3.OperationalError)
        and error.sqlite_errorcode & 0xFF == sqlite3.SQLITE_BUSY
    )
