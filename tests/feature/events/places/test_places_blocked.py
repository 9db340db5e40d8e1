"""A blocked account keeps its place, and hears only what its calendar has to follow."""

from datetime import timedelta

import pytest

from portal.events.mails.letters import link_token, offer_token
from portal.events.service import delegates, events, messages
from tests.feature.events.places.test_places_events import moved, work


@pytest.fixture
def ola(make):
    return make.Person(state="blocked")


def test_they_hear_that_the_event_moves_and_is_cancelled(
    actions, app, session, make, event, ticket, staff, ola
):
    make.delegate(ticket, person=ola, email=ola.email)
    to = moved(event, ends_at=event.ends_at + timedelta(days=2))
    actions(events.move_event, event, to, reason="Strike", version=event.version, by=staff)
    work(app, session)
    actions(events.cancel_event, event, reason="The hall is closed", by=staff)
    work(app, session)
    title = f"“{event.title_en}”"
    assert actions.letters_to(ola.email) == [f"{title} has moved", f"{title} is cancelled"]


def test_what_staff_write_does_not_go_to_them(actions, make, event, ticket, staff, ola):
    ids = [make.delegate(ticket, person=ola, email=ola.email).id, make.delegate(ticket).id]
    words = {"subject": "The door", "text": "Its code is 1234."}
    assert actions(messages.message_delegates, event, ids, **words, by=staff) == 1
    assert actions.letters_to(ola.email) == []


def test_they_get_no_link_that_takes_a_place_without_signing_in(actions, make, event, staff, ola):
    ticket = make.ticket(event, 1)
    first = make.delegate(ticket)
    waiting = make.delegate(ticket, "waitlisted", person=ola, email=ola.email)
    actions(delegates.cancel_delegate, first, reason="No room.", by=staff)
    assert (actions.states(waiting), actions.letters_to(ola.email)) == (["offered"], [])


@pytest.mark.parametrize(
    ("endpoint", "sign", "answer"),
    [
        ("events.answer_offer", offer_token, "accept"),
        ("events.registration_by_link", link_token, "withdraw"),
    ],
)
def test_links_of_earlier_letters_work_no_more(
    actions, app, browser, make, ticket, ola, endpoint, sign, answer
):
    delegate = make.delegate(ticket, "offered", person=ola, email=ola.email)
    with app.app_context():
        token = sign(delegate)
    browser.send(endpoint, {"answer": answer}, token=token, expect=404)
    assert actions.states(delegate) == ["offered"]
