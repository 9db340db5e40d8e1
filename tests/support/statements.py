"""Recording the SQL statements that are sent."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from flask import request_started
from sqlalchemy import Engine, event

MOST, ON_A_DESK = 12, 18
#: The pages that may read more than `MOST` times; docs/performance.md says why.
BUDGETS = {"site.desk": ON_A_DESK, "programmes.assess": 17, "programmes.promote": 15}
#: How often the last request read. Writes depend on the clock: a session notes when it was seen.
reads: ContextVar[int] = ContextVar("reads", default=0)
#: Statements that no budget counts.
TRANSACTION_CONTROL = ("BEGIN", "COMMIT", "ROLLBACK", "SET", "PRAGMA", "SAVEPOINT", "RELEASE")


class Statement(str):
    """A statement that was sent, with its `parameters`."""

    parameters: Any


@contextmanager
def recorded_statements() -> Iterator[list[Statement]]:
    """Listen to every statement that is sent, to whichever database."""
    statements: list[Statement] = []

    def note(_connection, _cursor, statement: str, parameters: Any, *_rest: object) -> None:
        if not statement.lstrip().upper().startswith(TRANSACTION_CONTROL):
            statements.append(Statement(statement))
            statements[-1].parameters = parameters

    event.listen(Engine, "before_cursor_execute", note)
    try:
        yield statements
    finally:
        event.remove(Engine, "before_cursor_execute", note)


@request_started.connect
def count_anew(_app, **_more: object) -> None:
    reads.set(0)


@event.listens_for(Engine, "before_cursor_execute")
def count_read(_connection, _cursor, statement: str, *_rest: object) -> None:
    if statement.lstrip("( ").startswith(("SELECT", "WITH")):
        reads.set(reads.get() + 1)
