"""Work that is done after the deed is saved, by a worker process, and survives that process.

A job is a row written in the transaction of its deed. A worker takes it by a lease; when the
worker dies, the lease runs out and another takes it. So a job may run twice, and every job is
written so that the second time does no harm.
"""

import logging
import secrets
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from dataclasses import dataclass
from datetime import datetime, timedelta
from threading import Event
from uuid import UUID

from flask import Flask, current_app
from sqlalchemy import ColumnElement, Select, delete, or_, select, update

from portal.core import clock
from portal.core.errors import Missing, Refused
from portal.extensions import db
from portal.models import Heartbeat, Job
from portal.platform import cluster, outages
from portal.platform.database import insert, transaction, update_rows

LEASE = timedelta(seconds=60)
#: Five tries over a good hour, or more with more PATIENCE, the later ones an hour
#: apart; then the job waits for an administrator.
BACKOFF = tuple(timedelta(seconds=s) for s in (10, 60, 600, 3600))
TRIES = len(BACKOFF) + 1
#: A worker that was not heard of for this long is taken for dead.
SILENCE = timedelta(seconds=60)
#: How long a worker rests when there is nothing to do, and how often it says that it is alive and
#: still has its jobs in hand, in seconds.
REST, BEAT = 1.0, 10.0
WORKER_DIED = "The worker ended while it was at this job, perhaps for lack of memory."

Work = Callable[..., None]
RowAction = Callable[[UUID], object]
REGISTRY: dict[str, Work] = {}
PERIODIC: dict[str, timedelta] = {}
PATIENCE: dict[str, timedelta] = {}
#: The leases of what this process is doing.
IN_HAND: set[str] = set()

log = logging.getLogger("portal.jobs")


class Postponed(Exception):
    """What a job raises that waits for something outside the portal; says what that is."""


def job(
    name: str, *, every: timedelta | None = None, patience: timedelta = timedelta(0)
) -> Callable[[Work], Work]:
    """Register what is done for a job of this name, perhaps again and again.

    `patience` is for what waits for a server elsewhere: so long it is tried at least, and several
    such jobs are done at once.
    """

    def register(work: Work) -> Work:
        REGISTRY[name] = work
        if every:
            PERIODIC[name] = every
        if patience:
            PATIENCE[name] = patience
        return work

    return register


def enqueue(
    name: str,
    arguments: Mapping[str, object] | None = None,
    *,
    key: str | None = None,
    run_at: datetime | None = None,
    urgent: bool = False,
) -> None:
    """Ask for a job in the transaction of the deed. Asked twice with one key, it is done once.

    An `urgent` one is what somebody waits for at the screen.
    """
    enqueue_all([(name, arguments or {}, key)], run_at=run_at, urgent=urgent)


def enqueue_all(
    wanted: Sequence[tuple[str, Mapping[str, object], str | None]],
    *,
    run_at: datetime | None = None,
    urgent: bool = False,
) -> None:
    """Ask for several jobs at once, each by its name, its arguments and its key."""
    when = {"run_at": run_at or clock.now(), "priority": 0 if urgent else 1}
    rows = [
        {"name": name, "arguments": dict(arguments), "key": key, **when}
        for name, arguments, key in wanted
    ]
    if rows:
        once = insert(Job).on_conflict_do_nothing(index_elements=[Job.key])
        db.session.execute(once, rows)


def for_each(ids: Iterable[UUID], action: RowAction) -> None:
    """Apply an action to each row that is due, as `for_each_of` does."""
    for_each_of((ids, action))


def for_each_of(*lists: tuple[Iterable[UUID], RowAction]) -> None:
    """Apply to each row the action of its list, in a transaction of its own.

    A row that fails holds up no other: the first error is raised when all have had their turn.
    """
    errors = []
    for ids, action in lists:
        for id in ids:
            try:
                with transaction():
                    action(id)
            except (Missing, Refused) as refusal:
                log.info("left alone", extra={"row": str(id), "reason": type(refusal).__name__})
            except outages.UNAVAILABLE:  # the next row would wait for the database too
                raise
            except Exception as error:
                log.exception("a row of a job failed", extra={"row": str(id)})
                errors.append(error)
    if errors:
        raise errors[0]


@dataclass(frozen=True)
class ClaimedJob:
    """A job in the hands of this worker."""

    id: UUID
    lease: str
    name: str
    arguments: Mapping[str, object]
    tries: int
    wanted_at: datetime
    #: Its worker ended during the last of its tries, so the job itself may be the cause.
    suspect: bool = False


def select_due_jobs(*, now: datetime) -> Select[Job]:
    """Select the jobs that may be taken now: the urgent ones, then those that waited longest."""
    free = or_(Job.leased_until.is_(None), Job.leased_until <= now)
    unfinished = (Job.done_at.is_(None), Job.failed_at.is_(None))
    return (
        select(Job)
        .where(*unfinished, Job.run_at <= now, free)
        .order_by(Job.priority, Job.run_at, Job.id)
    )


def claim(*among: ColumnElement[bool]) -> ClaimedJob | None:
    """Take the job whose turn it is, if any: only one worker gets it."""
    with transaction():
        now = clock.now()
        next_job = select_due_jobs(now=now).where(*among).limit(1).with_for_update(skip_locked=True)
        row = db.session.scalar(next_job)
        if row is None:
            return None
        suspect = row.lease is not None and row.tries >= TRIES
        row.lease, row.leased_until = secrets.token_hex(8), now + LEASE
        if not suspect:
            row.tries += 1
        arguments = dict(row.arguments)
        return ClaimedJob(row.id, row.lease, row.name, arguments, row.tries, row.wanted_at, suspect)


def run_one(*among: ColumnElement[bool]) -> bool:
    """Take one job and do it. Return whether there was one."""
    claimed = claim(*among)
    if claimed is None:
        return False
    if claimed.suspect:
        log.error("job %s lost its worker at try %s", claimed.name, claimed.tries)
        retry_later(claimed, WORKER_DIED)
        return True
    IN_HAND.add(claimed.lease)
    try:
        run(claimed)
    finally:
        IN_HAND.discard(claimed.lease)
    return True


def run(claimed: ClaimedJob) -> None:
    """Do a job, and write down what became of it."""
    started = time.monotonic()
    cluster.forget_profile()  # a worker lives long, and staff may have renamed the cluster since
    try:
        with transaction(writing=False):
            cluster.profile()  # which sets the zone that the job counts its days in
        REGISTRY[claimed.name](**claimed.arguments)
    except Postponed as postponed:
        log.warning("job %s waits: %s", claimed.name, postponed)
        retry_later(claimed, str(postponed))
    except Exception as error:
        log.exception("job %s failed at try %s", claimed.name, claimed.tries)
        if outages.is_outage(error):  # which is no fault of the job, and costs it no try
            release(claimed, run_at=clock.now() + BACKOFF[0], tries=claimed.tries - 1)
        else:
            retry_later(claimed, f"{type(error).__name__}: {error}"[:2000])
    else:
        forget_earlier_failures(claimed)
        release(claimed, done_at=clock.now(), error="")
        spent = round((time.monotonic() - started) * 1000)
        log.info("job done", extra={"job": claimed.name, "milliseconds": spent})


def retry_later(claimed: ClaimedJob, error: str) -> None:
    """Let a job that failed wait for its next try, or for an administrator after the last."""
    now, patience = clock.now(), PATIENCE.get(claimed.name, timedelta(0))
    if claimed.tries >= TRIES and now >= claimed.wanted_at + patience:
        forget_earlier_failures(claimed)
        release(claimed, failed_at=now, error=error)
    else:
        pause = BACKOFF[min(claimed.tries, len(BACKOFF)) - 1]
        release(claimed, run_at=now + pause, error=error)


def forget_earlier_failures(claimed: ClaimedJob) -> None:
    """Let the last run of a periodic job speak for those before it: it had their work to do."""
    if claimed.name in PERIODIC:
        with transaction():
            earlier = delete(Job).where(Job.name == claimed.name, Job.failed_at.is_not(None))
            db.session.execute(earlier)


def release(claimed: ClaimedJob, **values: object) -> None:
    """Give back a job that is still ours; a lease that ran out has passed it to somebody else."""
    with transaction():
        ours = update(Job).where(Job.id == claimed.id, Job.lease == claimed.lease)
        db.session.execute(ours.values(lease=None, leased_until=None, **values))


def retry(job: Job, *, now: datetime) -> None:
    """Give a failed job its tries again."""
    job.failed_at, job.tries, job.error = None, 0, ""
    job.run_at = job.wanted_at = now


def retry_all(*, now: datetime) -> int:
    """Give every failed job its tries again. Return how many there were."""
    again = {"failed_at": None, "tries": 0, "error": "", "run_at": now, "wanted_at": now}
    return update_rows(update(Job).where(Job.failed_at.is_not(None)).values(again))


def retry_now(name: str, *, now: datetime, most: int | None = None) -> None:
    """Let jobs of a name that wait for their next try be tried now.

    The least tried come first: one that always fails must not stand for all the others.
    """
    waits = select(Job.id).where(
        Job.name == name,
        Job.done_at.is_(None),
        Job.failed_at.is_(None),
        Job.lease.is_(None),
        Job.run_at > now,
        Job.tries > 0,
    )
    chosen = waits.order_by(Job.tries, Job.wanted_at, Job.id).limit(most)
    db.session.execute(update(Job).where(Job.id.in_(chosen)).values(run_at=now))


def record_heartbeat(worker: str) -> None:
    """Say that this worker is alive and keeps its jobs, and ask for the periodic ones now due."""
    with transaction():
        now = clock.now()
        alive = insert(Heartbeat).values(worker=worker, at=now)
        db.session.execute(
            alive.on_conflict_do_update(index_elements=[Heartbeat.worker], set_={"at": now})
        )
        ours = update(Job).where(Job.lease.in_(list(IN_HAND)))
        db.session.execute(ours.values(leased_until=now + LEASE))
        for name, every in PERIODIC.items():
            window = int(now.timestamp() // every.total_seconds())
            enqueue(name, key=f"{name}@{window}")


def lanes() -> Sequence[ColumnElement[bool]]:
    """Return what each thread of a worker takes, so that slow work holds up no other.

    One is for what somebody waits for at the screen. Two are for what waits for servers elsewhere:
    mail servers allow few connections at once.
    """
    elsewhere = Job.name.in_(list(PATIENCE))
    return (Job.priority == 0, elsewhere, elsewhere, ~elsewhere)


def work(worker: str, stop: Event) -> None:
    """Do jobs until told to stop; those in hand are finished first.

    Without a database it waits, says so once, and goes on when the database is back.
    """
    app = current_app.app_context().app  # threads cannot use the proxy
    beat_at, waits = 0.0, False
    with ThreadPoolExecutor(len(lanes())) as pool:
        threads = [pool.submit(work_in_lane, app, lane, stop) for lane in lanes()]
        while not all(thread.done() for thread in threads):
            if time.monotonic() >= beat_at:
                try:
                    record_heartbeat(worker)
                except outages.UNAVAILABLE as error:
                    if not waits:
                        log.error(
                            "the worker waits for the database", extra=outages.explain_outage(error)
                        )
                    waits = True
                else:
                    if waits:
                        log.warning("the worker goes on")
                    beat_at, waits = time.monotonic() + BEAT, False
            wait(threads, timeout=REST)
    for thread in threads:
        thread.result()  # which raises what nobody expected


def work_in_lane(app: Flask, lane: ColumnElement[bool], stop: Event) -> None:
    """Do jobs of one kind until told to stop. What nobody expected ends the whole worker."""
    try:
        with app.app_context():
            while not stop.is_set():
                try:
                    rests = not run_one(lane)
                except outages.UNAVAILABLE:
                    rests = True
                if rests:
                    stop.wait(REST)
    finally:
        stop.set()


def drain(most: int = 10_000) -> int:
    """Do all that can be done now and return how much: for tests."""
    return next(done for done in range(most) if not run_one())


def is_alive(*, now: datetime) -> bool:
    """Tell whether any worker was heard of lately."""
    newest = select(Heartbeat.at).order_by(Heartbeat.at.desc()).limit(1)
    heard = db.session.scalar(newest)
    return heard is not None and heard > now - SILENCE
