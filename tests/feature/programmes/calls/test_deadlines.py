"""A deadline that moves later: who is told of it, and when they are reminded."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import DeadlineExtension, OutgoingMail, Reminder
from portal.programmes import jobs
from tests.feature.programmes.records import mails
from tests.support.statements import recorded_statements

LATER = {"closes_at": "2026-04-14T15:30"}
SUBJECT = "“Spring intake” closes later: on Tuesday 14 April 2026 at 15:30 Oslo time"
WRITING = datetime(2026, 4, 9, 12, tzinfo=UTC)


@pytest.fixture
def company(make):
    organisation = make.Organisation(display_name="Nordlys")
    make.colleague(organisation, "representative", email="ola@nordlys.example")
    make.colleague(organisation, "member", email="kari@nordlys.example")
    return organisation


@pytest.fixture
def begun(browser, make, draft, company, at):
    """A draft that answers a call whose deadline is tomorrow."""
    browser.fill("programmes.publish_call", id=draft.id)
    at(WRITING)
    browser.sign_in(draft.contact, now=WRITING)
    return make.Application(
        call=draft, organisation=company, created_at=datetime(2026, 3, 11, tzinfo=UTC)
    )


def test_whoever_has_a_draft_is_told_of_a_later_deadline(browser, session, make, draft, begun):
    leader = make.colleague(begun.organisation, "member", email="lead@nordlys.example")
    begun.lead_id = leader.id
    make.Application(call=draft, sent=True)
    make.Application(call=draft, state="lapsed")
    make.Application(call=make.Call())
    browser.fill("programmes.edit_call", LATER, id=draft.id)
    assert sorted(mails(session)) == [
        ("lead@nordlys.example", SUBJECT), ("ola@nordlys.example", SUBJECT),
    ]  # fmt: skip
    text = session.scalars(select(OutgoingMail.text)).first()
    assert "no longer on Friday 10\N{NO-BREAK SPACE}April 2026 at\N{NO-BREAK SPACE}12:00" in text
    assert f"/programmes/applications/{begun.id}" in text


def test_who_has_even_more_time_is_not_told(browser, session, draft, begun):
    extension = DeadlineExtension(
        call=draft, organisation=begun.organisation, until=datetime(2026, 4, 16, tzinfo=UTC),
        reason="You were ill.", granted_by_id=draft.contact.id,
    )  # fmt: skip
    session.add(extension)
    browser.fill("programmes.edit_call", LATER, id=draft.id)
    assert mails(session) == []


def test_one_move_is_told_once_and_another_once_more(browser, session, draft, begun):
    browser.fill("programmes.edit_call", LATER, id=draft.id)
    browser.fill("programmes.edit_call", {"title_en": "Spring"}, id=draft.id)
    browser.fill("programmes.edit_call", {"zone": "Europe/Oslo"}, id=draft.id)
    assert len(mails(session)) == 1
    browser.fill("programmes.edit_call", {"closes_at": "2026-04-15T12:00"}, id=draft.id)
    assert len(mails(session)) == 2


def test_a_move_that_is_refused_is_told_to_nobody(browser, session, draft, begun):
    earlier = {"closes_at": "2026-04-10T11:59"}
    browser.fill("programmes.edit_call", earlier, id=draft.id, expect=422)
    assert mails(session) == []


def test_nobody_waits_for_a_call_that_is_not_public(browser, session, draft):
    browser.fill("programmes.edit_call", LATER, id=draft.id)
    assert mails(session) == []


def test_people_are_reminded_of_the_new_deadline_too(app, browser, session, make, draft, begun, at):
    def reminded():
        session.commit()
        with app.app_context():
            jobs.remind_of_drafts()
        return [subject for _to, subject in mails(session) if "is not sent" in subject]

    at(datetime(2026, 4, 9, 12, tzinfo=UTC))
    assert len(reminded()) == 1
    other = make.Application(call=make.Call())
    for rule in ("deadline-day", "correction"):
        session.add(Reminder(subject_id=other.id, rule=rule, sent_at=clock.now()))
    browser.fill("programmes.edit_call", LATER, id=draft.id)
    assert session.query(Reminder).filter_by(subject_id=other.id).count() == 2
    assert len(reminded()) == 1, "five days are left, and they heard of the deadline just now"
    at(datetime(2026, 4, 13, 14, tzinfo=UTC))
    assert len(reminded()) == 2
    assert len(reminded()) == 2


@pytest.mark.both_databases
def test_more_applicants_are_told_with_no_more_statements(browser, session, make, draft, begun):
    counts = []
    for day, more in ((14, 1), (15, 1), (16, 5)):
        for company in make.Organisation.create_batch(more):
            make.colleague(company, "representative")
            make.Application(call=draft, organisation=company)
            other = make.Application(call=draft, sent=True)
            make.colleague(other.organisation, "administrator")
        later = {"closes_at": f"2026-04-{day}T15:30", "decision_on": f"2026-12-{day}"}
        id = draft.id
        session.commit()
        with recorded_statements() as statements:
            browser.fill("programmes.edit_call", later, id=id)
        counts.append(len(statements))
    assert counts[2] <= counts[1]
    assert len(mails(session)) == 3 + 5 + 15
