"""A vote that is open stands above those that are announced for later."""

import pytest

from tests.factories.base import days


@pytest.mark.both_databases
@pytest.mark.parametrize("state", ["open", "scheduled"])
def test_the_open_vote_comes_first_however_many_are_announced(office, make, state):
    assembly = make.ballot(state, title_en="Today").body
    make.ballot("open", body=assembly, title_en="Over", opens_at=days(-9), closes_at=days(-2))
    for day in range(1, 6):
        times = {"opens_at": days(day), "closes_at": days(9)}
        make.ballot(body=assembly, title_en=f"In {day}", **times)
    listed = [link.text for link in office.get("governance.ballots").select("main .rows a")]
    assert listed == ["Today", "In 5", "In 4", "In 3", "In 2", "In 1", "Over"]
    panel = office.get("governance.body", slug=assembly.slug).select("[aria-labelledby=votes] li a")
    assert [link.text for link in panel] == listed[:5]
