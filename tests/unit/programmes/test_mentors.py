"""Office hours by the clock, and who fits a company."""

from datetime import UTC, date, datetime, time, timedelta
from fractions import Fraction
from types import SimpleNamespace as Thing
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings, strategies as some

from portal.programmes.rules.mentor_sessions import OfficeHours, agreed_points, overlaps
from portal.programmes.rules.mentors import (
    Candidate,
    hours_that_fit,
    monthly_hours,
    propose_mentors,
)

OSLO = "Europe/Oslo"
CLOCKS = some.times(min_value=time(6), max_value=time(22)).map(
    lambda clock: clock.replace(second=0, microsecond=0)
)


@settings(max_examples=60, derandomize=True, deadline=None)
@given(
    day=some.dates(date(2026, 1, 1), date(2030, 1, 1)), first=CLOCKS, last=CLOCKS,
    minutes=some.integers(5, 480), weeks=some.integers(0, 12),
)  # fmt: skip
def test_office_hours_lie_one_after_the_other_in_each_week(day, first, last, minutes, weeks):
    until = day + timedelta(weeks=weeks)
    hours = OfficeHours(day=day, first=first, last=last, minutes=minutes, until=until)
    starts, length = hours.starts(OSLO), timedelta(minutes=minutes)
    assert len(starts) == hours.number
    assert all(after - before >= length for before, after in zip(starts, starts[1:], strict=False))
    for start in starts:
        begins, ends = (each.astimezone(ZoneInfo(OSLO)) for each in (start, start + length))
        assert first <= begins.time().replace(tzinfo=None)
        assert ends.time().replace(tzinfo=None) <= last
        assert begins.weekday() == day.weekday()


@pytest.mark.parametrize(("begins", "taken"), [(-60, False), (-59, True), (59, True), (60, False)])
def test_a_time_may_begin_when_another_ends(begins, taken):
    start = datetime(2026, 5, 4, 10, tzinfo=UTC)
    other = Thing(starts_at=start, ends_at=start + timedelta(hours=1))
    assert overlaps(start + timedelta(minutes=begins), 60, taken=[other]) is taken


def test_hours_are_spread_until_the_end():
    first, last = date(2026, 1, 1), date(2026, 5, 1)
    assert monthly_hours(10, first=first, last=last) == Fraction(5, 2)
    assert hours_that_fit(Fraction(5, 2), first=first, last=last) == 10
    assert hours_that_fit(Fraction(-1), first=first, last=last) == 0
    assert monthly_hours(10, first=last, last=first) == 10


def test_what_a_company_looks_for_counts_more_than_its_trade():
    def fits(name, *, trades=0, skills=0, hours=5):
        return Candidate(mentor=name, trades=[1] * trades, skills=[1] * skills, hours=hours)

    proposals = propose_mentors([
        fits("trade", trades=1), fits("busy", skills=3, hours=0), fits("skill", skills=1),
        fits("free", hours=50), fits("nothing"),
    ])  # fmt: skip
    assert [each.mentor for each in proposals] == ["skill", "trade", "free"]


def test_the_marks_before_a_point_are_no_part_of_it():
    assert agreed_points("1.\tCall\n2) write\n-10 % churn\n- 17. May") == [
        "Call", "write", "-10 % churn", "17. May",
    ]  # fmt: skip
    assert agreed_points("- Call ten shops\n\n • Write a list \n*") == [
        "Call ten shops", "Write a list",
    ]  # fmt: skip
