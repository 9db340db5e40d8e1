"""A PostgreSQL that crashes and comes back while people and a worker are busy with it.

Nothing that was answered is lost, nothing that was refused is there, and all goes on by itself.
"""

from collections import Counter
from threading import Event, Thread
from time import monotonic, sleep

import pytest
from flask import request
from sqlalchemy import func, select

from portal import create_app
from portal.core.wording import N_, Sentence
from portal.extensions import csrf, db
from portal.models import Job, MailState, OutgoingMail
from portal.platform import jobs, mail
from portal.platform.database import transaction
from portal.web.access import everyone
from portal.web.error_pages import UNSURE
from tests import factories
from tests.support import postgres
from tests.support.databases import create_tables, settings

PEOPLE = 4


@everyone
def write_letter() -> str:
    """Do a small deed that leaves a letter and a job."""
    mail.queue(
        mail.Letter(
            address=request.args["to"],
            language="en",
            subject=Sentence(N_("Hello")),
            paragraphs=(Sentence(N_("You have mail.")),),
        )
    )
    return "done"


@pytest.fixture
def mortal():
    with postgres.own_server(synchronous_commit="on") as server:
        yield server


@pytest.fixture
def portal(mortal, tmp_path):
    app = create_app(settings(mortal.url, tmp_path, log_level="critical"))
    app.add_url_rule("/write", "write", csrf.exempt(write_letter), methods=["POST"])
    create_tables(app)
    with app.app_context(), transaction(), factories.filling(db.session):
        factories.set_up()
    yield app
    with app.app_context():
        db.engine.dispose()


class Clients:
    """People who do one deed after another, and remember what they were told of each."""

    def __init__(self, app):
        self.app, self.stop, self.told = app, Event(), {}
        self.threads = [Thread(target=self.be_busy, args=(n,)) for n in range(PEOPLE)]
        self.threads.append(Thread(target=self.work))

    def be_busy(self, person):
        client, number = self.app.test_client(), 0
        while not self.stop.is_set():
            number += 1
            address = f"{person}-{number}@example.org"
            answer = client.post(f"/write?to={address}")
            unsure = UNSURE.text[:30] in answer.text
            self.told[address] = "unsure" if unsure else answer.status_code
            sleep(0.01)

    def work(self):
        with self.app.app_context():
            jobs.work("one", self.stop)

    def wait_for_more(self, status, more=20):
        until = monotonic() + 30
        enough = self.count(status) + more
        while self.count(status) < enough:
            assert monotonic() < until, Counter(self.told.values())
            sleep(0.02)

    def count(self, status):
        return list(self.told.values()).count(status)

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_error):
        self.stop.set()
        for thread in self.threads:
            thread.join(30)


def test_a_database_that_crashes_under_load_loses_nothing(mortal, portal, tmp_path):
    with Clients(portal) as clients:
        clients.wait_for_more(200)
        mortal.crash()
        clients.wait_for_more(503)
        mortal.start()
        clients.wait_for_more(200)
        worker = clients.threads[-1]
        assert worker.is_alive()
    assert set(clients.told.values()) <= {200, 503, "unsure"}
    with portal.app_context():
        with transaction():  # whoever was at it when the database went is not heard of again
            db.session.execute(Job.__table__.update().values(lease=None, leased_until=None))
        jobs.drain()
        kept = set(db.session.scalars(select(OutgoingMail.recipient)))
        sent = select(func.count()).where(OutgoingMail.state == MailState.SENT)
        assert db.session.scalar(sent) == len(kept) == len(list((tmp_path / "mail").iterdir()))
        assert set(db.session.scalars(select(Job.failed_at))) == {None}
        db.session.remove()
    assert {address for address, told in clients.told.items() if told == 200} <= kept
    assert not kept & {address for address, told in clients.told.items() if told == 503}
