"""Two who vote for one organisation at once: many processes, through the deed."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.governance.votes.jobs import open_and_close
from portal.governance.votes.queries import electorate
from portal.governance.votes.service import votes as service
from portal.models import BallotEntitlement, BallotVote
from portal.platform.database import begin, transaction
from tests.races.concurrency import Race, load_actor

pytestmark = pytest.mark.both_databases

lock = service.lock_entitlement


def vote(ballot_id: UUID, person_id: UUID, option_id: UUID) -> str:
    """Vote for Strime; tell whether that vote is the one that counts."""
    with transaction():
        actor = load_actor(person_id)
        right = electorate.right(ballot_id, "strime", actor=actor)
        counts = service.cast_votes(right, [option_id], actor=actor, now=clock.now())
    return "counts" if counts else "too late"


def with_a_pause(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate after it looked whether somebody voted."""

    def pause_first(*given: UUID) -> BallotEntitlement | None:
        entitlement = lock(*given)
        sleep(0.05)
        return entitlement

    service.lock_entitlement = pause_first


def without_lock(everybody: Barrier) -> None:
    """Take the lock away: look in one transaction, and act on it in another."""

    def look(*given: UUID) -> BallotEntitlement | None:
        entitlement = lock(*given)
        db.session.expunge(entitlement)
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return entitlement

    service.lock_entitlement = look


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def actions(make):
    """Let six who may bind a member with two votes choose differently, before anybody opened it."""
    make.MembershipTerms(votes_counted="by_tier")
    strime = make.voting_member(votes=2, slug="strime")
    ballot = make.ballot()
    return [
        (vote, ballot.id, make.colleague(strime, "administrator").id, ballot.options[n % 2].id)
        for n in range(6)
    ]


def test_one_vote_of_weight_two_is_kept(race, session, actions):
    outcomes = race(actions, with_a_pause)
    assert outcomes == ["counts", *["too late"] * 5]
    assert session.scalars(select(BallotVote.weight)).all() == [2]
    assert session.scalar(select(func.count(BallotEntitlement.voted_at))) == 1


@pytest.mark.on_postgresql
def test_without_the_lock_several_would_count(app, race, session, actions):
    session.commit()
    with app.app_context():
        open_and_close()
    assert race(actions, without_lock).count("counts") > 1
    assert session.scalar(select(func.sum(BallotVote.weight))) > 2
