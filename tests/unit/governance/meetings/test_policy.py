"""Who may do what with meetings, written out a second time on purpose."""

import inspect
from dataclasses import replace
from types import SimpleNamespace as Thing
from uuid import UUID

import pytest

from portal.governance.meetings import policy
from portal.models import PORTAL, Actor, BodyKind, GovernanceAudience, SeatHeld, SeatRole, StaffRole

BODY, OTHER = UUID(int=101), UUID(int=102)


def somebody(number, role="", *staff, body=BODY):
    seat = SeatHeld(body_id=body, kind=BodyKind.BOARD, role=SeatRole.of(role or "member"))
    return Actor(
        id=UUID(int=number), name="Somebody", staff=frozenset(StaffRole.of(s) for s in staff),
        seats=(seat,) if role else (),
    )  # fmt: skip


PEOPLE = {
    "chair": somebody(1, "chair"),
    "secretary": somebody(2, "secretary"),
    "member": somebody(3, "member"),
    "observer": somebody(4, "observer"),
    "other chair": somebody(5, "chair", body=OTHER),
    "owner": somebody(6),
    "office": somebody(7, "", "membership"),
    "portal admin": somebody(8, "", "administrator"),
    "other staff": somebody(9, "", "programmes", "events"),
    "portal": PORTAL,
}
OFFICE = {"office", "portal admin"}
LEADS = {"chair", "secretary"} | OFFICE
SEATS = {"chair", "secretary", "member", "observer"}
MEETING = Thing(body_id=BODY, present_seats=[Thing(person_id=PEOPLE["portal admin"].id)])
ITEM = Thing(meeting=MEETING)
FOLLOW_UP = Thing(owner_id=PEOPLE["owner"].id, resolution=MEETING, closed_at=None)
TABLE = {
    "reads_meetings": (Thing(id=BODY), SEATS | OFFICE),
    "plans_meetings": (Thing(id=BODY), LEADS),
    "prepares_business": (MEETING, LEADS),
    "prepares_item": (ITEM, LEADS),
    "prepares_paper": (Thing(item=ITEM), LEADS),
    "ends_recusal": (Thing(item=ITEM, person_id=PEOPLE["chair"].id), LEADS - {"chair"}),
    "ends_recusal_in_writing": (
        Thing(procedure=MEETING, seat=Thing(person_id=PEOPLE["chair"].id)),
        LEADS - {"chair"},
    ),
    "sits_in_body": (MEETING, SEATS),
    # Of those who see it: who was there has no seat.
    "approves_minutes": (MEETING, set(PEOPLE) - {"office"}),
    "attends_item": (ITEM, SEATS),
    "attends_or_prepares_item": (ITEM, SEATS | OFFICE),
    "answers_meeting": (Thing(meeting=MEETING), SEATS),
    "portal_or_preparer": (MEETING, LEADS | {"portal"}),
    "handles_follow_up": (FOLLOW_UP, LEADS | {"owner"}),
    "reads_follow_up": (Thing(body_id=BODY, audience=GovernanceAudience.BODY), SEATS | OFFICE),
    "drops_follow_up": (FOLLOW_UP, LEADS | {"portal"}),
}


@pytest.mark.parametrize("name", TABLE)
def test_who_may(name):
    thing, able = TABLE[name]
    may = getattr(policy, name)
    assert {who for who, actor in PEOPLE.items() if may(actor, thing)} == able


def test_the_office_is_staff_who_look_after_members():
    assert {who for who, actor in PEOPLE.items() if policy.membership_staff(actor)} == OFFICE


def test_an_account_alone_is_not_inside():
    outside = {who for who, actor in PEOPLE.items() if not policy.is_inside(actor)}
    assert outside == {"owner", "portal"}
    assert not policy.is_inside(None)


def test_an_owner_from_outside_reads_their_own_task_alone():
    own = Thing(audience=GovernanceAudience.EVERYBODY, follow_up=FOLLOW_UP)
    assert policy.reads_follow_up(PEOPLE["owner"], own)
    assert not policy.reads_follow_up(somebody(10), own)


def test_an_owner_proves_their_address_before_they_finish_a_task():
    assert not policy.handles_follow_up(replace(PEOPLE["owner"], verified=False), FOLLOW_UP)


def test_every_policy_is_written_out():
    names = {
        name for name, each in inspect.getmembers(policy, inspect.isfunction)
        if each.__module__ == policy.__name__
    }  # fmt: skip
    assert names == set(TABLE) | {"membership_staff", "is_inside"}
