"""What a block ended stays ended when the account is opened again."""

from datetime import timedelta

import pytest

from tests.feature.members.conftest import path_in
from tests.feature.members.factors.conftest import NOON, enter


@pytest.fixture
def block_and_unblock(another_browser, make):
    def run(person):
        another_browser.sign_in(make.staff("administrator"))
        for button in ("Block", "Unblock"):
            another_browser.press("members.staff_person", button, id=person.id)

    return run


@pytest.mark.parametrize(
    ("endpoint", "path"),
    [("members.forgotten", "/reset/"), ("members.ask_for_link", "/sign-in/link/")],
)
def test_a_link_from_before_the_block_lets_nobody_in(
    browser, holder, letters, work, block_and_unblock, endpoint, path
):
    person = holder()

    def ask():
        browser.fill(endpoint, {"email": person.email})
        work()
        return path_in(letters(person.email)[-1], path)

    earlier = ask()
    block_and_unblock(person)
    browser.open("GET", earlier, expect=409)
    browser.open("GET", ask())


def test_a_browser_from_before_the_block_is_new(browser, holder, letters, at, block_and_unblock):
    at(NOON)
    person = holder()
    enter(browser, person)
    at(NOON + timedelta(hours=1))
    block_and_unblock(person)
    enter(browser, person)
    subjects = [letter.subject for letter in letters(person.email)]
    assert subjects == ["Your account was used in a new browser"]
