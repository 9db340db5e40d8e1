"""Who may do what with votes, and the life of a vote, written out a second time on purpose."""

import inspect
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace as Thing
from uuid import UUID

import pytest

from portal.core.errors import NotAllowed, Refused
from portal.governance.votes import policy
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.workflow import BALLOT
from portal.models import (
    PORTAL,
    Actor,
    AffiliationRole,
    BallotAnswer,
    BallotKind,
    BallotState,
    BodyKind,
    SeatHeld,
    SeatRole,
    StaffRole,
    Standing,
)

NOW = datetime(2026, 3, 10, 11, tzinfo=UTC)
OURS, THEIRS, ASSEMBLY = (UUID(int=number) for number in (101, 102, 103))


def somebody(number, role="", *staff, of=OURS, leads=False):
    standing = Standing(
        organisation_id=of, organisation_name="Nordlys", slug="nordlys",
        role=AffiliationRole.of(role or "member"),
    )  # fmt: skip
    seat = SeatHeld(body_id=ASSEMBLY, kind=BodyKind.ASSEMBLY, role=SeatRole.CHAIR)
    return Actor(
        id=UUID(int=number), name="Somebody", staff=frozenset(StaffRole.of(s) for s in staff),
        standings=(standing,) if role else (), seats=(seat,) if leads else (),
    )  # fmt: skip


PEOPLE = {
    "member": somebody(1, "member"),
    "representative": somebody(2, "representative"),
    "administrator": somebody(3, "administrator"),
    "other member": somebody(4, "administrator", of=THEIRS),
    "deputy": somebody(5, "member"),
    "office": somebody(6, "", "membership"),
    "candidate": somebody(7, "", "membership"),
    "portal admin": somebody(8, "", "administrator"),
    "chair": somebody(9, leads=True),
    "other staff": somebody(10, "", "programmes", "events"),
    "portal": PORTAL,
}
OPTION = Thing(person_id=PEOPLE["candidate"].id, answer=BallotAnswer.CANDIDATE)
BALLOT_THING = {"body_id": ASSEMBLY, "options": [OPTION], "kind": BallotKind.ELECTION}
OPEN, DONE = (
    Thing(**BALLOT_THING, state=state) for state in (BallotState.OPEN, BallotState.CERTIFIED)
)
RIGHT = Thing(organisation_id=OURS, deputy_id=PEOPLE["deputy"].id)
RUNNING = {"office", "candidate", "portal admin", "chair"}
TABLE = {
    "manages_ballot": (OPEN, RUNNING),
    "manages_candidate": (Thing(ballot=OPEN), RUNNING),
    "certifies_ballot": (OPEN, RUNNING - {"candidate"}),
    "cancels_ballot": (OPEN, RUNNING - {"candidate"}),
    "reads_voters": (OPEN, RUNNING),
    "names_deputy": (RIGHT, {"representative", "administrator"}),
    "casts_vote": (RIGHT, {"representative", "administrator", "deputy"}),
    "is_deputy": (RIGHT, {"deputy"}),
    "is_the_portal": (OPEN, {"portal"}),
}


@pytest.mark.parametrize("name", TABLE)
def test_who_may_do_what(name):
    thing, who = TABLE[name]
    assert {kind for kind in PEOPLE if getattr(policy, name)(PEOPLE[kind], thing)} == who


def test_every_policy_has_its_row():
    ours = inspect.getmembers(policy, inspect.isfunction)
    names = {name for name, function in ours if function.__module__ == policy.__name__}
    assert names == TABLE.keys() | {"membership_staff"}
    office = {kind for kind in PEOPLE if policy.membership_staff(PEOPLE[kind])}
    assert office == RUNNING - {"chair"}


def test_a_certified_protocol_is_read_by_all_who_see_the_vote():
    assert all(policy.reads_voters(person, DONE) for person in PEOPLE.values())


def test_a_deputy_who_belongs_to_no_member_votes_no_more():
    assert not policy.casts_vote(somebody(5), RIGHT)
    assert policy.casts_vote(somebody(5, "representative", of=THEIRS), RIGHT)


#: Every move as (from, name): (who makes it, to).
MOVES = {
    ("draft", "schedule"): ("office", "scheduled"),
    ("scheduled", "revise"): ("office", "draft"),
    ("scheduled", "open"): ("portal", "open"),
    ("open", "close"): ("portal", "closed"),
    ("closed", "certify"): ("office", "certified"),
    ("draft", "cancel"): ("office", "cancelled"),
    ("scheduled", "cancel"): ("office", "cancelled"),
    ("open", "cancel"): ("office", "cancelled"),
}
#: When a move happens, in hours from the opening; the vote lasts for ten.
WHEN = {"schedule": -1, "revise": -1, "cancel": 1, "open": 1, "close": 11}


def a_ballot(state, *, hours):
    opens = NOW - timedelta(hours=hours)
    return Thing(
        **BALLOT_THING, state=BallotState.of(state), opens_at=opens, secret=False,
        closes_at=opens + timedelta(hours=10),
    )  # fmt: skip


@pytest.mark.parametrize("state", BallotState)
@pytest.mark.parametrize("move", [move.name for move in BALLOT])
def test_every_move_from_every_state(state, move):
    who, after = MOVES.get((state.value, move), ("office", None))
    if after is None and move in {"open", "close"}:
        who = "portal"
    ballot = a_ballot(state, hours=WHEN.get(move, 11))
    if after is None:
        with pytest.raises(Refused):
            BALLOT.make(move, ballot, actor=PEOPLE[who], now=NOW)
        return
    BALLOT.make(move, ballot, actor=PEOPLE[who], now=NOW)
    assert ballot.state == after
    with pytest.raises(NotAllowed):
        BALLOT.make(move, a_ballot(state, hours=1), actor=PEOPLE["administrator"], now=NOW)


@pytest.mark.parametrize(
    ("state", "move", "hours"),
    [
        ("draft", "schedule", 10),
        ("scheduled", "revise", 0),
        ("scheduled", "open", -1),
        ("open", "close", 9),
        ("open", "close", 10),
    ],
)
def test_what_the_times_forbid_does_not_happen(state, move, hours):
    who = "portal" if move in {"open", "close"} else "office"
    with pytest.raises(Refused):
        BALLOT.make(move, a_ballot(state, hours=hours), actor=PEOPLE[who], now=NOW)


@pytest.mark.parametrize(
    ("state", "hours", "phase"),
    [
        ("scheduled", -1, "scheduled"),
        ("scheduled", 0, "open"),
        ("scheduled", 10, "closed"),
        ("open", 9, "open"),
        ("open", 10, "closed"),
        ("cancelled", 5, "cancelled"),
    ],
)
def test_times_count_whether_or_not_anybody_noted_them(state, hours, phase):
    assert rules.phase(a_ballot(state, hours=hours), now=NOW) == phase
