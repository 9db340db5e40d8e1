"""Calling the access guard of a view without rendering its page."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from inspect import getclosurevars
from typing import Any, NamedTuple
from urllib.parse import unquote

from flask import Flask
from werkzeug.exceptions import Unauthorized

from portal.core.errors import Missing, NotAllowed, Refused
from portal.extensions import db
from portal.platform.database import begin
from portal.web.access import guard_of

REFUSALS: Mapping[type[Exception], int] = {
    Unauthorized: 401, NotAllowed: 403, Missing: 404, Refused: 409,
}  # fmt: skip


class Guard(NamedTuple):
    """What decides access to a view. Equal guards give equal answers."""

    guard: Any
    finder: Any
    public: bool
    subject: str


def find_guard(app: Flask, path: str, method: str = "GET") -> tuple[Guard, Callable[[], object]]:
    """Return the guard of a path, and a function that runs it for the current user."""
    path = unquote(path.partition("?")[0])
    endpoint, values = app.url_map.bind("localhost").match(path, method)
    view = app.view_functions[endpoint]
    # How a guard finds its subject is only in its closure.
    enter = getclosurevars(view).nonlocals.get("enter", lambda: None)
    closure = getclosurevars(enter).nonlocals
    guard = Guard(guard_of(view), closure.get("on"), closure.get("public", False), repr(values))
    return guard, lambda: enter(**values)


def refusal(enter: Callable[[], object]) -> int | None:
    """Return the status with which somebody is turned away, if they are."""
    try:
        enter()
    except tuple(REFUSALS) as refused:
        return next(status for kind, status in REFUSALS.items() if isinstance(refused, kind))
    return None


@contextmanager
def request_as(app: Flask, cookie: str) -> Iterator[None]:
    """Make requests as whoever has this cookie."""
    with app.test_request_context(headers={"Cookie": f"portal={cookie}"}):
        app.preprocess_request()
        begin(writing=False)
        yield
        db.session.remove()
