"""A real PostgreSQL of the tests' own, started from whatever binaries this machine has.

Only its programs are used, run as somebody who is not root (the server insists), on loopback, with
every promise of durability switched off. A watcher ends it should this process be killed.
"""

import os
import pwd
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

ADVICE = (
    "There is no PostgreSQL to test on: install it (on Debian or Ubuntu with `apt-get install"
    " postgresql` as root, elsewhere from conda-forge or Homebrew, with `initdb` on the PATH), or"
    " name a server in PORTAL_TEST_POSTGRES_URL, or leave it out by name with"
    " `make test WITHOUT=postgresql`."
)
SWITCHES = {
    "listen_addresses": "127.0.0.1",
    "unix_socket_directories": "",
    "fsync": "off",
    "full_page_writes": "off",
    "synchronous_commit": "off",
    "max_connections": "100",
    "shared_buffers": "64MB",
    "max_parallel_workers_per_gather": "0",  # to start one takes longer than our tables do
}
# The watcher's input closes when its starter ends, however that ends; then it clears up.
WATCHER = """
import os, shutil, signal, sys, time
sys.stdin.read()
try:
    os.kill(int(sys.argv[1]), signal.SIGQUIT)
    time.sleep(1)
except ProcessLookupError:
    pass
shutil.rmtree(sys.argv[2], ignore_errors=True)
"""


@contextmanager
def server() -> Iterator[str]:
    """Start a server and yield the URL of its first database; remove it afterwards."""
    url = os.environ.get("PORTAL_TEST_POSTGRES_URL")
    if url:
        yield url
        return
    with own_server() as server:
        yield server.url


@contextmanager
def own_server(**switches: str) -> Iterator["Server"]:
    """Yield a server for one test alone, which may stop and restart it."""
    home = Path(tempfile.mkdtemp(prefix="portal-postgres-"))
    try:
        place = _Installation.choose(home)
        place.run("initdb", *_initdb_options(home / "data"))
        server = Server(place, SWITCHES | switches)
        try:
            server.start()
            yield server
        finally:
            server.end()
    finally:
        shutil.rmtree(home, ignore_errors=True)


def find_binaries() -> Path | None:
    """Return the folder of programs: as named, on the PATH, or where Debian puts them."""
    configured = os.environ.get("PORTAL_TEST_POSTGRES_BIN")
    if configured:
        return Path(configured)
    candidates = sorted(Path("/usr/lib/postgresql").glob("*/bin"), key=_major, reverse=True)
    if on_path := shutil.which("postgres"):
        candidates.insert(0, Path(on_path).resolve().parent)
    return next((place for place in candidates if (place / "initdb").exists()), None)


@dataclass(frozen=True, kw_only=True)
class _Installation:
    """The programs, where they may write, and as whom they run."""

    home: Path
    binaries: Path
    identity: dict[str, Any] = field(default_factory=dict)

    @classmethod
    def choose(cls, home: Path) -> "_Installation":
        binaries = find_binaries()
        if binaries is None:
            raise RuntimeError(ADVICE)
        if os.geteuid() != 0:
            return cls(home=home, binaries=binaries)
        user = next(pwd.getpwnam(name) for name in ("postgres", "nobody") if _exists(name))
        os.chown(home, user.pw_uid, user.pw_gid)
        identity = {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}
        return cls(home=home, binaries=binaries, identity=identity)

    def options(self) -> dict[str, Any]:
        environ = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("PG", "LC_", "LANG"))
        }
        return {"cwd": self.home, "env": {**environ, "LC_ALL": "C.UTF-8"}, **self.identity}

    def run(self, program: str, *arguments: str) -> None:
        line = [str(self.binaries / program), *arguments]
        done = subprocess.run(line, capture_output=True, text=True, check=False, **self.options())
        if done.returncode != 0:
            raise RuntimeError(f"{program} of {self.binaries} failed: {done.stderr}")


class Server:
    """A server that ends when it is told to, and starts again at the same address."""

    def __init__(self, place: _Installation, switches: Mapping[str, str]) -> None:
        self.place, self.port = place, _free_port()
        self.switches = [part for each in switches.items() for part in ("-c", "=".join(each))]
        self.url = f"postgresql+psycopg://portal@127.0.0.1:{self.port}/postgres"

    def start(self) -> None:
        """Start it, and wait until it answers."""
        place = self.place
        line = [place.binaries / "postgres", "-D", place.home / "data", "-p", str(self.port)]
        with (place.home / "log").open("ab") as log:
            self.process = subprocess.Popen(
                [*line, *self.switches], stdout=log, stderr=log, stdin=subprocess.DEVNULL,
                start_new_session=True, **place.options(),
            )  # fmt: skip
        self.watcher = subprocess.Popen(
            [sys.executable, "-c", WATCHER, str(self.process.pid), str(place.home)],
            stdin=subprocess.PIPE,
            start_new_session=True,
        )
        _wait(self.process, place, port=self.port)

    def end(self) -> None:
        """End it now, in good order: that is what SIGINT means to it."""
        self._end(signal.SIGINT)

    def crash(self) -> None:
        """Stop it without a shutdown checkpoint, as in a crash."""
        self._end(signal.SIGQUIT)

    def _end(self, number: int) -> None:
        self.watcher.kill()
        self.watcher.communicate()
        self.process.send_signal(number)
        self.process.wait(15)


def _wait(process: "subprocess.Popen[bytes]", place: _Installation, *, port: int) -> None:
    question = [place.binaries / "pg_isready", "-q", "-h", "127.0.0.1", "-p", str(port)]
    until = time.monotonic() + 30
    while process.poll() is None and time.monotonic() < until:
        if subprocess.run(question, check=False, **place.options()).returncode == 0:
            return
        time.sleep(0.03)
    raise RuntimeError(f"PostgreSQL did not start: {(place.home / 'log').read_text()}")


def _initdb_options(data: Path) -> list[str]:
    trusting = ["-U", "portal", "-A", "trust"]
    return ["-D", str(data), *trusting, "-E", "UTF8", "--locale=C.UTF-8", "--no-sync"]


def _major(place: Path) -> int:
    return int(place.parent.name) if place.parent.name.isdigit() else 0


def _exists(name: str) -> bool:
    try:
        return bool(pwd.getpwnam(name))
    except KeyError:
        return False


def _free_port() -> int:
    with socket.socket() as line:
        line.bind(("127.0.0.1", 0))
        port: int = line.getsockname()[1]
        return port
