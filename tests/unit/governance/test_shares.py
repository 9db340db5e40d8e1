"""The shares of a consultation are rounded as a spreadsheet rounds them."""

from portal.governance.strategy.presentation import share


def test_halves_are_rounded_up():
    assert [share(number, 8) for number in (0, 1, 3, 8)] == [0, 13, 38, 100]


def test_only_nobody_is_0_and_only_everybody_is_100():
    assert [share(number, 250) for number in (0, 1, 249, 250)] == [0, 1, 99, 100]
    assert share(0, 0) == 0
