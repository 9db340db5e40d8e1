"""Long jobs that work batch by batch, and give way to other jobs after some seconds."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from portal.platform.database import transaction

#: After so many seconds the rest is left to a new job: queued e-mails wait no longer.
SECONDS_PER_JOB = 10.0
#: The pause after a batch, as a share of the time that it took.
PAUSE = 0.05


@contextmanager
def batch_transaction() -> Iterator[None]:
    """Commit one batch, then pause: else the next takes SQLite's lock before those who wait."""
    began = time.monotonic()
    with transaction():
        yield
    time.sleep((time.monotonic() - began) * PAUSE)


def run_batches(next_batch: Callable[[], bool], enqueue_rest: Callable[[], None]) -> None:
    """Call `next_batch` until it returns False, or the time is up and `enqueue_rest` is called.

    Each batch is committed with its progress, so another worker can go on after a crash.
    """
    until = time.monotonic() + SECONDS_PER_JOB
    while True:
        with batch_transaction():
            if not next_batch():
                return
            if time.monotonic() >= until:
                enqueue_rest()
                return
