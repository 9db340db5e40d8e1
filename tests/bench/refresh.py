"""The refresh of members from the open registers, while somebody else writes.

    python -m tests.bench.refresh [--members 5000] [--databases sqlite,postgresql]

or `make bench ARGS=refresh`. The registers are on this machine and answer at once. The clock is
moved from minute to minute, as the worker would be woken; the next day a fiftieth has changed. It
ends with 1 when somebody who writes meanwhile waits too long.
"""

import argparse
import statistics
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from datetime import datetime, timedelta
from multiprocessing.synchronize import Event
from pathlib import Path
from time import perf_counter, process_time, sleep
from typing import Any
from uuid import UUID

from flask import Flask
from sqlalchemy import select
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal import create_app
from portal.cli.catalogues import compile_all
from portal.core import clock
from portal.extensions import db
from portal.members.organisations import jobs
from portal.models import Cluster, Counter, Organisation
from portal.platform.database import transaction
from tests import factories
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import insert_memberships, name_of, organisation
from tests.support import postgres
from tests.support.databases import Database, settings, temporary_database
from tests.support.processes import PROCESSES
from tests.support.registers import Answers, registers

#: How long anybody may wait to write, in seconds.
LONGEST = 5.0
#: How often the worker asks what changed, in minutes.
QUARTER = 15


def main(argv: Sequence[str] = tuple(sys.argv[1:])) -> int:
    """Refresh on each database, on two days, and print what it took."""
    parser = argparse.ArgumentParser(prog="make bench ARGS=refresh")
    parser.add_argument("--members", type=int, default=5_000)
    parser.add_argument("--databases", default="sqlite,postgresql")
    options = parser.parse_args(argv)
    compile_all()
    waits: list[float] = []
    with ExitStack() as stack, tempfile.TemporaryDirectory() as place:
        kinds = options.databases.split(",")
        server = stack.enter_context(postgres.server()) if "postgresql" in kinds else None
        print(f"{'database':<12}{'day':>4}{'questions':>11}{'minutes':>9}{'busy s':>8}{'CPU s':>7}"
              f"{'wait ms':>9}{'longest':>9}")  # fmt: skip
        for kind in kinds:
            with temporary_database(server if kind == "postgresql" else None, Path(place)) as url:
                waits += refresh(url, Path(place), kind, members=options.members)
    return 1 if max(waits) > LONGEST else 0


def refresh(url: str, place: Path, kind: str, *, members: int) -> list[float]:
    """Ask about everybody, and the next day about those who changed; return who waited how long."""
    database, waits = Database(url, place), []
    fill(database.app, members)
    database.close()
    with registers() as answers:
        app = create_app(answers.settings(settings(url, place)))
        start = clock.now().replace(hour=5)  # so that the first day is long enough
        answers.bodies |= bodies(members)
        for day in (0, 1):
            began, cpu = perf_counter(), process_time()
            with background_writer(url, place) as waited:
                questions, minutes = work(app, answers, start + timedelta(days=day))
            waits += waited
            print(f"{kind:<12}{day + 1:>4}{questions:>11}{minutes:>9}"
                  f"{perf_counter() - began:>8.0f}{process_time() - cpu:>7.0f}"
                  f"{statistics.median(waited) * 1000:>9.1f}{max(waited) * 1000:>9.1f}",
                  flush=True)  # fmt: skip
        with app.app_context():
            db.engine.dispose()
    return waits


def work(app: Flask, answers: Answers, start: datetime) -> tuple[int, int]:
    """Let the worker come round until it asks nothing more; return its questions and minutes."""
    questions = minute = last = 0
    while minute <= last + QUARTER:
        with app.app_context(), clock.at(start + timedelta(minutes=minute)):
            if minute % QUARTER == 0:
                jobs.ask_registers()
            jobs.ask_figures()
        minute += 1
        if count := len(answers.paths()):
            questions, last = questions + count, minute
    return questions, last


@contextmanager
def background_writer(url: str, place: Path) -> Iterator[list[float]]:
    """Let another process write again and again; tell in the end how long it waited each time."""
    stop, results, waited = PROCESSES.Event(), PROCESSES.Queue(), []
    writer = PROCESSES.Process(target=write, args=(url, str(place), stop, results))
    writer.start()
    results.get(timeout=60)
    yield waited
    stop.set()
    waited += results.get(timeout=60)
    writer.join()


def write(url: str, folder: str, stop: Event, results: Any) -> None:
    """Write something small twenty times a second; tell how many seconds each time took."""
    app, waited = create_app(settings(url, Path(folder))), []
    with app.app_context():
        while not stop.is_set():
            began = perf_counter()
            with transaction():
                db.session.merge(Counter(series="bench", value=len(waited)))
            waited.append(perf_counter() - began)
            if len(waited) == 1:
                results.put("ready")
            sleep(0.05)
    results.put(waited[1:])


def fill(app: Flask, members: int) -> None:
    """Make members with a Norwegian number, in a cluster that asks registers."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        factories.set_up()
        session.scalars(select(Cluster)).one().asks_registers = True
        tier_id: UUID = factories.MembershipTier().id
        session.commit()
    base = {"created_at": clock.now(), "version": 1}
    firms = [(number, uuid7()) for number in range(members)]
    rows = (
        organisation(number, id, base)
        | {"number_kind": "norwegian", "number": register_number(number)}
        for number, id in firms
    )
    with app.app_context(), db.engine.begin() as connection:
        bulk_insert(connection, Organisation.__table__, rows)
        insert_memberships(connection, firms, base, tier_id)


def register_number(number: int) -> str:
    """Return the number that a company has in the registers."""
    return str(300_000_000 + number)


def bodies(members: int) -> Mapping[str, Any]:
    """Return what the registers tell: accounts of everybody, and a group of every tenth."""
    numbers = [register_number(number) for number in range(members)]
    changed = [
        {"organisasjonsnummer": number, "oppdateringsid": place}
        for place, number in enumerate(numbers[::50])
    ]
    accounts = {f"/regnskap/{number}": [year()] for number in numbers}
    groups = {f"/konsernstruktur/{number}": group(number) for number in numbers[::10]}
    fixed = {"/oppdateringer/enheter": {"_embedded": {"oppdaterteEnheter": changed}}}
    return {"/enheter": companies, **fixed, **accounts, **groups}


def companies(question: Mapping[str, str]) -> Mapping[str, Any]:
    """Answer about the companies of some numbers."""
    found = [
        {
            "organisasjonsnummer": number,
            "navn": f"{name_of(int(number) - 300_000_000)} AS".upper(),
            "organisasjonsform": {"kode": "AS"},
            "antallAnsatte": 12,
            "erIKonsern": int(number) % 10 == 0,
        }
        for number in question["organisasjonsnummer"].split(",")
    ]
    return {"_embedded": {"enheter": found}}


def year() -> Mapping[str, Any]:
    """Return the accounts of a year."""
    return {
        "regnskapsperiode": {"fraDato": "2025-01-01", "tilDato": "2025-12-31"},
        "resultatregnskapResultat": {"aarsresultat": 210_000},
        "egenkapitalGjeld": {"egenkapital": {"sumEgenkapital": 900_000}},
        "eiendeler": {"sumEiendeler": 2_000_000},
    }


def group(number: str) -> Mapping[str, Any]:
    """Return a company that owns another."""
    link = {"knytningsform": {"kode": "KDAT"}, "grunnlag": "100 %", "dato": "2024-05-01"}
    below = {"organisasjonsnummer": str(int(number) + 1), "navn": "DAUGHTER AS", **link}
    return {"organisasjonsnummer": number, "navn": "MOTHER AS", "children": [below]}


if __name__ == "__main__":
    sys.exit(main())
