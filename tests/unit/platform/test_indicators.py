"""The day that a value of the label is of."""

from datetime import UTC, date, datetime, timedelta

from portal.platform.indicators import AsOf


def test_a_year_earlier_has_as_many_days_of_grace_across_a_leap_day():
    today, grace = date(2029, 3, 15), timedelta(days=60)
    at = AsOf(now=datetime(2029, 3, 15, 9, tzinfo=UTC), today=today, grace_since=today - grace)
    assert (at.earlier.today, at.earlier.grace_since) == (date(2028, 3, 15), date(2028, 1, 15))
