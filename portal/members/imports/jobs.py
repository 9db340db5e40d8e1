"""What the worker does with lists: it checks and writes them, and invites the people in them."""

from datetime import timedelta
from uuid import UUID

from portal.core import clock
from portal.members.batch_jobs import run_batches
from portal.members.imports import service
from portal.members.imports.apply import write_batch
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job(service.CHECK)
def check_import(list_id: str, round: int) -> None:
    """Find what each row of a list would do."""
    service.check_rows(UUID(list_id), round, now=clock.now())


@jobs.job(service.WRITE)
def write_import(list_id: str, part: int) -> None:
    """Write a confirmed list."""
    run_batches(
        lambda: write_batch(UUID(list_id), now=clock.now()),
        lambda: service.enqueue_writing(UUID(list_id), part + 1),
    )


@jobs.job(service.INVITE)
def invite_people(actor_id: str) -> None:
    """Invite everybody whom staff added to choose a password."""
    run_batches(
        lambda: service.invite_batch(UUID(actor_id), now=clock.now()),
        lambda: service.enqueue_inviting(UUID(actor_id)),
    )


@jobs.job("members.forget_imports", every=timedelta(days=1))
def forget_imports() -> None:
    """Remove what old lists hold of people."""
    with transaction():
        service.clear_old_imports(now=clock.now())
