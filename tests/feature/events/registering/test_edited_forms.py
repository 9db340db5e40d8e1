"""A form whose answer never arrived is changed and sent again."""

import pytest
from sqlalchemy import select

from portal.models import Delegate
from tests.feature.events.registering.conftest import row_fields
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.both_databases

OLA = row_fields(1, "Ola", "ola@nordlys.no")


@pytest.fixture
def sent(browser, boss, ticket):
    token = browser.get("events.register", slug="ibc").select_one("[name=client_token]")["value"]
    answers = row_fields(0, "Anna  Vik", "ANNA@nordlys.no") | {"client_token": token}
    for _press in range(2):
        browser.fill("events.register", answers, slug="ibc")
    return answers


@pytest.mark.parametrize(
    "change",
    [OLA, {"note": "Vegan"}, {"people-0-name": "Anne"}, {"people-0-email": "a@nordlys.no"}],
)
def test_the_sender_reads_that_the_changes_are_not_saved(browser, session, sent, change):
    page = browser.fill("events.register", sent | change, slug="ibc", expect=422)
    assert "stands, without your changes" in page.select_one(".errors").text
    assert "Nothing is sent yet" not in page.text
    assert session.scalars(select(Delegate.name)).all() == ["Anna Vik"]


def test_who_was_added_is_registered_from_that_page(browser, session, sent):
    page = browser.fill("events.register", sent | OLA, slug="ibc", expect=422)
    kept = data_to_submit(page.select_one("main form[method=post]"))
    browser.send("events.register", kept, slug="ibc", expect=422)  # Anna has her place
    browser.send("events.register", kept | row_fields(0, "", ""), slug="ibc")
    assert sorted(session.scalars(select(Delegate.name))) == ["Anna Vik", "Ola"]
