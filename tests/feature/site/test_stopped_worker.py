"""Pages work without a worker, so administrators are told when none runs."""

from datetime import UTC, datetime, timedelta

import pytest

from portal.models import Job
from portal.platform import jobs

pytestmark = pytest.mark.both_databases

NOON = datetime(2026, 6, 1, 12, tzinfo=UTC)
STOPPED = "Work in the background has stopped"


@pytest.fixture
def beat(app, session):
    def record() -> None:
        session.commit()
        with app.app_context():
            jobs.record_heartbeat("machine:1")

    return record


def test_a_worker_that_stopped_is_told_until_it_is_back(browser, make, at, beat):
    at(NOON)
    browser.sign_in(make.staff("administrator"))
    beat()
    at(NOON + timedelta(minutes=5))
    assert STOPPED not in browser.get("site.desk").main.text
    at(NOON + timedelta(minutes=6))
    assert browser.get("site.desk").select_one("main .rows a").text == STOPPED
    failed = browser.get("site.failed_jobs").main.text
    assert "has to start “portal worker”" in failed
    assert "No failed work is waiting" not in failed
    beat()
    assert STOPPED not in browser.get("site.desk").main.text
    assert STOPPED not in browser.get("site.failed_jobs").main.text


@pytest.mark.parametrize(("minutes", "told"), [(-6, True), (-1, False), (60, False)])
def test_a_worker_that_never_ran_is_missed_once_work_waits(
    browser, make, session, at, minutes, told
):
    at(NOON)
    browser.sign_in(make.staff("administrator"))
    session.add(Job(name="mail.send", arguments={}, run_at=NOON + timedelta(minutes=minutes)))
    assert (STOPPED in browser.get("site.desk").main.text) is told


def test_other_staff_are_not_told(browser, make, at, beat):
    at(NOON)
    beat()
    at(NOON + timedelta(hours=1))
    browser.sign_in(make.staff("editor"))
    assert STOPPED not in browser.get("site.desk").main.text
