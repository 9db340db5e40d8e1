"""Work that fails holds up no other work, and is not tried for ever."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest
from sqlalchemy import select
from sqlalchemy.exc import OperationalError

from portal.core import clock
from portal.core.errors import Missing, NotAllowed
from portal.models import Job
from portal.platform import jobs
from portal.platform.database import transaction

pytestmark = pytest.mark.both_databases

NOON = datetime(2026, 6, 1, 12, tzinfo=UTC)
ONE, TWO, THREE = (UUID(int=number) for number in (1, 2, 3))


@pytest.fixture(autouse=True)
def inside(app, session, at):
    at(NOON)
    session.commit()
    with app.app_context():
        yield


def write_unless(fails: UUID, error: Exception):
    """Return an action that saves its row's id, and then fails for one of them."""

    def write(id: UUID) -> None:
        jobs.enqueue("note", key=str(id.int))
        if id == fails:
            raise error

    return write


def written(session) -> list[str]:
    session.rollback()
    return sorted(session.scalars(select(Job.key).where(Job.name == "note")))


def test_a_row_that_fails_is_undone_and_the_others_are_done_before_the_job_fails(session, caplog):
    write = write_unless(ONE, ValueError("odd row"))
    with pytest.raises(ValueError, match="odd row"):
        jobs.for_each_of(([ONE, TWO], write), ([THREE], write))
    assert written(session) == ["2", "3"]
    assert [record.row for record in caplog.records if record.exc_info] == [str(ONE)]


@pytest.mark.parametrize("refusal", [Missing(), NotAllowed()])
def test_a_row_that_is_gone_or_refused_is_no_failure(session, refusal):
    jobs.for_each([ONE, TWO], write_unless(ONE, refusal))
    assert written(session) == ["2"]


def test_without_its_database_a_job_does_not_wait_for_every_row(session):
    with pytest.raises(OperationalError):
        jobs.for_each([ONE, TWO, THREE], write_unless(TWO, OperationalError("", (), OSError())))
    assert written(session) == ["1"]


def failures(session) -> list[tuple[str, int, str]]:
    session.rollback()
    failed = select(Job.name, Job.tries, Job.error).where(Job.failed_at.is_not(None))
    return [tuple(row) for row in session.execute(failed.order_by(Job.name))]


def lose_workers(at, count: int) -> datetime:
    """Let so many workers take the job and die. Return when the last lease has run out."""
    for number in range(1, count + 1):
        assert jobs.claim() is not None
        at(NOON + number * jobs.LEASE)
    return NOON + count * jobs.LEASE


@pytest.fixture
def runs(monkeypatch):
    """Ask for the job “note”; return when it was run."""
    moments = []
    monkeypatch.setitem(jobs.REGISTRY, "note", lambda: moments.append(clock.now()))
    with transaction():
        jobs.enqueue("note")
    return moments


def test_a_job_outlives_four_workers(session, at, runs):
    free_at = lose_workers(at, 4)
    jobs.drain()
    assert (runs, failures(session)) == ([free_at], [])


def test_a_job_that_ends_every_worker_is_given_up(session, at, runs):
    lose_workers(at, 5)
    jobs.drain()
    assert (runs, failures(session)) == ([], [("note", 5, jobs.WORKER_DIED)])


def test_with_patience_left_it_waits_an_hour(session, at, runs, monkeypatch):
    monkeypatch.setitem(jobs.PATIENCE, "note", timedelta(days=2))
    later = lose_workers(at, 5) + timedelta(hours=1)
    jobs.drain()
    at(later)
    jobs.drain()
    assert (runs, failures(session)) == ([later], [])


def test_the_last_run_of_a_periodic_job_speaks_for_those_before(session, monkeypatch):
    def run(name: str, error: str) -> None:
        session.add(Job(name=name, arguments={"error": error}, run_at=NOON, tries=jobs.TRIES - 1))
        session.commit()
        jobs.drain()

    def fail(error: str) -> None:
        if error:
            raise ValueError(error)

    monkeypatch.setattr(jobs, "REGISTRY", {"once": fail, "round": fail, "upkeep": fail})
    monkeypatch.setattr(jobs, "PERIODIC", dict.fromkeys(("round", "upkeep"), timedelta(hours=1)))
    run("once", "a")
    run("upkeep", "b")
    run("round", "c")
    run("round", "d")
    others = [("once", 5, "ValueError: a"), ("upkeep", 5, "ValueError: b")]
    assert failures(session) == sorted([*others, ("round", 5, "ValueError: d")])
    run("once", "")
    run("round", "")
    assert failures(session) == others
