"""Limits: the last try that is allowed, the first that is not, and the first after the window."""

from datetime import UTC, datetime, timedelta

import pytest

from portal.core.errors import TooOften
from portal.platform import throttle
from portal.platform.limits import LIMITS

NOON = datetime(2026, 12, 1, 12, tzinfo=UTC)
#: Every limit that the portal has, and its length, by hand: docs/security.md, “How often …”.
WINDOWS = {
    "10 per 5 minutes": (10, 300),
    "30 per 5 minutes": (30, 300),
    "100 per 5 minutes": (100, 300),
    "1000 per 5 minutes": (1000, 300),
    "5 per 5 minutes": (5, 300),
    "20 per 1 hour": (20, 3600),
    "100 per 1 hour": (100, 3600),
    "40 per 1 hour": (40, 3600),
    "10 per 1 hour": (10, 3600),
    "5 per 1 hour": (5, 3600),
    "50 per 1 day": (50, 86_400),
    "1 per 10 minutes": (1, 600),
}


@pytest.fixture
def try_it(app, session, at):
    """Try something so many seconds after noon; tell whether one may, or how long one waits."""
    session.commit()

    def tried(limit, after, *whose):
        at(NOON + timedelta(seconds=after))
        with app.app_context():
            try:
                throttle.hit(limit, "proof", *whose)
            except TooOften as refusal:
                return refusal.seconds
        return "may"

    return tried


@pytest.mark.parametrize("limit", WINDOWS)
def test_so_many_are_let_through_and_then_none_until_the_window_is_over(try_it, limit):
    most, length = WINDOWS[limit]
    tried = [try_it(limit, 0 if number == 0 else length - 2, "one") for number in range(most)]
    assert tried == ["may"] * most
    assert try_it(limit, length - 1, "one") in {1, 2}
    assert try_it(limit, length - 1, "another") == "may"
    assert try_it(limit, length, "one") == "may"


@pytest.mark.both_databases
def test_a_try_that_was_right_is_taken_back_and_those_of_others_stay(try_it, app):
    for _ in range(10):
        assert try_it("10 per 5 minutes", 0, "one") == "may"
    with app.app_context():
        throttle.take_back("10 per 5 minutes", "proof", "one")
        throttle.take_back("10 per 5 minutes", "proof", "nobody")
    assert try_it("10 per 5 minutes", 0, "one") == "may"
    assert try_it("10 per 5 minutes", 0, "one") > 0


def test_every_limit_is_tried():
    assert {allowed for limit in LIMITS for allowed in limit.allowed} == set(WINDOWS)


def test_no_more_tries_are_taken_back_than_were_made(try_it, app):
    assert try_it("10 per 5 minutes", 0, "one") == "may"
    with app.app_context():
        for _ in range(3):
            throttle.take_back("10 per 5 minutes", "proof", "one")
    assert [try_it("10 per 5 minutes", 0, "one") for _ in range(11)].count("may") == 10
