"""The shares of a consultation are rounded as a spreadsheet rounds them."""

from portal.governance.strategy.presentation import share


def test_halves_are_rounded_up():
    assert [share(number, 8) for number in (0, 1, 3, 8)] == [0, 13, 38, 100]
