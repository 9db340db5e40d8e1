"""Times that go through a form come back the same, whatever the clocks do that day."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings, strategies as some
from werkzeug.datastructures import MultiDict
from wtforms import Form

from portal.web.forms.times import ZonedField

ZONES = ("Europe/Oslo", "Europe/London", "America/New_York", "Asia/Singapore",
         "Australia/Lord_Howe", "UTC")  # fmt: skip
#: Around both changes of summer time, north and south, and anywhere else.
CHANGES = [datetime(2027, month, day, tzinfo=UTC) for month, day in
           ((3, 14), (3, 28), (4, 4), (10, 3), (10, 31), (11, 7))]  # fmt: skip
moments = some.one_of(
    some.builds(
        lambda day, length: day + length,
        some.sampled_from(CHANGES),
        some.timedeltas(timedelta(hours=-12), timedelta(hours=24)),
    ),
    some.integers(-(10**9), 5 * 10**9).map(lambda second: datetime.fromtimestamp(second, UTC)),
)


def read(zone, typed, kept=None):
    class Question(Form):
        at = ZonedField(zone=lambda: zone)

    return Question(MultiDict({"at": typed}) if typed else None, data={"at": kept})["at"]


@settings(derandomize=True, max_examples=150, deadline=None)
@given(moments, some.sampled_from(ZONES))
def test_what_is_kept_comes_back_the_same(kept, zone):
    shown = read(zone, None, kept).display_value()
    assert read(zone, shown, kept).data == kept


@settings(derandomize=True, max_examples=150, deadline=None)
@given(moments, some.sampled_from(ZONES))
def test_what_is_typed_is_shown_again_as_it_was_typed(moment, zone):
    typed = f"{moment.replace(tzinfo=None):%Y-%m-%dT%H:%M}"
    field = read(zone, typed)
    if field.data is None:
        there = datetime.fromisoformat(typed).replace(tzinfo=ZoneInfo(zone))
        assert there.utcoffset() != there.replace(fold=1).utcoffset()
        assert field.process_errors
    else:
        assert read(zone, None, field.data).display_value() == typed


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("2027-03-28T01:59", datetime(2027, 3, 28, 0, 59, tzinfo=UTC)),
        ("2027-03-28T02:30", None),
        ("2027-03-28T03:00", datetime(2027, 3, 28, 1, tzinfo=UTC)),
        ("2027-10-31T02:30", datetime(2027, 10, 31, 0, 30, tzinfo=UTC)),
        ("2027-10-31T03:00", datetime(2027, 10, 31, 2, tzinfo=UTC)),
    ],
)
def test_an_hour_that_is_skipped_is_refused_and_of_two_the_first_is_meant(typed, meant):
    assert read("Europe/Oslo", typed).data == meant


def test_the_second_of_two_equal_hours_stays_the_second():
    kept = datetime(2027, 10, 31, 1, 30, tzinfo=UTC)
    assert read("Europe/Oslo", "2027-10-31T02:30", kept).data == kept
