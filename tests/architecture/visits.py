"""Who is sent to which address: what the tests of all pages and all forms share."""

from collections.abc import Sequence
from typing import Any

import pytest

from tests.architecture.matrix import (
    Row,
    aid,
    assessments,
    ballots,
    belonging,
    bodies,
    cohorts,
    companies,
    deciding,
    events,
    factors,
    figures,
    importing,
    initiatives,
    joining,
    label,
    meetings,
    members,
    mentors,
    news,
    privacy,
    programmes,
    rows_of,
    search,
    site,
    strategy,
    ways,
)
from tests.architecture.sample_data import KINDS

ROOMS = (
    members, factors, ways, privacy, importing, joining, belonging,
    site, programmes, deciding, cohorts, mentors, search,
    news, events, companies, aid, figures, assessments, ballots, label,
    strategy,
    initiatives,
    bodies,
    meetings,
)  # fmt: skip
ROWS: Sequence[Row] = [row for room in ROOMS for row in rows_of(room.TABLE, room.WAYS)]
#: Pages that turn away some whom their guard let in.
DECIDE_THEMSELVES = {
    "events.own_calendar",
    "members.choose_company", "members.new_organisation", "members.register",
    "programmes.admit", "programmes.extensions",
    "programmes.move_milestone", "programmes.send", "programmes.sign_agreement",
    "site.components", "site.mailbox",
}  # fmt: skip


def named(*, method: str) -> list[Any]:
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
    """Tell whether the form of a deed is a page at the same address."""
    return any(
        (page.method, page.endpoint, page.to.values) == ("GET", row.endpoint, row.to.values)
        for page in ROWS
    )


def readers(row: Row) -> list[str]:
    """Return who reads a page closely: whoever may and is least, and whoever may and is most."""
    may = [kind for kind in row.those_who(get_in=True) if row.status(kind) == 200]
    return list(dict.fromkeys([may[0], may[-1]])) if may else []
