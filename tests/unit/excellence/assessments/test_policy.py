"""Who may do what with assessments, written out a second time."""

from types import SimpleNamespace as Thing
from uuid import uuid4

import pytest

from portal.excellence.assessments import policy
from portal.models import Actor, StaffRole

OWNER = uuid4()
PEOPLE = {
    "nobody": Actor(id=uuid4(), name="Nobody"),
    "office": Actor(id=uuid4(), name="Office", staff=frozenset({StaffRole.MEMBERSHIP})),
    "programmes": Actor(id=uuid4(), name="Team", staff=frozenset({StaffRole.PROGRAMMES})),
    "owner": Actor(id=OWNER, name="Owner", staff=frozenset({StaffRole.EDITOR})),
    "boss": Actor(id=uuid4(), name="Boss", staff=frozenset({StaffRole.ADMINISTRATOR})),
    "expert": Actor(id=uuid4(), name="Expert", expert=True),
}
OFFICE = {"office", "boss"}
TABLE = {
    "membership_staff": ((), OFFICE),
    "prepares_assessment": ((object(),), OFFICE),
    "completes_task": ((Thing(owner_id=OWNER),), OFFICE | {"owner"}),
    "is_expert": ((), {"expert"}),
    "scores_assessment": ((object(),), {"expert"}),
}


@pytest.mark.parametrize("name", TABLE)
def test_who_may(name):
    about, allowed = TABLE[name]
    may = getattr(policy, name)
    assert {kind for kind, actor in PEOPLE.items() if may(actor, *about)} == allowed
