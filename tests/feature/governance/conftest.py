"""What tests of all parts of governance ask for."""

import pytest


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("membership"))
    return browser
