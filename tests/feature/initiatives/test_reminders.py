"""One letter when a promised answer is late, and one before a contract ends."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import delete, select

from portal.initiatives.jobs import send_reminders
from portal.initiatives.service import reminders
from portal.models import (
    Delivery,
    EmailAddress,
    HelpState,
    InitiativeRole,
    OutgoingMail,
    PersonState,
)

NOW = datetime(2026, 4, 30, 10, tzinfo=UTC)
TODAY = NOW.date()
DAY = timedelta(days=1)


@pytest.fixture
def written(app, session, at):
    """Let the worker come round twice on a day; return whom it wrote to since the last time."""

    def come_round(day=TODAY):
        session.commit()
        at(NOW + (day - TODAY))
        with app.app_context():
            send_reminders()
            send_reminders()
        letters = session.execute(select(OutgoingMail.recipient, OutgoingMail.subject)).all()
        session.execute(delete(OutgoingMail))
        return sorted(tuple(letter) for letter in letters)

    return come_round


@pytest.fixture
def lead(make):
    person = make.Person(email="yuki@centre.example")
    return make.InitiativePerson(person=person, role=InitiativeRole.LEAD)


@pytest.mark.both_databases
def test_who_asked_and_who_owes_an_answer_hear_once_that_it_is_late(written, make, lead):
    company = make.Organisation(display_name="Nordlys")
    founder = make.colleague(company, "administrator", email="kari@nordlys.example")
    item = make.CatalogueItem(initiative=lead.initiative)
    asked = make.HelpRequest(item=item, organisation=company, asked_by=founder, due_on=TODAY)
    assert written() == []
    assert written(TODAY + DAY) == [
        ("kari@nordlys.example", "The answer about “Hours with an expert” is late"),
        ("yuki@centre.example", "Nordlys still waits for an answer about “Hours with an expert”"),
    ]
    assert written(TODAY + 9 * DAY) == []
    asked.due_on = TODAY + 14 * DAY  # they asked back, and the days began anew
    assert written(TODAY + 14 * DAY) == []
    assert len(written(TODAY + 15 * DAY)) == 2
    asked.due_on, asked.state = TODAY + 16 * DAY, HelpState.WITHDRAWN
    assert written(TODAY + 30 * DAY) == []


def test_the_programme_team_hears_of_what_waits_for_it_to_confirm_earlier_aid(written, make, lead):
    make.staff("programmes", email="team@cluster.example")
    item = make.CatalogueItem(
        initiative=lead.initiative, scheme=make.AidScheme(), worth_ore=1000_00
    )
    asked = make.HelpRequest(item=item, due_on=TODAY)
    assert [to for to, _subject in written(TODAY + DAY)] == [
        "team@cluster.example", "yuki@centre.example",
    ]  # fmt: skip
    make.AidHistory(organisation_id=asked.organisation_id)
    asked.due_on = TODAY + 5 * DAY
    assert [to for to, _subject in written(TODAY + 6 * DAY)] == ["yuki@centre.example"]


def test_staff_of_the_company_that_asked_owe_it_no_answer(written, make, lead):
    item = make.CatalogueItem(
        initiative=lead.initiative, scheme=make.AidScheme(), worth_ore=1000_00
    )
    asked = make.HelpRequest(item=item, due_on=TODAY)
    own = make.staff("programmes")
    make.Affiliation(person=own, organisation=asked.organisation, role="member")
    assert own.email not in [to for to, _subject in written(TODAY + DAY)]


def test_the_office_owes_an_answer_about_its_own_offers(written, make):
    make.staff("programmes", email="team@cluster.example")
    company = make.Organisation(display_name="Nordlys")
    item, founder = make.CatalogueItem(initiative=None), make.colleague(company, "administrator")
    make.HelpRequest(item=item, organisation=company, asked_by=founder, due_on=TODAY - DAY)
    assert {address for address, _subject in written()} == {founder.email, "team@cluster.example"}


def test_who_looks_after_an_initiative_hears_once_that_a_contract_ends(written, make, lead):
    make.InitiativePerson(initiative=lead.initiative, role=InitiativeRole.EXPERT)
    make.InitiativePerson(initiative=lead.initiative, role=InitiativeRole.LEAD, ended_at=NOW)
    make.InitiativePerson(role=InitiativeRole.LEAD)  # of another initiative
    partner = make.InitiativePartner(
        initiative=lead.initiative, organisation=None, name="Berlin Cluster"
    )
    begun = {"partner": partner, "starts_on": date(2026, 1, 1)}
    contract = make.InitiativeContract(**begun, ends_on=date(2026, 7, 1))
    make.InitiativeContract(**begun, ends_on=date(2026, 6, 1), accepted=True)
    assert written() == []
    subject = "The contract with Berlin Cluster ends on 1 July 2026"
    assert written(date(2026, 5, 2)) == [(lead.person.email, subject)]
    assert written(date(2026, 6, 2)) == []
    contract.ends_on = date(2027, 7, 1)
    assert written(date(2026, 7, 2)) == []
    assert len(written(date(2027, 5, 2))) == 1


@pytest.mark.parametrize(
    ("role", "how"),
    [("consortium", ""), ("content", ""), ("content", "added first"), ("consortium", "registered")],
)
def test_the_contract_of_a_partner_that_is_added_again_is_reminded_of(
    browser, written, make, at, lead, role, how
):
    at(NOW)
    partner = make.InitiativePartner(
        initiative=lead.initiative, organisation=None, name="Berlin Cluster", role="consortium"
    )
    begun = {"partner": partner, "starts_on": date(2025, 1, 1)}
    make.InitiativeContract(**begun, ends_on=date(2026, 7, 1))
    make.InitiativeContract(**begun, ends_on=date(2026, 1, 1))
    elsewhere = make.InitiativePartner(organisation=None, name="Berlin Cluster", left_on=TODAY)
    make.InitiativeContract(partner=elsewhere, ends_on=date(2026, 6, 1))
    browser.sign_in(lead.person)
    if how == "registered":
        make.Organisation(display_name="Berlin Cluster")
    if how != "added first":
        browser.send("initiatives.end_partner", id=partner.id)
    again = {"name": "Berlin Cluster", "role": role}
    browser.fill("initiatives.add_partner", again, slug=lead.initiative.slug)
    if how == "added first":
        browser.send("initiatives.end_partner", id=partner.id)
    subject = "The contract with Berlin Cluster ends on 1 July 2026"
    assert written(date(2026, 5, 2)) == [(lead.person.email, subject)]


def test_a_contract_that_is_entered_after_its_end_brings_no_letter(
    browser, written, make, at, lead
):
    at(NOW)
    partner = make.InitiativePartner(initiative=lead.initiative, organisation=None, name="Berlin")
    browser.sign_in(lead.person)
    for last in (TODAY - DAY, TODAY):
        terms = {"title": "Licences", "starts_on": "2020-01-01", "ends_on": f"{last}"}
        browser.fill("initiatives.add_contract", terms, id=partner.id)
    subject = "The contract with Berlin ended on 30 April 2026"
    assert written(TODAY + DAY) == [(lead.person.email, subject)]


@pytest.mark.both_databases
@pytest.mark.parametrize("last", [TODAY - DAY, TODAY])
def test_a_contract_that_is_entered_after_its_end_is_on_no_desk(browser, make, at, lead, last):
    at(NOW)
    partner = make.InitiativePartner(initiative=lead.initiative, organisation=None, name="Berlin")
    browser.sign_in(lead.person)
    terms = {"title": "Licences", "starts_on": "2020-01-01", "ends_on": f"{last}"}
    browser.fill("initiatives.add_contract", terms, id=partner.id)
    at(NOW + DAY)
    browser.sign_in(lead.person)
    assert ("Berlin" in browser.get("site.desk").text) is (last == TODAY)


@pytest.mark.parametrize("is_blocked", [True, False])
def test_the_programme_team_hears_of_each_contract_where_no_letter_reaches_the_lead(
    written, make, session, lead, is_blocked
):
    team = make.staff("programmes")
    if is_blocked:
        lead.person.state = PersonState.BLOCKED
    else:
        address = session.scalars(select(EmailAddress).filter_by(person_id=lead.person_id)).one()
        address.delivery, address.unreachable_since = Delivery.UNREACHABLE, NOW
    for _each in range(2):
        make.InitiativeContract(
            partner__initiative=lead.initiative, starts_on=date(2026, 1, 1), ends_on=TODAY + 9 * DAY
        )
    assert [to for to, _subject in written()] == [team.email] * 2


def test_each_late_answer_is_saved_by_itself(written, session, make, lead, monkeypatch):
    item = make.CatalogueItem(initiative=lead.initiative)
    failing = make.HelpRequest.create_batch(3, item=item, due_on=TODAY - DAY)[1].id
    remind = reminders.remind_of_answer

    def remind_or_fail(request, *, now):
        if request.id == failing:
            raise RuntimeError
        remind(request, now=now)

    monkeypatch.setattr(reminders, "remind_of_answer", remind_or_fail)
    with pytest.raises(RuntimeError):
        written()
    assert session.scalars(select(OutgoingMail.recipient)).all() == [lead.person.email] * 2
