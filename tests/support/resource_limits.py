"""Running a function in a process with limits on memory and CPU time."""

import resource
import sys
from collections.abc import Callable
from pathlib import Path

from portal.core.errors import Refused
from tests.support.processes import PROCESSES


def run_with_limits(
    work: Callable[[object], object], argument: object, *, megabytes: int, seconds: int
) -> str:
    """Return `done`, `refused`, or an empty string if the function exceeded its limits."""
    process = PROCESSES.Process(target=limit_and_run, args=(work, argument, megabytes, seconds))
    process.start()
    process.join(timeout=100)
    process.kill()
    ends = {0: "done", 3: "refused"}
    return "" if process.exitcode is None else ends.get(process.exitcode, "")


def limit_and_run(
    work: Callable[[object], object], argument: object, megabytes: int, seconds: int
) -> None:
    """Set the limits of this process and call the function."""
    with Path("/proc/self/statm").open() as sizes:
        here = int(sizes.read().split()[0]) * resource.getpagesize()
    resource.setrlimit(resource.RLIMIT_AS, (here + megabytes * 1_000_000,) * 2)
    spent = int(sum(resource.getrusage(resource.RUSAGE_SELF)[:2]))
    resource.setrlimit(resource.RLIMIT_CPU, (spent + 1 + seconds,) * 2)
    try:
        work(argument)
    except Refused:
        sys.exit(3)
