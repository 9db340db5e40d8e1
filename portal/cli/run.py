"""`portal run`: the web server and the worker side by side, from the first start to Ctrl-C."""

import http.client
import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from urllib.parse import urlsplit

import click
from flask import current_app
from flask.cli import with_appcontext

from portal.cli import prepare
from portal.config import Settings
from portal.extensions import db

PROCESSES = {"web server": "serve", "worker": "worker"}
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
#: Requests and jobs in hand have so many seconds to finish.
PATIENCE = 30.0
#: A second signal within so many seconds is the first again: `make` passes on what it gets.
REPEATED = 1.0


@click.command()
@with_appcontext
def run() -> None:
    """Prepare the portal, serve it and do its jobs until Ctrl-C."""
    settings: Settings = current_app.config["SETTINGS"]
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    welcome = prepare.make_ready(settings)
    db.engine.dispose()
    received: list[float] = []
    for number in STOP_SIGNALS:
        signal.signal(number, lambda _number, _frame: received.append(time.monotonic()))
    children: dict[str, subprocess.Popen[bytes]] = {}
    try:
        for name, command in PROCESSES.items():
            children[name] = start_command(command)
        watch_processes(
            children, received, health=prepare.health_address(settings), welcome=welcome
        )
    finally:
        end_processes(children, received)


def start_command(command: str) -> subprocess.Popen[bytes]:
    """Start one of the portal's commands in a process group of its own.

    So Ctrl-C in the terminal reaches this process alone. The child ends by itself when its standard
    input closes, should this process vanish.
    """
    return subprocess.Popen(  # noqa: S603 - this Python and this package
        [sys.executable, "-P", "-m", "portal.cli", command, "--until-stdin-closes"],
        env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)},  # the same package as here
        stdin=subprocess.PIPE,
        start_new_session=True,
    )


def watch_processes(
    children: dict[str, subprocess.Popen[bytes]],
    received: list[float],
    *,
    health: str,
    welcome: str,
) -> None:
    """Print the welcome once the portal answers; return when a signal comes."""
    ready = False
    while not received:
        for name, child in children.items():
            if child.poll() is not None:
                sys.exit(f"The {name} has ended by itself, so the portal stops; see above.")
        if not ready and is_healthy(health):
            ready = True
            click.echo(f"{welcome}\nCtrl-C ends it.")
        time.sleep(0.2)
    click.echo("\nFinishing what is being done …", err=True)


def end_processes(children: dict[str, subprocess.Popen[bytes]], received: list[float]) -> None:
    """Let all finish what they are at; a second signal, or too long a wait, ends them at once."""
    for child in children.values():
        child.terminate()
    signalled_at = time.monotonic()
    while any(child.poll() is None for child in children.values()):
        again = received and received[-1] - signalled_at > REPEATED
        if again or time.monotonic() - signalled_at > PATIENCE:
            break
        time.sleep(0.05)
    for child in children.values():
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(child.pid, signal.SIGKILL)
        child.wait()


def is_healthy(address: str) -> bool:
    """Tell whether the portal at this address says that it is well."""
    parts = urlsplit(address)
    connection = http.client.HTTPConnection(parts.hostname or "", parts.port, timeout=2)
    try:
        connection.request("GET", parts.path)
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()
