"""The office enters a term that lies before a seat which is there already."""

import pytest

from portal.models import SeatRole
from tests.factories.base import days
from tests.feature.governance.bodies.conftest import GROUP, seats, subjects


@pytest.fixture
def group(make):
    return make.Body(slug="captions", **GROUP)


@pytest.fixture
def chair(make, group):
    return make.BodySeat(
        body=group, role=SeatRole.CHAIR, person__name="Liv Moe", starts_at=days(-100)
    )


def term(first, last):
    return {"starts_on": str(days(first).date()), "ends_on": str(days(last).date())}


def test_the_chair_stays_when_her_years_as_a_member_are_entered(office, session, group, chair):
    earlier = {"email": chair.person.email} | term(-800, -200)
    office.fill("governance.appoint", earlier, slug=group.slug)
    assert (chair.ends_at, len(seats(session, body=group))) == (None, 2)
    page = office.get("governance.body", slug=group.slug)
    assert "The term of Liv Moe is entered. It is over, so there is no letter." in page.text
    assert subjects(session) == set()


def test_a_past_term_that_reaches_into_her_seat_is_refused(office, group, chair):
    earlier = {"email": chair.person.email} | term(-800, -90)
    page = office.fill("governance.appoint", earlier, slug=group.slug, expect=422)
    assert "Liv Moe has a seat here in that time already." in page.text
    assert chair.ends_at is None


def test_who_is_to_be_chair_can_be_a_member_until_then(office, group, chair):
    chair.starts_at = days(30)
    meanwhile = {"email": chair.person.email} | term(-10, 20)
    office.fill("governance.appoint", meanwhile, slug=group.slug)
    assert chair.ends_at is None


def test_a_seat_is_not_handed_on_for_a_time_before_it(office, chair):
    page = office.fill("governance.hand_on_seat", term(-800, -200), id=chair.id, expect=422)
    assert "This term is over before the seat begins." in page.text
    assert chair.ends_at is None


def test_a_past_term_does_not_answer_who_asks_to_come_back(office, make, group):
    request = make.SeatRequest(body=group)
    waiting = request.state
    earlier = {"email": request.person.email} | term(-800, -200)
    office.fill("governance.appoint", earlier, slug=group.slug)
    assert request.state is waiting


def test_an_answer_to_a_proposal_that_was_taken_back_keeps_no_wrong_seat(office, make):
    seat = make.BodySeat()
    proposal = make.WrittenProcedure(body=seat.body, state="cancelled", cancel_reason="Wrong.")
    make.WrittenAnswer(seat=seat, procedure=proposal)
    office.send("governance.end_seat", id=seat.id)
    office.send("governance.strike_out_seat", id=seat.id)
    assert seat.ends_at == seat.starts_at


@pytest.mark.parametrize("has_end", [False, True])
def test_a_term_does_not_cancel_a_seat_that_is_to_come(office, make, group, chair, has_end):
    chair.starts_at, other = days(30), make.BodySeat(body=group)
    answers = {"email": chair.person.email} | term(-1, 40) | ({} if has_end else {"ends_on": ""})
    for deed, of in (("appoint", {"slug": group.slug}), ("hand_on_seat", {"id": other.id})):
        page = office.fill(f"governance.{deed}", answers, expect=422, **of)
        assert "Liv Moe has another seat here from" in page.select_one("#ends_on-error").text
    assert (chair.ends_at, other.ends_at) == (None, None)


def test_a_deputy_who_goes_on_to_a_next_term_can_become_a_member(office, session, make, group):
    member = make.BodySeat(body=group)
    person = make.BodySeat(body=group, deputy_of=member).person
    office.fill("governance.hand_on_seat", term(30, 300), id=member.id)
    office.fill("governance.appoint", {"email": person.email}, slug=group.slug)
    assert [each.deputy_of for each in seats(session, person=person, ends_at=None)] == [None]


def test_a_past_term_within_her_seat_does_not_end_it(office, make, group, chair):
    other = make.BodySeat(body=group)
    answers = {"email": chair.person.email} | term(-80, -20)
    for deed, of in (("appoint", {"slug": group.slug}), ("hand_on_seat", {"id": other.id})):
        page = office.fill(f"governance.{deed}", answers, expect=422, **of)
        assert "Liv Moe still has a seat here" in page.select_one("#ends_on-error").text
    assert chair.ends_at is None


def test_a_forgotten_last_day_is_put_right_by_handing_on(office, session, make, group):
    answers = {"email": make.Person().email} | term(-80, -20)
    office.fill("governance.appoint", answers | {"ends_on": ""}, slug=group.slug)
    office.fill("governance.appoint", answers | {"role": "chair"}, slug=group.slug, expect=422)
    office.fill("governance.hand_on_seat", answers, id=seats(session)[0].id)
    assert not seats(session, ends_at=None)


@pytest.mark.parametrize("last", [300, None])
def test_a_member_with_a_next_term_becomes_chair_with_her_deputy(
    office, session, make, group, last
):
    member = make.BodySeat(body=group)
    deputy = make.BodySeat(body=group, deputy_of=member).person
    office.fill("governance.hand_on_seat", term(30, 300), id=member.id)
    answers = {"email": member.person.email, "role": "chair"}
    office.fill("governance.appoint", answers | term(0, 299), slug=group.slug, expect=422)
    answers |= term(0, last) if last else {"ends_on": ""}
    office.fill("governance.appoint", answers, slug=group.slug)
    [standing_in] = seats(session, person=deputy, ends_at=None)
    assert standing_in.deputy_of.role is SeatRole.CHAIR


def test_who_was_a_deputy_is_called_so_among_those_who_sat_here(office, make):
    seat = make.BodySeat(body__slug="board")
    make.BodySeat(body=seat.body, deputy_of=seat, ends_at=days(-5))
    page = office.get("governance.people_of_body", slug="board", past=1)
    assert page.select_one("main .rows p").text.startswith("Deputy")
