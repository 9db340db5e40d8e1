"""What people see when the database rolls back what a view has done."""

from unittest.mock import patch

import pytest
from sqlalchemy import select, text

from portal.events.queries import delegates
from portal.extensions import db
from portal.models import (
    AuditEvent,
    FunderReport,
    LoginSession,
    OfficePost,
    OutgoingMail,
    StoredFile,
)
from portal.platform import files, passwords
from portal.programmes.service import funder_reports
from portal.web import failed_commits
from tests.factories.base import days
from tests.feature.events.test_next_year import with_picture
from tests.feature.programmes.report_data import made
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def _no_retry():
    """Here requests are tried again, as in production."""


def commits_fail(*conditions):
    """Let PostgreSQL raise one of its errors at each of the next commits."""
    waiting, commit = list(conditions), db.session.commit

    def fail_or_commit():
        if waiting:
            db.session.flush()
            db.session.execute(text(f"DO $$ BEGIN RAISE {waiting.pop(0)}; END $$"))
        commit()

    return patch.object(db.session, "commit", fail_or_commit)


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("administrator"))
    return browser


def add_post(browser, **more):
    post = {"person_id": "", "name": "Åse Lie", "title": "Adviser", "percent": "50"}
    return browser.fill("label.add_post", post | {"from_on": str(days(-9).date())}, **more)


def messages(page):
    return page.select(".banner[role=status]")


@pytest.mark.parametrize(
    ("conditions", "status"),
    [(["unique_violation"], 409), (["disk_full"], 503), (["deadlock_detected"] * 2, 503)],
)
def test_no_page_says_that_it_was_saved(office, session, conditions, status):
    with commits_fail(*conditions):
        page = add_post(office, expect=status)
    assert "Åse Lie" in page.text
    assert messages(page) + messages(office.get("site.desk")) == []
    assert session.scalars(select(OfficePost)).all() == []


def test_after_a_deadlock_it_is_saved_once(office, session):
    with commits_fail("deadlock_detected"):
        add_post(office)
    post = session.scalars(select(OfficePost)).one()
    assert len(session.scalars(select(AuditEvent).filter_by(subject_id=post.id)).all()) == 1
    assert len(messages(office.get("site.desk"))) == 1


def test_a_file_is_stored_once_and_kept(office, session, make):
    with (
        commits_fail("deadlock_detected"),
        patch.object(files, "store_bytes", wraps=files.store_bytes) as stored,
        patch.object(files, "remove_bytes") as removed,
    ):
        with_picture(office, make.Event())
    rows = session.scalars(select(StoredFile)).all()
    assert (len(rows), stored.call_count, removed.call_count) == (1, 1, 0)


def test_a_message_goes_to_the_same_readers_on_the_second_try(office, session, make, monkeypatch):
    monkeypatch.setattr(delegates, "MOST_CHOSEN", 1)
    ticket = make.ticket(make.Event(slug="ibc"), 9)
    ada, bo = (make.delegate(ticket, name=name) for name in ("Ada", "Bo"))
    typed = {"subject": "Coats", "text": "It is cold."}
    with commits_fail("deadlock_detected"):
        office.fill("events.message_delegates", typed, expect=200, slug="ibc")
    readers = session.scalars(select(OutgoingMail.recipient)).all()
    assert (readers.count(ada.email), readers.count(bo.email)) == (1, 0)


def test_a_browser_that_signs_out_stays_signed_out(office):
    with commits_fail("disk_full"):
        office.send("members.sign_out", expect=503)
    assert office.client.get("/desk").location.startswith("/sign-in")


def test_signing_out_ends_the_session_on_the_second_try(office, session):
    with commits_fail("deadlock_detected"):
        office.send("members.sign_out")
    assert session.scalars(select(LoginSession)).one().ended_at
    assert office.client.get("/desk").location.startswith("/sign-in")


def test_signing_in_is_not_tried_again(app, browser, session, make):
    typed = {"email": "kari@example.org", "password": "tall spruce over slow water"}
    with app.app_context():
        hashed = passwords.hash_password(typed["password"])
    make.Person(email=typed["email"], password_hash=hashed)
    with commits_fail("deadlock_detected"):
        browser.fill("members.sign_in", typed, expect=503)
    assert session.scalars(select(LoginSession)).all() == []
    browser.fill("members.sign_in", typed)


def test_of_two_who_wait_for_each_other_neither_fails(app, office, session, make, pending):
    report = made(app, office, session, make.Programme())
    again = pending("programmes.make_report_again", id=report.id)
    hand_over, answers = pending("programmes.hand_over_report", id=report.id), []
    hand_over.keywords["data"]["is_final"] = "y"
    with (
        patch.object(failed_commits, "log") as log,
        meanwhile(app, lambda: answers.append(again()), after=(funder_reports, "lock")),
    ):
        answers.append(hand_over())
    assert sorted(each.status_code for each in answers) in ([302, 404], [302, 409])
    assert len(session.scalars(select(FunderReport)).all()) == 1
    log.warning.assert_called_once()
