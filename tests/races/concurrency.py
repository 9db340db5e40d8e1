"""Running service calls in many processes at the same moment."""

import os
import signal
from collections.abc import Callable, Iterable
from multiprocessing.synchronize import Barrier
from pathlib import Path
from time import sleep
from typing import Any
from uuid import UUID

from sqlalchemy import inspect, select
from sqlalchemy.orm.attributes import set_committed_value

from portal.core import clock
from portal.core.errors import Refused
from portal.events.service import capacity
from portal.extensions import db
from portal.models import Actor, Event, Person, Quota
from portal.models.base import Row
from portal.platform.auth.who import actor_of
from portal.platform.database import begin, transaction
from tests.support.databases import create_race_app
from tests.support.processes import PROCESSES

Action = Callable[..., Any]
PAUSE = 0.02


def no_patch(_barrier: Barrier) -> None:
    """Change nothing."""


def with_a_pause(_barrier: Barrier) -> None:
    """Sleep before a place is taken, to widen the window of a race."""
    take = capacity.take_places

    def pause_first(quotas: Iterable[Quota]) -> None:
        sleep(PAUSE)
        take(quotas)

    capacity.take_places = pause_first


def without_lock(barrier: Barrier) -> None:
    """Remove the lock: read the counts in one transaction and write in another."""
    seen: dict[UUID, int] = {}

    def read_without_lock(event_id: UUID) -> Event:
        counts = select(Quota.id, Quota.held).where(Quota.event_id == event_id)
        seen.update({id: held for id, held in db.session.execute(counts)})
        db.session.rollback()
        barrier.wait(60)
        begin(writing=True)
        event = db.session.get_one(Event, event_id)
        for quota in event.quotas:
            set_committed_value(quota, "held", seen[quota.id])
        return event

    capacity.lock_event = read_without_lock


def run_action(
    url: str, folder: str, action: Action, args: tuple, patch, barrier: Barrier, results
) -> None:
    """Start an app, apply the patch, wait for the other processes, and report the outcome."""
    app = create_race_app(url, folder)
    with app.app_context():
        with transaction(writing=False):
            db.session.execute(select(1))
        patch(barrier)
        barrier.wait(60)
        try:
            results.put(action(*args) or "done")
        except Refused as refusal:
            results.put(f"refused: {refusal.reason.text}")
        except Exception as error:  # whatever else happens must be seen
            results.put(f"failed: {error!r}"[:500])


def load_actor(id: UUID) -> Actor:
    """Return somebody who acts, with the rights of this moment."""
    return actor_of(db.session.get_one(Person, id), now=clock.now())


def kill_process(*_args: object, **_more: object) -> None:
    """End this process with SIGKILL."""
    os.kill(os.getpid(), signal.SIGKILL)
    sleep(60)


class Race:
    """Runs actions at once, a process for each: `race([(function, *arguments), …], patch)`."""

    def __init__(self, app, session, folder: Path) -> None:
        self.app, self.session, self.folder = app, session, folder

    def __call__(self, actions: list[tuple], patch=with_a_pause) -> list[str]:
        self.session.commit()
        barrier, results = PROCESSES.Barrier(len(actions)), PROCESSES.Queue()
        processes = [self.process(action, patch, barrier, results) for action in actions]
        for process in processes:
            process.start()
        outcomes = sorted(results.get(timeout=90) for _process in processes)
        for process in processes:
            process.join(30)
        self.session.commit()  # and what they did is read afresh
        return outcomes

    def run_and_kill(self, *action: Any, patch) -> int:
        """Run one action in a process that its patch kills midway; return the exit code."""
        self.session.commit()
        alone, results = PROCESSES.Barrier(1), PROCESSES.Queue()
        process = self.process(action, patch, alone, results)
        process.start()
        process.join(60)
        self.session.commit()
        return process.exitcode

    def process(self, action: tuple, patch, barrier: Barrier, results):
        url = self.app.config["SQLALCHEMY_DATABASE_URI"]
        function, *args = action
        arguments = (url, str(self.folder), function, tuple(args), patch, barrier, results)
        return PROCESSES.Process(target=run_action, args=arguments)


def deed(person, function, *given, **more):
    """Return a call of a service in a transaction of its own, which loads its rows anew."""

    def load(each):
        return (
            db.session.get_one(type(each), inspect(each).identity)
            if isinstance(each, Row)
            else each
        )

    @transaction()
    def run() -> None:
        actor = load_actor(load(person).id)
        function(*map(load, given), **more, actor=actor, now=clock.now())

    return run
