"""A burst of registrations for too few places.

    python -m tests.bench.burst [--people 400] [--places 100] [--connections 32]
                                [--workers 1,2,4] [--databases sqlite,postgresql]

or `make bench ARGS=burst` (`make bench ARGS="burst --workers 2"`). It ends with 1 unless exactly as
many have a place as there are, all others wait, no page failed, and nobody waited too long.
"""

import argparse
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlencode
from uuid import UUID

from flask import Flask
from sqlalchemy import func, select
from sqlalchemy.orm import Session

from portal.cli.catalogues import compile_all
from portal.core import clock
from portal.events import checks
from portal.extensions import db
from portal.models import AffiliationRole, Delegate, Event
from portal.platform.database import transaction
from tests import factories
from tests.bench.browsers import Credentials, sign_in
from tests.bench.load import FormPost, LoadResult, send_all
from tests.bench.servers import portal
from tests.support import postgres
from tests.support.databases import Database, temporary_database

#: How long anybody may wait for an answer, in seconds.
LONGEST = 5.0
#: How many of the people who register belong to one organisation.
COLLEAGUES = 10


@dataclass(frozen=True, kw_only=True)
class Size:
    """How many people, places, connections and processes there are."""

    people: int = 400
    places: int = 100
    connections: int = 32
    workers: int = 1


@dataclass(frozen=True, kw_only=True)
class Outcome:
    """How a burst went, where it left the delegates, and what the checks find."""

    portal: LoadResult
    states: Counter[str]
    findings: Sequence[str]

    def failures(self, size: Size) -> list[str]:
        """Say what is not as it must be, whatever time it took."""
        expected = {"confirmed": size.places, "waitlisted": size.people - size.places}
        problems = [f"the checks find: {finding}" for finding in self.findings]
        if self.states != expected:
            problems.append(f"delegates are {dict(self.states)}")
        if self.portal.answers != {302: size.people}:
            problems.append(f"the portal answered {dict(self.portal.answers)}")
        return problems


def main(argv: Sequence[str] = tuple(sys.argv[1:])) -> int:
    """Let every burst happen, and print how it went."""
    options = parse_arguments(argv)
    compile_all()
    failures: list[str] = []
    with ExitStack() as stack, tempfile.TemporaryDirectory() as place:
        server = None
        if "postgresql" in options.databases:
            server = stack.enter_context(postgres.server())
        print(f"{'database':<12}{'workers':>8}{'seconds':>9}{'longest':>9}{'CPU ms':>8}  delegates")
        for kind in options.databases:
            for workers in options.workers:
                size = Size(people=options.people, places=options.places,
                            connections=options.connections, workers=workers)  # fmt: skip
                url = server if kind == "postgresql" else None
                failures += report(kind, burst(url, Path(place), size), size)
    for failure in failures:
        print(f"OVER: {failure}")
    print("Every burst is as it must be." if not failures else f"{len(failures)} are not.")
    return 1 if failures else 0


def parse_arguments(argv: Sequence[str]) -> argparse.Namespace:
    """Parse the command line."""
    parser = argparse.ArgumentParser(prog="make bench ARGS=burst")
    parser.add_argument("--people", type=int, default=Size.people)
    parser.add_argument("--places", type=int, default=Size.places)
    parser.add_argument("--connections", type=int, default=Size.connections)
    parser.add_argument("--workers", type=lambda t: [int(n) for n in t.split(",")],
                        default=[1, 2, 4])  # fmt: skip
    parser.add_argument("--databases", type=lambda t: t.split(","),
                        default=["sqlite", "postgresql"])  # fmt: skip
    return parser.parse_args(argv)


def report(kind: str, outcome: Outcome, size: Size) -> list[str]:
    """Print a line about one burst; return what is wrong with it."""
    result = outcome.portal
    print(f"{kind:<12}{size.workers:>8}{result.seconds:>9.2f}{result.longest:>9.2f}"
          f"{result.cpu / size.people:>8.2f}  {dict(outcome.states)}", flush=True)  # fmt: skip
    problems = outcome.failures(size)
    if result.longest > LONGEST:
        problems.append(f"somebody waited {result.longest:.1f} s, {LONGEST:.0f} allowed")
    return [f"{kind}, {size.workers} workers: {each}" for each in problems]


def burst(postgres_url: str | None, place: Path, size: Size) -> Outcome:
    """Fill a database of its own, and let everybody come at once."""
    with temporary_database(postgres_url, place) as url:
        database = Database(url, place)
        early, everybody = prepare(database.app, size)
        database.close()
        with portal(url, place, workers=size.workers) as running:
            if send_all(running, early, connections=size.workers).answers != {302: len(early)}:
                raise SystemExit(f"It did not even begin: {running.log.read_text()[-2000:]}")
            result = send_all(running, everybody, connections=size.connections)
        outcome = Outcome(portal=result, **final_state(database.app))
        database.close()
    return outcome


def prepare(app: Flask, size: Size) -> tuple[list[FormPost], list[FormPost]]:
    """Make events and all who want to go there; return, by event, the form that each sends.

    The first event is for a few who come early: a portal that was just started compiles its
    statements and templates first.
    """
    few = 2 * size.connections
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        factories.set_up()
        early = factories.ticket(factories.Event(slug="early"), few).id
        last = factories.ticket(factories.Event(slug="burst"), size.places).id
        people = make_people(few + size.people)
        session.commit()
    going = list(
        zip(sign_in(app, [person for person, _organisation in people]), people, strict=True)
    )
    return (
        [form("early", early, *each) for each in going[:few]],
        [form("burst", last, *each) for each in going[few:]],
    )


def make_people(number: int) -> list[tuple[UUID, UUID]]:
    """Make people of many organisations; return their keys and those of their organisations."""
    people = []
    for place in range(number):
        if place % COLLEAGUES == 0:
            organisation = factories.Organisation()
        person = factories.Person()
        role = AffiliationRole.MEMBER
        factories.Affiliation(person=person, organisation=organisation, role=role)
        people.append((person.id, organisation.id))
    return people


def form(slug: str, ticket_id: UUID, browser: Credentials, who: tuple[UUID, UUID]) -> FormPost:
    """Fill in the form as the page gives it to one person: each has a token of its own."""
    filled = {
        "csrf_token": browser.csrf, "client_token": f"burst-{browser.person_id}", "rows": "1",
        "acting_for": str(who[1]), "people-0-ticket_id": str(ticket_id), "note": "",
    }  # fmt: skip
    return FormPost(f"/events/{slug}/register", browser.cookie, urlencode(filled))


def final_state(app: Flask) -> dict[str, Any]:
    """Return where the delegates are, and what the checks find wrong."""
    counts = select(Delegate.state, func.count()).join(Event).where(Event.slug == "burst")
    with app.app_context(), transaction(writing=False):
        rows = db.session.execute(counts.group_by(Delegate.state)).all()
        findings = [finding.about.text for finding in checks.check_places(now=clock.now())]
    return {"states": Counter({state.value: many for state, many in rows}), "findings": findings}


if __name__ == "__main__":
    sys.exit(main())
