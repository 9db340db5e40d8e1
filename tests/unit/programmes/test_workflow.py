"""The lives of everything in the programmes, written out a second time on purpose."""

from datetime import UTC, date, datetime, timedelta
from itertools import product
from types import SimpleNamespace as Thing

import pytest

from portal.core.errors import NotAllowed, Refused
from portal.models import (
    ApplicationState,
    CallState,
    CohortState,
    CompanyFate,
    ConflictState,
    DecisionState,
    FigureRequestState,
    FormState,
    MilestoneState,
    OfferState,
    ParticipationState,
    ReportState,
    ReviewerState,
    ReviewState,
    SessionState,
)
from portal.programmes import workflow
from tests.unit.programmes.people import OURS, PEOPLE

NOW = datetime(2026, 3, 10, 11, tzinfo=UTC)
OPEN_CALL = {
    "opens_at": NOW - timedelta(days=9),
    "closes_at": NOW + timedelta(days=1),
    "zone": "Europe/Oslo",
    "decision_on": date(2026, 4, 1),
    "title_en": "Spring",
    "title_nb": "Vår",
    "text_en": "Come.",
    "text_nb": "Kom.",
    "previewed_at": NOW,
}
BEGUN = {"starts_at": NOW - timedelta(hours=1)}
DISPUTED = {"mentor_said": "held", "company_said": "company"}
SHUT = OPEN_CALL | {"closes_at": NOW - timedelta(seconds=1)}

#: For each life: its states, then every move as (from, move): (who makes it, to), and what the
#: thing must look like for the move to pass.
LIVES = {
    "CALL": (
        CallState,
        {
            ("draft", "publish"): ("team", "published"),
            ("published", "unpublish"): ("team", "draft"),
            ("published", "decide"): ("team", "decided"),
            ("draft", "cancel"): ("team", "cancelled"),
            ("published", "cancel"): ("team", "cancelled"),
            ("decided", "archive"): ("team", "archived"),
            ("cancelled", "archive"): ("team", "archived"),
        },
        {"decide": SHUT},
    ),
    "FORM": (
        FormState,
        {
            ("draft", "publish"): ("team", "published"),
            ("published", "unpublish"): ("team", "draft"),
            ("published", "retire"): ("team", "retired"),
        },
        {},
    ),
    "APPLICATION": (
        ApplicationState,
        {
            ("draft", "submit"): ("representative", "submitted"),
            ("draft", "lapse"): ("portal", "lapsed"),
            ("lapsed", "reopen"): ("team", "draft"),
            ("submitted", "take_in"): ("team", "in_review"),
            ("in_review", "advance"): ("team", "in_review"),
            ("in_review", "offer"): ("team", "offered"),
            ("in_review", "waitlist"): ("team", "waitlisted"),
            ("in_review", "turn_down"): ("team", "unsuccessful"),
            ("submitted", "exclude"): ("team", "ineligible"),
            ("in_review", "exclude"): ("team", "ineligible"),
            ("waitlisted", "promote"): ("team", "offered"),
            ("waitlisted", "admit"): ("team", "accepted"),
            ("withdrawn", "accept_again"): ("portal", "accepted"),
            ("waitlisted", "wait_no_more"): ("portal", "placed_otherwise"),
            ("waitlisted", "release"): ("team", "unsuccessful"),
            ("offered", "accept"): ("representative", "accepted"),
            ("offered", "decline"): ("representative", "declined"),
            ("offered", "lapse_offer"): ("portal", "offer_lapsed"),
            ("offered", "take_back"): ("team", "in_review"),
            ("waitlisted", "assess_again"): ("team", "in_review"),
            ("unsuccessful", "assess_again"): ("team", "in_review"),
            ("ineligible", "assess_again"): ("team", "in_review"),
            ("declined", "assess_again"): ("team", "in_review"),
            ("offer_lapsed", "assess_again"): ("team", "in_review"),
            ("withdrawn", "assess_again"): ("team", "in_review"),
            ("draft", "end_unsent"): ("team", "lapsed"),
            ("submitted", "end_unanswered"): ("team", "unsuccessful"),
            ("in_review", "end_unanswered"): ("team", "unsuccessful"),
            ("offered", "end_unanswered"): ("team", "unsuccessful"),
            ("waitlisted", "end_unanswered"): ("team", "unsuccessful"),
            ("draft", "end_merged"): ("portal", "withdrawn"),
            ("submitted", "end_merged"): ("portal", "withdrawn"),
            ("in_review", "end_merged"): ("portal", "withdrawn"),
            ("waitlisted", "end_merged"): ("portal", "withdrawn"),
            ("draft", "withdraw"): ("representative", "withdrawn"),
            ("submitted", "withdraw"): ("representative", "withdrawn"),
            ("in_review", "withdraw"): ("representative", "withdrawn"),
            ("offered", "withdraw"): ("representative", "withdrawn"),
            ("waitlisted", "withdraw"): ("representative", "withdrawn"),
            ("accepted", "withdraw"): ("representative", "withdrawn"),
        },
        {
            "lapse": {"call": Thing(**SHUT, state=CallState.PUBLISHED)},
            "assess_again": {"submitted_at": NOW, "cleared_at": None},
        },
    ),
    "DECISION": (
        DecisionState,
        {
            ("draft", "approve"): ("team", "approved"),
            ("approved", "publish"): ("team", "published"),
            ("draft", "revoke"): ("team", "revoked"),
            ("approved", "revoke"): ("team", "revoked"),
            ("draft", "fall_away"): ("representative", "revoked"),
            ("approved", "fall_away"): ("representative", "revoked"),
        },
        {},
    ),
    "REVIEWER": (
        ReviewerState,
        {
            ("invited", "accept"): ("member", "ready"),
            ("declined", "accept"): ("member", "ready"),
            ("ready", "accept"): ("member", "ready"),
            ("invited", "decline"): ("member", "declined"),
            ("ready", "decline"): ("member", "declined"),
            ("invited", "release"): ("team", "released"),
            ("ready", "release"): ("team", "released"),
            ("declined", "invite_again"): ("team", "invited"),
            ("released", "invite_again"): ("team", "invited"),
        },
        {},
    ),
    "REVIEW": (
        ReviewState,
        {
            ("assigned", "submit"): ("member", "submitted"),
            ("submitted", "submit"): ("member", "submitted"),
            ("assigned", "take_away"): ("team", "void"),
            ("submitted", "take_away"): ("team", "void"),
            ("void", "give_back"): ("team", "assigned"),
            ("assigned", "leave"): ("team", "void"),
            ("void", "share_again"): ("team", "assigned"),
            ("void", "count_again"): ("team", "submitted"),
        },
        {},
    ),
    "CONFLICT": (
        ConflictState,
        {
            ("open", "uphold"): ("team", "upheld"),
            ("cleared", "uphold"): ("team", "upheld"),
            ("open", "clear"): ("team", "cleared"),
            ("upheld", "clear"): ("team", "cleared"),
            ("cleared", "tell_again"): ("member", "open"),
        },
        {},
    ),
    "OFFER": (
        OfferState,
        {
            ("open", "accept"): ("representative", "accepted"),
            ("open", "decline"): ("representative", "declined"),
            ("open", "lapse"): ("portal", "lapsed"),
            ("open", "revoke"): ("team", "revoked"),
        },
        {"lapse": {"expires_at": NOW}},
    ),
    "COHORT": (
        CohortState,
        {
            ("planned", "start"): ("team", "running"),
            ("running", "complete"): ("team", "completed"),
            ("planned", "cancel"): ("team", "cancelled"),
            ("running", "cancel"): ("team", "cancelled"),
        },
        {},
    ),
    "PARTICIPATION": (
        ParticipationState,
        {
            ("onboarding", "begin"): ("team", "active"),
            ("active", "not_begun"): ("team", "onboarding"),
            ("active", "pause"): ("team", "paused"),
            ("paused", "resume"): ("team", "active"),
            ("active", "graduate"): ("team", "graduated"),
            ("active", "finish"): ("team", "finished"),
            ("paused", "finish"): ("team", "finished"),
            ("onboarding", "leave"): ("representative", "left_early"),
            ("active", "leave"): ("representative", "left_early"),
            ("paused", "leave"): ("representative", "left_early"),
            ("onboarding", "terminate"): ("team", "terminated"),
            ("active", "terminate"): ("team", "terminated"),
            ("paused", "terminate"): ("team", "terminated"),
        },
        {"begin": {"agreement_id": None}},
    ),
    "MILESTONE": (
        MilestoneState,
        {
            ("planned", "start"): ("member", "in_progress"),
            ("planned", "submit"): ("member", "submitted"),
            ("in_progress", "submit"): ("member", "submitted"),
            ("submitted", "achieve"): ("team", "achieved"),
            ("submitted", "return"): ("team", "in_progress"),
            ("planned", "miss"): ("portal", "missed"),
            ("in_progress", "miss"): ("portal", "missed"),
            ("achieved", "judge_again"): ("team", "submitted"),
            ("missed", "judge_again"): ("team", "submitted"),
            ("missed", "reopen"): ("team", "in_progress"),
            ("dropped", "reopen"): ("team", "in_progress"),
            ("planned", "drop"): ("team", "dropped"),
            ("in_progress", "drop"): ("team", "dropped"),
            ("submitted", "drop"): ("team", "dropped"),
            ("missed", "drop"): ("team", "dropped"),
        },
        {"miss": {"due_on": date(2026, 3, 2)}},
    ),
    "REPORT": (
        ReportState,
        {
            ("making", "finish"): ("portal", "draft"),
            ("draft", "hand_over"): ("team", "handed_over"),
        },
        {},
    ),
    "FIGURES": (
        FigureRequestState,
        {
            ("open", "answer"): ("portal", "answered"),
            ("answered", "answer"): ("portal", "answered"),
            ("returned", "answer"): ("portal", "answered"),
            ("answered", "accept"): ("team", "accepted"),
            ("answered", "return"): ("team", "returned"),
            ("accepted", "return"): ("team", "returned"),
            ("open", "enter"): ("team", "accepted"),
            ("answered", "enter"): ("team", "accepted"),
            ("returned", "enter"): ("team", "accepted"),
            ("accepted", "enter"): ("team", "accepted"),
            ("waived", "enter"): ("team", "accepted"),
            ("open", "waive"): ("team", "waived"),
            ("returned", "waive"): ("team", "waived"),
            ("accepted", "ask_again"): ("team", "open"),
            ("waived", "ask_again"): ("team", "open"),
        },
        {
            "answer": {"fate": None},
            "return": {"application": None},
            "ask_again": {"fate": CompanyFate.UNREACHABLE, "application": None},
        },
    ),
    "MENTOR_SESSION": (
        SessionState,
        {
            ("free", "book"): ("member", "booked"),
            ("free", "remove"): ("team", "cancelled"),
            ("booked", "cancel"): ("member", "cancelled"),
            ("booked", "call_off"): ("team", "cancelled"),
            ("held", "take_back"): ("team", "cancelled"),
            ("missed", "take_back"): ("team", "cancelled"),
            ("booked", "hold"): ("member", "held"),
            ("held", "hold"): ("member", "held"),
            ("missed", "hold"): ("member", "held"),
            ("booked", "miss"): ("member", "missed"),
            ("held", "miss"): ("member", "missed"),
            ("missed", "miss"): ("member", "missed"),
            ("booked", "count"): ("team", "held"),
            ("booked", "discount"): ("team", "missed"),
            ("held", "count"): ("team", "held"),
            ("missed", "count"): ("team", "held"),
            ("held", "discount"): ("team", "missed"),
            ("missed", "discount"): ("team", "missed"),
        },
        {
            "hold": BEGUN,
            "miss": BEGUN,
            "count": DISPUTED,
            "discount": DISPUTED,
            "call_off": DISPUTED,
        },
    ),
}


def a_thing(state, **more):
    """Return something that fits every life, and that no term forbids anything."""
    call = Thing(**OPEN_CALL, state=CallState.PUBLISHED)
    application = Thing(organisation_id=OURS, call=call)
    usual = OPEN_CALL | {
        "organisation": Thing(merged_into_id=None),
        "organisation_id": OURS,
        "application": application,
        "call": call,
        "prepared_by_id": PEOPLE["preparer"].id,
        "person_id": PEOPLE["member"].id,
        "reviewer": Thing(person_id=PEOPLE["member"].id),
        "participation": Thing(organisation_id=OURS),
        "milestones": [],
        "cohort": Thing(state=CohortState.RUNNING),
        "expires_at": NOW + timedelta(days=1),
        "evidence": "A signed contract.",
        "due_on": date(2026, 3, 20),
        "mentor": Thing(person_id=PEOPLE["portal admin"].id),
        "created_at": NOW - timedelta(days=1),
        "starts_at": NOW + timedelta(hours=1),
        "mentor_confirmed_at": None,
        "company_confirmed_at": None,
        "is_disputed": False,
        "reason": "",
        "mentor_said": None,
        "company_said": None,
        "planned_at": None,
    }
    if "call" in more:  # an application closes with its call, unless it was given more time
        more = {"closes_at": more["call"].closes_at} | more
    return Thing(**(usual | more), state=state)


def moves_of(life):
    return sorted({move for _state, move in LIVES[life][1]})


MADE = [
    pytest.param(life, state, move, id=f"{life.lower()}: {state} {move}")
    for life, (_states, moves, _terms) in LIVES.items()
    for state, move in moves
]


def test_there_are_no_other_lives():
    workflows = {
        name for name in vars(workflow) if isinstance(getattr(workflow, name), workflow.Workflow)
    }
    assert workflows == LIVES.keys()


@pytest.mark.parametrize("life", LIVES)
def test_there_are_no_other_moves(life):
    assert sorted(move.name for move in getattr(workflow, life)) == moves_of(life)


def try_move(life, state, move):
    """Return where a move of who may make it leads, or nothing if it is refused."""
    _states, moves, terms = LIVES[life]
    who = next(actor for (_from, name), (actor, _to) in moves.items() if name == move)
    thing = a_thing(state, **terms.get(move, {}))
    try:
        step = getattr(workflow, life).make(move, thing, actor=PEOPLE[who], now=NOW)
    except Refused:
        assert thing.state is state
        return None
    assert (step.before, step.after) == (state, thing.state)
    return thing.state.value


@pytest.mark.parametrize("life", LIVES)
def test_a_thing_moves_as_written_and_no_other_way(life):
    states, moves, _terms = LIVES[life]
    every = product(states, moves_of(life))
    led = {(state.value, move): try_move(life, state, move) for state, move in every}
    assert {pair: to for pair, to in led.items() if to} == {
        pair: to for pair, (_who, to) in moves.items()
    }


@pytest.mark.parametrize(("life", "state", "move"), MADE)
def test_whoever_makes_a_move_may_undo_it_until_the_thing_moves_on(life, state, move):
    states, moves, terms = LIVES[life]
    who, after = moves[state, move]
    thing = a_thing(states.of(after), **terms.get(move, {}))
    getattr(workflow, life).undo(move, thing, state, actor=PEOPLE[who])
    assert thing.state == state
    if after != state:
        with pytest.raises(Refused):
            getattr(workflow, life).undo(move, thing, state, actor=PEOPLE[who])
    with pytest.raises(NotAllowed):
        getattr(workflow, life).undo(move, thing, state, actor=PEOPLE["nobody's"])


@pytest.mark.parametrize(("life", "state", "move"), MADE)
def test_a_stranger_makes_no_move(life, state, move):
    states, _moves, terms = LIVES[life]
    thing = a_thing(states.of(state), **terms.get(move, {}))
    for stranger in ("other member", "nobody's", "other staff"):
        with pytest.raises(NotAllowed):
            getattr(workflow, life).make(move, thing, actor=PEOPLE[stranger], now=NOW)
        assert thing.state == state, stranger


@pytest.mark.parametrize(
    ("life", "state", "move", "who"),
    [
        ("APPLICATION", "draft", "submit", "member"),
        ("APPLICATION", "draft", "submit", "team"),
        ("APPLICATION", "draft", "lapse", "team"),
        ("APPLICATION", "in_review", "offer", "team, own company"),
        ("APPLICATION", "offered", "accept", "team"),
        ("APPLICATION", "submitted", "withdraw", "member"),
        ("DECISION", "draft", "approve", "preparer"),
        ("DECISION", "approved", "publish", "team, own company"),
        ("OFFER", "open", "accept", "member"),
        ("OFFER", "open", "lapse", "team"),
        ("PARTICIPATION", "active", "graduate", "team, own company"),
        ("PARTICIPATION", "active", "leave", "member"),
        ("MILESTONE", "submitted", "achieve", "manager"),
        ("MILESTONE", "submitted", "achieve", "team, own company"),
    ],
)
def test_being_near_is_not_enough(life, state, move, who):
    states, _moves, terms = LIVES[life]
    thing = a_thing(states.of(state), **terms.get(move, {}))
    with pytest.raises(NotAllowed):
        getattr(workflow, life).make(move, thing, actor=PEOPLE[who], now=NOW)


@pytest.mark.parametrize(
    ("life", "state", "move", "more", "who"),
    [
        ("CALL", "draft", "publish", SHUT, "team"),
        ("CALL", "draft", "publish", {"text_en": "", "text_nb": ""}, "team"),
        ("CALL", "draft", "publish", {"previewed_at": None}, "team"),
        ("CALL", "published", "decide", {}, "team"),
        ("APPLICATION", "draft", "submit",
         {"call": Thing(**(OPEN_CALL | {"closes_at": NOW}), state=CallState.PUBLISHED)}, "manager"),
        ("APPLICATION", "draft", "submit",
         {"call": Thing(**OPEN_CALL, state=CallState.CANCELLED)}, "manager"),
        ("APPLICATION", "draft", "lapse", {}, "portal"),
        ("OFFER", "open", "accept", {"expires_at": NOW}, "manager"),
        ("OFFER", "open", "accept", {"cohort": Thing(state=CohortState.COMPLETED)}, "manager"),
        ("OFFER", "open", "lapse", {}, "portal"),
        ("PARTICIPATION", "active", "graduate",
         {"milestones": [Thing(state=MilestoneState.SUBMITTED)]}, "team"),
        ("MILESTONE", "planned", "submit", {"evidence": " "}, "member"),
        ("MILESTONE", "planned", "miss", {"due_on": date(2026, 3, 3)}, "portal"),
        ("MENTOR_SESSION", "free", "book", {"starts_at": NOW}, "member"),
        ("MENTOR_SESSION", "booked", "cancel", {"starts_at": NOW}, "member"),
        ("MENTOR_SESSION", "held", "take_back", BEGUN, "team"),
        ("MENTOR_SESSION", "booked", "hold", {}, "member"),
        ("MENTOR_SESSION", "held", "count", BEGUN, "team"),
        ("MENTOR_SESSION", "held", "miss",
         BEGUN | {"mentor_confirmed_at": NOW, "company_confirmed_at": NOW}, "member"),
    ],
)  # fmt: skip
def test_what_the_terms_forbid_does_not_happen(life, state, move, more, who):
    thing = a_thing(LIVES[life][0].of(state), **more)
    with pytest.raises(Refused) as refusal:
        getattr(workflow, life).make(move, thing, actor=PEOPLE[who], now=NOW)
    assert not isinstance(refusal.value, NotAllowed)
    assert thing.state == state
