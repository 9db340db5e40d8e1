"""The strategy and its consultations: who may, which moves there are, days and figures."""

from datetime import UTC, date, datetime
from uuid import UUID

import pytest
from hypothesis import given, settings, strategies as st

from portal.governance.strategy import policy, rules
from portal.governance.strategy.workflow import CONSULTATION, STRATEGY
from portal.models import (
    Actor,
    AffiliationRole,
    BodyKind,
    Consultation,
    ConsultationResponse,
    ConsultationState,
    SeatHeld,
    SeatRole,
    StaffRole,
    Standing,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyState,
)

OURS, BODY = UUID(int=1), UUID(int=2)


def somebody(*staff: StaffRole, id: int = 9, of: UUID | None = None, role=None) -> Actor:
    standings = ()
    if of:
        member = AffiliationRole.MEMBER
        standings = (Standing(organisation_id=of, organisation_name="", slug="", role=member),)
    seats = (SeatHeld(body_id=BODY, kind=BodyKind.BOARD, role=role),) if role else ()
    return Actor(id=UUID(int=id), name="", staff=frozenset(staff), standings=standings, seats=seats)


PEOPLE = {
    "owner": somebody(id=5, role=SeatRole.MEMBER),
    "owner who left": somebody(id=5),
    "chair": somebody(role=SeatRole.CHAIR),
    "sits there": somebody(role=SeatRole.MEMBER),
    "colleague": somebody(of=OURS),
    "office": somebody(StaffRole.MEMBERSHIP),
    "portal admin": somebody(StaffRole.ADMINISTRATOR),
    "programme team": somebody(StaffRole.PROGRAMMES),
    "newcomer": somebody(),
}
OFFICE = {"office", "portal admin"}
AIM = StrategyAim(strategy=Strategy(state=StrategyState.ADOPTED))
ACTION = StrategyAction(owner_id=UUID(int=5), body_id=BODY, aim=AIM)
TABLE = {
    "membership_staff": (None, OFFICE),
    "writes_strategy": (ACTION, OFFICE),
    "manages_consultation": (Consultation(), OFFICE),
    "updates_action": (ACTION, OFFICE | {"owner", "chair"}),
    "removes_readings": (ACTION, OFFICE | {"owner", "chair"}),
    "has_voice": (ConsultationResponse(organisation_id=OURS), {"colleague"}),
}


@pytest.mark.parametrize("name", TABLE)
def test_who_may(name):
    thing, wanted = TABLE[name]
    may = getattr(policy, name)
    asked = () if name == "membership_staff" else (thing,)
    assert {who for who, actor in PEOPLE.items() if may(actor, *asked)} == wanted


def test_who_sits_in_person_has_a_voice_of_their_own():
    assert policy.has_voice(PEOPLE["owner"], ConsultationResponse(person_id=UUID(int=5)))
    assert not policy.has_voice(PEOPLE["chair"], ConsultationResponse(person_id=UUID(int=5)))


def test_a_version_of_the_strategy_moves_so_and_not_otherwise():
    assert {move.name: ([*move.sources], move.target) for move in STRATEGY} == {
        "propose": (["draft"], "proposed"),
        "take_back": (["proposed"], "draft"),
        "adopt": (["draft", "proposed"], "adopted"),
        "replace": (["adopted"], "replaced"),
    }


def test_a_consultation_moves_so_and_not_otherwise():
    assert {move.name: ([*move.sources], move.target) for move in CONSULTATION} == {
        "publish": (["draft"], "published"),
        "call_back": (["published"], "draft"),
        "answer": (["published"], "answered"),
    }


@pytest.mark.parametrize(
    ("at", "phase"),
    [
        (datetime(2026, 3, 1, 22, 59, tzinfo=UTC), "planned"),
        (datetime(2026, 3, 1, 23, 0, tzinfo=UTC), "open"),  # midnight in Oslo
        (datetime(2026, 3, 10, 22, 59, tzinfo=UTC), "open"),
        (datetime(2026, 3, 10, 23, 0, tzinfo=UTC), "closed"),
    ],
)
def test_the_last_day_is_a_whole_one_where_the_cluster_is(at, phase):
    asked = Consultation(
        opens_on=date(2026, 3, 2), closes_on=date(2026, 3, 10), state=ConsultationState.PUBLISHED
    )
    assert rules.phase(asked, now=at) == phase


FIGURES = st.integers(min_value=-(10**9), max_value=10**9)


@settings(derandomize=True, max_examples=50)
@given(start=FIGURES, target=FIGURES, value=FIGURES)
def test_the_way_of_a_figure_is_from_0_to_100_whichever_way_it_goes(start, target, value):
    if start == target:
        return
    action = StrategyAction(start=start, target=target)
    assert 0 <= rules.progress(action, value) <= 100
    assert (rules.progress(action, start), rules.progress(action, target)) == (0, 100)
    assert rules.progress(action, None) == 0
