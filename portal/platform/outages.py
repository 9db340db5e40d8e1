"""When the database is gone, full or takes nothing: how that shows, and what helps."""

import sqlite3
from collections.abc import Mapping, Sequence
from time import monotonic

from flask import current_app
from sqlalchemy.exc import (
    DBAPIError,
    InterfaceError,
    InternalError,
    OperationalError,
    TimeoutError,
)

from portal.core.wording import N_

#: What is raised when the database cannot do its part, though nothing is wrong with what was asked.
UNAVAILABLE = (OperationalError, InterfaceError, InternalError, TimeoutError)

FULL = {"53100", sqlite3.SQLITE_FULL}
READ_ONLY = {"25006", sqlite3.SQLITE_READONLY}
#: SQLite cannot read or open its file; PostgreSQL has no more room, goes down or comes up.
BROKEN = {sqlite3.SQLITE_IOERR, sqlite3.SQLITE_CANTOPEN}
BROKEN_CLASSES = ("08", "53", "57P", "58")

GONE = N_("The database does not answer: see that it runs and that DATABASE_URL leads to it.")
NO_SPACE = N_("The disk of the database is full: make room on it.")
NOT_WRITABLE = N_("The database may only be read: let the portal write to it.")

#: For how many seconds administrators are told of what failed.
TOLD_FOR = 300.0


def is_outage(error: Exception) -> bool:
    """Tell whether all would fail now, and not just what was asked; being busy is no outage."""
    if not isinstance(error, UNAVAILABLE) or not isinstance(error, DBAPIError):
        return False
    code = code_of(error)
    if isinstance(code, int):
        return code in {*FULL, *READ_ONLY, *BROKEN}
    return code is None or code in READ_ONLY or code.startswith(BROKEN_CLASSES)


def code_of(error: DBAPIError) -> str | int | None:
    """Return what the database calls an error; without a server, PostgreSQL calls it nothing."""
    if isinstance(error.orig, sqlite3.Error):
        return getattr(error.orig, "sqlite_errorcode", 0) & 0xFF
    code: str | None = getattr(error.orig, "sqlstate", None)
    return code


def record_outage(advice: str) -> None:
    """Remember for administrators what helps against something that failed just now."""
    failures()[advice] = monotonic()


def failures() -> dict[str, float]:
    """Return what helps against what failed in this process, and when that was."""
    failed_at: dict[str, float] = current_app.extensions.setdefault("failures", {})
    return failed_at


def recent_remedies() -> Sequence[str]:
    """Return what helps against what failed in the last minutes."""
    return [advice for advice, at in failures().items() if monotonic() - at < TOLD_FOR]


def explain_outage(error: Exception) -> Mapping[str, str]:
    """Say for the log what happened and, in one line, what whoever runs the portal can do."""
    details = {"reason": type(error).__name__}
    if not is_outage(error):
        return details
    code = code_of(error) if isinstance(error, DBAPIError) else None
    advice = NO_SPACE if code in FULL else NOT_WRITABLE if code in READ_ONLY else GONE
    record_outage(advice)
    return details | {"advice": advice}


def is_unsure(error: Exception) -> bool:
    """Tell whether the connection broke while all was being committed, which may have happened."""
    return (
        isinstance(error, DBAPIError) and error.statement is None and error.connection_invalidated
    )
