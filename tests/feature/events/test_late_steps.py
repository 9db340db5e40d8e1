"""What is said and shown when something is pressed twice, comes late, or is taken off sale."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.events import jobs
from portal.events.mails.letters import link_token, offer_token
from portal.events.queries.tickets import MOST_WAITING
from portal.models import OutgoingMail
from tests.factories.base import days


def test_an_event_is_edited_though_its_free_ticket_is_off_sale(browser, another_browser, make):
    event = make.Event(open_to_all=True)
    ticket = make.ticket(event, 5)
    assert "Register yourself" in another_browser.get("events.event", slug=event.slug).text
    browser.sign_in(make.staff("events"))
    browser.fill("events.edit_ticket", {"on_sale": None}, id=ticket.id)
    browser.fill("events.edit_event", {"title_en": "Mended"}, slug=event.slug)
    page = another_browser.get("events.event", slug=event.slug)
    assert ("Mended" in page.text, "Register yourself" in page.text) == (True, False)
    assert "No ticket is on offer at the moment." in page.text


def test_accepting_twice_by_the_link_is_no_error(app, browser, session, make):
    delegate = make.delegate(make.ticket(make.Event(), 1), "offered")
    session.commit()
    with app.app_context():
        path = f"/events/offers/{offer_token(delegate)}"
    token = browser.open("GET", path).select_one("main [name=csrf_token]")["value"]
    for _twice in range(2):
        browser.open("POST", path, data={"csrf_token": token, "answer": "accept"}, expect=302)
    assert delegate.state == "confirmed"


def test_nobody_is_told_to_register_again_after_the_event(app, session, make, at):
    event = make.Event()
    delegate = make.delegate(make.ticket(event, 1), "offered")
    session.commit()
    at(event.ends_at + timedelta(hours=1))
    with app.test_request_context():
        jobs.expire_offers()
    session.rollback()
    assert (delegate.state, session.scalars(select(OutgoingMail)).all()) == ("expired", [])


def test_letters_say_that_the_team_registered_somebody_again(browser, session, make):
    organisation = make.Organisation()
    kari = make.colleague(organisation, "representative", name="Kari Nes")
    ticket = make.ticket(make.Event(), 1)
    delegate = make.delegate(ticket, "withdrawn", organisation=organisation, registered_by=kari)
    browser.sign_in(make.staff("events"))
    browser.fill("events.reinstate", {}, id=delegate.id)
    letters = {each.recipient: each for each in session.scalars(select(OutgoingMail))}
    assert "The event team has registered you" in letters[delegate.email].text
    assert "Kari Nes registered you" not in letters[delegate.email].text
    assert letters[kari.email].subject.startswith("The event team has registered somebody")


def test_behind_a_long_waiting_list_no_number_is_promised(app, browser, session, make):
    ticket = make.ticket(make.Event(open_to_all=True), 0)
    for _person in range(MOST_WAITING + 2):
        make.guest(ticket, "waitlisted")
    pending = make.UnconfirmedRegistration(ticket=ticket)
    session.commit()
    with app.app_context():
        path = f"/events/registrations/by-link/{link_token(pending)}"
    assert "More than 100 people wait" in browser.open("GET", path).select_one(".lead").text


@pytest.mark.parametrize(
    ("opens", "closes", "availability"),
    [(2, 5, "PreOrder"), (-2, 5, "InStock"), (-2, -1, "SoldOut")],
)
def test_search_engines_read_whether_one_can_register(browser, make, opens, closes, availability):
    event = make.Event(registration_opens_at=days(opens), registration_closes_at=days(closes))
    make.ticket(event, 5)
    script = browser.get("events.event", slug=event.slug).select_one("[type='application/ld+json']")
    [offer] = json.loads(script.string)["offers"]
    assert offer["availability"] == f"https://schema.org/{availability}"
