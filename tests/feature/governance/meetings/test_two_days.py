"""A meeting that goes on overnight."""

import pytest

from tests.feature.governance.meetings.test_corrected_seats import march

pytestmark = pytest.mark.both_databases


@pytest.fixture
def seminar(make, board, at):
    """The board meets from the morning of 5 March to the afternoon of the next day."""
    at(march(1))
    return make.BodyMeeting(body=board, title="Seminar", starts_at=march(5, 8), minutes=31 * 60)


@pytest.mark.parametrize(("hour", "is_next"), [(14, True), (15, False)])
def test_it_is_the_next_one_until_it_ends(browser, seminar, per, at, hour, is_next):
    at(march(6, hour))
    browser.sign_in(per)
    assert ("Seminar" in browser.get("governance.body", slug="styret").main.text) is is_next
