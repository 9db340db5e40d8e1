"""A link that somebody asks for with a double click goes out once, and so stays the newest."""

import pytest

from tests.feature.members.conftest import path_in
from tests.support.browser import data_to_submit

EMAIL = "kari@example.org"


@pytest.fixture
def click_twice(browser, work):
    """Return what opens a page and sends its form twice."""

    def click(url, *, expect=200, **answers):
        browser.open("GET", url, expect=expect)
        form = browser.read().cssselect("main form")[0]
        for _click in range(2):
            browser.open(
                "POST", form.get("action") or url, data=data_to_submit(form) | answers, expect=302
            )
        work()

    return click


@pytest.mark.parametrize(
    ("url", "link"), [("/forgotten", "/reset/"), ("/sign-in/link", "/sign-in/link/")]
)
def test_each_visit_sends_one_link_that_works(browser, holder, letters, click_twice, url, link):
    holder(email=EMAIL)
    click_twice(url, email=EMAIL)
    [letter] = letters(EMAIL)
    assert browser.open("GET", path_in(letter, link)).select("main form")
    click_twice(url, email=EMAIL)
    assert len(letters(EMAIL)) == 2


@pytest.mark.usefixtures("no_throttle")
def test_an_old_link_is_replaced_once(holder, letters, click_twice):
    holder(email=EMAIL)
    click_twice("/forgotten", email=EMAIL)
    old = path_in(letters(EMAIL)[0], "/reset/")
    click_twice("/forgotten", email=EMAIL)
    click_twice(old, expect=409)
    assert len(letters(EMAIL)) == 3


def test_whoever_signs_up_is_not_told_that_the_account_exists(browser, letters, click_twice):
    password = "ferries leave at dawn 7"
    click_twice("/sign-up", name="Kari Vik", email=EMAIL, password=password, accepts="y")
    [letter] = letters(EMAIL)
    browser.open("GET", path_in(letter, "/verify/"))
    click_twice("/sign-up", name="Kari Vik", email=EMAIL, password=password, accepts="y")
    assert len(letters(EMAIL)) == 2


def test_an_address_is_asked_to_be_confirmed_once(browser, make, letters, click_twice):
    browser.sign_in(make.Person(email=EMAIL, verified_at=None))
    click_twice("/confirm-address")
    assert len(letters(EMAIL)) == 1
