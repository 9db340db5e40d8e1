"""Days are read as people type them, and as the portal writes them."""

from datetime import date, timedelta

import pytest
from hypothesis import given, settings, strategies as st

from portal.core.dates import months_after, read_day
from portal.platform import language


@pytest.mark.parametrize(
    "typed",
    [
        "2026-04-03",
        "3.4.2026",
        "03.04.2026",
        "3. 4. 2026",
        "3/4/2026",
        "3. april 2026",
        " 3 Apr 2026 ",
        "3.apr.2026",
    ],
)
def test_a_day_is_read_however_it_is_written(typed):
    assert read_day(typed) == date(2026, 4, 3)


@pytest.mark.parametrize("typed", ["", "2026", "31.2.2026", "3.4.26", "12/31/2026", "3 x 2026"])
def test_what_is_no_day_is_not_read(typed):
    assert read_day(typed) is None


def test_what_the_portal_writes_it_reads_back(app):
    @settings(max_examples=100, deadline=None, derandomize=True, database=None)
    @given(
        day=st.dates(date(1900, 1, 1), date(2199, 12, 31)),
        spoken=st.sampled_from(language.LANGUAGES),
    )
    def write_and_read(day: date, spoken: str) -> None:
        with language.in_language(spoken):
            assert read_day(language.day(day)) == day
        assert read_day(day.isoformat()) == day

    with app.app_context():
        write_and_read()


@settings(derandomize=True, max_examples=200)
@given(st.dates(date(2000, 1, 1), date(2100, 1, 1)), st.integers(1, 120), st.integers(0, 400))
def test_who_counts_months_back_is_never_too_early(day, months, since):
    today = months_after(day, months) + timedelta(days=since - 200)
    if day < months_after(today, -months):
        assert months_after(day, months) < today
