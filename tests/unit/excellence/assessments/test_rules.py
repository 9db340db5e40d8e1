"""What points come to: 80 percent pass, and a missed official minimum fails."""

from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace as Thing

import pytest

from portal.excellence.assessments.rules import Tally, not_freezable


@pytest.mark.parametrize(
    ("points", "missed", "passes"),
    [
        (100, [], True),
        (99, [], False),
        (100, ["2.2"], False),
        (124, ["2.2"], False),
        (0, [], False),
    ],
)
def test_of_31_indicators_on_a_scale_from_0_to_4(points, missed, passes):
    tally = Tally(points=points, most=31 * 4, pass_percent=80, missed=missed)
    assert (tally.most, tally.points_needed) == (124, 100)
    assert tally.passes is passes


def test_another_scale_has_another_border():
    assert Tally(points=0, most=34 * 5, pass_percent=80).points_needed == 136


def test_evidence_is_frozen_from_a_day_of_the_cluster():
    midnight = datetime(2027, 4, 4, 22, tzinfo=UTC)  # in Oslo, where summer time has begun
    visit = Thing(visit_starts_at=midnight, visit_ends_at=midnight + timedelta(days=2))
    first = datetime(2027, 3, 14, 23, tzinfo=UTC)
    assert not_freezable(visit, now=first) is None
    refusal = not_freezable(visit, now=first - timedelta(minutes=1))
    assert refusal.values == {"day": date(2027, 3, 15)}
