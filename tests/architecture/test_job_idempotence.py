"""What the worker does may be done twice: the second time it changes nothing and tells nobody."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

import pytest
from sqlalchemy import select, update

from portal.core import clock
from portal.events import checks
from portal.extensions import db
from portal.models import (
    ExportState,
    ImportState,
    Job,
    MemberImport,
    Person,
    PersonalExport,
    RenewalRun,
    RenewalState,
)
from portal.platform import file_store, files, jobs
from portal.platform.database import transaction
from tests.architecture.sample_portal import Dump, SamplePortal, fill

#: Days on which the worker comes round: something of the sample falls due in each of these.
DAYS = (0, 1, 8, 31, 61, 400, 800)
KEY = str(UUID(int=1))
#: What deeds ask of the worker, as they ask it.
ASKED: dict[str, dict[str, Any]] = {
    "applications.copy_file": {
        "application": "{draft}", "key": "accounts", "file": "{file}",
        "sent_at": "2026-03-14T12:00:00+00:00",
    },
    "assessments.make_archive": {"pack": "{assessment_pack}"},
    "ballots.tell_cancelled": {"ballot": "{ballot_soon}"},
    "ballots.tell_result": {"ballot": "{ballot_done}"},
    "body_meetings.call_newcomer": {"seat": "{council_seat}"},
    "body_meetings.write": {"meeting": "{assembly_meeting}", "news": "called", "version": 1},
    "consultations.tell": {"consultation": "{consultation_answered}"},
    "consultations.write_again": {
        "response_ids": ["{consultation_response_answered}"], "news": "struck", "key": KEY,
    },
    "events.tell": {"event": "{fair}", "rule": "moved:1"},
    "files.discard": {"key": "organisation/discarded"},
    "mail.send": {"mail": "{letter}"},
    "members.check_import": {"list_id": "{import_checking}", "round": 1},
    "members.clear": {"run": "{clearing_running}", "part": 1},
    "members.forget_words": {"letters": ["{letter}"]},
    "members.gather_renewals": {"run_id": KEY},
    "members.invite_people": {"actor_id": "{membership}"},
    "members.make_copy": {"copy": KEY},
    "members.run_renewals": {"run_id": "{renewals_running}"},
    "members.send_reset": {"email": "newcomer@data.example", "after": "", "key": KEY},
    "members.send_sign_in_link": {
        "email": "newcomer@data.example", "browser": "0" * 64, "after": "", "key": KEY,
    },
    "members.write_import": {"list_id": "{import_ready}", "part": 1},
    "news.tag_renamed": {"tag": "{news_tag_id}"},
    "reports.make": {"report": "{making_report}"},
}  # fmt: skip
#: What changes no row at all: bytes of a file, words that are found as before.
UNSEEN = {"files.discard"}
#: Where something happens on these days: letters, reminders, offers, drafts, milestones, lists …
FALLS_DUE = {
    "consultation_response",
    "address_claim", "application", "audit_event", "ballot", "delegate", "login_session",
    "member_import_row", "membership_application", "milestone", "offer", "one_time_token",
    "outgoing_mail", "reminder", "retention_run", "sign_in_link",
}  # fmt: skip
#: How often a job was tried, and when, is kept with the job.
OF_WORK = {"job"}


def changed(before: Dump, after: Dump) -> dict[str, list[str]]:
    """Return what is not as it was, by table."""
    tables = [table for table in after if table not in OF_WORK]
    return {
        table: sorted(set(after[table]) ^ set(before[table]))
        for table in tables
        if after[table] != before[table]
    }


@pytest.fixture
def sample(sample: SamplePortal) -> Iterator[SamplePortal]:
    """A portal with one of everything, put back at the end: rows, and bytes that were removed."""
    with sample.app.app_context():
        files.store().put("organisation/discarded", b"a picture")
        stored = {key: file_store.read(key) for key in files.every_key()}
        yield sample
        for key, content in stored.items():
            file_store.write(key, content)
    sample.restore()


def test_nobody_in_the_sample_came_to_a_place_by_a_way_that_there_is_not(sample):
    with transaction(writing=False):
        assert checks.check_places(now=clock.now()) == []


def come_round() -> None:
    """Do all that comes round by itself, and all that was asked for meanwhile."""
    for name in jobs.PERIODIC:
        jobs.REGISTRY[name]()
    jobs.drain()


def done_at(day: datetime) -> list[tuple[str, dict[str, Any]]]:
    """Return every job that was done on a day, and what it was told."""
    with transaction(writing=False):
        rows = db.session.execute(select(Job.name, Job.arguments).where(Job.done_at == day))
        return [(name, dict(arguments)) for name, arguments in rows]


@pytest.mark.timeout(900)
def test_the_worker_that_comes_round_again_on_a_day_changes_nothing(sample, monkeypatch):
    begin, touched = clock.now(), set()
    for days in DAYS:
        day = begin + timedelta(days=days)
        monkeypatch.setattr(clock, "now", lambda day=day: day)
        earlier = sample.dump()
        come_round()
        before = sample.dump()
        touched |= set(changed(earlier, before))
        come_round()
        for name, arguments in done_at(day):
            jobs.REGISTRY[name](**arguments)
        assert changed(before, sample.dump()) == {}, days
    assert touched >= FALLS_DUE, "nothing fell due, so nothing is shown"


@pytest.mark.parametrize("name", ASKED)
def test_what_was_asked_for_is_done_once_however_often_it_is_done(sample, name):
    let_it_wait(sample)
    arguments = {key: fill(value, sample.known) if isinstance(value, str | list) else value
                 for key, value in ASKED[name].items()}  # fmt: skip
    if name == "members.forget_words":
        jobs.REGISTRY["mail.send"](mail=sample.known["letter"])
    if name == "members.invite_people":
        with transaction():
            never_here = {"password_hash": None, "last_signed_in_at": None}
            member = Person.id == UUID(sample.known["member"])
            db.session.execute(update(Person).where(member).values(never_here))
    earlier = sample.dump()
    jobs.REGISTRY[name](**arguments)
    once = sample.dump()
    assert (changed(earlier, once) == {}) is (name in UNSEEN)
    jobs.REGISTRY[name](**arguments)
    assert changed(once, sample.dump()) == {}


def test_every_job_is_tried():
    assert set(ASKED) == set(jobs.REGISTRY) - set(jobs.PERIODIC)


def let_it_wait(sample: SamplePortal) -> None:
    """Let a copy, a list and a run be where the worker takes them up."""
    member, who = UUID(sample.known["member"]), UUID(sample.known["membership"])
    now, year = clock.now(), timedelta(days=400)
    waits = {"handled": 0, "total": 0, "asked_at": now, "state": ExportState.WAITING}
    gathers = {"state": RenewalState.GATHERING, "moved_at": now, "made_by_id": who, "tallies": {}}
    until = {"last_from": now.date(), "last_until": now.date() + year}
    confirmed = {"confirmed_by_id": who, "confirmed_at": now, "state": ImportState.WRITING}
    with transaction():
        db.session.add(PersonalExport(id=UUID(KEY), person_id=member, **waits))
        db.session.add(RenewalRun(id=UUID(KEY), total=0, **gathers, **until))
        ready = update(MemberImport).where(MemberImport.id == UUID(sample.known["import_ready"]))
        db.session.execute(ready.values(confirmed))
