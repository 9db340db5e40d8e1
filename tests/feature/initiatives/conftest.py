"""Whoever asks for help, whoever answers, and what can be asked for."""

from datetime import date

import pytest

from portal.models import (
    ExchangeRate,
    InitiativeRole,
)
from tests.feature.initiatives.request_steps import NOW


@pytest.fixture
def member(make):
    """A member company, and somebody who may bind it."""
    company = make.Organisation(display_name="Nordlys")
    tier = make.MembershipTier()
    make.MembershipPeriod(
        membership=make.Membership(organisation=company), tier=tier,
        from_on=date(2026, 1, 1), to_on=date(2027, 1, 1),
    )  # fmt: skip
    return company, tier


@pytest.fixture
def expert(make):
    return make.InitiativePerson(role=InitiativeRole.LEAD)


@pytest.fixture
def item(make, expert):
    return make.CatalogueItem(initiative=expert.initiative, yearly=20)


@pytest.fixture
def aid(make, session, member, item):
    """Let the help be aid of NOK 1,150 an hour, at a rate of 11.50."""
    make.AidHistory(organisation_id=member[0].id)
    rate = {"currency": "EUR", "millionths": 11_500_000, "asked_at": NOW}
    session.add(ExchangeRate(quoted_on=date(2026, 4, 29), **rate))
    item.scheme, item.worth_ore = make.AidScheme(), 1150_00


@pytest.fixture
def that_day(at):
    at(NOW)
