"""What the office finds on its desk of seats that nobody has decided about."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import BodyKind, BodySeat, OutgoingMail, SeatRole
from tests.factories.base import days
from tests.factories.members import today


def seats(session, person):
    return session.scalars(
        select(BodySeat).filter_by(person_id=person.id).order_by(BodySeat.starts_at)
    ).all()


@pytest.fixture
def ran_out(make):
    """A seat of a group without a set number of seats, whose term ended three months ago."""
    group = make.Body(kind=BodyKind.WORKING_GROUP, name_en="Captions", term_months=12)
    return make.BodySeat(body=group, starts_at=days(-400), created_at=days(-400),
                         ends_at=days(-90), person__name="Liv Moe")  # fmt: skip


def test_a_term_that_ran_out_stays_on_the_desk_until_it_is_given_again(office, session, ran_out):
    assert "The term of Liv Moe has ended" in office.get("site.desk").text
    office.fill("governance.hand_on_seat", {}, id=ran_out.id)
    assert seats(session, ran_out.person)[-1].ends_at > days(300)
    assert "term of Liv Moe" not in office.get("site.desk").text


def test_who_is_not_elected_again_needs_nobody_once_all_seats_are_taken(office, make):
    board, day = make.Body(slug="board", size=2), days(40)
    for name in ("Liv Moe", "Ola Vik"):
        make.BodySeat(body=board, ends_at=day, person__name=name)
    make.BodySeat(body=board, deputy_of=make.BodySeat(body=board, starts_at=day), starts_at=day)
    make.BodySeat(body=board, votes=False)
    make.BodySeat()  # in another body
    assert "The term of Liv Moe ends" in office.get("site.desk").text
    make.BodySeat(body=board, starts_at=day)
    assert "The term of" not in office.get("site.desk").text
    make.BodySeat(body=board, votes=False, ends_at=day, person__name="Eva Lie")
    assert "The term of Eva Lie ends" in office.get("site.desk").text


def test_a_term_that_ran_out_is_an_empty_seat_though_observers_and_deputies_sit(
    office, make, ran_out
):
    group, ran_out.body.size = ran_out.body, 2
    make.BodySeat(body=group, deputy_of=make.BodySeat(body=group))
    make.BodySeat(body=group, role=SeatRole.CHAIR, votes=False)
    page = office.get("site.desk").text
    assert ("Empty seats in “Captions”: 1" in page, "Liv Moe" in page) == (True, False)
    office.send("governance.dissolve_body", slug=group.slug)
    assert "Captions" not in office.get("site.desk").text
    assert ran_out.ends_at < days(-89)


def test_a_chair_sees_to_the_seats_of_their_own_group_alone(browser, make):
    own, other = (make.Body(kind=BodyKind.WORKING_GROUP, name_en=name, size=5)
                  for name in ("Captions", "Export"))  # fmt: skip
    chair = make.BodySeat(body=own, role=SeatRole.CHAIR, ends_at=days(30), person__name="Liv Moe")
    make.BodySeat(body=other, role=SeatRole.CHAIR, ends_at=days(-1))
    make.BodySeat(body=other, organisation=make.Organisation())
    browser.sign_in(chair.person)
    page = browser.get("site.desk").text
    assert ("The term of Liv Moe ends" in page, "Your term" in page) == (True, False)
    assert "Export" not in page


def test_a_term_that_ran_out_is_left_empty_from_the_desk(office, ran_out):
    ended = ran_out.ends_at
    office.press("governance.hand_on_seat", "Leave it empty", id=ran_out.id)
    assert ran_out.ends_at == ended
    assert "Liv Moe" not in office.get("site.desk").text


def test_terms_that_somebody_follows_or_that_are_entered_afterwards_want_nothing(office, make):
    group = make.Body(kind=BodyKind.WORKING_GROUP)
    make.BodySeat(body=group, starts_at=days(-90), ends_at=days(-9), person__name="Ola Vik")
    make.BodySeat(body=group, starts_at=days(-90), created_at=days(-90), ends_at=days(-9),
                  role=SeatRole.CHAIR, person__name="Kari Nes")  # fmt: skip
    make.BodySeat(body=group, starts_at=days(-9), role=SeatRole.CHAIR)
    assert "has ended" not in office.get("site.desk").text


def membership_over(make, firm, days_ago):
    """Let the membership of a company run out, or go on."""
    ends = today() - timedelta(days=days_ago)
    make.MembershipPeriod(
        membership=make.Membership(organisation=firm), from_on=today() - timedelta(days=900),
        to_on=ends,
    )  # fmt: skip


@pytest.mark.both_databases
def test_the_office_decides_about_seats_of_companies_that_are_no_members_any_more(
    office, session, make
):
    group = make.Body(slug="captions", kind=BodyKind.WORKING_GROUP, name_en="Captions")
    people = {}
    for name, ago in (("Gone", 400), ("Grace", 9), ("Stays", -90), ("Stranger", None)):
        firm = make.Organisation(display_name=name)
        people[name] = make.colleague(firm, "member")
        make.BodySeat(body=group, person=people[name], organisation=firm)
        if ago is not None:
            membership_over(make, firm, ago)
    advisers, gone = make.Body(kind=BodyKind.ADVISORY_BOARD), seats(session, people["Gone"])[0]
    make.BodySeat(
        body=advisers, person=make.colleague(gone.organisation), organisation=gone.organisation
    )
    page = office.get("site.desk").text
    assert page.count("is no member any more") == 1
    assert "Gone is no member any more, and sits in “Captions”" in page
    office.fill("governance.appoint", {"email": people["Gone"].email}, slug="captions")
    held = seats(session, people["Gone"])
    assert [seat.organisation_id for seat in held if seat.ends_at is None] == [None]
    assert "is no member any more" not in office.get("site.desk").text


def test_a_seat_for_a_company_that_its_person_does_not_belong_to_is_on_the_desk(
    office, session, make
):
    make.Body(slug="board", name_en="The board")
    make.Organisation(display_name="Strime")
    person = make.Person(name="Liv Moe")
    wish = {"email": person.email, "organisation": "Strime"}
    office.fill("governance.appoint", wish, slug="board")
    letter = session.scalars(select(OutgoingMail)).one()
    assert "Your seat counts once you belong to it in the portal" in letter.text
    assert "The seat of Liv Moe in “The board” does not count" in office.get("site.desk").text
    make.Affiliation(person=person, organisation=seats(session, person)[0].organisation)
    assert "does not count" not in office.get("site.desk").text


def test_the_office_hears_that_a_group_has_lost_its_chair(office, browser, make):
    make.Body(slug="never", name_en="Never led")
    group = make.Body(slug="captions", kind=BodyKind.WORKING_GROUP, name_en="Captions")
    chair, follows = (make.BodySeat(body=group, role=role) for role in ("chair", "member"))
    assert "has no chair" not in office.get("site.desk").text
    office.send("governance.end_seat", id=chair.id)
    page = office.get("site.desk").text
    assert "“Captions” has no chair" in page
    assert "Never led" not in page
    office.fill(
        "governance.appoint", {"email": follows.person.email, "role": "chair"}, slug="captions"
    )
    assert "has no chair" not in office.get("site.desk").text


def test_the_term_of_a_chair_is_on_the_desk_again_when_the_successor_drops_out(office, make):
    chair = make.BodySeat(
        role=SeatRole.CHAIR, ends_at=days(9), reason="handed_on", person__name="Liv Moe"
    )
    successor = make.BodySeat(body=chair.body, role=SeatRole.CHAIR, starts_at=chair.ends_at)
    office.send("governance.end_seat", id=successor.id)
    assert "The term of Liv Moe ends" in office.get("site.desk").text


def left(make, body, name, **more):
    """Make a seat whose person left their company yesterday."""
    return make.BodySeat(body=body, starts_at=days(-90), ends_at=days(-1), reason="left",
                         awaits_successor=True, person__name=name, **more)  # fmt: skip


def test_no_successor_is_asked_for_once_the_body_is_full_again(office, make):
    board = make.Body(slug="board", size=2)
    left(make, board, "Liv Moe")
    office.fill("governance.appoint", {"email": make.Person().email}, slug="board")
    assert "Name a successor of Liv Moe" in office.get("site.desk").text
    office.fill("governance.appoint", {"email": make.Person().email}, slug="board")
    assert "Liv Moe" not in office.get("site.desk").text
    assert "Waiting for a successor" not in office.get("governance.body", slug="board").text


def test_no_successor_is_asked_for_a_role_that_is_taken_or_of_somebody_who_is_back(office, make):
    group = make.Body(slug="captions", kind=BodyKind.WORKING_GROUP)
    left(make, group, "Liv Moe", role=SeatRole.CHAIR)
    firm = make.Organisation(display_name="Strime")
    back = left(make, group, "Ola Vik", organisation=firm).person
    chair = {"email": make.Person().email, "role": "chair"}
    earlier = {"starts_on": f"{days(-400).date()}", "ends_on": f"{days(-100).date()}"}
    office.fill("governance.appoint", chair | earlier, slug="captions")
    assert "Name a successor of Liv Moe" in office.get("site.desk").text
    office.fill("governance.appoint", chair, slug="captions")
    page = office.get("site.desk").text
    assert ("Liv Moe" in page, "Name a successor of Ola Vik" in page) == (False, True)
    office.fill("governance.appoint", {"email": back.email}, slug="captions")
    assert "Name a successor of Ola Vik" in office.get("site.desk").text  # not for the company
    again = {"email": back.email, "organisation": "Strime"}
    office.fill("governance.appoint", again, slug="captions")
    assert "Name a successor" not in office.get("site.desk").text


def test_the_end_of_a_seat_that_does_not_count_leads_to_no_closed_page(browser, make):
    group = make.Body(slug="closed", name_en="Prices", audience="body", rivals=True)
    person = make.BodySeat(body=group, ends_at=days(30)).person
    make.BodySeat(person=person)
    browser.sign_in(person)
    browser.get("governance.body", slug="closed", expect=404)
    assert "Your term in “Prices” ends" not in browser.get("site.desk").text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("ends", "due_in", "values", "is_done"),
    [
        ((0, 5), -9, [2, 5], True),
        ((9, 5), -9, [4], True),
        ((0, 5), -9, [5, 4], False),
        ((0, 5), 9, [5], False),
        ((0, 5), None, [5], False),
        ((0, 5), -9, [], False),
    ],
)
def test_an_action_that_is_done_is_on_no_desk(office, make, ends, due_in, values, is_done):
    due_on = due_in and days(due_in).date()
    action = make.StrategyAction(start=ends[0], target=ends[1], due_on=due_on)
    for number, value in enumerate(values):
        make.StrategyReading(action_id=action.id, value=value, read_on=days(number - 200).date())
    assert ("Choose who answers for" not in office.get("site.desk").text) is is_done
    make.BodySeat(person=action.owner)
    office.sign_in(action.owner)
    assert ("How far is" not in office.get("site.desk").text) is is_done
