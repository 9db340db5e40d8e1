"""Whoever sees a row in a list sees its page, and nobody else does: for every kind of reader."""

from itertools import product

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    Application,
    ApplicationMessage,
    InterviewTime,
    Milestone,
    Participation,
    Person,
)
from portal.platform.auth.who import actor_of, request_time
from portal.platform.database import transaction
from tests.factories.members import LONG_AGO

KINDS = (
    "stranger's colleague",
    "member",
    "representative",
    "administrator",
    "of two organisations",
    "programmes",
    "membership",
    "editor",
    "staff administrator",
    "former member",
)


@pytest.fixture
def world(make):
    """Two companies with an application, a place and a milestone each, and all kinds of people."""
    ours, theirs, third = (make.Organisation() for _ in range(3))
    for organisation in (ours, theirs):
        application = make.Application(organisation=organisation, sent=True)
        place = make.Participation(organisation=organisation, application_id=application.id)
        make.Milestone(participation=place)
    people = {
        "stranger's colleague": make.colleague(third),
        "member": make.colleague(ours, "member"),
        "representative": make.colleague(ours, "representative"),
        "administrator": make.colleague(ours),
        "of two organisations": make.colleague(ours, "member"),
        "programmes": make.staff("programmes"),
        "membership": make.staff("membership"),
        "editor": make.staff("editor"),
        "staff administrator": make.staff("administrator"),
        "former member": make.Person(),
    }
    make.Affiliation(person=people["of two organisations"], organisation=theirs)
    make.Affiliation(person=people["former member"], organisation=ours, ends_at=LONG_AGO)
    return {"people": people, "ours": ours, "theirs": theirs}


#: Whose rows each kind of reader sees: of our company, of theirs. Written by hand.
SEES = {
    "stranger's colleague": (False, False),
    "member": (True, False),
    "representative": (True, False),
    "administrator": (True, False),
    "of two organisations": (True, True),
    "programmes": (True, True),
    "membership": (False, False),
    "editor": (False, False),
    "staff administrator": (True, True),
    "former member": (False, False),
}
PAGES = {
    Application: "programmes.application",
    Participation: "programmes.participation",
    Milestone: "programmes.milestone",
}


def test_a_list_shows_what_its_pages_show(app, session, browser, world, subtests):
    for kind in KINDS:
        with subtests.test(kind=kind):
            person = world["people"][kind]
            browser.sign_in(person)
            for model, endpoint in PAGES.items():
                listed = ids_listed(app, model, person)
                rows = session.scalars(select(model)).all()
                assert {row.id for row in rows if seen_by(kind, row, world)} == listed, model
                for row in rows:
                    expect = 200 if row.id in listed else 404
                    browser.get(endpoint, id=row.id, expect=expect)


def ids_listed(app, model, person):
    with app.test_request_context(), transaction(writing=False):
        actor = actor_of(db.session.get(type(person), person.id), now=request_time())
        return {row.id for row in db.session.scalars(model.visible_to(actor))}


def seen_by(kind, row, world):
    organisation_id = (
        row.participation.organisation_id if isinstance(row, Milestone) else row.organisation_id
    )
    return SEES[kind][0 if organisation_id == world["ours"].id else 1]


def test_the_public_sees_an_organisation_when_it_is_listed_confirmed_and_a_member(make, browser):
    slugs = {}
    for listed, confirmed, member in product([True, False], repeat=3):
        more = {} if confirmed else {"confirmed_at": None}
        slug = f"skarv-{listed}-{confirmed}-{member}".lower()
        firm = make.Organisation(listed=listed, display_name=slug, slug=slug, **more)
        if member:
            make.MembershipPeriod(membership=make.Membership(organisation=firm))
        slugs[slug] = listed and confirmed and member
    everywhere = [browser.get("members.directory").text, browser.get("site.home").text]
    everywhere.append(browser.client.get("/sitemap.xml").text)
    for slug, public in slugs.items():
        assert [slug in text for text in everywhere] == [public] * 3, slug
        browser.get("members.show", slug=slug, expect=200 if public else 404)


def test_a_member_lists_no_people_messages_or_interviews_of_another_company(app, session, make):
    rows = []
    for _company in range(2):
        row = make.Application(sent=True)
        make.Affiliation(organisation=row.organisation, ends_at=LONG_AGO)
        talk = InterviewTime(
            stage=make.CallStage(), application=row, starts_at=LONG_AGO, minutes=30
        )
        session.add(talk)
        rows.append(
            (make.colleague(row.organisation), make.ApplicationMessage(application=row), talk)
        )
    session.commit()
    person, message, talk = rows[0]
    assert ids_listed(app, Person, person) == {person.id}
    assert ids_listed(app, ApplicationMessage, person) == {message.id}
    assert ids_listed(app, InterviewTime, person) == {talk.id}
