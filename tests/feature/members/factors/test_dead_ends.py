"""Who cannot get in is told why, and is promised no help that does not come."""

from datetime import timedelta

from sqlalchemy import select

from portal.members.accounts.service.addresses import record_refusal
from portal.models import EmailAddress, FactorRemoval, PersonState
from portal.platform.database import transaction
from tests.feature.members.conftest import PASSWORD, path_in
from tests.feature.members.factors.conftest import NOON, enter, set_up_app

SIGN_UP = {"name": "Kari Nes", "email": "kari@example.org", "password": PASSWORD, "accepts": "y"}


def test_an_old_link_asks_for_the_address_where_there_are_several(
    browser, session, holder, letters, work, at
):
    at(NOON)
    home = {"address": "home@example.org", "domain": "example.org", "verified_at": NOON}
    session.add(EmailAddress(person=holder(email="job@example.org"), **home))
    browser.fill("members.forgotten", {"email": "home@example.org"})
    work()
    token = path_in(letters("home@example.org")[0], "/reset/").rpartition("/")[2]
    at(NOON + timedelta(hours=2))
    browser.send("members.ask_for_another_link", token=token)
    assert browser.response.location == "/forgotten"
    work()
    assert letters("job@example.org") == []


def test_who_asks_for_help_too_late_reads_that_nothing_was_sent(browser, session, with_app, at):
    enter(browser, with_app().person)
    at(NOON + timedelta(minutes=11))
    browser.send("members.lost_factors", {"reason": "It fell into the sea."})
    assert "nothing was sent" in browser.get("members.sign_in").text
    assert session.scalar(select(FactorRemoval)) is None


def test_a_new_app_takes_the_request_for_help_back(browser, session, with_app):
    person = with_app().person
    enter(browser, person)
    browser.fill("members.lost_factors", {"reason": "It fell into the sea."})
    browser.sign_in(person, now=NOON)
    set_up_app(browser, NOON)
    assert session.scalar(select(FactorRemoval.state)) == "withdrawn"


def test_no_letter_is_promised_to_an_address_that_refuses_them(app, browser, letters):
    browser.fill("members.sign_up", SIGN_UP)
    with app.test_request_context(), transaction():
        record_refusal(SIGN_UP["email"], "550 no such user", now=NOON)
    browser.fill("members.sign_in", {"email": SIGN_UP["email"], "password": PASSWORD})
    assert "Look after your addresses" not in browser.get("site.desk").text
    assert "so we send no more" in browser.fill("members.confirm_address", expect=409).text
    assert len(letters(SIGN_UP["email"])) == 1


def test_who_is_blocked_and_signs_up_again_is_not_sent_to_sign_in(browser, holder, letters):
    holder(email=SIGN_UP["email"]).state = PersonState.BLOCKED
    browser.fill("members.sign_up", SIGN_UP)
    [letter] = letters(SIGN_UP["email"])
    assert "This account is closed" in letter.text
    assert "/sign-in" not in letter.text
