"""The last places of a kind of membership: many accept invitations at once, through the deed."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.members.organisations.queries import seats as seats_queries
from portal.members.organisations.service import affiliations, invitations
from portal.models import Affiliation, Invitation, Organisation
from portal.platform.database import begin, transaction
from tests.races.concurrency import Race, load_actor

pytestmark = pytest.mark.both_databases

PEOPLE, SEATS = 4, 2

seats = seats_queries.seats


def accept(invitation_id: UUID, guest_id: UUID) -> None:
    """Accept an invitation."""
    with transaction():
        row = db.session.get_one(Invitation, invitation_id)
        invitations.accept_invitation(row, actor=load_actor(guest_id), now=clock.now())


def with_care(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate after it counted."""

    def pause_first(*given, **more):
        found = seats(*given, **more)
        sleep(0.05)
        return found

    seats_queries.seats = pause_first


def without_lock(everybody: Barrier) -> None:
    """Take the lock away: count in one transaction, and act on it in another."""
    affiliations.lock_organisation = lambda _organisation_id: None

    def look(*given, **more):
        found = seats(*given, **more)
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return found

    seats_queries.seats = look


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def invited(make):
    """Make a member with one of two places taken, and several who are invited to it."""
    firm, tier = make.Organisation(), make.MembershipTier(seats=SEATS)
    make.MembershipPeriod(membership=make.Membership(organisation=firm), tier=tier)
    boss = make.colleague(firm)
    actions = []
    for _ in range(PEOPLE):
        guest = make.Person()
        row = make.Invitation(organisation=firm, email=guest.email, invited_by=boss)
        actions.append((accept, row.id, guest.id))
    return firm, actions


def belong(session, firm: Organisation) -> int:
    rows = select(func.count()).where(
        Affiliation.organisation_id == firm.id, Affiliation.ends_at.is_(None)
    )
    return session.scalar(rows)


def test_the_last_place_is_taken_once(race, session, invited):
    firm, actions = invited
    outcomes = race(actions, with_care)
    assert outcomes.count("done") == SEATS - 1, outcomes
    assert belong(session, firm) == SEATS


@pytest.mark.on_postgresql
def test_without_the_lock_more_would_join_than_there_are_places(race, session, invited):
    firm, actions = invited
    race(actions, without_lock)
    assert belong(session, firm) > SEATS
