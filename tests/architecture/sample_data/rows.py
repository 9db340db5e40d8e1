"""Adding rows that have no factory to the factories' session."""

from typing import TypeVar

from tests.factories import base

T = TypeVar("T")


def put(row: T) -> T:
    """Put a row into the session that is being filled."""
    assert base.SESSION is not None
    base.SESSION.add(row)
    base.SESSION.flush()
    return row


def flush() -> None:
    """Flush the session, so that version numbers are final."""
    assert base.SESSION is not None
    base.SESSION.flush()
