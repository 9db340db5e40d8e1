"""A successor drops out before their first day, and the seat is handed on once more."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.bodies.service import departures
from portal.models import Affiliation, BodySeat, SeatRole
from portal.platform.database import transaction
from tests.factories.members import today
from tests.feature.governance.bodies.conftest import seats, subjects
from tests.support.erasure import erase


@pytest.fixture
def board(make):
    return make.Body(slug="board")


@pytest.fixture
def liv(make, board):
    return make.BodySeat(body=board, person__name="Liv Moe")


@pytest.fixture
def hand_on(office, session, make):
    """Hand a seat on from a day to come, and return the seat that follows."""

    def give(seat, person=None):
        person = person or make.Person()
        answers = {"email": person.email, "starts_on": f"{today() + timedelta(days=9)}"}
        office.fill("governance.hand_on_seat", answers, id=seat.id)
        return seats(session, person_id=person.id)[-1]

    return give


def test_of_seats_handed_on_from_one_day_the_right_one_is_on_the_desk_again(
    office, make, board, liv, hand_on
):
    ola = make.BodySeat(body=board, person__name="Ola Vik")
    hand_on(liv)
    office.send("governance.end_seat", id=hand_on(ola).id)
    desk = office.get("site.desk").text
    assert "The term of Ola Vik ends" in desk
    assert "The term of Liv Moe ends" not in desk


def test_the_seat_that_the_successor_was_to_leave_is_on_the_desk_too(
    office, make, board, liv, hand_on
):
    chair = make.BodySeat(body=board, role=SeatRole.CHAIR, person__name="Ola Vik")
    office.send("governance.end_seat", id=hand_on(chair, liv.person).id)
    desk = office.get("site.desk").text
    assert "The term of Ola Vik ends" in desk
    assert "The term of Liv Moe ends" in desk


def test_a_seat_that_went_through_two_hands_is_on_the_desk_again(office, liv, hand_on):
    office.send("governance.end_seat", id=hand_on(hand_on(liv)).id)
    assert "The term of Liv Moe ends" in office.get("site.desk").text


def test_a_seat_that_somebody_left_waits_for_a_successor_again(office, liv, hand_on):
    liv.ends_at, liv.reason, liv.awaits_successor = clock.now(), "left", True
    office.send("governance.end_seat", id=hand_on(liv).id)
    assert "Name a successor of Liv Moe" in office.get("site.desk").text


def test_the_desk_calls_a_holder_who_was_erased_a_former_member(app, office, session, liv):
    liv.ends_at, liv.reason, liv.awaits_successor = clock.now(), "left", True
    erase(app, session, liv.person)
    assert "Name a successor of Former member" in office.get("site.desk").text


def test_the_term_is_on_the_desk_again_when_the_successor_leaves_their_company(
    app, office, session, make, liv, hand_on
):
    own, other = make.Affiliation(person=liv.person), make.Affiliation()
    liv.organisation = own.organisation
    hand_on(liv, other.person)
    ids = other.person_id, other.organisation_id
    session.commit()
    with app.app_context(), transaction():
        departures.end_with_affiliation(*ids, now=clock.now())
    assert "The term of Liv Moe ends" in office.get("site.desk").text


@pytest.mark.both_databases
def test_the_deputy_stays_with_the_second_successor(office, session, make, board, liv, hand_on):
    deputy = make.BodySeat(body=board, deputy_of=liv).person
    office.send("governance.end_seat", id=hand_on(liv).id)
    second = hand_on(liv)
    [stays] = seats(session, person_id=deputy.id, ends_at=None)
    assert stays.deputy_of == second


def test_a_seat_that_waits_is_left_empty(office, session, board, liv):
    board.size = 1
    liv.ends_at, liv.reason, liv.awaits_successor = clock.now(), "left", True
    office.press("governance.body", "Leave it empty", slug="board")
    assert "Waiting for a successor" not in office.get("governance.body", slug="board").text
    desk = office.get("site.desk").text
    assert "Liv Moe" not in desk
    assert "Empty seats in “The board”: 1" in desk
    office.send("governance.end_seat", id=liv.id, expect=409)  # pressed twice
    assert subjects(session) == set()


@pytest.mark.both_databases
def test_the_deputy_of_an_ended_seat_is_no_extra_vote_once_the_board_is_full(
    office, session, make, board, liv
):
    board.size, stays = 3, make.BodySeat(body=board)
    of_liv, other = (make.BodySeat(body=board, deputy_of=seat).person for seat in (liv, stays))
    office.send("governance.end_seat", id=liv.id)
    for newcomer in (make.Person(), make.Person()):
        office.fill("governance.appoint", {"email": newcomer.email}, slug="board")
    meeting = make.BodyMeeting(body=board, starts_at=clock.now(), state="held")
    votes = office.get("governance.meeting", id=meeting.id).find("dt", string="Votes")
    assert votes.find_next("dd").text == "0 of 3 present; it takes 2 to decide."
    for deputy, member in ((of_liv, newcomer), (other, stays.person)):
        [seat] = seats(session, person_id=deputy.id, ends_at=None)
        assert seat.deputy_of.person == member


@pytest.mark.both_databases
@pytest.mark.parametrize("months", [None, 24])
def test_who_follows_somebody_that_left_is_offered_the_rest_of_their_real_term(
    office, session, make, board, months
):
    firm, last = make.voting_member(), str(today() + timedelta(days=150))
    board.term_months, leaver = months, make.colleague(firm, "member")
    seat = {"email": leaver.email, "organisation": firm.display_name, "ends_on": last}
    office.fill("governance.appoint", seat, slug=board.slug)
    role = session.scalars(select(Affiliation).filter_by(person_id=leaver.id)).one()
    office.send("members.end_affiliation", slug=firm.slug, id=role.id)
    page = office.get("governance.hand_on_seat", id=session.scalars(select(BodySeat.id)).one())
    assert page.select_one("[name=ends_on]")["value"] == last


def test_a_seat_that_names_none_before_it_gives_back_the_one_that_is_alike(office, make, board):
    day = clock.now() + timedelta(days=9)
    handed_on = {"ends_at": day, "reason": "handed_on"}
    make.BodySeat(**handed_on)  # in another body
    chair = make.BodySeat(body=board, role=SeatRole.CHAIR, **handed_on)
    make.BodySeat(body=board, deputy_of=chair, **handed_on)
    make.BodySeat(body=board, ends_at=day)
    make.BodySeat(body=board, person__name="Liv Moe", **handed_on)
    office.send("governance.end_seat", id=make.BodySeat(body=board, starts_at=day).id)
    assert "The term of Liv Moe ends" in office.get("site.desk").text
