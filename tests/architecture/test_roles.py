"""Every guard, tried by everybody, and whether the table of them is complete."""

from collections.abc import Callable
from typing import Any

import pytest
from sqlalchemy import update

from portal.extensions import db
from portal.models import Person
from portal.platform.database import transaction
from tests.architecture.matrix import Row
from tests.architecture.sample_data import KINDS
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import DECIDE_THEMSELVES, ROWS
from tests.support.guards import Guard, find_guard, refusal, request_as

BY_RULE = {"HEAD", "OPTIONS"}
SHUT = {401, 403, 404}
#: What Flask serves by itself, to everybody alike.
FILES = {"static", "bootstrap.static"}
#: What stays open to who has to prove their address again: what is their own, and no role's.
WITHOUT_A_ROLE = {
    "members.accepted_text", "members.ask_by_domain", "members.end_session",
    "members.remove_passkey", "members.rename_passkey", "members.withdraw_privacy",
    "members.withdraw_request", "governance.withdraw_request", "news.end_feed",
    "events.accept", "events.calendar_entry", "events.correct", "events.delegate",
    "events.end_calendar", "events.withdraw",
    # These name no company, and ask for the proof before they do anything.
    "mentors.accept", "mentors.decline", "mentors.mentor", "mentors.session", "mentors.week",
    "programmes.accept_reviewing", "programmes.decline_reviewing", "programmes.one_more",
}  # fmt: skip


def test_every_address_has_a_row_and_every_row_an_address(database):
    there = {
        (method, rule.endpoint)
        for rule in database.app.url_map.iter_rules()
        if rule.endpoint not in FILES
        for method in rule.methods - BY_RULE
    }
    told = {(row.method, row.endpoint) for row in ROWS}
    assert there - told == set(), "addresses of which nobody wrote down who gets what"
    assert told - there == set(), "rows about addresses that are not there"


def test_no_row_is_written_twice():
    names = [str(row) for row in ROWS]
    assert [name for name in names if names.count(name) > 1] == []


@pytest.fixture(scope="module")
def guards(sample: SamplePortal) -> list[tuple[Row, Guard, Callable[[], object]]]:
    """Every row of the table with the guard that it is about."""
    return [(row, *find_guard(sample.app, sample.path_of(row), row.method)) for row in ROWS]


@pytest.mark.parametrize("kind", KINDS)
def test_guards_let_in_whom_the_table_says(
    sample: SamplePortal, guards: Any, no_throttle: None, kind: str
) -> None:
    answers: dict[Guard, int | None] = {}
    wrong = {}
    with request_as(sample.app, sample.visitors[kind].cookie):
        for row, guard, enter in guards:
            if guard not in answers:
                answers[guard] = refusal(enter)
            if not is_expected(row, kind, answers[guard]):
                wrong[str(row)] = answers[guard]
    assert wrong == {}
    assert len(answers) > 400


def test_no_role_opens_anything_while_the_address_is_not_proven(
    sample: SamplePortal, guards: Any, no_throttle: None, request: pytest.FixtureRequest
) -> None:
    request.addfinalizer(sample.restore)
    with sample.app.app_context(), transaction():
        db.session.execute(update(Person).values(verified_at=None))
    closed = [(row, enter) for row, _guard, enter in guards if row.status("unverified") in SHUT]
    opened = set()
    for kind in ("newcomer", "member", "representative", "foreign", "boss"):
        with request_as(sample.app, sample.visitors[kind].cookie):
            opened |= {row.endpoint for row, enter in closed if refusal(enter) is None}
        desk = sample.open("GET", "/desk", kind=kind).text
        assert "One thing needs you" in desk, kind
    assert opened - DECIDE_THEMSELVES == WITHOUT_A_ROLE


def is_expected(row: Row, kind: str, refused: int | None) -> bool:
    """Tell whether the table says that a guard answers so."""
    told = row.status(kind)
    if refused:
        return refused == told
    return told not in SHUT or row.endpoint in DECIDE_THEMSELVES


def test_other_methods_are_not_there(sample: SamplePortal) -> None:
    for method in ("PUT", "PATCH", "DELETE"):
        assert sample.open(method, "/news", kind="boss").status_code in {400, 405}
    assert sample.open("HEAD", "/news", kind="boss").data == b""
    assert sample.changed_rows() == {}


def test_a_subject_of_one_organisation_is_not_at_the_address_of_another(
    sample: SamplePortal,
) -> None:
    tried = set()
    for row in ROWS:
        [rule, *_] = [
            r for r in sample.app.url_map.iter_rules(row.endpoint) if row.method in r.methods
        ]
        if not rule.rule.startswith("/organisations/<slug>/") or "id" not in rule.arguments:
            continue
        own = sample.resolve(row.to.values)
        other = sample.known["own" if own["slug"] == sample.known["young"] else "young"]
        with sample.app.test_request_context():
            path = sample.app.url_for(row.endpoint, **own | {"slug": other})
        for kind in ("boss", "membership", "administrator", "foreign"):
            sent = sample.resolve(row.to.body) | {"csrf_token": sample.visitors[kind].token}
            response = sample.open(row.method, path, kind=kind, data=sent)
            assert response.status_code == 404, f"{kind}: {row}"
        tried.add(row.endpoint)
    assert len(tried) >= 10
    assert sample.changed_rows("throttle") == {}
