"""Who may do what with events, written out a second time."""

from dataclasses import replace
from types import SimpleNamespace as Thing

import pytest

from portal.events import policy
from tests.unit.events.people import DELEGATE, OURS, PEOPLE

ROW = Thing(organisation_id=OURS, person_id=DELEGATE, registered_by_id=PEOPLE["member"].id)
STAFF = {"team", "portal admin"}
BINDING = {"representative", "manager"} | STAFF
BELONGING = {"member", "delegate"} | BINDING

#: For each question: who is answered yes.
ALLOWED = {
    "manages_event": STAFF,
    "manages_quota": STAFF,
    "manages_ticket": STAFF,
    "manages_delegate": STAFF,
    "is_the_portal": {"portal"},
    "portal_or_staff": STAFF | {"portal"},
    "binds_delegate": BINDING,
    "speaks_for_delegate": BINDING | {"delegate"},
}


@pytest.mark.parametrize("question", ALLOWED)
def test_those_may_and_nobody_else(question):
    may = getattr(policy, question)
    assert {name for name, actor in PEOPLE.items() if may(actor, ROW)} == ALLOWED[question]


def test_who_registers_from_an_organisation_and_who_registers_colleagues():
    belonging = {name for name, actor in PEOPLE.items() if policy.registers_own_people(actor, OURS)}
    binding = {name for name, actor in PEOPLE.items() if policy.registers_colleagues(actor, OURS)}
    assert belonging == BELONGING
    assert binding == BINDING


def test_a_delegate_without_an_account_is_nobody_in_particular():
    unknown = Thing(organisation_id=OURS, person_id=None)
    assert {
        n for n, actor in PEOPLE.items() if policy.speaks_for_delegate(actor, unknown)
    } == BINDING


def test_who_comes_alone_needs_an_event_for_all_and_a_proven_address():
    closed, for_all = Thing(open_to_all=False), Thing(open_to_all=True)
    assert {name for name, actor in PEOPLE.items() if policy.comes_alone(actor, closed)} == STAFF
    assert policy.comes_alone(PEOPLE["member"], for_all)
    assert not policy.comes_alone(replace(PEOPLE["member"], verified=False), for_all)
