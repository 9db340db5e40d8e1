"""Somebody whom a colleague registered by address finds the place once the address is proven."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.events.service.place_owners import claim_places
from portal.extensions import db
from portal.models import Delegate, FormerDelegate, OutgoingMail, Person
from portal.platform import jobs, mail, passwords
from portal.platform.database import transaction
from tests.feature.members.conftest import PASSWORD, path_in

NEW = {"name": "Ingrid Lie", "email": "ingrid@example.org", "password": PASSWORD, "accepts": "y"}


@pytest.fixture
def place(make):
    """A place that Ingrid's colleague took for her, by her address."""
    return make.delegate(make.ticket(make.Event()), name="Ingrid", email="ingrid@example.org")


def holder_of(session, place):
    session.rollback()
    return session.scalar(select(Delegate.person_id).where(Delegate.id == place.id))


def address_in_letter(session, part):
    session.rollback()
    query = select(OutgoingMail).where(OutgoingMail.recipient == "ingrid@example.org")
    return path_in(session.scalars(query.order_by(OutgoingMail.id.desc())).first(), part)


@pytest.fixture
def work(app, monkeypatch):
    """Do what waits for the worker, but leave letters unsent."""
    monkeypatch.setitem(jobs.REGISTRY, mail.SEND, lambda **_letter: None)

    def done():
        with app.app_context():
            while jobs.run_one():
                pass

    return done


def answer(browser, address, **more):
    page = browser.open("GET", address)
    data = {"csrf_token": page.select_one("main [name=csrf_token]")["value"], **more}
    browser.open("POST", address, data=data, expect=302)


def test_a_place_is_found_when_the_address_is_proven_and_not_before(browser, session, make, place):
    other = make.delegate(place.ticket, email="other@example.org")
    browser.fill("members.sign_up", NEW)
    assert holder_of(session, place) is None, "anybody can type an address"
    address = address_in_letter(session, "/verify/")
    browser.open("GET", address)
    assert holder_of(session, place) is None
    answer(browser, address)
    ingrid = session.scalar(select(Person).where(Person.email == "ingrid@example.org"))
    assert holder_of(session, place) == ingrid.id
    assert holder_of(session, other) is None
    browser.sign_in(ingrid)
    browser.get("events.delegate", id=place.id)


def test_a_letter_that_resets_a_password_proves_the_address_too(
    browser, app, make, session, place, work
):
    with app.app_context():
        kept = passwords.hash_password(PASSWORD)
    ingrid = make.Person(email="ingrid@example.org", verified_at=None, password_hash=kept)
    browser.sign_in(ingrid)
    browser.get("events.delegate", id=place.id, expect=404)
    browser.sign_out()
    browser.fill("members.forgotten", {"email": "ingrid@example.org"})
    work()
    answer(browser, address_in_letter(session, "/reset/"), password="granite harbour paper lantern")
    assert holder_of(session, place) == ingrid.id


def test_a_place_that_is_somebodys_stays_theirs(browser, make, session, place):
    anna = make.Person(email="anna@example.org")
    place.person = anna
    session.commit()
    browser.fill("members.sign_up", NEW)
    answer(browser, address_in_letter(session, "/verify/"))
    assert holder_of(session, place) == anna.id


def test_a_place_given_up_on_leaving_stays_the_companys(app, session, make, place):
    id, now = make.Person(email=place.email).id, clock.now()
    other = make.delegate(make.ticket(make.Event()), email=place.email)
    session.flush()
    session.add(FormerDelegate(delegate_id=place.id, person_id=id, left_at=now, sequence=1))
    session.commit()
    with app.app_context(), transaction():
        claim_places(db.session.get_one(Person, id), now=now)
    assert (holder_of(session, place), holder_of(session, other)) == (None, id)


def test_a_vacant_place_is_not_claimed_by_who_takes_over_its_address(app, session, make, place):
    left, id, now = make.Person(), make.Person(email=place.email).id, clock.now()
    session.add(FormerDelegate(delegate_id=place.id, person_id=left.id, left_at=now, sequence=1))
    session.commit()
    with app.app_context(), transaction():
        claim_places(db.session.get_one(Person, id), now=now)
    assert holder_of(session, place) is None


def test_the_place_of_another_accounts_address_is_not_claimed(app, session, make, place):
    id, other = make.Person(email=place.email).id, make.Person()
    theirs = make.delegate(place.ticket, email=other.email)
    session.commit()
    with app.app_context(), transaction():
        claim_places(db.session.get_one(Person, id), now=clock.now())
    assert (holder_of(session, place), holder_of(session, theirs)) == (id, None)
