"""Many companies, and the last hours with an expert: many processes, through the answers."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.initiatives.queries import catalogue as queries
from portal.initiatives.service import requests
from portal.models import HelpRequest
from portal.platform.database import begin, transaction
from tests.races.concurrency import Race, load_actor

pytestmark = pytest.mark.both_databases

COMPANIES, HOURS, LEFT = 5, 4, 10

promised = queries.count_promised


def agree(asked_id: UUID, person_id: UUID) -> None:
    """Say yes to a company, as the page does."""
    with transaction():
        asked = db.session.get_one(HelpRequest, asked_id)
        requests.agree_to_request(asked, HOURS, actor=load_actor(person_id), now=clock.now())


def with_care(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate after it counted."""

    def pause_first(*given, **more):
        hours = promised(*given, **more)
        sleep(0.05)
        return hours

    queries.count_promised = pause_first


def without_lock(everybody: Barrier) -> None:
    """Take the lock away: count in one transaction, and promise in another."""
    requests.lock = lambda _row: None

    def look(*given, **more):
        hours = promised(*given, **more)
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return hours

    queries.count_promised = look


@pytest.fixture
def answers(make):
    """Five companies want four hours each, and ten are left this year."""
    expert = make.InitiativePerson()
    item = make.CatalogueItem(initiative=expert.initiative, yearly=LEFT)
    asked = [make.HelpRequest(item=item, quantity=HOURS) for _company in range(COMPANIES)]
    for each in asked:
        make.MembershipPeriod(membership__organisation=each.organisation)
    return [(agree, each.id, expert.person_id) for each in asked]


def agreed(session) -> int:
    return session.scalar(select(func.sum(HelpRequest.agreed)))


def test_no_more_hours_are_promised_than_there_are(app, session, tmp_path, answers):
    outcomes = Race(app, session, tmp_path)(answers, with_care)
    assert outcomes.count("done") == LEFT // HOURS, outcomes
    assert all(each == "done" or "left this year" in each for each in outcomes), outcomes
    assert agreed(session) == LEFT // HOURS * HOURS


@pytest.mark.on_postgresql
def test_without_the_lock_more_would_be_promised(app, session, tmp_path, answers):
    Race(app, session, tmp_path)(answers, without_lock)
    assert agreed(session) > LEFT
