"""Terms that are given ahead, in any order, and what their holders read of them."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.bodies.service import departures
from portal.governance.meetings.jobs import update_deputies
from portal.models import BodyJoining, OutgoingMail
from portal.platform import jobs
from portal.platform.database import transaction
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.bodies.conftest import seats


def day(ahead):
    return str(today() + timedelta(days=ahead))


@pytest.fixture
def staff(browser, make):
    person = make.staff("membership")
    browser.sign_in(person)
    return person


@pytest.fixture
def group(make):
    return make.Body(slug="lab", kind="working_group", term_months=12)


@pytest.fixture
def give(browser, session, make, staff, group):
    def appoint(name, **answers):
        person = make.Person(name=name)
        browser.fill("governance.appoint", {"email": person.email} | answers, slug="lab")
        return seats(session, person_id=person.id)[0]

    return appoint


def written(session):
    session.commit()
    letters = session.scalars(select(OutgoingMail).order_by(OutgoingMail.id))
    return [" ".join(letter.text.split()) for letter in letters]


@pytest.mark.both_databases
@pytest.mark.parametrize("order", ["member first", "deputy first", "deputy is new"])
def test_a_deputy_stands_in_for_the_next_term_too(browser, session, give, order):
    member = give("Liv", ends_on=day(10))
    if order == "deputy is new":
        browser.fill("governance.hand_on_seat", id=member.id)
        deputy = give("Dag", ends_on=day(99), deputy_of_id=str(member.id))
    else:
        deputy = give("Dag", ends_on=day(10), deputy_of_id=str(member.id))
        for seat in (member, deputy) if order == "member first" else (deputy, member):
            browser.fill("governance.hand_on_seat", id=seat.id)
    terms = [seat.id for seat in seats(session, person_id=member.person_id)]
    assert [seat.deputy_of_id for seat in seats(session, person_id=deputy.person_id)] == terms
    assert any("You are the deputy of Liv." in text for text in written(session))


@pytest.mark.parametrize("follows", ["another", "the same"])
def test_a_seat_that_another_is_to_have_waits_for_nobody(
    app, browser, session, make, staff, group, follows
):
    firm = make.Organisation()
    liv, ola = make.colleague(firm, "member"), make.colleague(firm, "member")
    seat = make.BodySeat(body=group, person=liv, organisation=firm)
    answers = {"email": (ola if follows == "another" else liv).email, "starts_on": day(9)}
    browser.fill("governance.hand_on_seat", answers, id=seat.id)
    ids = liv.id, firm.id
    session.commit()
    with app.app_context(), transaction():
        departures.end_with_affiliation(*ids, now=clock.now())
    assert sum("has ended" in text for text in written(session)) == 1
    assert seat.awaits_successor is (follows == "the same")


def test_former_seats_show_their_last_day_and_only_those_that_were_held(browser, at, staff, give):
    give("Liv", starts_on="2022-01-01", ends_on="2023-12-31")
    browser.send("governance.end_seat", id=give("Never", starts_on=day(5)).id)
    give("Dag", ends_on="2041-03-31")  # a day of 23 hours
    at(days(20))
    browser.sign_in(staff)
    former = browser.get("governance.people_of_body", slug="lab").main.text
    assert "31 December 2023" in former
    assert "Never" not in former
    assert "until 31 March 2041" in browser.get("governance.body", slug="lab").text


def test_who_loses_the_next_term_is_not_thanked_for_this(browser, session, give):
    browser.fill("governance.hand_on_seat", id=give("Liv", ends_on=day(50)).id)
    browser.send("governance.end_seat", id=seats(session)[-1].id)
    assert "is taken back." in written(session)[-1]


def test_a_term_that_ran_out_is_told_once(app, browser, session, at, staff, give):
    seat = give("Liv", ends_on=day(5))
    at(days(8))
    session.commit()
    with app.app_context():
        jobs.REGISTRY["body_seats.tell_former_holders"]()
    browser.sign_in(staff)
    browser.press("governance.hand_on_seat", "Leave it empty", id=seat.id)
    assert sum("has ended" in text for text in written(session)) == 1


def test_a_new_deputy_follows_each_successor_and_reads_the_first(browser, session, make, give):
    seat = give("Liv", ends_on=day(10))
    for name, last in (("Ola", 20), ("Eva", 30), ("Ida", 40)):
        answers = {"email": make.Person(name=name).email, "ends_on": day(last)}
        browser.fill("governance.hand_on_seat", answers, id=seats(session)[-1].id)
    deputy = give("Dag", starts_on=day(11), ends_on=day(40), deputy_of_id=str(seat.id))
    own = seats(session, person_id=deputy.person_id)
    assert [each.deputy_of.person.name for each in own] == ["Ola", "Eva", "Ida"]
    assert "You are the deputy of Ola." in written(session)[-1]


@pytest.mark.parametrize(("ahead", "path"), [(0, "/boards/closed"), (20, "/desk")])
def test_the_letter_about_a_seat_leads_to_a_page_that_opens(browser, session, make, ahead, path):
    make.Body(slug="closed", audience="body")
    person = make.Person(last_signed_in_at=days(-3))
    browser.sign_in(make.staff("membership"))
    answers = {"email": person.email, "starts_on": str(today() + timedelta(days=ahead))}
    browser.fill("governance.appoint", answers, slug="closed")
    assert f"{path}\n" in session.scalars(select(OutgoingMail.text)).one()
    browser.sign_in(person)
    browser.open("GET", path)


def principals(session, deputy, ahead):
    """Return the seats for which somebody stands in some days from now."""
    session.expire_all()
    own, then = seats(session, person_id=deputy.person_id), days(ahead)
    return [each.deputy_of for each in own if each.starts_at <= then < (each.ends_at or days(9999))]


def appoint_again(browser, session, seat, first):
    term = {"starts_on": day(first), "ends_on": day(first + 360)}
    browser.fill("governance.appoint", {"email": seat.person.email, **term}, slug="lab")
    return seats(session, person_id=seat.person_id)[-1]


def test_a_deputy_who_is_renewed_stands_in_for_the_members_new_term(browser, session, give):
    liv = give("Liv", ends_on=day(10))
    dag = give("Dag", ends_on=day(10), deputy_of_id=str(liv.id))
    second = appoint_again(browser, session, liv, 11)
    browser.fill("governance.hand_on_seat", id=dag.id)
    assert principals(session, dag, 20) == [second]


def test_a_member_is_offered_once_and_a_new_deputy_has_both_terms(browser, session, give):
    liv = give("Liv", ends_on=day(10))
    second = appoint_again(browser, session, liv, 11)
    options = browser.get("governance.appoint", slug="lab").select("#deputy_of_id option")
    assert [each.text for each in options] == ["Nobody", "Liv"]
    dag = give("Dag", deputy_of_id=options[1]["value"])
    assert [principals(session, dag, ahead) for ahead in (1, 20)] == [[liv], [second]]


def test_who_joins_again_has_their_deputy_again(browser, session, make, staff, group, give):
    group.joining, liv = BodyJoining.OPEN, make.colleague(make.voting_member())
    browser.sign_in(liv)
    browser.fill("governance.join_body", slug="lab")
    browser.sign_in(staff)
    dag = give("Dag", deputy_of_id=str(seats(session)[0].id))
    browser.sign_in(liv)
    browser.press("governance.body", "Leave", slug="lab")
    browser.fill("governance.join_body", slug="lab")
    assert principals(session, dag, 1) == [seats(session, person_id=liv.id)[-1]]


def test_a_deputy_whose_seat_is_ended_does_not_come_back(browser, session, give):
    liv = give("Liv", ends_on=day(10))
    dag = give("Dag", deputy_of_id=str(liv.id))
    browser.fill("governance.hand_on_seat", id=liv.id)
    browser.send("governance.end_seat", id=dag.id)
    assert principals(session, dag, 20) == []


def test_a_seat_is_not_handed_on_to_two(browser, make, give):
    liv, bo, cy = give("Liv", ends_on=day(10)), make.Person(name="Bo"), make.Person()
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=liv.id)
    page = browser.fill("governance.hand_on_seat", {"email": cy.email}, id=liv.id, expect=422)
    assert "a term of Bo already" in page.select_one("#email-error").text
    until_then = {"email": cy.email, "starts_on": day(0), "ends_on": day(10)}
    browser.fill("governance.hand_on_seat", until_then, id=liv.id)


def test_two_terms_of_one_person_fill_one_seat(browser, session, give, group):
    group.size = 2
    appoint_again(browser, session, give("Liv", ends_on=day(40)), 41)
    assert "Empty seats in" in browser.get("site.desk").text


def test_the_rules_are_asked_for_and_accepted_once(browser, session, give):
    liv = give("Liv", ends_on=day(10))
    browser.fill("governance.hand_on_seat", id=liv.id)
    before = len(written(session))
    browser.fill("governance.edit_body", {"rivals": "y"}, slug="lab")
    assert len(written(session)) == before + 1
    browser.sign_in(liv.person)
    browser.fill("governance.accept_rules", {"accepts": "y"}, id=liv.id)
    assert [bool(each.rules_id) for each in seats(session)] == [True, True]


def test_who_leaves_before_a_meeting_is_released_though_a_term_is_to_come(
    app, browser, session, make, give, group
):
    give("Per")
    liv = give("Liv", ends_on=day(40))
    browser.fill("governance.hand_on_seat", id=liv.id)
    meeting = make.BodyMeeting(body=group, state="planned", called_at=None)
    make.AgendaItem(meeting=meeting)
    browser.fill("governance.call_meeting", id=meeting.id)
    browser.send("governance.end_seat", id=liv.id)
    session.commit()
    with app.app_context():
        update_deputies()
    letters = select(OutgoingMail.calendar).filter_by(recipient=liv.person.email)
    assert any("METHOD:CANCEL" in (each or "") for each in session.scalars(letters))


def test_a_deputy_between_two_terms_is_not_called_and_released_over_and_over(
    app, browser, session, make, give, group
):
    give("Per")
    ola = give("Ola")
    liv = give("Liv", ends_on=day(10), deputy_of_id=str(ola.id))
    browser.fill("governance.hand_on_seat", {"starts_on": day(41)}, id=liv.id)
    browser.send("governance.end_seat", id=ola.id)
    meeting = make.BodyMeeting(body=group, state="planned", called_at=None, starts_at=days(20))
    make.AgendaItem(meeting=meeting)
    browser.fill("governance.call_meeting", id=meeting.id)
    before = len(written(session))
    session.commit()
    for _run in range(2):
        with app.app_context():
            update_deputies()
    assert len(written(session)) == before


def test_who_moves_to_another_seat_can_get_a_deputy_for_that(browser, session, make, give):
    per, liv = give("Per", role="chair", ends_on=day(10)), give("Liv", ends_on=day(10))
    browser.fill("governance.hand_on_seat", {"email": make.Person().email}, id=liv.id)
    browser.fill("governance.hand_on_seat", {"email": liv.person.email}, id=per.id)
    options = browser.get("governance.appoint", slug="lab").select("#deputy_of_id option")
    [chair] = [each["value"] for each in options if each.text.startswith("Liv, from")]
    [seat] = principals(session, give("Dag", deputy_of_id=chair, starts_on=day(11)), 20)
    assert (seat.person, seat.role) == (liv.person, "chair")


def test_the_seat_of_a_member_who_becomes_the_chair_is_handed_on(browser, session, make, give):
    liv, bo = give("Liv", ends_on=day(10)), make.Person()
    chair = {"email": liv.person.email, "role": "chair", "starts_on": day(11), "ends_on": day(370)}
    browser.fill("governance.appoint", chair, slug="lab")
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=liv.id)
    assert [each.role for each in seats(session, person_id=bo.id)] == ["member"]


def test_a_deputy_goes_to_the_successor_when_a_next_term_is_withdrawn(browser, session, make, give):
    liv, bo = give("Liv", ends_on=day(10)), make.Person()
    second = appoint_again(browser, session, liv, 11)
    dag = give("Dag", deputy_of_id=str(liv.id))
    browser.send("governance.end_seat", id=second.id)
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=liv.id)
    assert [each.person for each in principals(session, dag, 20)] == [bo]


def test_of_two_deputies_only_the_one_whose_seat_is_ended_goes(browser, session, give):
    members = [give(name, ends_on=day(10)) for name in ("Liv", "Per")]
    deputies = [give(f"For {each.person.name}", deputy_of_id=str(each.id)) for each in members]
    for seat in members:
        browser.fill("governance.hand_on_seat", id=seat.id)
    browser.send("governance.end_seat", id=deputies[1].id)
    assert [len(principals(session, each, 20)) for each in deputies] == [1, 0]


def test_ending_a_deputys_seat_leaves_one_that_they_take_over(browser, session, give):
    liv, per = give("Liv"), give("Per")
    dag = give("Dag", deputy_of_id=str(liv.id), ends_on=day(10))
    eva = give("Eva", deputy_of_id=str(per.id), ends_on=day(10))
    browser.fill("governance.hand_on_seat", {"email": dag.person.email}, id=eva.id)
    browser.send("governance.end_seat", id=dag.id)
    assert principals(session, dag, 20) == [per]


def appoint_from_day_11(browser, seat, **answers):
    term = {"email": seat.person.email, "starts_on": day(11), "ends_on": day(370)}
    browser.fill("governance.appoint", term | answers, slug="lab")


def test_a_deputy_who_is_to_be_a_member_stays_that_when_their_seat_ends(browser, session, give):
    deputy = give("Dag", deputy_of_id=str(give("Liv").id))
    appoint_from_day_11(browser, deputy)
    browser.send("governance.end_seat", id=deputy.id)
    assert principals(session, deputy, 20) == [None]


def test_the_seat_of_a_deputy_who_is_to_be_a_member_is_handed_on(browser, session, make, give):
    member, bo = give("Liv"), make.Person(name="Bo")
    deputy = give("Dag", deputy_of_id=str(member.id), ends_on=day(10))
    appoint_from_day_11(browser, deputy)
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=deputy.id)
    assert [seat.deputy_of for seat in seats(session, person_id=bo.id)] == [member]


@pytest.mark.parametrize("becomes_chair", [True, False])
def test_the_seat_of_the_next_chair_goes_to_one_person(browser, session, make, give, becomes_chair):
    member = give("Liv", ends_on=day(10))
    appoint_from_day_11(browser, member, role="chair")
    chair = seats(session)[-1]
    browser.fill("governance.hand_on_seat", {"email": make.Person(name="Bo").email}, id=member.id)
    if not becomes_chair:
        browser.send("governance.end_seat", id=chair.id)
    another = {"email": make.Person().email}
    page = browser.fill("governance.hand_on_seat", another, id=member.id, expect=422)
    assert "goes on to a term of Bo already" in page.text


def test_a_deputy_does_not_begin_before_their_member(browser, make, give):
    member = give("Liv", starts_on=day(11))
    answers = {"email": make.Person().email, "deputy_of_id": str(member.id)}
    page = browser.fill("governance.appoint", answers, slug="lab", expect=422)
    assert "The seat of Liv begins on" in page.select_one("#starts_on-error").text
    browser.fill("governance.appoint", answers | {"starts_on": day(11)}, slug="lab")


@pytest.mark.parametrize("deed", ["cancel_meeting", "edit_meeting"])
def test_between_two_terms_one_hears_that_a_meeting_is_off_or_falls_between_them(
    browser, session, make, at, staff, group, give, deed
):
    member = give("Liv", ends_on=day(10))
    browser.fill("governance.hand_on_seat", {"starts_on": day(30)}, id=member.id)
    meeting = make.BodyMeeting(body=group, state="planned", called_at=None, starts_at=days(40))
    make.AgendaItem(meeting=meeting)
    browser.fill("governance.call_meeting", id=meeting.id)
    answers = {"reason": "No room.", "starts_at": f"{day(25)}T10:00"}
    at(days(12))
    browser.sign_in(staff)
    browser.fill(f"governance.{deed}", answers, id=meeting.id)
    hers = select(OutgoingMail).filter_by(recipient=member.person.email)
    assert sum("METHOD:CANCEL" in (each.calendar or "") for each in session.scalars(hers)) == 1


def test_a_seat_that_is_handed_on_waits_for_nobody_when_the_next_chair_leaves(
    app, browser, session, make, give
):
    chair, member = give("Ola", role="chair", ends_on=day(10)), give("Liv", ends_on=day(10))
    browser.fill("governance.hand_on_seat", {"email": member.person.email}, id=chair.id)
    browser.fill("governance.hand_on_seat", {"email": make.Person().email}, id=member.id)
    liv = member.person
    session.refresh(liv)
    session.expunge(liv)
    session.commit()
    with app.app_context(), transaction():
        departures.end_with_account(liv, now=clock.now())
    assert (member.reason, member.awaits_successor, chair.reason) == ("left", False, "")


@pytest.mark.both_databases
@pytest.mark.parametrize(("is_member", "empty"), [(True, 2), (False, 1)])
def test_the_next_chair_and_the_last_one_fill_one_seat(office, make, is_member, empty):
    board = make.Body(slug="board", size=3)
    make.BodySeat(body=board, role="chair", ends_at=days(30))
    member = make.BodySeat(body=board).person
    follower = member if is_member else make.Person()
    terms = {"email": follower.email, "role": "chair", "starts_on": day(32)}
    office.fill("governance.appoint", terms, slug="board")
    assert f"Empty seats in “The board”: {empty}" in office.get("site.desk").text
