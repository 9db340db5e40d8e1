"""Background jobs of memberships: renewal runs, status changes, reminders."""

from datetime import datetime, timedelta
from functools import partial
from typing import Protocol
from uuid import UUID

from portal.core import clock
from portal.members.batch_jobs import run_batches
from portal.members.memberships.service import (
    application_reminders,
    lapse_reminders,
    renewal_runs,
    renewals,
    status_changes,
)
from portal.platform import cluster, jobs
from portal.platform.database import transaction


class RunBatch(Protocol):
    """A part of some work on a run."""

    def __call__(self, run_id: UUID, *, now: datetime) -> bool:
        """Do it; return whether there is more."""


def run_in_parts(run_id: str, name: str, part: RunBatch) -> None:
    """Work on a run part by part; a new job of this name does what is left."""
    run_batches(
        lambda: part(UUID(run_id), now=clock.now()),
        lambda: renewals.enqueue_next_part(renewals.lock_run(UUID(run_id)), name),
    )


@jobs.job(renewals.GATHER)
def gather_renewals(run_id: str) -> None:
    """Look up the members of a run."""
    run_in_parts(run_id, renewals.GATHER, renewals.gather_members)


@jobs.job(renewals.RENEW)
def run_renewals(run_id: str) -> None:
    """Renew the members of a run that was started."""
    run_in_parts(run_id, renewals.RENEW, renewal_runs.renew_batch)


@jobs.job("members.tell_turns", every=timedelta(hours=1))
def announce_status_changes() -> None:
    """Announce status changes since the last announced day. Safe to repeat."""
    with transaction(writing=False):
        days = status_changes.days_to_announce(today=cluster.today(now=clock.now()))
    for day in days:
        after, more = None, True
        while more:
            with transaction():
                after = status_changes.notify_part(day, after, now=clock.now())
                more = after is not None
        with transaction():
            status_changes.mark_announced(day)


ROUNDS = (
    (application_reminders.to_remind, application_reminders.remind_applicants),
    (application_reminders.to_lapse, application_reminders.lapse_application),
    (application_reminders.to_resume, application_reminders.resume_deferred),
    (lapse_reminders.to_remind, lapse_reminders.remind_of_lapse),
)


@jobs.job("members.joining", every=timedelta(hours=1))
def look_after_applications() -> None:
    """Send reminders, lapse and resume applications; each in its own transaction."""
    now = clock.now()
    with transaction(writing=False):
        due = [(find(now=now), partial(do, now=now)) for find, do in ROUNDS]
    jobs.for_each_of(*due)
