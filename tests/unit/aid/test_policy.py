"""Who may judge that one company controls another."""

from types import SimpleNamespace as Thing

import pytest

from portal.aid import policy
from tests.unit.programmes.people import OURS, THEIRS, somebody


@pytest.mark.parametrize(("parent", "child"), [(OURS, THEIRS), (THEIRS, OURS)])
def test_the_programme_team_judges_a_link_between_others(parent, child):
    link = Thing(parent_id=parent, child_id=child)
    assert policy.judges_link(somebody(1, None, "programmes"), link)
    assert not policy.judges_link(somebody(2, "member", "programmes"), link)
    assert not policy.judges_link(somebody(3, None, "membership"), link)
