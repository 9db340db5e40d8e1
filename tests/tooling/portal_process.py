"""The portal as a subprocess, started by its command line in a folder of its own."""

import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from portal.cli.__main__ import main
from tests.support.processes import PROCESSES

SETTINGS = (
    "DATABASE_URL", "DEMO", "FILES_URL", "INSTANCE_DIR", "MAIL_URL", "PUBLIC_URL", "PYTHONPATH",
    "SECRET_KEY", "WITHOUT",
)  # fmt: skip


def clean_environment(**variables: str) -> dict[str, str]:
    """Return this environment without the portal's settings."""
    environ = {name: value for name, value in os.environ.items() if name not in SETTINGS}
    return environ | variables


class Portal:
    """A portal on a free port, and its output."""

    def __init__(self, line: Sequence[str | Path], *, folder: Path, cwd: Path, **more: str) -> None:
        with socket.socket() as listener:
            listener.bind(("127.0.0.1", 0))
            self.port = listener.getsockname()[1]
        self.address = f"http://127.0.0.1:{self.port}"
        self.output = folder / "output"
        with self.output.open("wb") as output:
            self.process = subprocess.Popen(
                line, cwd=cwd, env=clean_environment(PORT=str(self.port), **more),
                stdout=output, stderr=output, start_new_session=True,
            )  # fmt: skip

    def wait(self, seconds: float = 120) -> None:
        until = time.monotonic() + seconds
        while "The portal is at" not in self.text():
            assert self.process.poll() is None, self.text()
            assert time.monotonic() < until, self.text()
            time.sleep(0.1)

    def text(self) -> str:
        return self.output.read_text(errors="replace")

    def children(self, of: int | None = None) -> list[int]:
        """Everything that this portal, or one process of it, started, and what that started."""
        lines = subprocess.run(
            ["ps", "-eo", "pid=,ppid="], capture_output=True, text=True, check=True
        ).stdout.splitlines()
        parents = {int(pid): int(parent) for pid, parent in map(str.split, lines)}
        pids = [of or self.process.pid]
        for pid in pids:
            pids += [child for child, parent in parents.items() if parent == pid]
        return pids[1:]

    def begin_request(self) -> socket.socket:
        """Send a request but for its end, so that the portal is in the middle of it."""
        line = socket.create_connection(("127.0.0.1", self.port), timeout=20)
        line.sendall(
            b"POST /sign-in HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n"
            b"Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 14\r\n\r\nemail="
        )
        time.sleep(0.5)
        return line


@contextmanager
def run_portal(
    line: Sequence[str | Path], *, folder: Path, cwd: Path, seconds: float = 120, **more: str
) -> Iterator[Portal]:
    """Start a portal, wait until it answers, and leave nothing of it behind."""
    portal = Portal(line, folder=folder, cwd=cwd, **more)
    try:
        portal.wait(seconds)
        yield portal
    finally:
        for pid in [*portal.children(), portal.process.pid]:
            try:
                os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                continue
        portal.process.wait()


def startup_errors(folder: Path, command: str, **variables: str) -> list[str]:
    """Return the lines that a command writes to stderr when it refuses to start."""
    output = folder / "refused"
    process = PROCESSES.Process(
        target=run_command, args=(command, clean_environment(**variables), output)
    )
    process.start()
    process.join(60)
    process.kill()
    process.join()
    assert process.exitcode == 1, output.read_text()
    return output.read_text().splitlines()


def run_command(command: str, environment: dict[str, str], output: Path) -> None:
    """Run a command of the portal in this process, with this environment."""
    os.environ.clear()
    os.environ.update(environment)
    with output.open("wb") as file:
        os.dup2(file.fileno(), sys.stderr.fileno())
    sys.argv = ["portal", command]
    main()
