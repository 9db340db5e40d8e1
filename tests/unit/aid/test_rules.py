"""How much room is left under a ceiling: worked out by hand, and never exceeded."""

from datetime import date, timedelta
from uuid import UUID

import pytest
from hypothesis import given, settings, strategies as st

from portal.aid import rules
from portal.aid.rules import AidGrant, AidRoom

OURS, OTHER, THIRD = UUID(int=1), UUID(int=2), UUID(int=3)
CEILING = 300_000_00


def room(*grants, held=0, links=()):
    """Return the room of `OURS`; a grant is a day, euros, and perhaps whose."""
    return AidRoom(
        ceiling=CEILING,
        years=3,
        held=held * 100,
        grants=[
            AidGrant(organisation_id=whose, granted_on=day(on), cents=euro * 100)
            for on, euro, whose in ((*grant, OURS)[:3] for grant in grants)
        ],
        undertaking=lambda at: rules.controlled_together(
            OURS, [link for since, *link in links if day(since) <= at]
        ),
    )  # fmt: skip


def day(text):
    return date.fromisoformat(text)


THREE = (("2023-05-10", 120_000), ("2024-06-01", 100_000), ("2025-11-15", 60_000))


@pytest.mark.parametrize(
    ("grants", "held", "on", "left"),
    [
        (THREE, 0, "2026-05-10", 20_000),
        (THREE, 0, "2026-05-11", 140_000),
        (THREE, 100_000, "2026-05-11", 40_000),
        (THREE, 0, "2027-06-01", 140_000),
        (THREE, 0, "2027-06-02", 240_000),
        ([("2026-06-01", 200_000)], 0, "2026-01-15", 100_000),
        ([("2028-02-29", 300_000)], 0, "2025-02-28", 0),
        ([("2028-02-29", 300_000)], 0, "2025-02-27", 300_000),
        ([("2025-01-10", 200_000), ("2025-01-10", -200_000)], 0, "2028-06-01", 300_000),
        ([("2025-06-01", 285_000)], 0, "2026-05-10", 15_000),
        ([], 0, "2026-05-10", 300_000),
    ],
)
def test_the_room_of_a_day(grants, held, on, left):
    assert room(*grants, held=held).left_on(day(on)) == left * 100


def test_a_grant_counts_to_the_last_day_of_its_three_years():
    used = [room(*THREE).used_on(day(on)) for on in ("2026-05-10", "2026-05-11")]
    assert used == [280_000_00, 160_000_00]


@pytest.mark.parametrize(
    ("grants", "euro", "asked_on", "fits_on"),
    [
        (THREE, 150_000, "2026-05-10", "2027-06-02"),
        (THREE, 20_000, "2026-05-10", "2026-05-10"),
        ([("2025-06-01", 285_000)], 20_000, "2026-05-10", "2028-06-02"),
        ([("2028-02-29", 300_000)], 1, "2028-03-01", "2031-03-01"),
        ([("2025-02-28", 300_000)], 1, "2025-03-01", "2028-03-01"),
        ([], 300_001, "2026-05-10", None),
    ],
)
def test_the_first_day_on_which_it_fits(grants, euro, asked_on, fits_on):
    first_day = room(*grants).first_day(euro * 100, day(asked_on))
    assert first_day == (fits_on and day(fits_on))


def test_companies_under_one_control_share_a_ceiling_from_the_day_of_the_link():
    grants = (("2025-03-01", 200_000), ("2025-04-01", 80_000, OTHER), ("2025-04-01", 5, THIRD))
    together = room(*grants, links=[("2026-02-01", OTHER, OURS)])
    assert together.left_on(day("2026-01-31")) == 100_000_00
    assert together.left_on(day("2026-02-01")) == 20_000_00


def test_the_end_of_a_control_makes_room_with_what_the_other_was_given_and_offered():
    parted = day("2026-09-01")
    shared = AidRoom(
        ceiling=CEILING, years=3, held_by_others={OTHER: 100_000_00}, partings=[parted],
        grants=[AidGrant(organisation_id=OTHER, granted_on=day("2026-01-10"), cents=150_000_00)],
        undertaking=lambda at: {OURS, OTHER} if at < parted else {OURS},
    )  # fmt: skip
    assert shared.left_on(day("2026-05-10")) == 50_000_00
    assert shared.first_day(300_000_00, day("2026-05-10")) == parted


def test_control_goes_through_others():
    links = [(OURS, OTHER), (THIRD, OTHER)]
    assert rules.controlled_together(OURS, links) == {OURS, OTHER, THIRD}
    assert rules.controlled_together(OURS, []) == {OURS}


@pytest.mark.parametrize(
    ("granted", "due"),
    [
        ("2026-01-05", "2026-02-02"),
        ("2026-03-23", "2026-04-23"),
        ("2026-04-27", "2026-05-28"),
        ("2026-12-14", "2027-01-13"),
        ("2028-12-11", "2029-01-11"),  # both days of Christmas are weekdays
    ],
)
def test_twenty_working_days(granted, due):
    assert rules.working_days_after(day(granted), 20) == day(due)


DAYS = st.integers(0, 3_000).map(lambda days: date(2024, 1, 1) + timedelta(days=days))


@settings(derandomize=True, max_examples=60, deadline=None)
@given(
    st.lists(st.tuples(DAYS, st.integers(1, 300_000), st.sampled_from([OURS, OTHER])), max_size=12)
)
def test_what_fits_when_it_is_entered_never_breaks_any_three_years(wishes):
    kept: list[AidGrant] = []
    for on, euro, whose in wishes:
        now = AidRoom(ceiling=CEILING, years=3, grants=kept, undertaking=lambda _: {OURS, OTHER})
        if euro * 100 <= now.left_on(on):
            kept.append(AidGrant(organisation_id=whose, granted_on=on, cents=euro * 100))
    now = AidRoom(ceiling=CEILING, years=3, grants=kept, undertaking=lambda _: {OURS, OTHER})
    assert all(now.used_on(grant.granted_on) <= CEILING for grant in kept)


@settings(derandomize=True, max_examples=60, deadline=None)
@given(
    st.lists(st.tuples(DAYS, st.integers(1, 300_000)), max_size=8), DAYS, st.integers(1, 300_000)
)
def test_the_first_day_is_the_first(grants, on, euro):
    now = AidRoom(
        ceiling=CEILING, years=3, undertaking=lambda _: {OURS},
        grants=[AidGrant(organisation_id=OURS, granted_on=d, cents=c * 100) for d, c in grants],
    )  # fmt: skip
    first_day = now.first_day(euro * 100, on)
    assert first_day is not None
    assert now.left_on(first_day) >= euro * 100
    assert first_day == on or now.left_on(first_day - timedelta(days=1)) < euro * 100
