"""Recording the SQL statements that are sent."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from sqlalchemy import Engine, event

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
