"""Somebody is back after a year, and proves their address anew."""

from urllib.parse import urlsplit

import pytest
from sqlalchemy import select

from portal.models import EmailAddress, MaterialChange, Page
from tests.factories.base import days
from tests.feature.members.conftest import PASSWORD, path_in
from tests.support.erasure import erase, tables_holding

OLD, SPARE = "kari@earlier.example", "kari@home.example"


def enter(browser, email, password=PASSWORD, expect=302, **values):
    answers = {"email": email, "password": password}
    return browser.fill("members.sign_in", answers, expect=expect, **values)


def press_button_of(browser, letter):
    link = path_in(letter, "/verify/")
    browser.open("GET", link)
    browser.open("POST", link, data={"csrf_token": browser.token()}, expect=302)


@pytest.fixture
def away(holder):
    return holder(email=OLD, name="Kari Nes", last_signed_in_at=days(-400))


def test_who_is_back_after_a_year_is_asked_to_accept_what_changed(
    browser, session, make, away, letters
):
    text = session.scalar(select(Page.revision_id).where(Page.key == "terms"))
    session.add(MaterialChange(
        revision_id=text, summary_en="New.", summary_nb="Nytt.", announced_at=days(-100),
        announced_by_id=make.staff("administrator").id,
    ))  # fmt: skip
    enter(browser, OLD)
    press_button_of(browser, letters(OLD)[-1])
    assert urlsplit(browser.response.location).path == "/account/privacy/changes"


def test_who_is_back_after_a_year_goes_on_to_where_they_were_heading(browser, away, letters):
    enter(browser, OLD, next="/account/security")
    press_button_of(browser, letters(OLD)[-1])
    assert browser.response.location == "/account/security"


def test_an_address_that_was_replaced_after_a_year_is_left_in_no_table(
    app, browser, session, make, away, letters
):
    make.Invitation(email=OLD, created_at=days(-500))
    make.MembershipEnquiry(email=OLD, created_at=days(-500))
    session.add(
        EmailAddress(person=away, address=SPARE, domain="home.example", verified_at=days(-450))
    )
    enter(browser, SPARE)
    browser.press("members.confirm_address", SPARE)
    press_button_of(browser, letters(SPARE)[-1])
    assert away.email == SPARE
    erase(app, session, away)
    assert tables_holding(session, OLD) == set()
