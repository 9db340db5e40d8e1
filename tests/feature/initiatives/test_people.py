"""Who works in an initiative, and for which organisation."""

import pytest
from sqlalchemy import select

from portal.models import InitiativePerson, InitiativeRole, PersonState
from portal.platform import signals
from portal.platform.database import transaction
from tests.factories.base import days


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
