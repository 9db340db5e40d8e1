"""The dates of the factories are the same at whatever hour the suite runs."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.factories.base import days
from tests.factories.members import today


@pytest.mark.parametrize("month", [1, 7])
@pytest.mark.parametrize("hour", [21, 22, 23])
def test_days_from_now_are_days_of_the_calendar_across_summer_time(at, month, hour):
    at(datetime(2027, month, 4, hour, 30, tzinfo=UTC))
    for number in range(-370, 370):
        assert (days(number).date() - today()).days == number


def test_by_day_they_have_24_hours_each_as_the_portal_s_deadlines_do(at):
    now = datetime(2027, 3, 20, 12, tzinfo=UTC)
    at(now)
    assert days(14) - now == timedelta(days=14)
