"""A form arrives a second time while the first is being saved."""

from functools import partial

import pytest
from sqlalchemy import func, select

from portal.models import Initiative
from portal.platform import audit
from tests.support.browser import data_to_submit
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


def test_both_halves_of_a_double_click_lead_to_what_was_made(app, browser, session, make):
    browser.sign_in(make.staff("administrator"))
    form = browser.get("initiatives.make").select_one("main form[method=post]")
    data = data_to_submit(form) | {"name_en": "Test centre", "name_nb": "Testsenter"}
    send, answers = partial(browser.client.post, browser.address("initiatives.make"), data=data), []
    with meanwhile(app, lambda: answers.append(send()), after=(audit, "record")):
        answers.append(send())
    assert [each.status_code for each in answers] == [302, 302]
    assert answers[0].location == answers[1].location
    assert session.scalar(select(func.count(Initiative.id))) == 1
