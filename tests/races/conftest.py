"""Two people's requests that overlap."""

from functools import partial

import pytest

from portal.platform import audit
from tests.support.browser import Browser, data_to_submit
from tests.support.overlaps import meanwhile


@pytest.fixture
def pending(app, session, make):
    """Return what sends a form later, from a browser of its own; without answers, a button."""

    def request(endpoint, answers=None, *, by=None, **address):
        browser = Browser(app, session)
        browser.sign_in(by or make.staff("administrator"))
        data = {"csrf_token": browser.token()}
        if answers is not None:
            form = browser.get(endpoint, **address).select_one("main form[method=post]")
            data = data_to_submit(form) | answers
        return partial(browser.client.post, browser.address(endpoint, **address), data=data)

    return request


@pytest.fixture
def at_once(app, session):
    """Send a second request before the first commits, and return the answer to the second."""

    def send(first, second):
        answers = []
        session.commit()
        with meanwhile(app, lambda: answers.append(second()), after=(audit, "record")):
            assert first().status_code == 302
        return answers[0]

    return send


@pytest.fixture
def overlap(app, session):
    """Do a deed, and another when the first has taken a step."""

    def run(first, second, *, after) -> None:
        session.commit()
        with app.app_context(), meanwhile(app, second, after=after):
            first()

    return run
