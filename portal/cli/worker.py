"""`portal worker`: do what was promised to be done after a deed, until told to end."""

import logging
import os
import signal
import socket
from contextlib import suppress
from threading import Event

import click
from flask.cli import with_appcontext

from portal.cli import schema
from portal.cli.parent_process import until_stdin_closes, watch_stdin
from portal.cli.start_log import log_start
from portal.platform import jobs, outages

log = logging.getLogger("portal.jobs")


@click.command()
@until_stdin_closes
@with_appcontext
def worker(*, tethered: bool) -> None:
    """Do the jobs; SIGTERM and SIGINT let the one in hand finish."""
    stop = Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda _number, _frame: stop.set())
    watch_stdin(tethered=tethered)
    log_start("worker")
    wait_for_own_version(stop)
    if not stop.is_set():
        jobs.work(f"{socket.gethostname()}:{os.getpid()}", stop)


def wait_for_own_version(stop: Event) -> None:
    """Wait while the database is of another version: jobs would use up their tries on it."""
    with suppress(*outages.UNAVAILABLE):  # the worker says by itself that it waits
        if advice := schema.version_advice():
            log.error(
                "the worker waits: the database is of another version", extra={"advice": advice}
            )
            while not stop.wait(jobs.BEAT) and schema.version_advice():
                pass
