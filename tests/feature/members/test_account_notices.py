"""Whichever way an account is changed or tried, its owner can learn of it."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import AuditEvent, Delivery, EmailAddress
from tests.feature.members.conftest import PASSWORD, path_in
from tests.feature.members.issuer_steps import come_back, go_out
from tests.feature.members.test_accounts import ANOTHER, choose

FIRST, SECOND = "kari@example.org", "kari@firma.example"


@pytest.fixture
def kari(session, holder):
    """Make somebody whose first address is gone, and who reads another."""
    person = holder(email=FIRST)
    first = session.scalars(select(EmailAddress).filter_by(address=FIRST)).one()
    first.delivery, first.unreachable_since = Delivery.UNREACHABLE, clock.now()
    session.add(
        EmailAddress(person=person, address=SECOND, domain="firma.example", verified_at=clock.now())
    )
    session.commit()
    return person


def subjects(letters):
    return [letter.subject for letter in letters(SECOND)]


def test_a_changed_password_is_told_at_every_address(browser, kari, letters):
    browser.sign_in(kari)
    browser.fill("members.change_password", {"current": PASSWORD, "password": ANOTHER})
    assert subjects(letters) == ["Your password was changed"]


def test_a_reset_password_is_told_at_every_address(browser, kari, letters, work):
    browser.fill("members.forgotten", {"email": SECOND})
    work()
    choose(browser, path_in(letters(SECOND)[-1], "/reset/"), ANOTHER)
    assert subjects(letters)[-1] == "Your password was changed"


def test_a_linked_account_is_told_at_every_address(browser, kari, issuer, letters):
    browser.sign_in(kari)
    come_back(browser, go_out(browser, issuer, "members.link_identity"))
    browser.press("members.identities", "Unlink")
    assert subjects(letters) == [
        "You can sign in with Local ID now",
        "Local ID no longer signs you in",
    ]


def test_a_wrong_password_is_noted_also_where_it_is_to_be_changed(browser, session, kari):
    browser.sign_in(kari)
    wrong = {"current": ANOTHER, "password": ANOTHER}
    browser.fill("members.change_password", wrong, expect=422)
    noted = select(AuditEvent.action).where(AuditEvent.subject_id == kari.id)
    assert session.scalars(noted).all() == ["person.sign_in_refused"]


def test_who_was_never_here_is_led_in_when_given_a_role_on_their_page(browser, make, letters):
    browser.sign_in(make.staff("administrator"))
    imported, known = make.Person(password_hash=None, verified_at=None), make.Person()
    known.last_signed_in_at = clock.now()
    for person in (imported, known):
        browser.fill("members.give_grant", {"role": "editor"}, id=person.id)
    [letter] = letters(imported.email)
    assert "with this role: Editor." in letter.text
    browser.open("GET", path_in(letter, "/reset/"))
    assert letters(known.email) == []
