"""Background jobs for exports, erasure and retention."""

from datetime import timedelta
from uuid import UUID

from sqlalchemy import delete, select

from portal.core import clock
from portal.extensions import db
from portal.members.batch_jobs import run_batches
from portal.members.privacy import data_exports, erasure, retention_runs
from portal.models import OutgoingMail, Person
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job(data_exports.MAKE, patience=timedelta(days=2))
def make_copy(copy: str) -> None:
    """Put a copy of somebody's data together."""
    data_exports.write_export(UUID(copy))


@jobs.job(retention_runs.CLEAR)
def run_retention(run: str, part: int) -> None:
    """Carry out a retention run batch by batch; a new job does what is left."""
    name, next_part = retention_runs.CLEAR, {"run": run, "part": part + 1}
    run_batches(
        lambda: retention_runs.clear_next_batch(UUID(run), now=clock.now()),
        lambda: jobs.enqueue(name, next_part, key=f"{name}:{run}:{part + 1}"),
    )


@jobs.job(erasure.FORGET)
def forget_words(letters: list[str]) -> None:
    """Empty what was still to be sent when the person that it speaks of was erased."""
    with transaction():
        erasure.empty_once_sent([UUID(id) for id in letters], now=clock.now())


@jobs.job("members.clear_tonight", every=timedelta(days=1))
def clear_tonight() -> None:
    """Begin the nightly retention run."""
    with transaction():
        retention_runs.start_nightly_run(now=clock.now())


@jobs.job("members.forget_farewells", every=timedelta(hours=1))
def forget_farewells() -> None:
    """Delete the last letters to people who were erased, once they have left or come back."""
    erased = select(Person.id).where(Person.pseudonymised_at.is_not(None))
    with transaction():
        gone = delete(OutgoingMail).where(
            erasure.SENT_OR_REFUSED, OutgoingMail.person_id.in_(erased)
        )
        db.session.execute(gone, execution_options={"synchronize_session": False})
