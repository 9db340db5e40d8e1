"""Sheets of indicators that are not official, or do not count yet."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.excellence.indicators.queries.indicators import set_in_force
from portal.models import Indicator, IndicatorSet
from tests.feature.excellence.indicators.test_sets import NOW, founded  # noqa: F401

pytestmark = pytest.mark.usefixtures("founded")


@pytest.fixture
def bring(at, browser, make):
    def send(**words):
        at(NOW)
        browser.sign_in(make.staff("membership"))
        lines = "No;Indicator;Minimum\n1.1;Committed participants;90 %\n"
        words = {
            "name": "Draft",
            "valid_from": "2026-05-11",
            "language": "en",
            "lines": lines,
        } | words
        seen = browser.fill("label.bring_set", words, expect=200).select_one("input[name=seen]")
        browser.fill("label.bring_set", words | {"seen": seen["value"]})
        return browser.open("GET", browser.response.location)

    return send


def test_the_minimum_of_a_sheet_that_is_not_official_is_an_aim(bring, session):
    bring(official="")
    brought = select(Indicator).where(Indicator.indicator_set.has(IndicatorSet.name == "Draft"))
    indicator = session.scalars(brought).one()
    assert (indicator.minimum, indicator.aim) == (None, 90_00)


def test_a_sheet_that_counts_later_says_from_when(bring):
    assert "They count from 1 January 2027." in bring(valid_from="2027-01-01").main.text


def test_a_sheet_is_in_force_from_its_day(app, bring):
    bring(valid_from="2027-01-01")
    with app.app_context():
        names = [set_in_force(day).name for day in (date(2026, 12, 31), date(2027, 1, 1))]
    assert [name == "Draft" for name in names] == [False, True]
