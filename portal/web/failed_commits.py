"""A transaction that the database rolls back leaves no message; a deadlocked one runs once more."""

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import deepcopy
from typing import TypeVar

from flask import request, session
from flask_login import current_user
from sqlalchemy.exc import OperationalError, SQLAlchemyError

from portal.platform import outages

log = logging.getLogger("portal")

DEADLOCK_DETECTED = "40P01"

Result = TypeVar("Result")


@contextmanager
def cookie_follows_rollback() -> Iterator[None]:
    """Put the session cookie back if the database fails: views say “Saved” before the commit."""
    before = deepcopy(dict(session))
    try:
        yield
    except SQLAlchemyError:
        if session:  # a browser that signed out stays signed out
            session.clear()
            session.update(before)
        raise


def retry_on_deadlock(transaction: Callable[[], Result]) -> Result:
    """Run a transaction, and once more if PostgreSQL ended it to let another go on."""
    token = current_user.get_id()
    try:
        return transaction()
    except OperationalError as error:
        # After signing in, a second try would act under a session that was rolled back.
        if outages.code_of(error) != DEADLOCK_DETECTED or current_user.get_id() != token:
            raise
    log.warning("a request is tried again after a deadlock", extra={"endpoint": request.endpoint})
    return transaction()
