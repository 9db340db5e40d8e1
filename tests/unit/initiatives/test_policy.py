"""Who may do what, as one table: a row for each kind of person, a column for each policy."""

import inspect
from types import SimpleNamespace as Thing
from uuid import UUID

import pytest

from portal.initiatives import policy
from portal.models import Actor, AffiliationRole, InitiativeRole, StaffRole, Standing

OURS, THEIRS = UUID(int=101), UUID(int=102)


def somebody(number, role=None, *staff, of=OURS, verified=True):
    """Return an actor: what they are in an organisation, and their roles in the staff."""
    standing = Standing(
        organisation_id=of, organisation_name="", slug="", role=AffiliationRole.of(role or "member")
    )
    return Actor(
        id=UUID(int=number), name="", staff=frozenset(StaffRole.of(each) for each in staff),
        standings=(standing,) if role else (), verified=verified,
    )  # fmt: skip


PEOPLE = {
    "member": somebody(1, "member"),
    "representative": somebody(2, "representative"),
    "other member": somebody(3, "administrator", of=THEIRS),
    "nobody's": somebody(4),
    "lead": somebody(5, "member", of=THEIRS),
    "expert": somebody(6),
    "expert of the company": somebody(7, "member"),
    "team": somebody(8, None, "programmes"),
    "team, own company": somebody(9, "representative", "programmes"),
    "portal admin": somebody(10, None, "administrator"),
    "other staff": somebody(11, None, "events", "editor", "membership"),
}
CENTRE = Thing(
    team=[
        Thing(person_id=PEOPLE["lead"].id, role=InitiativeRole.LEAD),
        Thing(person_id=PEOPLE["expert"].id, role=InitiativeRole.EXPERT),
        Thing(person_id=PEOPLE["expert of the company"].id, role=InitiativeRole.EXPERT),
    ]
)
ITEM, OFFICE_ITEM = Thing(initiative=CENTRE), Thing(initiative=None)
ASKED = Thing(item=ITEM, organisation_id=OURS)
TEAM = {"team", "team, own company", "portal admin"}
COMPANY = {"member", "representative", "expert of the company", "team, own company"}
TABLE = {
    "manages_initiative": (CENTRE, TEAM),
    "works_in_initiative": (CENTRE, TEAM | {"lead", "expert", "expert of the company"}),
    "leads_initiative": (CENTRE, TEAM | {"lead"}),
    "leads_part": (Thing(initiative=CENTRE), TEAM | {"lead"}),
    "manages_contract": (Thing(partner=Thing(initiative=CENTRE)), TEAM | {"lead"}),
    "manages_item": (ITEM, TEAM | {"lead"}),
    "requests_help": (ITEM, COMPANY | {"other member", "lead"}),
    "answers_request": (ASKED, {"team", "portal admin", "lead", "expert"}),
    "is_of_requester": (ASKED, COMPANY),
    "binds_requester": (ASKED, {"representative", "team, own company"}),
}


def test_every_policy_has_its_row():
    ours = {
        name
        for name, function in inspect.getmembers(policy, inspect.isfunction)
        if function.__module__ == policy.__name__
    }
    assert ours == TABLE.keys() | {"programme_staff"}


@pytest.mark.parametrize("name", TABLE)
def test_who_may_do_what(name):
    thing, who = TABLE[name]
    assert {kind for kind in PEOPLE if getattr(policy, name)(PEOPLE[kind], thing)} == who


def test_the_office_is_the_programme_team():
    assert {kind for kind in PEOPLE if policy.programme_staff(PEOPLE[kind])} == TEAM


def test_what_the_office_offers_is_its_own():
    assert {kind for kind in PEOPLE if policy.manages_item(PEOPLE[kind], OFFICE_ITEM)} == TEAM


def test_who_has_not_confirmed_an_address_asks_for_nobody():
    assert policy.requests_help(somebody(1, "administrator", verified=False), ITEM) is False
