"""Recovery codes: shown once, tried when made, each good for one sign-in."""

import re

import pytest
from sqlalchemy import select

from portal.models import EmailAddress, FactorRemoval, RecoveryCode
from tests.feature.members.factors.conftest import NOON, enter


@pytest.fixture
def sheet(browser, with_app):
    """Make somebody with an app and a sheet of codes, of which the first was tried."""

    def made():
        one = with_app()
        browser.sign_in(one.person, now=NOON)
        codes = codes_on(browser.send("members.make_codes", expect=200))
        browser.send("members.try_code", {"code": codes[0]})
        browser.sign_out()
        return one.person, codes

    return made


def codes_on(page):
    return [code.text for code in page.select("main li code")]


def test_eight_codes_of_sixty_four_bits_are_shown_once_and_kept_as_hashes(
    browser, with_app, session, make
):
    one = with_app()
    browser.sign_in(one.person, now=NOON)
    codes = codes_on(browser.send("members.make_codes", expect=200))
    assert len(set(codes)) == 8
    assert all(re.fullmatch(r"([0-9a-f]{4}-){3}[0-9a-f]{4}", code) for code in codes)
    kept = session.scalars(select(RecoveryCode.code_hash)).all()
    assert len(kept) == 8
    assert all(each.startswith("$argon2id$") for each in kept)
    assert browser.response.headers["Cache-Control"] == "no-store"
    assert codes[0] not in browser.get("members.security").text
    browser.sign_in(make.staff("administrator"), now=NOON)
    page = browser.get("members.staff_person", id=one.person.id).main.text
    assert ("Authenticator app" in page, "Recovery code" in page) == (True, False)


def test_codes_open_nothing_before_one_of_them_was_tried(browser, with_app):
    one = with_app()
    browser.sign_in(one.person, now=NOON)
    codes = codes_on(browser.send("members.make_codes", expect=200))
    assert "Try one of your new codes" in browser.get("members.security").text
    browser.sign_out()
    enter(browser, one.person)
    browser.fill("members.second_step", {"code": codes[1]}, expect=422)


def test_a_code_of_another_sheet_takes_none_into_use(browser, with_app, session):
    one = with_app()
    browser.sign_in(one.person, now=NOON)
    browser.send("members.make_codes", expect=200)
    browser.fill("members.try_code", {"code": "0000-0000-0000-0000"}, expect=422)
    assert session.scalars(select(RecoveryCode.active_at).distinct()).all() == [None]


def test_a_code_lets_its_owner_in_once_and_they_are_told(browser, sheet, letters, live_sessions):
    person, codes = sheet()
    enter(browser, person)
    browser.fill("members.second_step", {"code": codes[1].upper().replace("-", " ")})
    assert browser.response.location == "/desk"
    assert live_sessions(person)[-1].factor.value == "recovery"
    assert "A recovery code of yours was used" in [each.subject for each in letters(person.email)]
    assert "6 codes are left" in browser.get("members.security").text
    browser.sign_out()
    enter(browser, person)
    for used in (codes[0], codes[1]):
        browser.fill("members.second_step", {"code": used}, expect=422)


def test_that_a_code_was_used_is_told_at_every_address(browser, session, sheet, letters):
    person, codes = sheet()
    second = {"address": "home@example.org", "domain": "example.org"}
    session.add(EmailAddress(person=person, verified_at=NOON, **second))
    enter(browser, person)
    browser.fill("members.second_step", {"code": codes[1]})
    [letter] = letters(second["address"])
    assert letter.subject == "A recovery code of yours was used"


def test_new_codes_take_the_place_of_the_old_once_one_was_tried(browser, sheet):
    person, old = sheet()
    browser.sign_in(person, now=NOON)
    new = codes_on(browser.send("members.make_codes", expect=200))
    browser.sign_out()
    enter(browser, person)
    browser.fill("members.second_step", {"code": old[1]})
    browser.send("members.try_code", {"code": new[0]})
    browser.sign_out()
    enter(browser, person)
    browser.fill("members.second_step", {"code": old[2]}, expect=422)
    browser.fill("members.second_step", {"code": new[1]})


def test_new_codes_wait_to_be_tried_while_somebody_else_takes_theirs(browser, with_app, sheet):
    person = with_app().person
    browser.sign_in(person, now=NOON)
    codes = codes_on(browser.send("members.make_codes", expect=200))
    sheet()
    browser.sign_in(person, now=NOON)
    browser.fill("members.try_code", {"code": codes[0]})


def test_a_code_does_not_take_the_request_for_help_back(browser, session, sheet):
    person, codes = sheet()
    enter(browser, person)
    browser.fill("members.lost_factors", {"reason": "My phone fell into the sea."})
    browser.fill("members.second_step", {"code": codes[1]})
    assert session.scalar(select(FactorRemoval.state)).value == "asked"


def test_codes_stand_in_for_a_factor_and_are_none_by_themselves(browser, holder, sheet, session):
    browser.sign_in(holder())
    browser.send("members.make_codes", expect=409)
    browser.sign_out()
    person, _codes = sheet()
    browser.sign_in(person, now=NOON)
    browser.send("members.remove_app")
    assert person.factor_since is None
    assert session.scalars(select(RecoveryCode)).all() == []


def test_codes_work_on_when_somebody_else_takes_new_ones_and_gives_them_up(browser, sheet):
    person, codes = sheet()
    other, _codes = sheet()
    browser.sign_in(other, now=NOON)
    browser.send("members.remove_app")
    browser.sign_out()
    enter(browser, person)
    browser.fill("members.second_step", {"code": codes[1]})
