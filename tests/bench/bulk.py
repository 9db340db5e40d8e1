"""Forms that change many rows in one transaction, at a usual size and at ten times that.

    python -m tests.bench.bulk [--size 20] [--databases sqlite,postgresql]

or `make bench ARGS=bulk`. It ends with 1 when a form's time grows faster than its rows.
"""

import argparse
import sys
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack, closing
from itertools import cycle
from pathlib import Path
from time import perf_counter
from typing import Any
from urllib.parse import urlsplit

from bs4 import BeautifulSoup
from flask import Flask
from sqlalchemy.orm import Session

from portal.cli.catalogues import compile_all
from portal.extensions import db
from portal.models import ApplicationState, CohortState, Organisation, Outcome, Person
from tests import factories as make
from tests.factories.base import days
from tests.feature.programmes.records import approved
from tests.support import postgres
from tests.support.browser import Browser
from tests.support.databases import Database, refresh_statistics, temporary_database

TIMES = 10
#: How many times as long the larger may take; one form can take almost twice its usual time.
GROWTH = 2 * TIMES
REASON = {"reason": "The plans have changed."}


class TimedBrowser(Browser):
    """A browser that notes, by endpoint, how many seconds a form took to be saved."""

    def __init__(self, app: Flask, session: Session) -> None:
        super().__init__(app, session)
        self.seconds: dict[str, float] = {}

    def sign_in(self, person: Person, **more: Any) -> None:
        """Sign in once a scene is set up, and let the planner know: it saw the tables empty."""
        super().sign_in(person, **more)
        refresh_statistics(self.app)

    def open(self, method: str, url: str, **more: Any) -> BeautifulSoup:
        self.session.commit()  # what was set up is not timed
        started = perf_counter()
        page = super().open(method, url, **more)
        if method == "POST":
            endpoint, _values = self.app.url_map.bind("").match(urlsplit(url).path, method)
            self.seconds[endpoint] = perf_counter() - started
        return page


def main(argv: Sequence[str] = tuple(sys.argv[1:])) -> int:
    """Send each form at both sizes on each database, and print the seconds."""
    parser = argparse.ArgumentParser(prog="make bench ARGS=bulk")
    parser.add_argument("--size", type=int, default=20)
    parser.add_argument("--databases", default="sqlite,postgresql")
    options = parser.parse_args(argv)
    compile_all()
    failed = False
    for kind in options.databases.split(","):
        with ExitStack() as stack:
            place = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            server = stack.enter_context(postgres.server()) if kind == "postgresql" else None
            url = stack.enter_context(temporary_database(server, place))
            database = stack.enter_context(closing(Database(url, place)))
            measure(database, 1)  # compiles the templates and statements
            few, many = measure(database, options.size), measure(database, options.size * TIMES)
        for name in few:
            print(f"{kind:<12}{name:<32}{few[name]:>6.1f} s{many[name]:>6.1f} s", flush=True)
            failed = failed or many[name] > few[name] * GROWTH
    return 1 if failed else 0


def measure(database: Database, size: int) -> dict[str, float]:
    """Return how many seconds it takes to send each form."""
    with database.app.app_context():
        engine = db.engine.execution_options(writing=False)
    with Session(engine) as session, make.filling(session):
        make.set_up()
        browser = TimedBrowser(database.app, session)
        run_cohort(browser, size)
        decide_stage(browser, size)
        decide_calls(browser, 2 * size)
        enlarge_event(browser, 2 * size)
    database.clear()
    return browser.seconds


def companies(number: int) -> list[Organisation]:
    """Make companies with two people who are written to."""
    made = make.Organisation.create_batch(number)
    for company in made:
        make.colleague(company, "administrator")
        make.colleague(company, "representative")
    return made


def run_cohort(browser: Browser, size: int) -> None:
    """Give a cohort three sessions and three milestones, then complete it early and reopen it."""
    team = make.staff("programmes")
    cohort = make.Cohort(
        capacity=size, held=size, state=CohortState.RUNNING, manager=team, ends_on=days(99).date()
    )
    places = [make.Participation(cohort=cohort, organisation=each) for each in companies(size)]
    browser.sign_in(team)
    for day in (10, 20, 30):
        make.MilestoneTemplate(programme_id=cohort.programme_id, title=f"Day {day}", days_after=999)
        when = {"title": "Selling", "starts_at": f"{days(day):%Y-%m-%dT09:00}", "minutes": "90"}
        browser.fill("programmes.plan_cohort_session", when, id=cohort.id)
    browser.fill("programmes.give_milestone", id=cohort.id)
    browser.send("programmes.begin_companies", id=cohort.id)
    browser.fill("programmes.write_to_companies", {"subject": "Hi", "text": "Come."}, id=cohort.id)
    graduates = {f"company_{place.id.hex}": "graduates" for place in places}
    browser.fill("programmes.end_cohort", REASON | graduates, id=cohort.id, move="complete")
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reopen_cohort", REASON, id=cohort.id)


def decide_stage(browser: Browser, size: int) -> None:
    """Prepare one decision for all applications of a stage, and have a colleague approve them."""
    stage, ids = make.CallStage(), []
    for company in companies(size):
        application = make.Application(
            call=stage.call, organisation=company, sent=True, stage=stage,
            state=ApplicationState.IN_REVIEW,
        )  # fmt: skip
        make.StageResult(application=application, stage=stage)
        ids.append(str(application.id))
    browser.sign_in(make.staff("programmes"))
    words = {"applications": ids, "outcome": "unsuccessful", "feedback": "Thanks, [company]."}
    browser.fill("programmes.decide_together", words, id=stage.id)
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.approve_together", id=stage.call_id)
    ticked = [box["value"] for box in page.select("input[name=decisions]")]
    browser.fill("programmes.approve_together", {"decisions": ticked}, id=stage.call_id)


def decide_calls(browser: Browser, size: int) -> None:
    """Publish the decisions of one call, and cancel another."""
    team, colleague = make.staff("programmes"), make.staff("programmes")
    cohort = make.Cohort(capacity=size, manager=team)
    make.Agreement(cohort_id=cohort.id)
    decided, cancelled = make.Call.create_batch(2, cohort=cohort, closed=True)
    outcomes = cycle((Outcome.OFFER, Outcome.WAITLIST, Outcome.UNSUCCESSFUL))
    for company in companies(size):
        application = make.Application(call=decided, organisation=company, reviewed=True)
        approved(make, application, team, colleague, outcome=next(outcomes), feedback="Thanks.")
        make.Application(call=cancelled, organisation=company, sent=True)
    browser.sign_in(team)
    browser.fill("programmes.publish_decisions", id=decided.id)
    browser.fill("programmes.cancel_call", REASON, id=cancelled.id)


def enlarge_event(browser: Browser, size: int) -> None:
    """Make room for all who wait for an event, then cancel it."""
    event = make.Event()
    ticket = make.ticket(event, 1)
    for state in ("confirmed", *["waitlisted"] * size):
        make.delegate(ticket, state)
    browser.sign_in(make.staff("events"))
    room = {"size": str(size + 1)}
    browser.fill("events.edit_quota", room, slug=event.slug, id=ticket.quotas[0].id)
    browser.fill("events.cancel_event", REASON, slug=event.slug)


if __name__ == "__main__":
    sys.exit(main())
