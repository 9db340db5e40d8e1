"""Who is sent to which address: what the tests of all pages and all forms share."""

from collections.abc import Sequence
from datetime import date, timedelta
from importlib import import_module
from pkgutil import iter_modules
from typing import Any

import pytest

from tests.architecture import matrix
from tests.architecture.matrix import Row, rows_of
from tests.architecture.sample_data import KINDS

ROOMS = [import_module(f"{matrix.__name__}.{each.name}") for each in iter_modules(matrix.__path__)]
ROWS: Sequence[Row] = [row for room in ROOMS for row in rows_of(room.TABLE, room.WAYS)]
#: Pages that turn away some whom their guard let in.
DECIDE_THEMSELVES = {
    "events.own_calendar",
    "members.choose_company", "members.new_organisation", "members.register",
    "programmes.admit", "programmes.extensions",
    "programmes.move_milestone", "programmes.send", "programmes.sign_agreement",
    "site.components", "site.mailbox",
}  # fmt: skip


def row_params(*, method: str) -> list[Any]:
    """Return the rows of a method, each as a test of its own."""
    found = [row for row in ROWS if row.method == method]
    return [pytest.param(row, id=f"{row.endpoint} {row.variant}".strip()) for row in found]


def visitors(row: Row) -> list[str]:
    """Return who is sent to an address: one for each answer, or everybody if the page decides.

    Whom its guard lets in, `test_roles` asks for everybody, without a page.
    """
    one_each = list({row.status(kind): kind for kind in reversed(KINDS)}.values())
    return list(KINDS) if row.endpoint in DECIDE_THEMSELVES else one_each


def who_may(row: Row) -> str:
    """Return who gets furthest with a form."""
    able = row.those_who(get_in=True) or [kind for kind in KINDS if row.status(kind) in (409, 422)]
    return "boss" if "boss" in able or not able else able[-1]


def has_page(row: Row) -> bool:
    """Tell whether a POST has a page with its form at the same address."""
    return any(
        (page.method, page.endpoint, page.to.values) == ("GET", row.endpoint, row.to.values)
        for page in ROWS
    )


def readers(row: Row) -> list[str]:
    """Return the least and the most privileged of those who may open a page."""
    may = [kind for kind in row.those_who(get_in=True) if row.status(kind) == 200]
    return list(dict.fromkeys([may[0], may[-1]])) if may else []


def other_answer(control, answer):
    """Return another answer for a control, or None where none is easily made."""
    kind = control.get("type")
    if control.tag == "select":
        return next((each for each in control.value_options if each and each != answer), None)
    if kind == "checkbox":
        ticked = [answer] if isinstance(answer, str) else answer or []
        return sorted({*ticked} ^ {control.get("value")})
    if kind == "radio":  # one that is not answered replaces nothing
        return None if answer in {None, control.get("value")} else control.get("value")
    if kind == "date":
        return str(date.fromisoformat(answer) + timedelta(days=1)) if answer else "2035-01-01"
    if kind in {"hidden", "file", "submit", "datetime-local"} or not isinstance(answer, str):
        return None
    return str(int(answer) + 1) if answer.isdigit() else f"{answer}x"
