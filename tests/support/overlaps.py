"""Two transactions that overlap in a known order, without a pause to guess at."""

from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import contextmanager
from functools import partial
from unittest.mock import patch

import pytest
from flask import Flask
from sqlalchemy import text

from portal.extensions import db
from portal.platform import audit
from tests.support.browser import data_to_submit

SOMEBODY_WAITS = text(
    "SELECT EXISTS (SELECT FROM pg_stat_activity"
    " WHERE datname = current_database() AND wait_event_type = 'Lock')"
)


@contextmanager
def meanwhile(
    app: Flask, other: Callable[[], object], *, after: tuple[object, str]
) -> Iterator[None]:
    """Do `other` in a thread when a function first returns, as far as locks let it; then go on.

    What `other` raises is raised at the end. For PostgreSQL.
    """
    if app.config["SQLALCHEMY_DATABASE_URI"].startswith("sqlite"):
        pytest.skip("On SQLite only one writes at a time")
    step, begun = getattr(*after), []

    def run() -> None:
        with app.app_context():
            other()

    def step_and_wait(*given, **more):
        result = step(*given, **more)
        if not begun:
            begun.append(None)
            begun[0] = pool.submit(run)
            wait_until_done_or_locked(begun[0])
        return result

    with ThreadPoolExecutor(1) as pool, patch.object(*after, step_and_wait):
        yield
    assert begun, f"{after[1]} was never called"
    begun[0].result()


def wait_until_done_or_locked(other: Future) -> None:
    while wait([other], timeout=0.01).not_done:
        with db.engine.connect() as connection:
            if connection.scalar(SOMEBODY_WAITS):
                return


def click_twice(app, browser, endpoint, typed, **values):
    """Send a form, and again once the first has written its audit line; return both answers."""
    form = browser.get(endpoint, **values).select_one("main form[method=post]")
    address, answers = browser.address(endpoint, **values), []
    send = partial(browser.client.post, address, data=data_to_submit(form) | typed)
    with meanwhile(app, lambda: answers.append(send()), after=(audit, "record")):
        answers.append(send())
    return answers
