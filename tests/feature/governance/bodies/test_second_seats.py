"""Somebody who sits in a body already, or belongs to two organisations, is given a seat."""

import pytest

from portal.models import SeatRole
from tests.factories.base import days
from tests.feature.governance.bodies.conftest import GROUP, seats


@pytest.fixture
def group(make):
    return make.Body(slug="captions", **GROUP)


def test_whoever_makes_the_chair_secretary_reads_that_the_chair_is_given_up(office, make, group):
    chair = make.BodySeat(body=group, role=SeatRole.CHAIR, person__name="Liv Moe")
    answers = {"email": chair.person.email, "role": "secretary"}
    office.fill("governance.appoint", answers, slug=group.slug)
    page = office.get("governance.body", slug=group.slug)
    assert "Nobody has two seats here: Liv Moe leaves the earlier one (Chair)." in page.text
    office.fill("governance.appoint", {"email": make.Person().email}, slug=group.slug)
    assert "Nobody has two seats" not in office.get("governance.body", slug=group.slug).text


def test_nobody_becomes_their_own_deputy(office, session, make, group):
    seat = make.BodySeat(body=group)
    answers = {"email": seat.person.email, "deputy_of_id": str(seat.id)}
    page = office.fill("governance.appoint", answers, slug=group.slug, expect=422)
    assert "Nobody is their own deputy." in page.text
    assert [each.ends_at for each in seats(session, body=group)] == [None]


def test_the_seat_of_a_deputy_is_not_handed_on_to_their_member(office, session, make, group):
    seat = make.BodySeat(body=group)
    deputy = make.BodySeat(body=group, deputy_of=seat)
    answers = {"email": seat.person.email}
    page = office.fill("governance.hand_on_seat", answers, id=deputy.id, expect=422)
    assert "Nobody is their own deputy." in page.text
    assert [each.ends_at for each in seats(session, body=group)] == [None, None]


def test_a_member_whose_successor_is_named_follows_their_deputy(office, session, make, group):
    seat, successor = make.BodySeat(body=group), make.Person()
    deputy = make.BodySeat(body=group, deputy_of=seat, ends_at=days(20))
    for held, person in ((seat, successor), (deputy, seat.person)):
        answers = {"email": person.email, "starts_on": f"{days(30):%F}"}
        office.fill("governance.hand_on_seat", answers, id=held.id)
    assert seats(session, person=seat.person)[-1].deputy_of.person == successor


@pytest.mark.parametrize("in_person", [False, True])
def test_an_organisation_ends_no_seat_that_its_successor_has_for_somebody_else(
    browser, session, make, group, in_person
):
    ours, theirs = make.voting_member(), make.voting_member()
    both = make.colleague(theirs, name="Liv Moe")
    make.Affiliation(person=both, organisation=ours, role="member")
    chair = make.BodySeat(
        body=group, person=both, organisation=None if in_person else theirs, role=SeatRole.CHAIR
    )
    empty = make.BodySeat(body=group, organisation=ours, ends_at=days(-1), awaits_successor=True)
    browser.sign_in(make.colleague(ours))
    page = browser.fill("governance.hand_on_seat", {"email": both.email}, id=empty.id, expect=422)
    assert "Liv Moe has a seat here in that time already." in page.text
    assert (chair.ends_at, empty.awaits_successor) == (None, True)
    deputy = make.colleague(ours, "member")
    make.BodySeat(body=group, person=deputy, organisation=ours, deputy_of=empty)
    browser.fill("governance.hand_on_seat", {"email": deputy.email}, id=empty.id)
    assert seats(session, person=deputy)[-1].deputy_of is None


@pytest.mark.both_databases
def test_a_successor_of_two_organisations_sits_for_the_member(office, session, make, group):
    seat = make.BodySeat(body=group, organisation=make.voting_member())
    member, person = make.voting_member(), make.Affiliation(starts_at=days(-900)).person
    make.Affiliation(person=person, organisation=member, starts_at=days(-9))
    office.fill("governance.hand_on_seat", {"email": person.email}, id=seat.id)
    assert [each.organisation for each in seats(session, person=person)] == [member]


def test_whoever_hands_a_seat_to_the_chair_reads_that_the_chair_is_given_up(office, make, group):
    chair = make.BodySeat(body=group, role=SeatRole.CHAIR, person__name="Liv Moe")
    seat, other = make.BodySeat(body=group), make.BodySeat(body=group)
    office.fill("governance.hand_on_seat", {"email": chair.person.email}, id=seat.id)
    page = office.get("governance.body", slug=group.slug)
    assert "Liv Moe leaves the earlier one (Chair)." in page.text
    assert "they leave that seat" in office.get("governance.hand_on_seat", id=other.id).text


def test_another_term_is_no_seat_given_up(office, session, make, group):
    make.BodySeat(body=group, ends_at=days(20))
    for _term_and_correction in range(2):
        term = {"starts_on": f"{days(21):%F}"}
        office.fill("governance.hand_on_seat", term, id=seats(session)[-1].id)
        assert "Nobody has two seats" not in office.get("governance.body", slug=group.slug).text


@pytest.mark.parametrize("ends", [True, False])
def test_a_short_term_in_another_role_says_that_the_seat_is_gone(office, make, group, ends):
    seat = make.BodySeat(body=group)
    last = f"{days(30):%F}" if ends else ""
    answers = {"email": seat.person.email, "role": "chair", "ends_on": last}
    office.fill("governance.appoint", answers, slug=group.slug)
    page = office.get("governance.body", slug=group.slug)
    assert ("The earlier seat does not come back" in page.text) is ends


@pytest.mark.both_databases
@pytest.mark.parametrize("case", ["own term", "ends before", "seat of another"])
def test_a_deputy_goes_from_a_withdrawn_term_to_the_one_in_its_place(
    office, session, make, group, case
):
    seat = make.BodySeat(body=group, ends_at=days(10))
    deputy = make.BodySeat(body=group, deputy_of=seat)
    person = make.Person() if case == "seat of another" else seat.person
    office.fill("governance.hand_on_seat", {"email": person.email}, id=seat.id)
    withdrawn = seats(session, person=person)[-1]
    office.send("governance.end_seat", id=withdrawn.id)
    last = days(5 if case == "ends before" else 90)
    answers = {"email": person.email, "role": "chair", "ends_on": f"{last:%F}"}
    office.fill("governance.appoint", answers, slug=group.slug)
    chair = seats(session, person=person)[-1]
    [later] = seats(session, person=deputy.person, ends_at=None)
    assert later.deputy_of == (chair if case == "own term" else withdrawn)


def test_a_seat_that_is_given_up_is_shown_as_a_warning(office, make, group):
    seat = make.BodySeat(body=group)
    answers = {"email": seat.person.email, "role": "chair", "ends_on": f"{days(30):%F}"}
    office.fill("governance.appoint", answers, slug=group.slug)
    page = office.get("governance.body", slug=group.slug)
    warnings = " ".join(each.text for each in page.select(".banner--wait"))
    assert "leaves the earlier one" in warnings
    assert "The earlier seat does not come back" in warnings
