"""A day on which values are worked out, and members as of that day."""

from datetime import UTC, date, datetime

import pytest

from portal.core import clock
from portal.platform import indicators
from portal.platform.database import transaction

NOW = datetime(2026, 5, 11, 10, tzinfo=UTC)


@pytest.fixture(autouse=True)
def that_day(at):
    at(NOW)


@pytest.fixture
def reading(app, session):
    """Work out a value as it is now, with all that stands behind it."""

    def work_out(key):
        session.commit()
        with app.app_context(), transaction(writing=False):
            return indicators.CALCULATIONS[key].work_out(indicators.as_of(now=clock.now()))

    return work_out


@pytest.fixture
def read(reading):
    """Work out a value as it is now: in whole units, and the names in one of its lists."""

    def work_out(key, which="counted"):
        found = reading(key)
        names = [getattr(row.name, "en", row.name) or row.about for row in getattr(found, which)]
        return found.value if found.value is None else found.value / 100, names

    return work_out


@pytest.fixture
def member(make):
    """Make a member of this year, unless other days are told."""

    def make_member(name, from_on=date(2026, 1, 1), to_on=date(2027, 1, 1), **given):
        company = make.Organisation(display_name=name, **given)
        membership = make.Membership(organisation=company)
        make.MembershipPeriod(membership=membership, from_on=from_on, to_on=to_on)
        return company

    return make_member
