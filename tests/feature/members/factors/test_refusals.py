"""Passwords and codes that were right when they were checked, and are overtaken before saving."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.members.accounts.service import passkeys
from portal.models import AuthenticatorApp, Passkey
from tests.feature.members.conftest import PASSWORD
from tests.feature.members.factors.conftest import NOON, add_passkey, code_at, enter, sign_in_with
from tests.feature.members.factors.test_codes import codes_on
from tests.support.refusals import before_saving, count, error_at

NEW = {"current": PASSWORD, "password": "seven herons on a wet roof"}


@pytest.fixture
def person(browser, another_browser, holder, at):
    """Somebody who is signed in twice."""
    at(NOON)
    row = holder()
    browser.sign_in(row, now=NOON)
    another_browser.sign_in(row, now=NOON)
    return row


def begin_app(browser):
    """Begin to set up an app, and return its first code as an answer."""
    browser.send("members.begin_app")
    secret = browser.get("members.set_up_app").select_one("main code").text.replace(" ", "")
    return {"code": code_at(secret, NOON)}


def test_a_password_that_is_changed_meanwhile_signs_nobody_in(browser, another_browser, person):
    browser.sign_out()
    with before_saving(lambda: another_browser.fill("members.change_password", NEW)):
        page = enter(browser, person, expect=422)
    assert "password is wrong" in error_at(page, "password")
    browser.get("members.security", expect=401)


def test_a_password_that_is_changed_meanwhile_proves_nothing(browser, person):
    with before_saving(lambda: browser.fill("members.change_password", NEW)):
        page = browser.fill("members.prove", {"password": PASSWORD}, expect=422)
    assert "was changed a moment ago" in error_at(page, "password")


def test_who_presses_twice_is_told_that_the_password_has_changed(browser, person):
    with before_saving(lambda: browser.fill("members.change_password", NEW)):
        page = browser.fill("members.change_password", NEW, expect=422)
    assert "was changed a moment ago" in error_at(page, "current")


def test_who_presses_twice_is_not_told_to_set_up_the_app_again(browser, session, person):
    answer = begin_app(browser)
    with before_saving(lambda: browser.send("members.set_up_app", answer)):
        browser.send("members.set_up_app", answer)
    assert session.scalars(select(AuthenticatorApp)).one().confirmed_at


def test_a_set_up_that_was_begun_anew_meanwhile_is_over(browser, another_browser, session, person):
    answer = begin_app(browser)
    with before_saving(lambda: begin_app(another_browser)):
        assert "Begin again" in browser.send("members.set_up_app", answer, expect=409).main.text
    assert session.scalars(select(AuthenticatorApp)).one().confirmed_at is None


def test_who_presses_twice_is_not_told_that_their_sheet_is_old(browser, person, letters):
    browser.send("members.set_up_app", begin_app(browser))
    answer = {"code": codes_on(browser.send("members.make_codes", expect=200))[0]}
    before = len(letters(person.email))
    with before_saving(lambda: browser.send("members.try_code", answer)):
        browser.send("members.try_code", answer)
    assert "7 codes are left" in browser.get("members.security").text
    assert len(letters(person.email)) == before + 1
    page = browser.send("members.try_code", answer, expect=422)
    assert "No new codes wait" in error_at(page, "code")


def test_a_code_of_a_sheet_that_is_replaced_meanwhile(browser, person):
    browser.send("members.set_up_app", begin_app(browser))
    answer = {"code": codes_on(browser.send("members.make_codes", expect=200))[0]}
    with before_saving(lambda: browser.send("members.make_codes", expect=200)):
        page = browser.send("members.try_code", answer, expect=422)
    assert "not on your newest sheet" in error_at(page, "code")


@pytest.mark.parametrize("on_paper", [False, True])
def test_a_code_signs_in_one_of_two_browsers(browser, another_browser, with_app, at, on_paper):
    one, later = with_app(), NOON + timedelta(minutes=1)
    answer = {"code": code_at(one.secret, later)}
    if on_paper:
        browser.sign_in(one.person, now=NOON)
        first, answer["code"], *_ = codes_on(browser.send("members.make_codes", expect=200))
        browser.send("members.try_code", {"code": first})
        browser.sign_out()
    at(later)
    enter(browser, one.person)
    enter(another_browser, one.person)
    with before_saving(lambda: another_browser.fill("members.second_step", answer)):
        page = browser.fill("members.second_step", answer, expect=422)
    assert "was used already" in error_at(page, "code")
    browser.get("members.security", expect=401)


def test_there_is_a_limit_to_passkeys(browser, session, person, device, monkeypatch):
    monkeypatch.setattr(passkeys, "MOST", 1)
    add_passkey(browser, device())
    page = browser.get("members.new_passkey").main  # before the device makes a key in vain
    assert "Remove one first" in page.text
    assert not page.form
    assert "Remove one first" in add_passkey(browser, device(), expect=409).main.text
    assert count(session, Passkey) == 1


def test_a_passkey_that_is_overtaken_signs_in_at_the_next_try(
    browser, another_browser, person, device
):
    key = device()
    add_passkey(browser, key)
    browser.sign_out()
    with before_saving(lambda: sign_in_with(another_browser, key)):
        assert "Try it again" in sign_in_with(browser, key, expect=409).main.text
    sign_in_with(browser, key)
