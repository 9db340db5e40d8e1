"""Who comes to an event by themselves: a name and an address, confirmed by the link in a letter."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from icalendar import Calendar
from sqlalchemy import func, select

from portal.events.service.place_owners import claim_places
from portal.models import (
    AuditEvent,
    Delegate,
    DelegateState,
    OutgoingMail,
    UnconfirmedRegistration,
)
from portal.platform import jobs
from tests.support.places import EventActions

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)
LINK = re.compile(r"(/events/registrations/by-link/\S+)")
ANNA = {"name": "Anna Ås", "email": "Anna@Example.org"}


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


@pytest.fixture
def evening(make):
    """An open evening in three months."""
    return make.Event(
        slug="evening", title_en="Open evening", title_nb="Åpen kveld", open_to_all=True,
        starts_at=NOW + timedelta(days=90), registration_opens_at=NOW - timedelta(days=1),
        registration_closes_at=NOW + timedelta(days=60),
    )  # fmt: skip


@pytest.fixture
def ticket(make, evening):
    """One place."""
    return make.ticket(evening, 1, name_en="Guest")


@pytest.fixture
def actions(app, session, ticket):
    doing = EventActions(app, session)
    yield doing
    assert doing.findings(now=NOW) == []


def letters(session, address="anna@example.org"):
    query = select(OutgoingMail).where(OutgoingMail.recipient == address)
    return session.scalars(query.order_by(OutgoingMail.created_at, OutgoingMail.id)).all()


def link(session, address="anna@example.org"):
    """Return where the newest letter to an address leads."""
    return LINK.search(letters(session, address)[-1].text)[1]


def ask(browser, **more):
    return browser.fill("events.register_guest", ANNA | more, expect=200, slug="evening")


def press(browser, path, answer, expect=302):
    page = browser.open("GET", path)
    button = page.select_one(f"main form [value={answer}]")
    token = button.find_parent("form").select_one("[name=csrf_token]")["value"]
    data = {"csrf_token": token, "answer": answer}
    return browser.open("POST", path, data=data, expect=expect)


def delegates(session):
    session.rollback()
    return session.scalars(select(Delegate).order_by(Delegate.id)).all()


def test_a_stranger_comes_and_withdraws_by_the_links_alone(browser, session, actions, ticket):
    page = browser.get("events.event", slug="evening")
    assert "Everybody" in page.aside.text
    assert page.select_one("aside .btn-primary")["href"] == "/events/evening/register-yourself"
    assert "anna@example.org" in ask(browser).main.text
    assert (delegates(session), ticket.quotas[0].held) == ([], 0)
    path = link(session)
    for _scanner in range(2):
        assert "There is a place for you." in browser.open("GET", path).main.text
    assert delegates(session) == []
    press(browser, path, "confirm")
    [anna] = delegates(session)
    assert (anna.name, anna.email, anna.state.value) == ("Anna Ås", "anna@example.org", "confirmed")
    assert (anna.organisation_id, anna.person_id, ticket.quotas[0].held) == (None, None, 1)
    assert session.scalar(select(func.count()).select_from(UnconfirmedRegistration)) == 0
    assert "The place is booked." in browser.open("GET", path).main.text
    [entry] = Calendar.from_ical(
        browser.client.get(f"{path}/calendar.ics").data
    ).walk("VEVENT")  # fmt: skip
    assert str(entry["STATUS"]) == "CONFIRMED"
    press(browser, link(session), "withdraw")
    assert "holds no place" in browser.open("GET", path).main.text
    assert browser.response.headers["Cache-Control"] == "no-store"  # it names her, without a form
    assert (delegates(session)[0].state.value, ticket.quotas[0].held) == ("withdrawn", 0)
    audit_actions = session.scalars(select(AuditEvent.action).order_by(AuditEvent.seq)).all()
    assert audit_actions == [
        "registration.link_sent", "registration.confirmed_by_link", "delegate.withdrawn_by_link",
    ]  # fmt: skip


def entry_in(letter):
    """Return what a letter asks a calendar to do, and with which entry."""
    calendar = Calendar.from_ical(letter.calendar)
    [entry] = calendar.walk("VEVENT")
    return str(calendar["METHOD"]), entry


def test_letters_bring_the_place_for_the_calendar(browser, session, app, make, actions, evening):
    ask(browser)
    press(browser, link(session), "confirm")
    method, booked = entry_in(letters(session)[-1])
    assert (method, str(booked["STATUS"])) == ("REQUEST", "CONFIRMED")
    assert str(booked["URL"]).endswith("/events/evening")  # for the other page she has no account
    browser.sign_in(make.staff("events"), now=NOW)
    browser.fill("events.move_event", {"place": "Voss", "reason": "No hall."}, slug="evening")
    browser.fill("events.cancel_event", {"reason": "No hall."}, slug="evening")
    with app.test_request_context():
        jobs.drain()
    session.rollback()
    method, off = entry_in(letters(session)[-1])
    assert (method, str(off["UID"])) == ("CANCEL", str(booked["UID"]))
    assert int(off["SEQUENCE"]) > int(booked["SEQUENCE"])


def test_an_old_link_says_that_a_colleague_has_the_place(browser, session, make, actions):
    ask(browser)
    path = link(session)
    press(browser, path, "confirm")
    [anna] = delegates(session)
    browser.sign_in(make.staff("events"), now=NOW)
    new = {"name": "Berit Berg", "email": "berit@example.org"}
    browser.fill("events.substitute", new, id=anna.id)
    browser.sign_out()
    assert entry_in(letters(session)[-1])[0] == "CANCEL"
    page = browser.open("GET", path, expect=409)
    assert "A colleague has this place now." in page.main.text
    assert "Berit" not in page.text
    assert "The place is booked." in browser.open("GET", link(session, new["email"])).main.text


def test_the_button_pressed_twice_registers_once(browser, session, actions):
    ask(browser)
    path = link(session)
    page = browser.open("GET", path)
    token = page.select_one("main form [name=csrf_token]")["value"]
    for _time in range(2):
        data = {"csrf_token": token, "answer": "confirm"}
        browser.open("POST", path, data=data, expect=302)
    assert [each.state.value for each in delegates(session)] == ["confirmed"]


def test_the_form_does_not_tell_who_is_registered(browser, session, actions):
    first = ask(browser).main.text
    press(browser, link(session), "confirm")
    assert ask(browser).main.text == first
    last = letters(session)[-1]
    assert last.subject == "You are registered for “Open evening” already"
    assert "The place is booked." in browser.open("GET", LINK.search(last.text)[1]).main.text
    assert len(delegates(session)) == 1


def test_two_letters_lead_to_one_registration(browser, session, actions):
    ask(browser)
    first = link(session)
    ask(browser)
    press(browser, link(session), "confirm")
    assert "The place is booked." in browser.open("GET", first).main.text
    assert len(delegates(session)) == 1


def test_when_it_is_full_by_then_there_is_the_waiting_list(browser, session, actions, make, ticket):
    ask(browser)
    ask(browser, name="Bo", email="bo@example.org")
    press(browser, link(session, "bo@example.org"), "confirm")
    make.delegate(ticket, "waitlisted")
    session.commit()
    path = link(session)
    assert "as number 2" in browser.open("GET", path).main.text
    press(browser, path, "confirm")
    assert "Number 2 on the waiting list." in browser.open("GET", path).main.text
    assert letters(session)[-1].subject == "You are on the waiting list for “Open evening”"
    press(browser, link(session, "bo@example.org"), "withdraw")
    assert actions.states(*delegates(session)) == ["waitlisted", "withdrawn", "offered"]


def test_letters_to_one_address_are_counted_and_nobody_is_told(browser, session, actions):
    pages = {ask(browser).main.text for _time in range(5)}
    assert (len(pages), len(letters(session))) == (1, 3)
    for number in range(40):  # people in one hall, behind one address
        ask(browser, email=f"guest{number}@example.org")
    assert len(letters(session, "guest39@example.org")) == 1


def test_an_account_made_later_finds_the_registration(browser, session, actions, make):
    ask(browser)
    press(browser, link(session), "confirm")
    anna = make.Person(email="anna@example.org")
    actions(lambda person, *, actor, now: claim_places(person, now=now), anna, by=anna)
    browser.sign_in(anna, now=NOW)
    assert "You go to Open evening" in browser.get("site.desk").main.text
    [place] = delegates(session)
    assert "On their own" in browser.get("events.delegate", id=place.id).main.text
    browser.press("events.delegate", "Withdraw the registration", id=place.id)


def test_who_has_an_account_and_no_organisation_registers_at_once(browser, session, actions, make):
    browser.sign_in(make.Person(name="Anna Ås", email="anna@example.org"), now=NOW)
    browser.get("events.register_guest", expect=302, slug="evening")
    browser.fill("events.register", slug="evening")
    assert "Anna Ås" in browser.open("GET", browser.response.location).main.text
    [anna] = delegates(session)
    assert (anna.organisation_id, anna.state) == (None, DelegateState.CONFIRMED)


def test_other_events_stay_as_they_are(browser, session, actions, evening, make, ticket):
    ask(browser)
    evening.open_to_all = False
    page = browser.get("events.event", slug="evening")
    assert "People register here for an organisation" in page.aside.text
    assert not browser.get("events.register_guest", slug="evening").select("main form")
    given = ANNA | {"ticket_id": str(ticket.id)}
    browser.send("events.register_guest", given, expect=409, slug="evening")
    assert not browser.open("GET", link(session)).select("main form")
    browser.sign_in(make.Person(), now=NOW)
    assert "Tell us your organisation" in browser.get("events.register", slug="evening").main.text


def test_a_ticket_with_a_price_is_for_organisations(browser, make, evening, ticket):
    priced = make.ticket(evening, 5, price_ore=10_000, vat_code="standard")
    page = browser.get("events.register_guest", slug="evening")
    assert (page.select_one("[name=ticket_id]")["value"], str(priced.id)) == (
        str(ticket.id), str(priced.id),
    )  # fmt: skip
    given = ANNA | {"ticket_id": str(priced.id)}
    browser.send("events.register_guest", given, expect=422, slug="evening")


def test_a_link_is_for_its_reader_and_ends(browser, session, actions, at):
    ask(browser)
    path = link(session)
    key = path.rpartition("/")[2].partition(".")[0]
    for made_up in (key, f"{key}.x", "x", f"{'0' * 32}.x"):
        browser.get("events.registration_by_link", token=made_up, expect=404)
    at(NOW + timedelta(days=7))
    assert "This link is too old." in browser.open("GET", path).main.text
    assert delegates(session) == []


def test_bad_answers_are_told_at_their_fields(browser, session, actions):
    given = {"name": "www.casino.example", "email": "anna@"}
    page = browser.fill("events.register_guest", given, expect=422, slug="evening")
    assert "Write a whole e-mail address" in page.text
    page = browser.fill(
        "events.register_guest", ANNA | {"name": "www.casino.example"}, expect=422, slug="evening"
    )
    assert "Write a name, without a web address." in page.text
    assert letters(session) == []


def test_staff_find_write_to_and_list_those_who_come_alone(browser, session, actions, make, ticket):
    ask(browser)
    press(browser, link(session), "confirm")
    make.delegate(make.ticket(ticket.event, 5), name="Kari Nes")
    browser.sign_in(make.staff("events"), now=NOW)
    page = browser.get("events.delegates", slug="evening", alone="1")
    assert "On their own" in page.table.text
    assert "Kari Nes" not in page.table.text
    browser.get("events.export_delegates", slug="evening", kind="csv", alone="1")
    assert "anna@example.org" in browser.response.text
    [anna, _kari] = delegates(session)
    browser.get("events.delegate", id=anna.id)
    words = {"ids": [str(anna.id)], "subject": "Coats", "text": "Bring one."}
    browser.send("events.message_delegates", words, slug="evening")
    assert letters(session)[-1].subject == "Coats"
    browser.send("events.cancel", {"reason": "No room."}, id=anna.id)
    browser.send("events.reinstate", {}, id=anna.id)
    assert actions.states(*delegates(session)) == ["cancelled", "confirmed", "confirmed"]


def test_staff_register_somebody_on_the_phone_who_comes_alone(browser, session, actions, make):
    browser.sign_in(make.staff("events"), now=NOW)
    assert "Every organisation" not in browser.get("events.manage_event", slug="evening").text
    person = {"people-0-name": "Anna Ås", "people-0-email": "anna@example.org"}
    browser.fill("events.register_for", person, slug="evening")
    assert "Anna Ås" in browser.open("GET", browser.response.location).main.text
    [anna] = delegates(session)
    assert (anna.organisation_id, anna.state) == (None, DelegateState.CONFIRMED)
    browser.sign_out()
    press(browser, link(session), "withdraw")
    assert actions.states(anna) == ["withdrawn"]


def test_the_letter_speaks_norwegian(browser, session, actions):
    browser.language = "nb"
    ask(browser)
    press(browser, link(session), "confirm")
    assert [letter.subject for letter in letters(session)] == [
        "Bekreft at du kommer på «Åpen kveld»",
        "Du har fått plass på «Åpen kveld»",
    ]


def test_the_link_shows_the_price_of_the_day_of_registering(browser, session, actions, ticket):
    ask(browser)
    path = link(session)
    press(browser, path, "confirm")
    ticket.price_ore, ticket.vat_code = 450_000, "standard"
    assert "Guest · Free" in browser.open("GET", path).main.text


def test_a_link_promises_no_place_once_its_ticket_has_a_price(browser, session, actions, ticket):
    ask(browser)
    ticket.price_ore, ticket.vat_code = 450_000, "standard"
    page = browser.open("GET", link(session))
    assert "This ticket is not given out any more." in page.main.text
    assert not page.select("main form")


def test_a_link_leads_to_the_place_that_its_owner_got_meanwhile_by_another_address(
    browser, make, session, ticket
):
    ask(browser)
    path = link(session)
    browser.open("GET", f"{path}/calendar.ics", expect=404)
    anna = make.Person(email="anna@example.org")
    make.guest(ticket, person=anna, email="anna@work.example")
    page = browser.open("GET", path)
    assert "Confirmed" in page.main.text
    assert not page.select("main form [value=confirm]")


def test_somebody_without_an_organisation_finds_their_registrations(browser, make, ticket):
    anna = make.Person()
    alone = {"organisation": None, "organisation_name": "", "organisation_key": ""}
    make.delegate(ticket, person=anna, email=anna.email, **alone)
    browser.sign_in(anna)
    [button] = browser.get("events.index").select('a[href="/events/registrations"]')
    assert "Open evening" in browser.open("GET", button["href"]).main.text
