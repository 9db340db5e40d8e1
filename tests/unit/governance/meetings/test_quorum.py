"""Votes are counted by seat: deputies stand in, and who stepped out is not missed."""

from types import SimpleNamespace as Seat

from hypothesis import given, settings, strategies as st

from portal.governance.meetings.rules import count_answers, count_quorum, votes_needed
from portal.models import Presence, WrittenChoice


def seats(number, **more):
    return [Seat(id=n, person_id=n, votes=True, deputy_of_id=None, **more) for n in range(number)]


@settings(derandomize=True, max_examples=60)
@given(
    number=st.integers(0, 12),
    there=st.sets(st.integers(0, 11)),
    out=st.sets(st.integers(0, 11)),
    percent=st.integers(0, 100),
)
def test_the_count_adds_up(number, there, out, percent):
    presence = dict.fromkeys(there, Presence.PRESENT)
    quorum = count_quorum(seats(number), presence, percent=percent, without=out)
    assert quorum.of == len(set(range(number)) - out)
    assert quorum.there == len((set(range(number)) & there) - out)
    assert 1 <= quorum.needed <= max(quorum.of, 1)
    assert quorum.is_reached or quorum.there < quorum.of or quorum.of == 0


def test_more_than_half_is_more_than_half():
    assert [votes_needed(votes, 50) for votes in (1, 2, 3, 4, 5, 6)] == [1, 2, 2, 3, 3, 4]
    assert (votes_needed(5, 100), votes_needed(5, 0)) == (5, 1)


def test_a_deputy_counts_for_the_seat_and_once():
    board = seats(3)
    deputy = Seat(id=9, person_id=9, votes=True, deputy_of_id=1)
    there = {1: Presence.APOLOGIES, 2: Presence.PRESENT, 9: Presence.PRESENT}
    assert count_quorum([*board, deputy], there, percent=50).there == 2
    assert count_quorum([*board, deputy], there | {1: Presence.PRESENT}, percent=50).there == 2


def test_a_deputy_counts_for_a_seat_that_is_empty():
    deputy = Seat(id=9, person_id=9, votes=True, deputy_of_id=7)
    quorum = count_quorum([*seats(2), deputy], {9: Presence.PRESENT}, percent=50)
    assert (quorum.there, quorum.of) == (1, 3)
    assert count_quorum([*seats(2), deputy], {}, percent=50, without={9}).of == 2


def test_a_deputy_without_a_vote_does_not_count():
    deputy = Seat(id=9, person_id=9, votes=False, deputy_of_id=0)
    quorum = count_quorum([*seats(3), deputy], dict.fromkeys((1, 9), Presence.PRESENT), percent=50)
    assert (quorum.there, quorum.of) == (1, 3)


def test_observers_do_not_count():
    watching = Seat(id=9, person_id=9, votes=False, deputy_of_id=None)
    quorum = count_quorum([*seats(2), watching], {9: Presence.PRESENT}, percent=50)
    assert (quorum.there, quorum.of) == (0, 2)


@settings(derandomize=True, max_examples=60)
@given(st.lists(st.sampled_from([None, *WrittenChoice]), max_size=9))
def test_answers_in_writing_add_up(given_answers):
    answers = {seat: choice for seat, choice in enumerate(given_answers) if choice}
    result = count_answers(seats(len(given_answers)), answers, percent=50)
    left = given_answers.count(WrittenChoice.STEPPED_OUT)
    assert result.quorum.of == len(given_answers) - left
    assert result.yes + result.no <= result.quorum.there == len(answers) - left


def test_a_deputy_who_is_there_counts_for_a_member_who_stepped_out():
    board = [*seats(5), Seat(id=9, person_id=9, votes=True, deputy_of_id=1)]
    there = dict.fromkeys((0, 1, 2), Presence.PRESENT)
    alone = count_quorum(board, there, percent=50, without={1})
    helped = count_quorum(board, there | {9: Presence.PRESENT}, percent=50, without={1})
    assert (alone.there, alone.of, helped.there, helped.of) == (2, 4, 3, 5)
