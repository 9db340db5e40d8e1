"""Which links of the register of groups mean control."""

from datetime import date, timedelta

import pytest

from portal.aid.queries.groups import connected_groups, is_control, together_since
from portal.models import CompanyGroupLink


@pytest.mark.parametrize(
    ("kind", "basis", "controls"),
    [
        ("KDAT", "100 %", True),
        ("KDAT", "99,99%", True),
        ("KDAT", "50 %", False),
        ("KDAT", "50.01 %", True),
        ("KMOR", "Indirekte mor", True),
        ("KGRL", "100 %", False),
    ],
)
def test_more_than_half_is_control(kind, basis, controls):
    assert is_control(kind, basis) is controls


def test_companies_hang_together_through_others():
    groups = connected_groups([("a", "b"), ("c", "d"), ("b", "c"), ("x", "y")])
    assert sorted(map(sorted, groups)) == [["a", "b", "c", "d"], ["x", "y"]]


def test_each_company_belongs_to_a_group_from_a_day_of_its_own():
    links = [
        CompanyGroupLink(parent=parent, child=child, since_on=since_on)
        for parent, child, since_on in (
            ("top", "old", date(2021, 3, 1)),
            ("top", "between", date(2025, 6, 17)),
            ("between", "new", date(2025, 9, 1)),
            ("top", "undated", None),
        )
    ]
    since = {each: together_since({"top", each}, links) for each in ("old", "new", "undated")}
    assert since == {"old": date(2021, 3, 1), "new": date(2025, 9, 1), "undated": None}


def test_a_large_group_is_one_from_the_day_of_its_last_link():
    pairs = [(str(number), str(number + 1)) for start in (0, 1) for number in range(start, 999, 2)]
    first = date(2020, 1, 1)
    links = [
        CompanyGroupLink(parent=parent, child=child, since_on=first + timedelta(days=days))
        for days, (parent, child) in enumerate(pairs)
    ]
    assert [len(group) for group in connected_groups(pairs * 2)] == [1_000]
    assert together_since({"0", "999"}, links) == links[-1].since_on
