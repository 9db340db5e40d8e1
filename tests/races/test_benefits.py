"""The last of a benefit, and one number after another: many processes, through the deeds."""

from datetime import date
from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.members.memberships.queries import benefits as benefits_queries
from portal.members.memberships.service import benefits as benefits_service, memberships
from portal.models import Benefit, BenefitUse, Membership, MembershipTier, Organisation
from portal.platform.database import begin, transaction
from tests.races.concurrency import Race, load_actor

pytestmark = pytest.mark.both_databases

PEOPLE, LEFT = 6, 2

used = benefits_queries.used_quantity


def use_one(membership_id: UUID, benefit_id: UUID, staff_id: UUID) -> None:
    """Note that one of a benefit was used."""
    with transaction():
        benefits_service.use_benefit(
            db.session.get_one(Membership, membership_id),
            db.session.get_one(Benefit, benefit_id),
            benefits_service.UseDetails(used_on=clock.now().date(), quantity=1),
            actor=load_actor(staff_id),
            now=clock.now(),
        )


def with_care(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate after it counted."""

    def pause_first(*given, **more):
        found = used(*given, **more)
        sleep(0.05)
        return found

    benefits_queries.used_quantity = pause_first


def without_lock(everybody: Barrier) -> None:
    """Take the lock away: count in one transaction, and act on it in another."""
    memberships.lock_membership = lambda _membership, *, now: None

    def look(membership, benefit, *, day):
        found = used(membership, benefit, day=day)
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return found

    benefits_queries.used_quantity = look


def join(organisation_id: UUID, tier_id: UUID, staff_id: UUID) -> None:
    """Make an organisation a member."""
    with transaction():
        memberships.start_membership(
            db.session.get_one(Organisation, organisation_id),
            db.session.get_one(MembershipTier, tier_id),
            from_on=date(clock.now().year, 1, 1),
            to_on=date(clock.now().year + 1, 1, 1),
            actor=load_actor(staff_id),
            now=clock.now(),
        )


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def last_two(make):
    """Make a member with two of a benefit left, and staff who note its use."""
    tier = make.MembershipTier()
    row = make.Membership()
    make.MembershipPeriod(membership=row, tier=tier)
    return row, make.Benefit(tier=tier, quantity=LEFT), make.staff("membership")


def actions(last_two):
    row, benefit, staff = last_two
    return [(use_one, row.id, benefit.id, staff.id)] * PEOPLE


def counted(session, benefit):
    mine = select(func.sum(BenefitUse.quantity)).where(BenefitUse.benefit_id == benefit.id)
    return session.scalar(mine)


def test_the_last_of_a_benefit_is_used_once(race, session, last_two):
    outcomes = race(actions(last_two), with_care)
    assert outcomes.count("done") == LEFT, outcomes
    assert counted(session, last_two[1]) == LEFT


@pytest.mark.on_postgresql
def test_without_the_lock_more_would_be_used_than_there_is(race, session, last_two):
    race(actions(last_two), without_lock)
    assert counted(session, last_two[1]) > LEFT


def test_numbers_are_given_without_gaps_and_each_once(race, session, make):
    tier, staff = make.MembershipTier(), make.staff("membership")
    companies = [make.Organisation() for _ in range(PEOPLE)]
    twice = [*companies, companies[0]]  # and one of them by two at once
    outcomes = race([(join, each.id, tier.id, staff.id) for each in twice])
    assert outcomes.count("done") == PEOPLE, outcomes
    numbers = session.scalars(select(Membership.number).order_by(Membership.number)).all()
    assert numbers == list(range(1, PEOPLE + 1))
