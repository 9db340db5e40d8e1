"""A successor takes neither the days of whoever sat before, nor more than the seat's term."""

from datetime import timedelta

import pytest

from portal.models import BodyMeetingState
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.bodies.conftest import GROUP, seats


def day(number):
    return str(today() + timedelta(days=number))


def refused_fields(page):
    return [each["name"] for each in page.select("[aria-invalid=true]")]


@pytest.mark.parametrize(
    ("answers", "field"),
    [
        ({"starts_on": -1}, "starts_on"),
        ({"ends_on": None}, "ends_on"),
        ({"ends_on": 99}, "ends_on"),
    ],
)
def test_an_organisation_fills_its_seat_for_the_rest_of_the_term(
    browser, session, make, answers, field
):
    firm = make.voting_member()
    head = make.colleague(firm)
    empty = make.BodySeat(
        body=make.Body(term_months=12, **GROUP), organisation=firm, starts_at=days(-200),
        ends_at=days(-2), planned_end=days(20), awaits_successor=True,
    )  # fmt: skip
    browser.sign_in(head)
    wrong = {name: day(number) if number else "" for name, number in answers.items()}
    own = {"email": head.email}
    page = browser.fill("governance.hand_on_seat", own | wrong, id=empty.id, expect=422)
    assert refused_fields(page) == [field]
    browser.fill("governance.hand_on_seat", own, id=empty.id)
    [seat] = seats(session, person_id=head.id)
    assert days(19) < seat.ends_at < days(21)


@pytest.mark.parametrize("came", [True, False])
def test_a_mistyped_year_strikes_out_no_term_that_was_used(office, make, came):
    seat = make.BodySeat(starts_at=days(-300), person__name="Ada Old")
    meeting = make.BodyMeeting(body=seat.body, starts_at=days(-5), state=BodyMeetingState.HELD)
    make.MeetingAttendance(meeting=meeting, seat=seat, presence="present" if came else "absent")
    make.MeetingAttendance(meeting=meeting)
    answers = {"email": make.Person().email, "starts_on": day(-365)}
    page = office.fill("governance.hand_on_seat", answers, id=seat.id, expect=422 if came else 302)
    assert ("Ada Old got this seat only on" in page.text) is came


def test_another_name_without_an_address_is_no_new_term_of_the_holder(office, session, make):
    seat = make.BodySeat(ends_at=days(20), person__name="Ada Old")
    page = office.fill("governance.hand_on_seat", {"name": "Bo New"}, id=seat.id, expect=422)
    assert refused_fields(page) == ["email"]
    office.fill("governance.hand_on_seat", {"name": "ada old"}, id=seat.id)
    assert len(seats(session, person_id=seat.person_id)) == 2


@pytest.mark.parametrize("who", ["same", "another"])
def test_a_deputy_stays_with_a_seat_that_is_handed_on(office, session, make, who):
    board = make.Body(size=2, term_months=24)
    per = make.BodySeat(body=board, starts_at=days(-300), ends_at=days(10), person__name="Per")
    liv = make.BodySeat(body=board, starts_at=days(-300), deputy_of=per).person
    make.BodySeat(body=board, starts_at=days(40), person__name="Ola")  # fills an empty seat later
    answers = {} if who == "same" else {"email": make.Person(name="Eva").email}
    office.fill("governance.hand_on_seat", answers, id=per.id)
    session.expire_all()
    names = [each.deputy_of.person.name for each in seats(session, person_id=liv.id)]
    assert sorted(names) == sorted(["Per", "Per" if who == "same" else "Eva"])


@pytest.mark.parametrize(("renewed_to", "lasts"), [(385, 385), (None, 20)])
def test_a_term_that_was_renewed_ahead_is_filled_too(browser, session, make, renewed_to, lasts):
    firm, group = make.voting_member(slug="strime"), make.Body(term_months=12, **GROUP)
    head, role = make.colleague(firm), make.Affiliation(organisation=firm, role="member")
    held = {"body": group, "organisation": firm, "person": role.person}
    running = make.BodySeat(starts_at=days(-300), ends_at=days(20), **held)
    make.BodySeat(starts_at=running.ends_at, ends_at=renewed_to and days(renewed_to), **held)
    browser.sign_in(head)
    browser.send("members.end_affiliation", slug="strime", id=role.id)
    own = {"email": head.email}
    browser.fill("governance.hand_on_seat", own | {"ends_on": day(400)}, id=running.id, expect=422)
    browser.fill("governance.hand_on_seat", own, id=running.id)
    [seat] = seats(session, person_id=head.id)
    assert days(lasts - 1) < seat.ends_at < days(lasts + 1)


def test_after_a_term_that_ran_out_the_next_is_no_longer(browser, session, make):
    firm = make.voting_member()
    head = make.colleague(firm)
    empty = make.BodySeat(
        body=make.Body(term_months=None, **GROUP), organisation=firm, starts_at=days(-105),
        ends_at=days(-20), planned_end=days(-5), awaits_successor=True,
    )  # fmt: skip
    browser.sign_in(head)
    own = {"email": head.email}
    page = browser.fill("governance.hand_on_seat", own | {"ends_on": ""}, id=empty.id, expect=422)
    assert refused_fields(page) == ["ends_on"]
    browser.fill("governance.hand_on_seat", own, id=empty.id)
    [seat] = seats(session, person_id=head.id)
    assert days(99) < seat.ends_at < days(101)


def test_a_seat_is_handed_on_from_a_day_on_which_others_resolved(office, make):
    seat = make.BodySeat()
    for when, presence in ((days(-9), "absent"), (days(-3), "present")):
        meeting = make.BodyMeeting(body=seat.body, starts_at=when, state=BodyMeetingState.HELD)
        make.MeetingAttendance(meeting=meeting, seat=seat, presence=presence)
        make.MeetingAttendance(meeting=meeting)
        make.Resolution(body=seat.body, item=make.AgendaItem(meeting=meeting))
    answers = {"email": make.Person().email, "starts_on": day(-9)}
    office.fill("governance.hand_on_seat", answers, id=seat.id)
