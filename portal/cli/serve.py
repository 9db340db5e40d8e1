"""`portal serve`: the web server in the foreground, as the settings say."""

import gc
import os
from functools import partial

import click
from flask import Flask

from portal import create_app
from portal.cli.parent_process import PATIENCE, until_stdin_closes, watch_parent, watch_stdin
from portal.cli.ports import check_port
from portal.cli.start_log import log_start
from portal.config import Settings
from portal.platform.allocator import share_heap_among_threads
from portal.web.whole_requests import WholeRequests

#: Workers whose main process was killed leave the port within so many seconds.
LEAVING = 3.0
#: How many requests may be on their way to a process beside those that it answers.
RECEIVING = 28


@click.command()
@until_stdin_closes
def serve(*, tethered: bool) -> None:
    """Serve the portal; SIGTERM and SIGINT let requests in flight finish."""
    from granian import Granian  # noqa: PLC0415 - only this command needs the server
    from granian.constants import Interfaces  # noqa: PLC0415
    from granian.log import LogLevels  # noqa: PLC0415

    settings = Settings.from_environment()
    check_port(settings.host, settings.port, patience=LEAVING)
    watch_stdin(tethered=tethered)
    Granian(
        "portal",
        address=settings.host,
        port=settings.port,
        interface=Interfaces.WSGI,
        workers=settings.workers,
        blocking_threads=settings.threads + RECEIVING,
        websockets=False,
        log_level=LogLevels.error,
        respawn_failed_workers=True,
        workers_kill_timeout=PATIENCE,
    ).serve(target_loader=partial(load_app, os.getpid()), wrap_loader=False)


def load_app(parent: int) -> Flask:
    """Put the portal together in a process of the web server, which ends with its main process."""
    share_heap_among_threads()
    watch_parent(parent)
    app = create_app()
    with app.app_context():
        log_start("web server")
    threads, most = app.config["SETTINGS"].threads, app.config["MAX_CONTENT_LENGTH"]
    app.wsgi_app = WholeRequests(app.wsgi_app, threads=threads, most=most)  # type: ignore[method-assign]
    gc.freeze()  # as in wsgi.py
    return app
