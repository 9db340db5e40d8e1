"""Amounts of money are understood however people separate thousands and decimals."""

import re
from decimal import Decimal

import pytest
from hypothesis import given, settings, strategies as st

from portal.core.amounts import read_amount


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("14,900", "14900"),
        ("14.900", "14900"),
        ("45,000", "45000"),
        ("14 900", "14900"),
        ("14900", "14900"),
        ("1.234.500,50", "1234500.50"),
        ("1,234,500.50", "1234500.50"),
        ("14900,5", "14900.5"),
        ("14,90", "14.90"),
        ("0", "0"),
        ("NOK 14,900", "14900"),
        ("14\u00a0900\u00a0kr", "14900"),
        ("kr 14.900,-", "14900"),
        ("14900.-", "14900"),
        ("14 900,–", "14900"),
        ("1 200 000", "1200000"),
        ("1.200.000", "1200000"),
        ("1200000,50", "1200000.50"),
        ("1,2 mill", "1200000"),
        ("-kr 1 200,00", "-1200.00"),
        ("\u2212NOK 40,000", "-40000"),
        ("kr 1,2 mill.", "1200000"),
        ("1.25 million", "1250000"),
        ("1.2m", "1200000"),
        ("1 200 tkr", "1200000"),
        ("1,2 mkr", "1200000"),
        ("500k", "500000"),
        ("MNOK 1,2", "1200000"),
        ("500 TNOK", "500000"),
        ("500 tusen kroner", "500000"),
    ],
)
def test_an_amount_is_read_as_it_is_meant(typed, meant):
    assert read_amount(typed) == meant


@pytest.mark.parametrize(
    "typed",
    [
        "1234,500",
        "0,500",
        "1,2,3",
        "14,9000",
        "1,23,456",
        "x5",
        "",
        "mill",
        "-kr -500",
        "1,200 mill",
        "9" * 15 + "m",
    ],
)
def test_what_may_be_another_amount_or_none_is_not_read(typed):
    assert read_amount(typed) is None


def ways_to_write(ore: int) -> set[str]:
    """Write an amount in the ways in which people here write it."""
    kroner, rest = divmod(ore, 100)
    decimals = f"{rest:02}" if rest else ""
    grouped = f"{kroner:,}"
    ways = {str(kroner) + "," * bool(rest) + decimals, str(kroner) + "." * bool(rest) + decimals}
    for gap, point in ((" ", ","), ("\u00a0", ","), (".", ","), (",", "."), ("’", ".")):
        ways.add(grouped.replace(",", gap) + point * bool(rest) + decimals)
    if not rest and kroner % 100_000 == 0 and kroner:
        millions = f"{kroner // 1_000_000},{kroner // 100_000 % 10}"
        ways |= {f"{millions} mill", f"{millions.replace(',', '.')} million", f"MNOK {millions}"}
    return ways | {f"kr {way}" for way in ways if way[0] != "M"}


AMOUNTS = st.integers(0, 10**14) | st.integers(1, 9999).map(lambda n: n * 10_000_000)


@settings(derandomize=True, max_examples=60, deadline=None)
@given(AMOUNTS)
def test_every_way_to_write_an_amount_is_read_as_that_amount(ore):
    for way in ways_to_write(ore):
        assert Decimal(read_amount(way) or "-1") == Decimal(ore) / 100, way


@settings(derandomize=True, max_examples=100, deadline=None)
@given(st.text("0123456789.,- milktusenNOKr’", max_size=14))
def test_whatever_is_typed_is_an_amount_in_plain_figures_or_none(typed):
    read = read_amount(typed)
    assert read is None or re.fullmatch(r"-?[0-9]{1,15}(\.[0-9]{1,2})?", read), typed
