"""Choices in the forms of bodies and seats that do not go together."""

import pytest
from sqlalchemy import select

from portal.models import Body, BodyJoining, BodyKind, OutgoingMail, SeatRole
from tests.factories.base import days
from tests.feature.governance.bodies.conftest import GROUP, seats


def test_an_observer_and_their_deputy_get_no_vote(office, make, session):
    board, observer, deputy = make.Body(), make.Person(), make.Person()
    office.fill(
        "governance.appoint", {"email": observer.email, "role": "observer"}, slug=board.slug
    )
    [watching] = seats(session)
    stands_in = {"email": deputy.email, "deputy_of_id": str(watching.id)}
    office.fill("governance.appoint", stands_in, slug=board.slug)
    office.fill("governance.appoint", stands_in, slug=board.slug, expect=422)
    assert [seat.votes for seat in seats(session)] == [False, False]
    page = office.get("governance.body", slug=board.slug)
    assert "Ordinary member · without a vote" in " ".join(page.main.text.split())


@pytest.mark.parametrize(("was", "becomes"), [("member", "observer"), ("observer", "member")])
def test_a_deputy_gains_and_loses_the_vote_with_their_member(office, make, session, was, becomes):
    board, person, deputy = make.Body(), make.Person(), make.Person()
    office.fill("governance.appoint", {"email": person.email, "role": was}, slug=board.slug)
    stands_in = {"email": deputy.email, "deputy_of_id": str(seats(session)[0].id)}
    office.fill("governance.appoint", stands_in, slug=board.slug)
    office.fill("governance.appoint", {"email": person.email, "role": becomes}, slug=board.slug)
    assert seats(session, person_id=deputy.id)[-1].votes is (becomes == "member")


@pytest.mark.parametrize("role", ["chair", "vice_chair"])
def test_who_chairs_is_no_mere_stand_in(office, make, role):
    seat = make.BodySeat(body=make.Body())
    answers = {"email": make.Person().email, "role": role, "deputy_of_id": str(seat.id)}
    page = office.fill("governance.appoint", answers, slug=seat.body.slug, expect=422)
    assert "a seat of their own" in page.select_one("#deputy_of_id-error").text


def test_a_body_is_a_board_only_by_choice(office, session):
    office.fill("governance.make_body", {"name_en": "Captions"})
    assert session.scalars(select(Body.kind)).all() == [BodyKind.WORKING_GROUP]


def test_a_group_to_join_is_one_that_members_find(office):
    hidden = {"kind": "working_group", "name_en": "Captions", "audience": "body", "joining": "open"}
    page = office.fill("governance.make_body", hidden, expect=422)
    assert "only what they can read about" in page.select_one("#joining-error").text


@pytest.mark.parametrize("kind", ["board", "advisory_board"])
def test_a_board_cannot_be_open_to_join(office, make, kind):
    terms = {"kind": kind, "name_en": "Board", "joining": "open"}
    page = office.fill("governance.make_body", terms, expect=422)
    assert "Only a working group or a committee" in page.select_one("#joining-error").text
    group = make.Body(joining=BodyJoining.OPEN, **GROUP)
    office.fill("governance.edit_body", {"kind": kind}, slug=group.slug, expect=422)


@pytest.mark.parametrize(
    ("kind", "status"), [("board", 403), ("advisory_board", 403), ("committee", 302)]
)
def test_members_seat_themselves_only_in_a_group(browser, make, member, kind, status):
    body = make.Body(kind=BodyKind(kind), joining=BodyJoining.OPEN, audience="members")
    browser.sign_in(member)
    browser.send("governance.join_body", slug=body.slug, expect=status)


def test_nobody_joins_the_assembly(office, session):
    assembly = {"kind": "assembly", "name_en": "Assembly", "joining": "open", "rivals": "y"}
    office.fill("governance.make_body", assembly)
    body = session.scalars(select(Body)).one()
    assert (body.joining, body.rivals) == (BodyJoining.APPOINTED, False)


@pytest.mark.parametrize(("was", "becomes"), [("board", "assembly"), ("assembly", "board")])
def test_meetings_keep_their_readers(office, make, was, becomes):
    body = make.Body(kind=BodyKind(was))
    make.BodyMeeting(body=body)
    page = office.fill("governance.edit_body", {"kind": becomes}, slug=body.slug, expect=422)
    assert "other readers" in page.select_one("#kind-error").text
    unused = make.Body(kind=BodyKind.WORKING_GROUP)
    office.fill("governance.edit_body", {"kind": "board"}, slug=unused.slug)


@pytest.mark.parametrize(("kind", "letters"), [(BodyKind.WORKING_GROUP, 1), (BodyKind.BOARD, 0)])
def test_only_a_chair_who_can_answer_is_asked_to(browser, make, session, member, kind, letters):
    body = make.Body(kind=kind, joining=BodyJoining.REQUEST, audience="members")
    chair = make.BodySeat(body=body, role=SeatRole.CHAIR).person
    browser.sign_in(member)
    browser.fill("governance.join_body", slug=body.slug)
    to_chair = select(OutgoingMail).filter_by(person_id=chair.id)
    assert len(session.scalars(to_chair).all()) == letters


def test_the_rules_are_not_asked_for_twice(office, make, session):
    group, person = make.Body(**GROUP), make.Person()
    office.fill("governance.edit_body", {"rivals": "y"}, slug=group.slug)
    office.fill("governance.appoint", {"email": person.email}, slug=group.slug)
    [seat] = seats(session)
    office.sign_in(person)
    office.fill("governance.accept_rules", {"accepts": "y"}, id=seat.id)
    page = office.get("governance.accept_rules", id=seat.id).main
    assert "You have accepted these rules." in page.text
    assert not page.select("form")


def test_a_deputys_link_to_the_rules_outlasts_their_member(office, make, session):
    seat, deputy = make.BodySeat(body=make.Body(**GROUP)), make.Person()
    office.fill("governance.edit_body", {"rivals": "y"}, slug=seat.body.slug)
    stands_in = {"email": deputy.email, "deputy_of_id": str(seat.id)}
    office.fill("governance.appoint", stands_in, slug=seat.body.slug)
    office.fill("governance.hand_on_seat", {"email": make.Person().email}, id=seat.id)
    first, second = seats(session, person_id=deputy.id)
    office.sign_in(deputy)
    office.get("governance.accept_rules", id=first.id, expect=302)
    assert office.response.location == office.address("governance.accept_rules", id=second.id)


def test_the_rules_are_not_asked_for_where_no_competitors_sit(browser, make):
    seat = make.BodySeat(body=make.Body(**GROUP))
    browser.sign_in(seat.person)
    assert "counts without these rules" in browser.get("governance.accept_rules", id=seat.id).text


def test_who_leaves_one_term_is_told_of_the_other(browser, make):
    present = make.BodySeat(body=make.Body(**GROUP), ends_at=days(30))
    make.BodySeat(body=present.body, person=present.person, starts_at=days(30))
    browser.sign_in(present.person)
    browser.send("governance.end_seat", id=present.id)
    page = browser.open("GET", browser.response.location).main.text
    assert "has another here" in page
    assert "You have left" not in page


def test_who_follows_an_observer_with_a_vote_has_none(office, make, session):
    seat, successor = make.BodySeat(body=make.Body(), role=SeatRole.OBSERVER), make.Person()
    office.fill("governance.hand_on_seat", {"email": successor.email}, id=seat.id)
    assert (seat.votes, seats(session, person_id=successor.id)[0].votes) == (True, False)


def test_the_renewed_deputy_of_a_former_observer_gets_the_vote(office, make, session):
    board, person, deputy = make.Body(), make.Person(), make.Person()
    until = {"ends_on": f"{days(30):%Y-%m-%d}"}
    office.fill(
        "governance.appoint", {"email": person.email, "role": "observer"} | until, slug=board.slug
    )
    stands_in = {"email": deputy.email, "deputy_of_id": str(seats(session)[0].id)}
    office.fill("governance.appoint", stands_in | until, slug=board.slug)
    member = {"email": person.email, "role": "member", "starts_on": f"{days(31):%Y-%m-%d}"}
    office.fill("governance.appoint", member, slug=board.slug)
    office.fill("governance.hand_on_seat", {}, id=seats(session, person_id=deputy.id)[0].id)
    assert [seat.votes for seat in seats(session, person_id=deputy.id)] == [False, True]


def test_another_term_is_for_the_organisation_of_the_first(office, make, session):
    holder, person = make.Organisation(), make.colleague(make.Organisation(), "member")
    seat = make.BodySeat(body=make.Body(), person=person, organisation=holder, ends_at=days(30))
    office.fill("governance.hand_on_seat", {}, id=seat.id)
    assert [each.organisation for each in seats(session)] == [holder, holder]


def test_who_changed_employer_gets_the_seat_back_for_the_new_one(office, make, session):
    old, new = make.Organisation(), make.Organisation()
    person = make.colleague(new, "member")
    over = {"person": person, "organisation": old, "starts_at": days(-100), "ends_at": days(-2)}
    make.Affiliation(**over)
    seat = make.BodySeat(body=make.Body(), awaits_successor=True, reason="left", **over)
    office.fill("governance.hand_on_seat", {"email": person.email}, id=seat.id)
    assert [each.organisation for each in seats(session)] == [old, new]


def test_the_office_is_warned_of_second_factors_before_it_makes_a_board(office, make):
    slug, warning = make.Body(**GROUP).slug, "they can lose access at once"
    assert warning in office.get("governance.edit_body", slug=slug).text
    office.fill("governance.edit_body", {"kind": "board"}, slug=slug)
    assert warning not in office.get("governance.edit_body", slug=slug).text


def test_namesakes_to_stand_in_for_are_told_apart(office, make):
    body, strime = make.Body(), make.Organisation(display_name="Strime")
    make.BodySeat(body=body, person=make.Person(name="Liv"), role=SeatRole.CHAIR)
    make.BodySeat(body=body, person=make.colleague(strime, name="Liv"), organisation=strime)
    make.BodySeat(body=body, person=make.Person(name="Per"))
    options = office.get("governance.appoint", slug=body.slug).select("#deputy_of_id option")
    names = {each.text for each in options}
    assert names == {"Nobody", "Liv, Chair", "Liv, Ordinary member · Strime", "Per"}


def test_a_second_click_on_join_says_that_the_seat_is_theirs(browser, session, make, member):
    group = make.Body(joining=BodyJoining.OPEN, **GROUP)
    browser.sign_in(member)
    browser.send("governance.join_body", slug=group.slug, expect=302)
    page = browser.send("governance.join_body", slug=group.slug, expect=409)
    assert "You have a seat here already." in page.text
    assert len(seats(session)) == 1


@pytest.mark.parametrize(("is_followed", "status"), [(False, 422), (True, 302)])
def test_a_body_keeps_room_for_the_seats_that_are_to_begin(office, make, is_followed, status):
    board = make.Body(size=3)
    make.BodySeat(body=board, starts_at=days(-10), ends_at=days(5) if is_followed else None)
    make.BodySeat(body=board, starts_at=days(-10))
    make.BodySeat(body=board, starts_at=days(6))
    office.fill("governance.edit_body", {"size": "2"}, slug=board.slug, expect=status)


@pytest.mark.parametrize(("role", "status"), [(SeatRole.MEMBER, 422), (SeatRole.CHAIR, 302)])
def test_a_body_with_ordinary_members_does_not_become_the_assembly(office, make, role, status):
    body = make.BodySeat(body=make.Body(), role=role).body
    make.BodySeat(body=body, ends_at=days(-1))
    page = office.fill("governance.edit_body", {"kind": "assembly"}, slug=body.slug, expect=status)
    assert status == 302 or "End those seats first" in page.select_one("#kind-error").text
