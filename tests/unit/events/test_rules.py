"""What dates, states and prices say: written out by hand, at the very edges."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace as Thing

import pytest

from portal.events import rules
from portal.models import EventState

NOW = datetime(2026, 9, 11, 9, tzinfo=UTC)
DAY, TICK = timedelta(days=1), timedelta(microseconds=1)


def an_event(**more):
    usual = {
        "state": EventState.PUBLISHED,
        "zone": "Europe/Amsterdam",
        "registration_opens_at": NOW,
        "registration_closes_at": NOW + 10 * DAY,
        "starts_at": NOW + 20 * DAY,
        "ends_at": NOW + 24 * DAY,
        "promotion_paused": False,
        "offers_end_at": None,
        "offer_hours": 48,
    }
    return Thing(**(usual | more))


@pytest.mark.parametrize(
    ("at", "phase"),
    [
        (NOW - TICK, "announced"),
        (NOW, "open"),
        (NOW + 10 * DAY - TICK, "open"),
        (NOW + 10 * DAY, "closed"),
        (NOW + 20 * DAY, "running"),
        (NOW + 24 * DAY - TICK, "running"),
        (NOW + 24 * DAY, "past"),
    ],
)
def test_the_phase_of_an_event_changes_at_the_moment(at, phase):
    assert rules.phase(an_event(), now=at).value == phase


@pytest.mark.parametrize("state", [EventState.DRAFT, EventState.CANCELLED])
def test_a_draft_and_a_cancelled_event_have_no_other_phase(state):
    assert rules.phase(an_event(state=state), now=NOW).value == state.value
    assert rules.not_open(an_event(state=state), now=NOW) is not None


def test_registration_is_open_in_its_window_alone():
    opens, closes = NOW, NOW + 10 * DAY
    assert rules.not_open(an_event(), now=opens) is None
    assert rules.not_open(an_event(), now=closes - TICK) is None
    assert rules.not_open(an_event(), now=opens - TICK).text == "Registration opens on %(when)s."
    assert rules.not_open(an_event(), now=closes).text == "Registration closed on %(when)s."


def test_places_go_on_by_themselves_while_it_is_open_and_not_paused():
    assert rules.promotes_automatically(an_event(), now=NOW)
    assert not rules.promotes_automatically(an_event(promotion_paused=True), now=NOW)
    assert not rules.promotes_automatically(an_event(), now=NOW + 10 * DAY)


def test_staff_choose_until_when_free_places_are_offered():
    event = an_event(offers_end_at=NOW + 19 * DAY)
    assert rules.promotes_automatically(event, now=NOW + 19 * DAY - TICK)
    assert not rules.promotes_automatically(event, now=NOW + 19 * DAY)
    assert not rules.promotes_automatically(event, now=NOW - TICK)
    assert rules.offers_by_hand(event, now=NOW + 19 * DAY)
    assert not rules.offers_by_hand(event, now=NOW + 24 * DAY)


def test_an_offer_lasts_its_hours_and_never_past_the_event():
    assert rules.offer_until(an_event(), now=NOW) == NOW + 2 * DAY
    assert rules.offer_until(an_event(), now=NOW + 23 * DAY) == NOW + 24 * DAY


def test_of_an_offer_is_reminded_in_its_last_day_and_not_on_its_heels():
    until = NOW + 2 * DAY
    assert not rules.should_remind(NOW, until, now=until - DAY - TICK)
    assert rules.should_remind(NOW, until, now=until - DAY)
    assert not rules.should_remind(NOW, until, now=until)
    assert not rules.should_remind(until - DAY, until, now=until - TICK)


def test_dates_are_in_order():
    assert rules.wrong_dates(NOW, NOW) is not None
    assert rules.wrong_dates(NOW, NOW + TICK) is None
    assert rules.wrong_dates(NOW, NOW + 60 * DAY) is None
    assert rules.wrong_dates(NOW, NOW + 60 * DAY + TICK) is not None
    assert rules.wrong_window(NOW, NOW, NOW + DAY) is not None
    assert rules.wrong_window(NOW, NOW + DAY, NOW + DAY) is None
    assert rules.wrong_window(NOW, NOW + DAY + TICK, NOW + DAY) is not None


@pytest.mark.parametrize(
    ("decorative", "texts", "fits"),
    [
        (True, ("", ""), True),
        (True, ("A quay", ""), False),
        (False, ("A quay", "En brygge"), True),
        (False, ("A quay", " "), True),
        (False, ("", ""), False),
    ],
)
def test_a_picture_has_words_in_one_language_at_least_or_needs_none(decorative, texts, fits):
    assert (rules.why_undescribed(decorative, texts) is None) is fits
