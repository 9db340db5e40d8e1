"""What the tests of this room share."""

import re

import pytest
from sqlalchemy import select

from portal.members.accounts import issuers
from portal.models import IssuerIdentity, OutgoingMail
from portal.platform import jobs, mail, passwords
from tests.support.issuer import Issuer, run_issuer

#: What an organisation tells of itself.
FACTS = {
    "display_name": "Nordlys Robotics",
    "legal_name": "Nordlys Robotics AS",
    "kind": "startup",
    "size": "micro",
    "place": "Bodø",
    "website": "https://nordlys.example",
    "standfirst": "Robots that work in the cold.",
    "description": "We make robots.\n\nThey work **outdoors**.",
    "language": "en",
}
NUMBER = "923 609 016"
PASSWORD = "tall spruce over slow water"


@pytest.fixture
def holder(app, make):
    """Make somebody with a password: `holder(email="a@example.org")`."""

    def create(**answers):
        with app.app_context():
            password_hash = passwords.hash_password(answers.pop("password", PASSWORD))
        return make.Person(password_hash=password_hash, **answers)

    return create


@pytest.fixture
def letters(session):
    """Return what was written to an address, the newest last."""

    def to(address):
        session.rollback()
        rows = select(OutgoingMail).where(OutgoingMail.recipient == address)
        return list(session.scalars(rows.order_by(OutgoingMail.created_at, OutgoingMail.id)))

    return to


@pytest.fixture
def work(app, monkeypatch):
    """Do what waits for the worker, but leave letters unsent."""
    monkeypatch.setitem(jobs.REGISTRY, mail.SEND, lambda **_letter: None)

    def run_jobs():
        with app.app_context():
            while jobs.run_one():
                pass

    return run_jobs


@pytest.fixture
def make_listed(make):
    """Make an organisation with a public page."""

    def create(**answers):
        organisation = make.Organisation(**answers)
        make.MembershipPeriod(membership=make.Membership(organisation=organisation))
        return organisation

    return create


def path_in(letter, start):
    """Return the address of ours in a letter that begins like this."""
    return re.search(rf"https?://[^/\s]+({start}[^\s]*)", letter.text)[1]


@pytest.fixture(scope="module")
def issuer_server():
    with run_issuer() as issuer:
        yield issuer


@pytest.fixture
def issuer(app, issuer_server, monkeypatch) -> Issuer:
    issuer_server.reset()
    monkeypatch.setattr(issuers, "REMEMBERED", issuers.CachedMetadata())
    monkeypatch.setitem(app.config, "ISSUERS", {"local": issuer_server.setting})
    return issuer_server


@pytest.fixture
def linked_person(holder, session, issuer):
    """Somebody whose account at the issuer is linked."""
    person = holder(email="kari@example.org", name="Kari Nes")
    identity = IssuerIdentity(person=person, issuer=issuer.url, subject="subject-1")
    session.add(identity)
    session.commit()
    return person
