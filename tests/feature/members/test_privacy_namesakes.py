"""An erasure leaves what is plainly about another person of the same name."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, AuditEvent, JoinRequest, MergeRecord, PrivacyRequest
from tests.factories.base import days
from tests.support.erasure import erase

pytestmark = pytest.mark.both_databases
NAME = "Kari Hansen"


@pytest.fixture
def note_on(make):
    def note(organisation, text=f"{NAME} needs two million."):
        return make.ContactNote(organisation=organisation, talked_with=NAME, text=text)

    return note


def test_notes_stay_only_where_the_namesake_alone_has_had_a_role(app, session, make, note_on):
    own, other, shared, third = (make.Organisation() for _ in range(4))
    person = make.Person(name=NAME)
    for company in (own, shared):
        make.Affiliation(person=person, organisation=company, starts_at=days(-9), ends_at=days(-2))
    for company in (other, shared):
        make.colleague(company, name=NAME)
    make.colleague(third, name="Ola Hansen")
    kept, *emptied = (note_on(company) for company in (other, own, shared, third))
    by_address = note_on(other, f"{NAME} is not {person.email}.")
    erase(app, session, person)
    assert (kept.talked_with, kept.text) == (NAME, f"{NAME} needs two million.")
    assert {(note.talked_with, note.text) for note in emptied} == {("", "")}
    assert by_address.text == ""


def test_the_name_of_a_merged_account_goes_at_its_owners_company(
    app, browser, session, make, note_on
):
    company = make.Organisation()
    kept, lost = make.Person(name="Kari Married"), make.colleague(company, "member", name=NAME)
    make.colleague(company, name=NAME)
    note = note_on(company)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.merge_person", {"called": kept.email, "reason": "Twice."}, id=lost.id)
    browser.sign_in(make.staff("membership"))
    browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))
    erase(app, session, kept)
    assert note.text == ""


def test_the_namesakes_role_keeps_its_name_in_the_timeline(app, browser, session, make):
    company = make.Organisation()
    person, namesake = (make.colleague(company, "member", name=NAME) for _ in range(2))
    browser.sign_in(make.colleague(company, "administrator"))
    for holder in (person, namesake):
        role = session.scalar(select(Affiliation).filter_by(person=holder))
        browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    erase(app, session, person)
    named = select(AuditEvent.subject_id).where(AuditEvent.note.contains(NAME))
    assert session.scalars(named).all() == [role.id]


@pytest.mark.parametrize(("other", "is_warned"), [("kari  HANSEN", True), ("Ola Hansen", False)])
def test_staff_are_warned_before_they_erase(browser, session, make, other, is_warned):
    person = make.Person(name=NAME)
    make.Person(name=other)
    browser.sign_in(make.staff("membership"))
    request = {"email": person.email, "kind": "erase", "received_on": str(days(-2).date())}
    browser.fill("members.enter_privacy_request", request)
    id = session.scalar(select(PrivacyRequest.id))
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    browser.sign_in(make.staff("membership"))
    assert ("has the same name" in browser.get("members.erase_person", id=id).text) is is_warned


def notes(session):
    session.rollback()
    return [note for note in session.scalars(select(AuditEvent.note)) if note]


def test_who_joined_under_an_earlier_name_is_not_named(browser, session, make, erase_on_request):
    company = make.Organisation(number_kind="norwegian", number="310000014")
    person, administrator = make.Person(name=NAME), make.colleague(company, "administrator")
    browser.sign_in(person)
    browser.fill("members.ask_to_join", country="NO", number=company.number)
    browser.sign_in(administrator)
    browser.fill("members.answer_request", id=session.scalar(select(JoinRequest.id)))
    browser.sign_in(person)
    browser.fill("members.account", {"name": "Kari Married"})
    assert notes(session).count(NAME) == 2
    erase_on_request(person)
    assert NAME not in notes(session)


@pytest.mark.parametrize("later", [NAME, "Kari Married"])
def test_a_mentors_name_leaves_the_history_and_a_namesakes_stays(
    app, browser, session, make, later
):
    person, namesake = make.Person(name=NAME), make.Person(name=NAME)
    browser.sign_in(make.staff("programmes"))
    for each in (person, namesake):
        mentoring = make.Mentoring(mentor=make.Mentor(person=each))
        browser.send("mentors.end_mentoring", id=mentoring.id)
    browser.sign_in(person)
    browser.fill("members.account", {"name": later})
    erase(app, session, person)
    named = select(AuditEvent.subject_id).where(AuditEvent.note == NAME)
    assert session.scalars(named).all() == [mentoring.id]
