"""Quorums, majorities and seats, by example and for any numbers."""

from collections import Counter

import pytest
from hypothesis import given, settings, strategies as st

from portal.governance.votes.rules.results import Turnout, elect_candidates, is_adopted, outcome
from portal.models import BallotAnswer, BallotMajority, ResolutionOutcome

FOR, AGAINST, ABSTAIN = BallotAnswer.FOR, BallotAnswer.AGAINST, BallotAnswer.ABSTAIN
SIMPLE, ABSOLUTE, TWO_THIRDS = BallotMajority


@pytest.mark.parametrize(
    ("majority", "votes", "adopted"),
    [
        (SIMPLE, (2, 1, 9), True),
        (SIMPLE, (2, 2, 0), False),
        (SIMPLE, (0, 0, 5), False),
        (ABSOLUTE, (3, 2, 1), False),
        (ABSOLUTE, (4, 2, 1), True),
        (TWO_THIRDS, (2, 1, 9), True),
        (TWO_THIRDS, (199, 100, 0), False),
        (TWO_THIRDS, (0, 0, 5), False),
    ],
)
def test_what_a_majority_takes(majority, votes, adopted):
    counted = dict(zip((FOR, AGAINST, ABSTAIN), votes, strict=True))
    assert is_adopted(majority, counted) is adopted


@pytest.mark.parametrize(
    ("total", "used", "percent", "quorate"),
    [(3, 1, 34, False), (3, 2, 34, True), (10, 5, 50, True), (10, 0, 0, False), (10, 1, 0, True)],
)
def test_what_a_quorum_takes(total, used, percent, quorate):
    turnout = Turnout(total=total, used=used, percent=percent)
    assert turnout.is_quorate is quorate
    said = outcome(SIMPLE, {FOR: used}, turnout)
    assert said is (ResolutionOutcome.ADOPTED if quorate else ResolutionOutcome.DEFERRED)


@settings(derandomize=True, max_examples=60, deadline=None)
@given(votes=st.dictionaries(st.integers(0, 30), st.integers(0, 4), max_size=8),
       seats=st.integers(1, 5))  # fmt: skip
def test_seats_go_to_those_with_the_most_votes(votes, seats):
    result = elect_candidates(votes, seats)
    chosen, tied = set(result.elected), set(result.tied)
    others = {each for each in votes if votes[each]} - chosen - tied
    assert len(chosen) + result.left == min(seats, len(chosen | tied | others))
    assert 0 < result.left < len(tied) or not tied
    assert len(Counter(votes[each] for each in tied)) <= 1
    least = min((votes[each] for each in chosen), default=5)
    assert all(votes[each] < least for each in tied | others)
