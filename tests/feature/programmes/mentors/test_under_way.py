"""An hour with a mentor that has begun and is not over."""

from datetime import timedelta

import pytest

from portal.models import SessionState
from tests.factories.base import days

pytestmark = pytest.mark.both_databases

LINK = "https://video.example/ola"
MINUTES_IN = pytest.mark.parametrize(("minutes", "is_on"), [(0, True), (59, True), (60, False)])


@pytest.fixture
def hour(make, mentor, place, founder):
    return make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, booked_by_id=founder.id,
        starts_at=days(1).replace(microsecond=0), minutes=60, place=LINK,
    )  # fmt: skip


@MINUTES_IN
def test_the_mentors_week_has_its_link_until_it_ends(browser, hour, ola, at, minutes, is_on):
    at(hour.starts_at + timedelta(minutes=minutes))
    browser.sign_in(ola)
    page = browser.get("mentors.week")
    assert bool(page.select(f"a[href='{LINK}']")) is is_on
    assert ("Did you meet" in page.text) is not is_on


@MINUTES_IN
def test_the_desk_asks_about_it_once_it_ends(browser, hour, founder, at, minutes, is_on):
    at(hour.starts_at + timedelta(minutes=minutes))
    browser.sign_in(founder)
    text = browser.get("site.desk").main.text
    assert ("Time with Ola Berg" in text, "Did you meet" in text) == (is_on, not is_on)
    assert "closed" not in text
    assert ("Under way: Time with Ola Berg" in text) is is_on


def test_what_is_reported_early_is_over(browser, hour, ola, founder, at):
    at(hour.starts_at + timedelta(minutes=40))
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=hour.id)
    assert not browser.get("mentors.week").select(f"a[href='{LINK}']")
    browser.sign_in(founder)
    assert "Did you meet Ola Berg?" in browser.get("site.desk").text
