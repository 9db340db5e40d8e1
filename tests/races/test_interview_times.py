"""Many applicants for one time of a talk: exactly one gets it."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.models import Application, InterviewTime
from portal.platform.database import begin, transaction
from portal.programmes.queries import interviews as queries
from portal.programmes.service import interviews
from tests.races.concurrency import Race, load_actor, no_patch

pytestmark = pytest.mark.both_databases

APPLICANTS = 6


def take(application_id: UUID, time_id: UUID, person_id: UUID) -> None:
    """Choose a time, as the page does."""
    with transaction():
        application = db.session.get_one(Application, application_id)
        interviews.take_time(application, time_id, actor=load_actor(person_id), now=clock.now())


def without_lock(everybody: Barrier) -> None:
    """Take away the lock: look in one transaction and act on it in another."""

    def look(id: UUID, *, stage_id: UUID) -> InterviewTime:
        free = db.session.get_one(InterviewTime, id).application_id is None
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        time = db.session.get_one(InterviewTime, id)
        if free:
            time.application_id = None
            db.session.flush()
        sleep(0.02)
        return time

    queries.lock_time = look


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def choices(make, session):
    """Everybody's choice of the same time."""
    stage = make.CallStage(kind="interview")
    time = InterviewTime(stage=stage, starts_at=make.days(5), minutes=30)
    session.add(time)
    session.flush()
    found = []
    for _number in range(APPLICANTS):
        row = make.Application(call=stage.call, reviewed=True, stage=stage)
        person = make.colleague(row.organisation, "administrator")
        found.append((take, row.id, time.id, person.id))
    return found


def holders(session):
    return session.scalars(select(InterviewTime.application_id)).all()


def test_one_of_many_gets_the_time(session, race, choices):
    outcomes = race(choices, no_patch)
    assert (outcomes.count("done"), len(outcomes)) == (1, APPLICANTS)
    assert all(each == "done" or "Somebody else" in each for each in outcomes), outcomes
    assert holders(session) != [None]


@pytest.mark.on_postgresql
def test_without_the_lock_nobody_is_told_that_it_is_gone(race, choices):
    outcomes = race(choices, without_lock)
    assert not any("Somebody else" in each for each in outcomes), outcomes
