"""Versions of the strategy that were begun or entered in another order than they were adopted."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import StrategyReview
from tests.factories.base import days
from tests.factories.members import today


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("membership"))
    return browser


def resolved(make, days_ago):
    return make.Resolution(decided_on=today() - timedelta(days_ago))


def test_an_old_draft_does_not_replace_what_was_adopted_after_it(office, make):
    draft = make.Strategy(state="draft", resolution=None, created_at=days(-100))
    make.StrategyAim(strategy=draft)
    _earlier, last, new = (resolved(make, days_ago) for days_ago in (90, 60, 30))
    make.Strategy(resolution=last)
    page = office.get("governance.adopt_strategy", id=draft.id)
    assert [each["value"] for each in page.select("#resolution_id option")] == ["", str(new.id)]


def test_a_review_goes_to_the_version_that_was_adopted_last(office, make, session):
    year = today().year - 1
    former = {"state": "replaced", "first_year": year - 2, "last_year": year}
    last = make.Strategy(number=1, resolution=resolved(make, 800), **former)
    make.Strategy(number=2, resolution=resolved(make, 900), **former)
    current = make.Strategy(number=3, first_year=year + 1, last_year=year + 3)
    office.fill("governance.write_review", {"year": str(year), "text_en": "Good."}, id=current.id)
    assert session.scalars(select(StrategyReview)).one().strategy is last
