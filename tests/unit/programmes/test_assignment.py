"""Who reads what, worked out by hand and compared with what is possible at all."""

from collections import Counter
from itertools import combinations, product
from uuid import UUID

from hypothesis import given, settings, strategies as st

from portal.programmes.rules.assignment import (
    Reader,
    ReviewsNeeded,
    less_given_from_trade,
    next_for,
    propose_assignment,
)

A, B, C, D = (UUID(int=number) for number in range(1, 5))
FILM, SOUND = UUID(int=90), UUID(int=91)


def needs(number, wanted=2, **more):
    return [ReviewsNeeded(id=UUID(int=100 + n), wanted=wanted, **more) for n in range(number)]


def loads(proposal):
    return Counter(reader for _need, reader in proposal.pairs)


def test_who_offers_little_reads_little_and_the_others_share_the_rest():
    readers = [Reader(id=A, offered=2), *(Reader(id=id, offered=20) for id in (B, C, D))]
    proposal = propose_assignment(readers, needs(10))
    assert loads(proposal) == {A: 2, B: 6, C: 6, D: 6}
    assert len(set(proposal.pairs)) == 20
    assert proposal.short == {}
    assert proposal == propose_assignment(readers, needs(10))


def test_others_move_up_so_that_a_conflict_leaves_nobody_unread():
    first, second = needs(2, wanted=1)
    second = ReviewsNeeded(id=second.id, wanted=1, barred=frozenset({B}))
    proposal = propose_assignment(
        [Reader(id=A, offered=1), Reader(id=B, offered=1)], [first, second]
    )
    assert sorted(proposal.pairs) == [(first.id, B), (second.id, A)]


def test_what_is_short_is_named():
    proposal = propose_assignment([Reader(id=A, offered=3)], needs(2, wanted=2))
    assert sum(proposal.short.values()) == 2


def test_one_of_the_reviews_is_by_somebody_who_knows_the_trade():
    readers = [
        Reader(id=A, offered=9, trades=frozenset({FILM})), Reader(id=B, offered=9),
        Reader(id=C, offered=9),
    ]  # fmt: skip
    proposal = propose_assignment(readers, needs(4, from_trade=1, trades=frozenset({FILM})))
    assert {need for need, reader in proposal.pairs if reader == A} == {n.id for n in needs(4)}
    strange = propose_assignment(readers, needs(1, from_trade=1, trades=frozenset({SOUND})))
    assert (len(strange.pairs), sum(strange.short_from_trade.values())) == (2, 1)


def test_too_few_reviews_are_shared_evenly_among_the_applications():
    proposal = propose_assignment(
        [Reader(id=id, offered=5) for id in (A, B, C, D)], needs(10, wanted=3)
    )
    assert list(Counter(need for need, _reader in proposal.pairs).values()) == [2] * 10


def test_a_review_from_the_trade_gives_way_where_another_would_have_none():
    readers = [Reader(id=A, offered=1, trades=frozenset({FILM})), Reader(id=B, offered=5)]
    film = ReviewsNeeded(id=C, wanted=1, from_trade=1, trades=frozenset({FILM}))
    proposal = propose_assignment(
        readers, [film, ReviewsNeeded(id=D, wanted=1, barred=frozenset({B}))]
    )
    assert proposal.pairs == [(C, B), (D, A)]
    assert (proposal.short, proposal.short_from_trade) == ({}, {C: 1})


def test_a_review_from_the_trade_that_is_given_is_not_needed_again():
    readers = [Reader(id=A, offered=9, trades=frozenset({FILM})), Reader(id=B, offered=9)]
    has, lacks = needs(2, wanted=1, from_trade=1, trades=frozenset({FILM}))
    left = less_given_from_trade([has, lacks], readers, [(has.id, A), (lacks.id, B)])
    assert [need.from_trade for need in left] == [0, 1]


def test_one_more_is_the_neediest_that_one_may_read():
    first, second = needs(1, wanted=1)[0], ReviewsNeeded(id=D, wanted=2)
    assert next_for(Reader(id=A, offered=1), [first, second]) == D
    barred = ReviewsNeeded(id=D, wanted=2, barred=frozenset({A}))
    assert next_for(Reader(id=A, offered=1), [first, barred]) == first.id


def most_that_fit(readers, wanted):
    """Try every way to fill the needs of some applications; return how many reviews fit."""
    choices = []
    for need in wanted:
        may = [reader.id for reader in readers if reader.id not in need.barred]
        choices.append([c for size in range(need.wanted + 1) for c in combinations(may, size)])
    offered = {reader.id: reader.offered for reader in readers}
    best = 0
    for way in product(*choices):
        given = Counter(id for chosen in way for id in chosen)
        if all(number <= offered[id] for id, number in given.items()):
            best = max(best, given.total())
    return best


@settings(max_examples=60, derandomize=True, deadline=None)
@given(
    st.lists(st.integers(0, 3), min_size=1, max_size=3),
    st.lists(st.tuples(st.integers(0, 2), st.frozensets(st.sampled_from([A, B, C]))), max_size=4),
    st.frozensets(st.sampled_from([A, B, C])),
)
def test_no_plan_meets_more_needs(offers, asked, know_film):
    film = frozenset({FILM})
    readers = [
        Reader(id=id, offered=n, trades=film if id in know_film else frozenset())
        for id, n in zip((A, B, C), offers, strict=False)
    ]
    wanted = [
        ReviewsNeeded(id=UUID(int=100 + n), wanted=number, barred=barred, from_trade=1, trades=film)
        for n, (number, barred) in enumerate(asked)
    ]
    proposal = propose_assignment(readers, wanted)
    assert len(proposal.pairs) == len(set(proposal.pairs)) == most_that_fit(readers, wanted)
    barred = {need.id: need.barred for need in wanted}
    assert all(reader not in barred[need] for need, reader in proposal.pairs)
    offered = {reader.id: reader.offered for reader in readers}
    assert all(number <= offered[id] for id, number in loads(proposal).items())


def test_loads_differ_by_one_at_the_most_where_nothing_forbids_it():
    readers = [Reader(id=UUID(int=n), offered=50) for n in range(7)]
    counts = loads(propose_assignment(readers, needs(23, wanted=3)))
    assert max(counts.values()) - min(counts.values()) <= 1
