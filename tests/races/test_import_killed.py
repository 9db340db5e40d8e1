"""A worker that is killed while it writes a list: no row is lost, and none is written twice."""

import os
import signal
from time import sleep

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.members.imports import apply, jobs as imports_jobs, service
from portal.members.imports.reader.layout import read_table
from portal.models import AuditEvent, MemberImport, Organisation, Person
from portal.platform import jobs
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.support.databases import create_race_app
from tests.support.processes import PROCESSES

pytestmark = pytest.mark.both_databases

ROWS = 30


def die():
    os.kill(os.getpid(), signal.SIGKILL)
    sleep(60)


def within_a_batch(monkey):
    perform = apply.apply_plan
    done = []

    def one_more(*given, **more):
        perform(*given, **more)
        done.append(1)
        if len(done) == 13:
            die()

    monkey(apply, "apply_plan", one_more)


def after_a_batch_is_kept(monkey):
    write, done = apply.write_batch, []

    def again(*given, **more):
        done.append(1)
        return die() if len(done) == 3 else write(*given, **more)

    monkey(imports_jobs, "write_batch", again)


def after_the_lease(monkey):
    """Come when what the killed one had in hand is anybody's again, and do all of it."""
    now = clock.now
    monkey(clock, "now", lambda: now() + 2 * jobs.LEASE)


def be_a_worker(url, folder, dies):
    app = create_race_app(url, folder)
    apply.BATCH = 5
    dies(lambda place, name, value: setattr(place, name, value))
    with app.app_context():
        jobs.drain()


def work(app, tmp_path, dies):
    url = app.config["SQLALCHEMY_DATABASE_URI"]
    worker = PROCESSES.Process(target=be_a_worker, args=(url, str(tmp_path), dies))
    worker.start()
    worker.join(timeout=60)
    return worker.exitcode


def confirmed(app, person_id):
    """Bring a list in and confirm it, so that it waits for a worker."""
    lines = [f"Firma {n};p{n}@a.example;Person {n}" for n in range(ROWS)]
    table = read_table("\r\n".join(["Bedrift;E-post;Person", *lines]).encode(), "list.csv")
    with app.test_request_context(), transaction():
        now = clock.now()
        actor = actor_of(db.session.get(Person, person_id), now=now)
        row = service.upload_list(table, actor=actor, now=now)
        service.match_columns(row, row.columns, row.defaults, actor=actor, now=now)
        id, round = row.id, row.round
    with app.test_request_context():
        service.check_rows(id, round, now=now)
        with transaction():
            row = db.session.get(MemberImport, id)
            service.confirm_import(row, row.version, actor=actor, now=now)


@pytest.mark.parametrize("dies", [within_a_batch, after_a_batch_is_kept])
def test_what_a_killed_worker_began_is_finished_by_the_next(app, session, make, tmp_path, dies):
    staff = make.staff("membership")
    session.commit()
    confirmed(app, staff.id)
    session.rollback()
    assert work(app, tmp_path, dies) == -signal.SIGKILL
    begun = session.scalar(select(func.count()).select_from(Organisation))
    assert 0 < begun < ROWS
    assert begun % 5 == 0
    session.rollback()
    assert work(app, tmp_path, after_the_lease) == 0
    row = session.scalars(select(MemberImport)).one()
    assert (str(row.state), row.tallies["written"], row.handled) == ("done", ROWS, ROWS)
    assert session.scalar(select(func.count()).select_from(Organisation)) == ROWS
    for action in ("organisation.created", "person.added", "affiliation.granted"):
        told = select(func.count()).where(AuditEvent.action == action)
        assert session.scalar(told) == ROWS, action
