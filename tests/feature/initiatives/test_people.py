"""Who works in an initiative, and for which organisation."""

import re
from urllib.parse import parse_qs, urlsplit

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.members.privacy.erasure import wipe_identity
from portal.models import (
    AuditEvent,
    EmailAddress,
    InitiativePerson,
    InitiativeRole,
    OutgoingMail,
    Person,
    PersonState,
)
from portal.platform import signals
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations


@pytest.fixture
def lead(make):
    return make.InitiativePerson(role=InitiativeRole.LEAD)


def test_who_leaves_the_organisation_leaves_the_initiative(app, browser, make, session, lead):
    colleague = make.colleague(make.Organisation(), "member", email="yuki@centre.example")
    browser.sign_in(lead.person)
    words = {"email": "yuki@centre.example", "role": "expert"}
    browser.fill("initiatives.add_person", words, slug=lead.initiative.slug)
    row = session.scalars(
        select(InitiativePerson).where(InitiativePerson.person_id == colleague.id)
    ).one()
    for_another = make.InitiativePerson(person=colleague, organisation=make.Organisation())
    stays = make.InitiativePerson(organisation_id=row.organisation_id)
    ended_at = days(-30)
    former = make.InitiativePerson(
        person=colleague, organisation_id=row.organisation_id, ended_at=ended_at
    )
    ids = (colleague.id, row.organisation_id)
    session.commit()
    with app.app_context(), transaction():
        signals.send(signals.AFFILIATION_ENDED, *ids, now=days(0))
    for each in (row, for_another, stays, former):
        session.refresh(each)
    assert row.ended_at is not None
    assert (for_another.ended_at, stays.ended_at, former.ended_at) == (None, None, ended_at)


@pytest.mark.both_databases
def test_who_belongs_to_two_organisations_works_for_the_partner(browser, make, session, lead):
    company = make.InitiativePartner().organisation  # of another initiative, and once of this
    make.InitiativePartner(
        initiative=lead.initiative, organisation=company, left_on=days(-1).date()
    )
    make.InitiativePartner(initiative=lead.initiative, organisation=None, name="Berlin Cluster")
    colleague = make.colleague(company, "member", email="yuki@centre.example")
    former = make.InitiativePartner(initiative=lead.initiative).organisation
    make.Affiliation(person=colleague, organisation=former, starts_at=days(-90), ends_at=days(-9))
    college = make.InitiativePartner(
        initiative=lead.initiative, organisation=make.Organisation()
    ).organisation
    make.Affiliation(person=colleague, organisation=college, starts_at=days(-1))
    browser.sign_in(lead.person)
    words = {"email": "yuki@centre.example", "role": "expert"}
    browser.fill("initiatives.add_person", words, slug=lead.initiative.slug)
    own = select(InitiativePerson).where(InitiativePerson.person_id == colleague.id)
    assert session.scalars(own).one().organisation_id == college.id


def test_who_is_added_does_not_lead_unless_that_is_chosen(browser, make, session, lead):
    colleague = make.Person()
    browser.sign_in(lead.person)
    browser.fill("initiatives.add_person", {"email": colleague.email}, slug=lead.initiative.slug)
    role = select(InitiativePerson.role).filter_by(person_id=colleague.id)
    assert session.scalar(role) is InitiativeRole.EXPERT


def test_nobody_with_a_blocked_account_is_added(browser, make, lead):
    words = {"email": make.Person(state=PersonState.BLOCKED).email, "role": "expert"}
    browser.sign_in(lead.person)
    page = browser.fill("initiatives.add_person", words, slug=lead.initiative.slug, expect=422)
    assert page.select_one("#email-error")


def subjects_to(session, address):
    return session.scalars(select(OutgoingMail.subject).filter_by(recipient=address)).all()


def test_who_was_imported_gets_a_way_in_with_their_role(
    browser, another_browser, make, session, lead
):
    imported = make.Person(verified_at=None)
    browser.sign_in(lead.person)
    browser.fill("initiatives.add_person", {"email": imported.email}, slug=lead.initiative.slug)
    letter = session.scalars(select(OutgoingMail).filter_by(recipient=imported.email)).one()
    link = urlsplit(re.search(r"^https?://\S+$", letter.text, re.MULTILINE)[0])
    assert link.path.startswith("/reset/")
    assert parse_qs(link.query) == {"next": [f"/initiatives/{lead.initiative.slug}"]}
    assert another_browser.open("GET", link.path).select_one("input[type=password]")


def test_somebody_is_added_by_any_address_that_they_sign_in_with(browser, make, session, lead):
    colleague = make.Person()
    second = {"address": "yuki@uni.example", "domain": "uni.example", "verified_at": days(-1)}
    session.add(EmailAddress(person_id=colleague.id, **second))
    browser.sign_in(lead.person)
    browser.fill("initiatives.add_person", {"email": "yuki@uni.example"}, slug=lead.initiative.slug)
    assert subjects_to(session, colleague.email) == ["You are in “The AI centre”"]


def test_whose_role_ends_with_their_company_is_told_and_it_is_audited(app, make, session):
    company = make.Organisation()
    colleague = make.colleague(company, "member")
    row = make.InitiativePerson(person=colleague, organisation=company)
    merge_organisations(app, session, make, make.Organisation(), company)
    assert "You are not in “The AI centre” any more" in subjects_to(session, colleague.email)
    actions = session.scalars(select(AuditEvent.action).filter_by(subject_id=row.initiative_id))
    assert actions.all() == ["initiative.person_left"]


def test_who_is_erased_gets_no_letter_about_their_role(app, make, session):
    company = make.Organisation()
    colleague, office = make.colleague(company, "member"), make.staff("membership")
    make.InitiativePerson(person=colleague, organisation=company)
    address, ids, now = colleague.email, (colleague.id, office.id), days(0)
    session.commit()
    with app.app_context(), transaction():
        person, staff = (db.session.get_one(Person, id) for id in ids)
        wipe_identity(person, actor=actor_of(staff, now=now), now=now)
    assert not [each for each in subjects_to(session, address) if "The AI centre" in each]


def test_the_history_says_who_got_which_role_from_whom(browser, make, session, lead):
    colleague, slug = make.Person(name="Kari Lund"), lead.initiative.slug
    browser.sign_in(lead.person)
    browser.fill("initiatives.add_person", {"email": colleague.email}, slug=slug)
    live = select(InitiativePerson.id).filter_by(person_id=colleague.id, ended_at=None)
    browser.fill("initiatives.change_person", {"role": "lead"}, id=session.scalar(live))
    browser.send("initiatives.end_person", id=session.scalar(live))
    lines = [
        each.text for each in browser.get("initiatives.manage", slug=slug).select("#timeline li")
    ]
    ended, changed, given = lines
    assert "Role in an initiative ended" in ended
    assert InitiativeRole.LEAD.label in changed
    assert InitiativeRole.LEAD.label not in given
    assert all("Kari Lund" in each and lead.person.name in each for each in lines)


def test_the_history_does_not_name_who_was_erased(app, browser, make, session, lead):
    company, slug = make.Organisation(), lead.initiative.slug
    colleague, office = make.colleague(company, "member"), make.staff("membership")
    browser.sign_in(lead.person)
    browser.fill("initiatives.add_person", {"email": colleague.email}, slug=slug)
    name, ids, now = colleague.name, (colleague.id, office.id), days(0)
    assert name in browser.get("initiatives.manage", slug=slug).select("#timeline")[0].text
    session.commit()
    with app.app_context(), transaction():
        person, staff = (db.session.get_one(Person, id) for id in ids)
        wipe_identity(person, actor=actor_of(staff, now=now), now=now)
    assert name not in browser.get("initiatives.manage", slug=slug).text


@pytest.mark.both_databases
def test_the_history_keeps_no_earlier_name_of_who_was_erased(browser, make, lead, erase_on_request):
    kari, ola = make.Person(name="Kari Lund"), make.Person(name="Ola Dal")
    slug = lead.initiative.slug
    browser.sign_in(lead.person)
    for each in (kari, ola):
        browser.fill("initiatives.add_person", {"email": each.email}, slug=slug)
    browser.sign_in(kari)
    browser.fill("members.account", {"name": "Kari Kvitnesvik"})
    erase_on_request(kari)
    browser.sign_in(lead.person)
    history = browser.get("initiatives.manage", slug=slug).select_one("#timeline").text
    assert ("Kari" in history, "Ola Dal" in history) == (False, True)
