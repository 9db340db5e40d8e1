"""What staff change after a letter went out is told, or refused."""

import pytest
from sqlalchemy import select

from portal.events import jobs
from portal.events.queries.due import closing_rule
from portal.models import OutgoingMail, Reminder
from tests.factories import days


@pytest.fixture
def delegate(browser, make):
    event = make.Event(
        starts_at=days(90), registration_opens_at=days(-10), registration_closes_at=days(2.9)
    )
    ticket = make.ticket(event, 3, price_ore=1000_00, vat_code="standard")
    browser.sign_in(make.staff("events"))
    return make.delegate(ticket, organisation=make.Organisation())


def texts(session, address):
    rows = session.scalars(select(OutgoingMail.text).filter_by(recipient=address))
    return [" ".join(text.split()) for text in rows]


def test_another_ticket_is_told_with_its_price(browser, session, make, delegate):
    dear = make.ticket(delegate.event, 3, price_ore=9000_00, vat_code="standard")
    browser.fill("events.change_ticket", {"ticket_id": str(dear.id)}, id=delegate.id)
    [text] = texts(session, delegate.email)
    assert "The place costs NOK 9,000 excluding VAT." in text


def test_a_registration_that_closes_earlier_is_reminded_of_again(
    app, browser, session, make, delegate
):
    delegate.registration.registered_by = coordinator = make.colleague(delegate.organisation)
    other, told_at = make.Event(starts_at=days(90), registration_closes_at=days(2.9)), days(-0.05)
    session.add(Reminder(subject_id=other.id, rule=closing_rule(other), sent_at=told_at))
    for closes_at, number in ((days(2.9), 1), (days(2.9), 1), (days(1), 2)):
        terms = {"registration_closes_at": f"{closes_at:%Y-%m-%dT%H:%M}"}
        browser.fill("events.edit_event", terms, slug=delegate.event.slug)
        session.commit()
        with app.app_context():
            jobs.send_reminders()
        assert len(texts(session, coordinator.email)) == number
    assert session.scalar(select(Reminder.sent_at).filter_by(subject_id=other.id)) == told_at


def test_a_running_event_is_not_moved_to_have_ended(browser, make):
    event = make.Event(
        starts_at=days(-2), ends_at=days(1), registration_opens_at=days(-30),
        registration_closes_at=days(-3),
    )  # fmt: skip
    browser.sign_in(make.staff("events"))
    answers = {"ends_at": f"{days(-1):%Y-%m-%dT%H:%M}", "reason": "It ends early."}
    page = browser.fill("events.move_event", answers, slug=event.slug, expect=422)
    assert "not past" in page.select_one("#ends_at-error").text
