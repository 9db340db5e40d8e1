"""Many processes at once, each doing deeds about places as the portal does them."""

import os
import signal
from collections.abc import Callable, Iterable
from multiprocessing.synchronize import Barrier
from pathlib import Path
from time import sleep
from typing import Any
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm.attributes import set_committed_value

from portal.core import clock
from portal.core.errors import Refused
from portal.events.service import capacity
from portal.extensions import db
from portal.models import Actor, Event, Person, Quota
from portal.platform.auth.who import actor_of
from portal.platform.database import begin, transaction
from tests.support.databases import patient_portal
from tests.support.processes import PROCESSES

Deed = Callable[..., Any]
PAUSE = 0.02


def as_it_is(_everybody: Barrier) -> None:
    """Change nothing."""


def with_a_pause(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate before it counts a place."""
    take = capacity.take_places

    def hesitate(quotas: Iterable[Quota]) -> None:
        sleep(PAUSE)
        take(quotas)

    capacity.take_places = hesitate


def look_then_leap(everybody: Barrier) -> None:
    """Take away the lock: look in one transaction and act on it in another."""
    seen: dict[UUID, int] = {}

    def look(event_id: UUID) -> Event:
        counted = select(Quota.id, Quota.held).where(Quota.event_id == event_id)
        seen.update({id: held for id, held in db.session.execute(counted)})
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        event = db.session.get_one(Event, event_id)
        for quota in event.quotas:
            set_committed_value(quota, "held", seen[quota.id])
        return event

    capacity.lock_event = look


def do(url: str, folder: str, deed: Deed, given: tuple, manner, everybody: Barrier, told) -> None:
    """Be one process: come up, wait for the others, do the deed, and tell how it went."""
    app = patient_portal(url, folder)
    with app.app_context():
        with transaction(writing=False):
            db.session.execute(select(1))
        manner(everybody)
        everybody.wait(60)
        try:
            told.put(deed(*given) or "done")
        except Refused as refusal:
            told.put(f"refused: {refusal.reason.text}")
        except Exception as error:  # whatever else happens must be seen
            told.put(f"failed: {error!r}"[:500])


def acting(id: UUID) -> Actor:
    """Return somebody who acts, with the rights of this moment."""
    return actor_of(db.session.get_one(Person, id), now=clock.now())


def die(*_given: object, **_more: object) -> None:
    """End this process as a power cut would."""
    os.kill(os.getpid(), signal.SIGKILL)
    sleep(60)


class Rush:
    """Lets deeds happen at once: `rush([(deed, arguments), …], manner)`."""

    def __init__(self, app, session, folder: Path) -> None:
        self.app, self.session, self.folder = app, session, folder

    def __call__(self, deeds: list[tuple], manner=with_a_pause) -> list[str]:
        self.session.commit()
        everybody, told = PROCESSES.Barrier(len(deeds)), PROCESSES.Queue()
        people = [self.process(deed, manner, everybody, told) for deed in deeds]
        for person in people:
            person.start()
        fared = sorted(told.get(timeout=90) for _person in people)
        for person in people:
            person.join(30)
        self.session.commit()  # and what they did is read afresh
        return fared

    def dying(self, *deed: Any, manner) -> int:
        """Do one deed in a process that is killed in the midst of it; return how it ended."""
        self.session.commit()
        alone, told = PROCESSES.Barrier(1), PROCESSES.Queue()
        person = self.process(deed, manner, alone, told)
        person.start()
        person.join(60)
        self.session.commit()
        return person.exitcode

    def process(self, deed: tuple, manner, everybody: Barrier, told):
        url = self.app.config["SQLALCHEMY_DATABASE_URI"]
        what, *given = deed
        arguments = (url, str(self.folder), what, tuple(given), manner, everybody, told)
        return PROCESSES.Process(target=do, args=arguments)
