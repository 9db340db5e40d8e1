"""Scores worked out by hand."""

from itertools import combinations_with_replacement, product
from uuid import UUID

import pytest
from hypothesis import given, settings, strategies as st

from portal.programmes.rules import scores

TEAM, MARKET = UUID(int=1), UUID(int=2)
A, B, C, D = (UUID(int=number) for number in range(10, 14))
ANN, BO, EVA = (UUID(int=number) for number in range(20, 23))


@pytest.mark.parametrize(
    ("team", "market", "worth"),
    [(4, None, 75), (2, 5, 50), (None, 5, None), (None, None, None), (1, 1, 0), (5, 5, 100)],
)
def test_a_review_is_worth_what_was_scored_by_its_weight(team, market, worth):
    assert scores.review_score({TEAM: 2, MARKET: 1}, {TEAM: team, MARKET: market}) == worth


@pytest.mark.parametrize(("weight", "worth"), [(59, None), (60, 75)])
def test_a_review_counts_from_60_per_cent_of_the_weight(weight, worth):
    assert scores.review_score({TEAM: weight, MARKET: 100 - weight}, {TEAM: 4}) == worth


def test_what_is_not_counted_changes_nothing():
    weights = {TEAM: 1, MARKET: 0}
    assert scores.review_score(weights, {TEAM: 3, MARKET: 1}) == 50
    assert scores.review_score({MARKET: 0}, {MARKET: 5}) is None


def test_an_application_stands_by_the_mean_of_the_reviews_that_have_a_score():
    standing = scores.summarise_scores([75.0, 50.0, None])
    assert (standing.mean, standing.reviews, standing.spread) == (62.5, 2, 25)
    nothing = scores.summarise_scores([None])
    assert (nothing.mean, nothing.reviews, nothing.spread) == (None, 0, None)


def test_a_cut_through_a_tie_names_the_tied_and_puts_none_of_them_above():
    ranked = [(A, 90.0), (B, 70.0), (C, 70.0), (D, 10.0)]
    cut = scores.cut_after(ranked, 2)
    assert (cut.above, cut.tied) == ({A}, {B, C})
    clean = scores.cut_after(ranked, 3)
    assert (clean.above, clean.tied) == ({A, B, C}, set())
    assert scores.cut_after(ranked, 4).above == scores.cut_after(ranked, 9).above == {A, B, C, D}


def test_it_is_told_whose_place_hangs_on_one_reviewer():
    reviews = {A: {ANN: 90.0, BO: 90.0}, B: {ANN: 90.0, BO: 30.0}, C: {BO: 50.0, EVA: 50.0}}
    ranked = [(A, 90.0), (B, 60.0), (C, 50.0)]
    influence = scores.reviewer_influence(ranked, reviews, places=2)
    assert (influence[ANN], influence[EVA]) == ({B, C}, set())


@pytest.mark.parametrize(("places", "changed"), [(1, {A}), (2, set())])
def test_who_would_be_tied_at_0_without_a_reviewer_needs_room_for_both(places, changed):
    reviews = {A: {ANN: 80.0, BO: 0.0}, B: {BO: 0.0}}
    influence = scores.reviewer_influence([(A, 40.0), (B, 0.0)], reviews, places=places)
    assert influence[ANN] == changed


@settings(max_examples=60, derandomize=True, deadline=None)
@given(st.lists(st.tuples(st.integers(0, 9), st.none() | st.integers(1, 5)), max_size=6))
def test_a_score_stays_between_0_and_100_and_no_answer_is_no_answer(given):
    weights = {UUID(int=number): weight for number, (weight, _value) in enumerate(given)}
    values = {UUID(int=number): value for number, (_weight, value) in enumerate(given)}
    score = scores.review_score(weights, values)
    assert score is None or 0 <= score <= 100
    answered = {key: value for key, value in values.items() if value is not None}
    assert scores.review_score(weights, answered) == score


@pytest.mark.parametrize("reviews", [2, 3, 4])
def test_as_many_points_in_all_give_the_same_mean(reviews):
    weights = dict.fromkeys(range(3), 1)
    by_points = {
        sum(values): scores.review_score(weights, dict(enumerate(values)))
        for values in product(range(1, 6), repeat=3)
    }
    means = {
        (sum(points), scores.summarise_scores(map(by_points.get, points)).mean)
        for points in combinations_with_replacement(by_points, reviews)
    }
    assert len(means) == len(dict(means))
