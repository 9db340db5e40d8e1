"""Choices in the forms of bodies and seats that do not go together."""

import pytest
from sqlalchemy import select

from portal.models import Body, BodyJoining, BodyKind, OutgoingMail, SeatRole
from tests.feature.governance.bodies.conftest import GROUP, seats


def test_an_observer_and_their_deputy_get_no_vote(office, make, session):
    board, observer, deputy = make.Body(), make.Person(), make.Person()
    office.fill(
        "governance.appoint", {"email": observer.email, "role": "observer"}, slug=board.slug
    )
    [watching] = seats(session)
    stands_in = {"email": deputy.email, "deputy_of_id": str(watching.id)}
    office.fill("governance.appoint", stands_in, slug=board.slug)
    assert [seat.votes for seat in seats(session)] == [False, False]
    page = office.get("governance.body", slug=board.slug)
    assert "Ordinary member · without a vote" in " ".join(page.main.text.split())


def test_a_deputy_chair_is_no_mere_stand_in(office, make):
    chair = make.BodySeat(body=make.Body(), role=SeatRole.CHAIR)
    answers = {"email": make.Person().email, "role": "vice_chair", "deputy_of_id": str(chair.id)}
    page = office.fill("governance.appoint", answers, slug=chair.body.slug, expect=422)
    assert "a seat of their own" in page.select_one("#deputy_of_id-error").text


def test_a_group_to_join_is_one_that_members_find(office):
    hidden = {"kind": "working_group", "name_en": "Captions", "audience": "body", "joining": "open"}
    page = office.fill("governance.make_body", hidden, expect=422)
    assert "only what they can read about" in page.select_one("#joining-error").text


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
