"""`make bench`: what the main pages cost, beside the least that a page can cost, in one run.

    python -m tests.bench [--sizes 1000,100000] [--databases sqlite,postgresql] [--requests 400]
                          [--servers granian] [--pages "event,news list"] [--scene people]

The scene `people` is a cluster of many years, with ten people for each organisation. The scene
`assessment` is one call with as many applications in three stages, and 60 reviewers. The scene
`cohort` is 200 companies that answered as many requests for figures, `aid` 200 with as many lines
in the ledger, `governance` 20 years of boards with as many members, `initiatives` as many members
with up to 20 years of requests for help, and `label` as many members with 20 years of indicators.
It ends with 1 when a page is over its bar. `make bench ARGS=burst` lets many register at once
instead, `make bench ARGS=renewals` renews many members, `make bench ARGS=refresh` asks the open
registers about them, `make bench ARGS=memory` opens every kind of page, `make bench ARGS=bulk`
sends forms that change many rows: see the modules of these names in tests/bench.
"""

import argparse
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from time import perf_counter

from portal.cli.catalogues import compile_all
from tests.bench import (
    aid,
    assessment,
    bulk,
    burst,
    cohort,
    governance,
    initiatives,
    label,
    memory,
    people,
    refresh,
    renewals,
)
from tests.bench.measurement import Cost, measure
from tests.bench.pages import pages
from tests.bench.seeding import people as seeded_people, seed
from tests.bench.servers import MEGABYTES, floor, portal
from tests.support import postgres
from tests.support.databases import Database, temporary_database

GROWTH = 1.3
#: How long a search may take, in milliseconds.
SEARCH = 150
#: What is seeded, and the pages that are opened then.
SCENES = {
    "everything": (seed, pages),
    "people": (seeded_people.seed, people.pages),
    "assessment": (assessment.seed, assessment.pages),
    "cohort": (cohort.seed, cohort.pages),
    "aid": (aid.seed, aid.pages),
    "governance": (governance.seed, governance.pages),
    "initiatives": (initiatives.seed, initiatives.pages),
    "label": (label.seed, label.pages),
}


def main() -> int:
    """Run everything and print it."""
    options = parse_arguments()
    compile_all()
    failures: list[str] = []
    with ExitStack() as stack, tempfile.TemporaryDirectory() as place:
        server = None
        if "postgresql" in options.databases:
            server = stack.enter_context(postgres.server())
        for kind in options.databases:
            for web in options.servers:
                costs = {
                    size: run(
                        Path(place), server if kind == "postgresql" else None,
                        size=size, web=web, options=options, failures=failures,
                    )
                    for size in options.sizes
                }  # fmt: skip
                failures += excess_growth(costs, kind)
    for failure in failures:
        print(f"OVER: {failure}")
    print("Every page is within its bars." if not failures else f"{len(failures)} over the bars.")
    return 1 if failures else 0


def parse_arguments() -> argparse.Namespace:
    """Parse the command line."""
    parser = argparse.ArgumentParser(prog="make bench")
    split = lambda text: text.split(",")  # noqa: E731 - a converter
    parser.add_argument("--sizes", type=lambda t: [int(n) for n in t.split(",")],
                        default=[1_000, 100_000])  # fmt: skip
    parser.add_argument("--databases", type=split, default=["sqlite", "postgresql"])
    parser.add_argument("--servers", type=split, default=["granian"])
    parser.add_argument("--requests", type=int, default=400)
    parser.add_argument("--scene", choices=SCENES, default="everything")
    parser.add_argument("--pages", default="", help="only pages whose name begins like this")
    return parser.parse_args()


def run(
    place: Path, postgres_url: str | None, *, size: int, web: str, options: argparse.Namespace,
    failures: list[str],
) -> list[Cost]:  # fmt: skip
    """Measure the floor and every page on one database of one size under one server."""
    kind, requests = "PostgreSQL" if postgres_url else "SQLite", options.requests
    fill, list_pages = SCENES[options.scene]
    print(f"\n{kind}, {options.scene}, {size:,} organisations, {web}, {requests} requests a page",
          flush=True)  # fmt: skip
    with temporary_database(postgres_url, place) as url:
        database, started = Database(url, place), perf_counter()
        refs = fill(database.app, size)
        print(f"made in {perf_counter() - started:.0f} s", flush=True)
        database.close()
        with floor(url, place, web=web) as least, portal(url, place, web=web) as running:
            selected = [page for page in list_pages(refs)
                      if page.name.startswith(tuple(options.pages.split(",")))]  # fmt: skip
            costs = [measure(running, least, page, requests=requests) for page in selected]
            megabytes = running.memory()
    show(costs, megabytes=megabytes)
    failures += exceeded_limits(costs, megabytes=megabytes, where=f"{kind} {size:,}")
    return costs


def show(costs: list[Cost], *, megabytes: float) -> None:
    """Print a line for each page."""
    print(f"{'page':<22}{'stmts':>6}{'CPU ms':>9}{'floor':>8}{'x floor':>9}{'PG ms':>8}"
          f"{'p50':>8}{'p99':>8}{'p50/16':>9}{'p99/16':>9}{'KB':>7}")  # fmt: skip
    for cost in costs:
        print(f"{cost.page.name:<22}{cost.statements:>6}{cost.cpu:>9.2f}{cost.floor:>8.2f}"
              f"{cost.ratio:>9.1f}{cost.postgres:>8.2f}{cost.p50:>8.2f}{cost.p99:>8.2f}"
              f"{cost.p50_of_16:>9.2f}{cost.p99_of_16:>9.2f}{cost.size / 1024:>7.1f}")  # fmt: skip
    print(f"memory of the largest web process: {megabytes:.0f} MB", flush=True)


def exceeded_limits(costs: list[Cost], *, megabytes: float, where: str) -> list[str]:
    """Say which pages are over their bars."""
    failures = []
    for cost in costs:
        page, times = cost.page, cost.ratio
        if times > page.times:
            failures.append(
                f"{where}, {page.name}: {times:.1f} times the floor, {page.times} allowed"
            )
        if cost.statements > page.statements:
            failures.append(f"{where}, {page.name}: {cost.statements} statements")
        if page.name.startswith("search") and cost.p50 > SEARCH:
            failures.append(f"{where}, {page.name}: {cost.p50:.0f} ms, {SEARCH} allowed")
    if megabytes > MEGABYTES:
        failures.append(f"{where}: {megabytes:.0f} MB in a web process, {MEGABYTES} allowed")
    return failures


def excess_growth(costs: dict[int, list[Cost]], kind: str) -> list[str]:
    """Say which pages cost more than they may when there is a hundred times as much."""
    if len(costs) < 2:
        return []
    small, large = costs[min(costs)], costs[max(costs)]
    failures = []
    for before, after in zip(small, large, strict=True):
        grown = relative_cpu(after) / relative_cpu(before)
        if grown > GROWTH:
            failures.append(
                f"{kind}, {before.page.name}: {grown:.2f} times as much at the larger size"
            )
    return failures


def relative_cpu(cost: Cost) -> float:
    """Return the CPU of a page, PostgreSQL's included, as a multiple of the floor's."""
    return cost.ratio * (1 + cost.postgres / cost.cpu)


if __name__ == "__main__":
    others = {
        "bulk": bulk.main,
        "burst": burst.main,
        "refresh": refresh.main,
        "renewals": renewals.main,
        "memory": memory.main,
    }
    chosen = others.get(sys.argv[1] if sys.argv[1:] else "")
    sys.exit(chosen(sys.argv[2:]) if chosen else main())
