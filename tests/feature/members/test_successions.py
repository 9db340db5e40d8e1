"""Each absence asks for a successor of its own, and leaves those of others as they are."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, OutgoingMail, Succession
from tests.feature.governance.merges import merge_people
from tests.feature.members.test_leaving import mark_address


@pytest.fixture(autouse=True)
def administrator(browser, make):
    browser.sign_in(make.staff("administrator"))


def successions_of(session, person):
    rows = select(Succession.state, Succession.cause).filter_by(person_id=person.id)
    return session.execute(rows.order_by(Succession.id)).all()


def test_who_is_away_again_needs_a_successor_again(browser, session, make):
    boss, other = (make.colleague(make.Organisation()) for _each in range(2))
    mark_address(browser, session, other, "unreachable")
    for mark in ("unreachable", "reachable"):
        mark_address(browser, session, boss, mark)
    browser.send("members.run_account", id=boss.id, move="block")
    for mark in ("unreachable", "reachable"):
        mark_address(browser, session, boss, mark)
    assert successions_of(session, boss) == [("dropped", "unreachable"), ("open", "blocked")]
    assert successions_of(session, other) == [("open", "unreachable")]
    browser.send("members.run_account", id=boss.id, move="unblock")
    assert successions_of(session, boss) == [("dropped", "unreachable"), ("dropped", "blocked")]


def test_the_second_of_two_administrators_who_are_blocked_needs_one(browser, session, make):
    firm = make.Organisation()
    first, second = make.colleague(firm), make.colleague(firm)
    for person in (first, second):
        browser.send("members.run_account", id=person.id, move="block")
    assert successions_of(session, second) == [("open", "blocked")]


def test_an_earlier_absence_of_the_kept_account_leaves_a_merged_role_to_be_filled(
    app, browser, session, make
):
    firm = make.Organisation()
    kept, lost = (make.colleague(firm, role) for role in ("representative", "administrator"))
    for mark in ("unreachable", "reachable"):
        mark_address(browser, session, kept, mark)
    merge_people(app, session, make, kept, lost)
    assert session.scalars(select(Succession.role).filter_by(state="open")).all() == [
        "administrator"
    ]


def subjects_to(session, person):
    return session.scalars(select(OutgoingMail.subject).filter_by(person_id=person.id)).all()


@pytest.mark.parametrize("cause", ["unreachable", "blocked"])
def test_who_goes_on_with_their_other_account_needs_no_successor(
    app, browser, session, make, cause
):
    firm = make.Organisation()
    kept, lost = (make.colleague(firm, role) for role in ("administrator", "representative"))
    browser.sign_in(make.staff("administrator"))
    if cause == "blocked":
        browser.send("members.run_account", id=lost.id, move="block")
    else:
        mark_address(browser, session, lost, cause)
    merge_people(app, session, make, kept, lost)
    assert session.scalars(select(Succession.state)).all() == ["dropped"]


def test_whose_role_ends_with_a_hand_over_is_told(browser, session, make):
    firm = make.Organisation()
    former, successor = make.colleague(firm), make.colleague(firm, "member")
    role = session.scalar(select(Affiliation).filter_by(person_id=former.id))
    browser.sign_in(make.staff("membership"))
    browser.fill("members.change_role", {"role": "member"}, slug=firm.slug, id=role.id)
    where = {"slug": firm.slug, "id": session.scalar(select(Succession.id))}
    browser.fill("members.hand_over", {"successor": str(successor.id), "ends": "y"}, **where)
    assert len(subjects_to(session, former)) == 2  # the lesser role, and its end
