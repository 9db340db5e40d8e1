"""Pages and deeds know of somebody whose letters come back."""

import pytest
from sqlalchemy import select

from portal.members.imports.reader.values import number_kind
from portal.models import Affiliation, EmailAddress, OutgoingMail, PrivacyRequest, Succession

NOT_OLA = "Our letters to Ola Berg come back, so tell them yourself."


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("administrator"))
    return browser


@pytest.fixture
def ola(make, bounce):
    person = make.Person(name="Ola Berg")
    bounce(person)
    return person


def next_page(browser) -> str:
    return browser.open("GET", browser.response.location).text


@pytest.fixture
def vacancy(office, session, make):
    """The only administrator is blocked."""
    boss = make.colleague(make.Organisation(slug="firm"))
    office.send("members.run_account", id=boss.id, move="block")
    return session.scalars(select(Succession)).one()


def test_who_cannot_be_reached_is_no_successor(office, session, make, vacancy, ola):
    make.Affiliation(person=ola, organisation=vacancy.organisation, role="member")
    chosen = {"successor": str(ola.id)}
    office.send("members.hand_over", chosen, slug="firm", id=vacancy.id, expect=422)
    assert "Name a successor" in office.get("site.desk").text


@pytest.mark.parametrize("absence", ["blocked", "unreachable"])
def test_a_role_for_somebody_who_is_away_fills_no_vacancy(
    office, session, make, vacancy, bounce, absence
):
    person = make.colleague(vacancy.organisation, "member")
    if absence == "blocked":
        office.send("members.run_account", id=person.id, move="block")
    else:
        bounce(person)
    role = session.scalar(select(Affiliation).filter_by(person=person))
    office.fill("members.change_role", {"role": "administrator"}, slug="firm", id=role.id)
    assert "Name a successor" in office.get("site.desk").text


def test_who_got_the_role_while_away_is_named_once_they_are_reached(
    office, session, make, vacancy, ola
):
    role = make.Affiliation(person=ola, organisation=vacancy.organisation, role="member")
    office.fill("members.change_role", {"role": "administrator"}, slug="firm", id=role.id)
    address = session.scalars(select(EmailAddress).filter_by(address=ola.email)).one()
    address.delivery, address.unreachable_since = "fine", None
    office.send("members.hand_over", {"successor": str(ola.id)}, slug="firm", id=vacancy.id)
    assert "Name a successor" not in office.get("site.desk").text


def test_staff_hear_of_a_request_where_no_administrator_is_reached(browser, session, make, ola):
    staff = make.staff("membership")
    firm = make.Organisation(number_kind=number_kind("NO"), number="923609016")
    make.Affiliation(person=ola, organisation=firm, role="administrator")
    browser.sign_in(make.Person())
    browser.fill("members.ask_to_join", {"message": "Hello"}, country="NO", number=firm.number)
    asks = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("asks to join"))
    assert session.scalars(asks).all() == [staff.email]


@pytest.mark.parametrize("move", ["extend", "refuse", "erase"])
def test_who_answers_about_data_reads_that_the_answer_does_not_arrive(
    browser, session, make, ola, move
):
    browser.sign_in(ola)
    browser.fill("members.ask_privacy", {"kind": "erase", "wish": "Please"})
    id, words = session.scalar(select(PrivacyRequest.id)), {"words": "We know them."}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.step_privacy_request", words, id=id, move="check")
    browser.sign_in(make.staff("membership"))
    if move == "erase":
        before = browser.get("members.erase_person", id=id).text
        browser.fill("members.erase_person", {"sure": "y", "answer": "Goodbye."}, id=id)
    else:
        before = browser.get("members.step_privacy_request", id=id, move=move).text
        browser.fill("members.step_privacy_request", words, id=id, move=move)
    assert "come back" in before + next_page(browser)


def test_who_writes_to_a_board_reads_whom_it_misses(office, make, ola):
    make.BodySeat(body=make.BodySeat(body__slug="board").body, person=ola)
    office.fill("governance.write_to_body", {"subject": "Dinner", "text": "At 7."}, slug="board")
    assert NOT_OLA in next_page(office)


def test_who_writes_to_the_assembly_reads_how_many_it_misses(office, make, ola):
    assembly, member = make.Body(kind="assembly"), make.MembershipPeriod().membership.organisation
    make.Affiliation(person=ola, organisation=member, role="representative")
    office.fill("governance.write_to_body", {"subject": "Hi", "text": "At 7."}, slug=assembly.slug)
    page = next_page(office)
    assert "Our letters to 1 of them come back" in page
    assert ola.name not in page


def test_who_writes_to_delegates_reads_whom_it_misses(office, make, ola):
    event = make.Event()
    place = make.delegate(make.ticket(event, 2), person=ola, name=ola.name, email=ola.email)
    words = {"subject": "Coats", "text": "It is cold.", "ids": [str(place.id)]}
    office.send("events.message_delegates", words, slug=event.slug)
    assert NOT_OLA in next_page(office)


def test_who_reminds_reviewers_reads_whom_it_misses(office, make, ola):
    reviewer = make.Reviewer(invited=True, person=ola)
    office.send("programmes.remind_reviewers", id=reviewer.stage_id)
    assert NOT_OLA in next_page(office)


def test_who_is_not_reached_is_not_used_up_as_invited(office, session, make, bounce, work):
    firm = make.Organisation()
    gone, here = (make.colleague(firm, verified_at=None) for _each in range(2))
    bounce(gone)
    skipped = f"Our letters to {gone.name} come back, so they get no invitation."
    assert skipped in office.get("members.invite_people").text
    office.send("members.invite_people")
    work()
    session.expire_all()
    assert here.invited_at
    assert gone.invited_at is None
    assert "Nobody else waits" in office.get("members.invite_people").text
