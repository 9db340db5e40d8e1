"""Work that fails holds up no other work."""

from datetime import UTC, datetime
from uuid import UUID

import pytest
from sqlalchemy import select
from sqlalchemy.exc import OperationalError

from portal.core.errors import Missing, NotAllowed
from portal.models import Job
from portal.platform import jobs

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
