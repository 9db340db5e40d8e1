"""Who may do what with boards and groups, and what becomes of a request: written out by hand."""

import inspect
from datetime import UTC, date, datetime, timedelta
from itertools import product
from types import SimpleNamespace as Thing
from uuid import UUID

import pytest
from hypothesis import given, settings, strategies as st

from portal.core.errors import NotAllowed, Refused
from portal.governance.bodies import policy, rules
from portal.governance.bodies.workflow import SEAT_REQUEST
from portal.models import (
    PORTAL,
    Actor,
    AffiliationRole,
    BodyJoining,
    BodyKind,
    RequestState,
    SeatHeld,
    SeatRole,
    StaffRole,
    Standing,
)

GROUP, BOARD, FIRM = UUID(int=1), UUID(int=2), UUID(int=3)
NOW = datetime(2026, 3, 10, 11, tzinfo=UTC)


def somebody(number, *, staff=(), role=None, seats=()):
    """Make an actor: of the staff, of a member, with seats as (body, role)."""
    standing = Standing(
        organisation_id=FIRM, organisation_name="Nordlys", slug="nordlys", role=role
    )
    held = [SeatHeld(body_id=body, kind=BodyKind.BOARD, role=seat) for body, seat in seats]
    return Actor(
        id=UUID(int=number), name="", staff=frozenset(staff), seats=tuple(held),
        standings=(standing,) if role else (),
    )  # fmt: skip


PEOPLE = {
    "office": somebody(10, staff=[StaffRole.MEMBERSHIP]),
    "editor": somebody(11, staff=[StaffRole.EDITOR]),
    "portal admin": somebody(12, staff=[StaffRole.ADMINISTRATOR]),
    "chair of both": somebody(13, seats=[(GROUP, SeatRole.CHAIR), (BOARD, SeatRole.SECRETARY)]),
    "member of both": somebody(
        14, role=AffiliationRole.MEMBER,
        seats=[(GROUP, SeatRole.MEMBER), (BOARD, SeatRole.OBSERVER)],
    ),
    "representative": somebody(15, role=AffiliationRole.REPRESENTATIVE),
    "colleague": somebody(16, role=AffiliationRole.MEMBER),
    "nobody": somebody(17),
    "portal": PORTAL,
}  # fmt: skip
group = Thing(id=GROUP, kind=BodyKind.WORKING_GROUP, joining=BodyJoining.OPEN, dissolved_on=None)
board = Thing(id=BOARD, kind=BodyKind.BOARD, joining=BodyJoining.APPOINTED, dissolved_on=None)
held = {"person_id": PEOPLE["member of both"].id, "organisation_id": FIRM}
seat = Thing(body=group, awaits_successor=False, **held)
left = Thing(body=group, awaits_successor=True, **held)
left_board = Thing(body=board, awaits_successor=True, **held)
asked = Thing(body=group, person_id=PEOPLE["colleague"].id)

OFFICE = {"office", "portal admin"}
TABLE = [
    ("manages_body", group, OFFICE),
    ("gives_seats", group, OFFICE | {"chair of both"}),
    ("gives_seats", board, OFFICE),
    ("writes_to_body", board, OFFICE | {"chair of both"}),
    ("requests_seat", group, {"representative", "colleague"}),
    ("requests_seat", board, set()),
    ("is_welcome", group, {"member of both", "representative", "colleague"}),
    ("is_welcome", board, set()),
    ("is_welcome", Thing(**vars(group) | {"kind": BodyKind.ASSEMBLY}), set()),
    ("is_welcome", Thing(**vars(group) | {"dissolved_on": NOW.date()}), set()),
    ("ends_seat", seat, OFFICE | {"chair of both", "member of both"}),
    ("ends_seat", left, OFFICE | {"chair of both"}),
    ("strikes_out_seat", seat, OFFICE | {"chair of both"}),
    ("hands_on_seat", seat, OFFICE | {"chair of both"}),
    ("hands_on_seat", left, OFFICE | {"chair of both", "representative"}),
    ("hands_on_seat", left_board, OFFICE),
    ("holds_seat", seat, {"member of both"}),
    ("answers_request", asked, OFFICE | {"chair of both"}),
    ("withdraws_request", asked, {"colleague"}),
    ("closes_request", asked, {"portal"}),
]
ALONE = {
    "membership_staff": OFFICE,
    "reads_names": OFFICE | {"editor", "member of both", "representative", "colleague"},
}


@pytest.mark.parametrize(("name", "thing", "may"), TABLE)
def test_who_may_do_what(name, thing, may):
    assert {who for who, actor in PEOPLE.items() if getattr(policy, name)(actor, thing)} == may


def test_every_policy_stands_here():
    for name, may in ALONE.items():
        assert {who for who, actor in PEOPLE.items() if getattr(policy, name)(actor)} == may
    names = {name for name, _f in inspect.getmembers(policy, inspect.isfunction)}
    assert names == {name for name, _thing, _may in TABLE} | set(ALONE)


MOVES = {
    "accept": ("office", "accepted"), "decline": ("office", "declined"),
    "withdraw": ("colleague", "withdrawn"), "lapse": ("portal", "withdrawn"),
}  # fmt: skip


@pytest.mark.parametrize(("state", "move"), [*product(RequestState, MOVES)])
def test_a_request_is_answered_once(state, move):
    who, target = MOVES[move]
    request = Thing(body=group, person_id=PEOPLE["colleague"].id, state=state)
    with pytest.raises(NotAllowed):
        SEAT_REQUEST.make(move, request, actor=PEOPLE["nobody"], now=NOW)
    if state is not RequestState.OPEN:
        with pytest.raises(Refused):
            SEAT_REQUEST.make(move, request, actor=PEOPLE[who], now=NOW)
        return
    SEAT_REQUEST.make(move, request, actor=PEOPLE[who], now=NOW)
    assert request.state.value == target
    assert {each.name for each in SEAT_REQUEST} == set(MOVES)


day = st.dates(date(1990, 1, 1), date(2090, 1, 1))


@settings(max_examples=60, deadline=None, derandomize=True)
@given(first=st.none() | day, last=st.none() | day)
def test_both_days_of_a_term_count_where_the_cluster_is(first, last):
    term = rules.term_between(rules.SeatPeriod(first, last), zone="Europe/Oslo", now=NOW)
    if first in {None, NOW.date()}:
        assert term.starts_at == NOW
    else:
        assert (term.starts_at.date(), term.starts_at.hour) == (first, 0)
    if last:
        assert (term.ends_at - timedelta(seconds=1)).date() == last


def test_a_term_of_two_years_ends_the_day_before():
    body = Thing(term_months=24)
    assert rules.last_day_of_term(body, date(2024, 3, 1)) == date(2026, 2, 28)
    assert rules.last_day_of_term(Thing(term_months=None), date(2024, 3, 1)) is None


@pytest.mark.parametrize(
    ("first", "months", "last"),
    [
        ("2028-02-29", 24, "2030-02-28"),
        ("2028-02-29", 48, "2032-02-28"),
        ("2026-08-31", 6, "2027-02-28"),
        ("2026-08-28", 6, "2027-02-27"),
        ("2027-03-31", 18, "2028-09-30"),
    ],
)
def test_a_term_from_a_day_that_its_last_month_lacks_ends_with_that_month(first, months, last):
    found = rules.last_day_of_term(Thing(term_months=months), date.fromisoformat(first))
    assert found == date.fromisoformat(last)
