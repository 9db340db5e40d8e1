"""Two indicators of one name get new numbers: their groups tell them apart."""

import pytest
from sqlalchemy import select

from portal.excellence.indicators.service.plans import successors
from portal.models import IndicatorSet
from tests.feature.excellence.indicators.test_sets import founded, read_set  # noqa: F401

SHEET = "No;Group;Indicator;Minimum\n8.{0};Strategy;In writing;yes\n9.{0};Plans;In writing;yes\n"
SHIFTED = "No;Group;Indicator;Minimum\n9.1;Strategy;In writing;yes\n10.1;Plans;In writing;yes\n"


@pytest.fixture
def earlier(founded, browser, session, make):  # noqa: F811
    browser.sign_in(make.staff("membership"))
    read_set(browser, SHEET.format(1), name="2027")
    own = session.scalars(select(IndicatorSet).filter_by(name="2027")).one()
    own.indicators[0].calculation = "written_strategy"
    return own


def test_each_keeps_its_calculation(browser, session, earlier):
    read_set(browser, SHEET.format(2), name="2028")
    later = session.scalars(select(IndicatorSet).filter_by(name="2028")).one()
    assert [each.calculation for each in later.indicators] == ["written_strategy", ""]


def test_each_has_its_successor(browser, session, earlier):
    read_set(browser, SHEET.format(2), name="2028")
    later = session.scalars(select(IndicatorSet).filter_by(name="2028")).one()
    following = successors(earlier, later)
    assert [following.get(each.id) for each in earlier.indicators] == later.indicators


def test_each_is_shown_with_its_former_number(browser, earlier):
    assert "9.2 In writing: until now 9.1" in read_set(browser, SHEET.format(2), name="2028")


def test_one_that_takes_the_others_number_keeps_its_calculation(browser, session, earlier):
    read_set(browser, SHIFTED, name="2028")
    later = session.scalars(select(IndicatorSet).filter_by(name="2028")).one()
    assert [each.calculation for each in later.indicators] == ["written_strategy", ""]


def test_one_that_takes_the_others_number_is_not_its_successor(browser, session, earlier):
    read_set(browser, SHIFTED, name="2028")
    later = session.scalars(select(IndicatorSet).filter_by(name="2028")).one()
    following = successors(earlier, later)
    assert [following.get(each.id) for each in earlier.indicators] == later.indicators
