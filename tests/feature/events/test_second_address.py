"""Whoever registers themselves by another address of theirs is not their own coordinator."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.events.queries import due
from portal.events.service.messages import delegates_by_coordinator
from portal.models import Delegate, EmailAddress, OutgoingMail

SECOND = "kari@firma.example"


@pytest.fixture
def place(browser, session, make):
    kari = make.colleague(make.Organisation(), "representative", name="Kari Nes")
    proven = {"domain": "firma.example", "verified_at": clock.now()}
    session.add(EmailAddress(person=kari, address=SECOND, **proven))
    ticket = make.ticket(make.Event(slug="fair"), 10)
    told = {"name": kari.name, "email": SECOND, "ticket_id": str(ticket.id)}
    browser.sign_in(kari)
    browser.fill("events.register", {f"people-0-{key}": told[key] for key in told}, slug="fair")
    session.rollback()
    return session.scalars(select(Delegate)).one()


def letters(session, place):
    session.rollback()
    return session.scalars(select(OutgoingMail).filter_by(person_id=place.person_id)).all()


def test_one_letter_tells_of_the_place(session, place):
    [letter] = letters(session, place)
    assert letter.recipient == SECOND


def test_one_letter_tells_of_its_end(browser, session, make, place):
    before = len(letters(session, place))
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel", {"reason": "Ill."}, id=place.id)
    assert len(letters(session, place)) == before + 1


@pytest.mark.both_databases
def test_they_get_no_copy_of_what_all_delegates_are_told(session, place):
    assert not session.scalars(due.registered_others(place.event, "moved")).all()
    assert not delegates_by_coordinator([place])
