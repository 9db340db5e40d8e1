"""`dev run`, as somebody types it: it starts, answers, and ends in good order."""

import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from urllib.request import urlopen

import pytest

from tests.tooling.portal_process import Portal, clean_environment, run_portal, startup_errors

ROOT = Path(__file__).parents[2]
RUN = [sys.executable, "dev", "run"]


@pytest.fixture(scope="module")
def instance(tmp_path_factory) -> Path:
    """One folder for all of them: what a portal makes at its first start is there at the next."""
    return tmp_path_factory.mktemp("instance")


@pytest.fixture
def portal(tmp_path, instance) -> Iterator[Portal]:
    with run_portal(RUN, folder=tmp_path, cwd=ROOT, DEMO="0", INSTANCE_DIR=str(instance)) as portal:
        yield portal


def is_there(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def all_gone(pids: list[int], seconds: float) -> bool:
    until = time.monotonic() + seconds
    while any(map(is_there, pids)) and time.monotonic() < until:
        time.sleep(0.1)
    return not any(map(is_there, pids))


def test_ending_lets_a_request_in_flight_finish_and_leaves_nothing_behind(portal):
    with urlopen(f"http://127.0.0.1:{portal.port}/healthz") as answer:
        assert answer.status == 200
    assert "This code opens it for its first administrator: " in portal.text()
    assert '"the web server starts"' in portal.text()
    started = portal.children()
    assert len(started) >= 2  # the web server and the worker
    with portal.begin_request() as line:
        portal.process.send_signal(signal.SIGINT)  # SIGTERM: see test_package
        time.sleep(1)
        line.sendall(b"me@demo.")
        answer = line.makefile("rb").read()
    assert answer.startswith(b"HTTP/1.1 ")
    assert portal.process.wait(20) == 0
    assert all_gone(started, 1)
    assert "Traceback" not in portal.text()


def test_when_it_is_killed_its_children_end_by_themselves(portal):
    started = portal.children()
    portal.process.kill()
    portal.process.wait()
    assert all_gone(started, 15)


def test_when_one_part_dies_the_other_ends_and_the_terminal_says_so(portal, tmp_path):
    started = portal.children()
    server = min(started)
    assert startup_errors(tmp_path, "serve", PORT=str(portal.port)) == [taken(portal.port)]
    workers = portal.children(of=server)
    assert workers
    portal.process.send_signal(signal.SIGSTOP)  # so that it ends nobody
    os.kill(server, signal.SIGKILL)
    assert all_gone(workers, 15)
    portal.process.send_signal(signal.SIGCONT)
    assert portal.process.wait(20) == 1
    assert "has ended by itself, so the portal stops" in portal.text()
    assert all_gone(started, 5)


def test_a_port_that_is_taken_is_one_sentence(tmp_path):
    with socket.socket() as line:
        line.bind(("127.0.0.1", 0))
        line.listen()
        port = line.getsockname()[1]
        done = run_dev(PORT=str(port), INSTANCE_DIR=str(tmp_path), DEMO="0")
    assert done.returncode == 1
    assert done.stderr.splitlines() == [taken(port)]
    assert [path.name for path in tmp_path.glob("*.db")] == []


def test_a_wrong_setting_is_one_sentence(tmp_path):
    said = startup_errors(tmp_path, "run", WORKERS="two", INSTANCE_DIR=str(tmp_path))
    assert said == ["WORKERS is “two”: write a whole number from 1 to 64."]


def taken(port: int) -> str:
    return f"Port {port} is taken by another program: end that, or write PORT={port + 1}."


def run_dev(**variables: str) -> "subprocess.CompletedProcess[str]":
    environ = clean_environment(**variables)
    return subprocess.run(RUN, cwd=ROOT, env=environ, capture_output=True, text=True, check=False)
