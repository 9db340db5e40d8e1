"""Threads that check passwords one after the other do not each keep the memory for one."""

import platform
import subprocess
import sys

import pytest

from portal.config import ROOT
from tests.tooling.portal_process import clean_environment

CHECKS = """
import os, threading
{start}
from portal.platform.passwords import hasher
from tests.bench.servers import resident_megabytes

hasher(cheap=False).hash("the first is mapped by itself")
before, turn, done = resident_megabytes(os.getpid()), threading.Lock(), threading.Barrier(7)

def check():
    with turn:
        hasher(cheap=False).hash("winter-ferry-42")
    done.wait()

for _ in range(6):
    threading.Thread(target=check).start()
done.wait()
print(resident_megabytes(os.getpid()) - before)
"""
SERVE = "from portal.cli.serve import load_app; load_app(os.getppid())"

pytestmark = pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="it is glibc's habit")


def megabytes_kept(start, folder, **settings):
    environ = clean_environment(INSTANCE_DIR=str(folder), **settings)
    line = [sys.executable, "-c", CHECKS.format(start=start)]
    return float(subprocess.check_output(line, cwd=ROOT, env=environ))


@pytest.mark.parametrize("start", ["import wsgi", SERVE], ids=["wsgi", "serve"])
def test_six_threads_keep_the_memory_of_one_password(tmp_path, monkeypatch, start):
    monkeypatch.delenv("MALLOC_ARENA_MAX", raising=False)
    assert megabytes_kept(start, tmp_path) < 2 * 19


def test_an_operator_may_give_each_thread_its_heap(tmp_path):
    assert megabytes_kept("import wsgi", tmp_path, MALLOC_ARENA_MAX="16") > 4 * 19
