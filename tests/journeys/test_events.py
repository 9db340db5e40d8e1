"""An event from its draft to a place that became free; and three colleagues, registered at once."""

from datetime import timedelta

import pytest
from icalendar import Calendar

from portal.core import clock
from portal.models import Delegate, DelegateState, Event
from tests.journeys.visitor import Visitor

STAFF, FIRST, SECOND = "vera@cluster.example", "aud@fjordlys.example", "even@havgap.example"
TITLE = {"en": "Joint stand at IBC", "nb": "Fellesstand på IBC"}
QUOTA = {"en": "Places on the stand", "nb": "Plasser på standen"}
TICKET = {"en": "Exhibitor", "nb": "Utstiller"}


@pytest.fixture
def people(db_session, make, credentials):
    """The event team, and two companies with somebody each."""
    make.staff("events", name="Vera Moe", email=STAFF, **credentials)
    for company, name, email in (("Fjordlys", "Aud Lie", FIRST), ("Havgap", "Even Moe", SECOND)):
        make.colleague(
            make.Organisation(display_name=company), name=name, email=email, **credentials
        )
    db_session.commit()


def day(days: int) -> str:
    return f"{clock.now() + timedelta(days=days):%Y-%m-%dT09:00}"


def draft(vera: Visitor) -> None:
    """From the public list to a draft that lacks what people could register for."""
    vera.sign_in(STAFF)
    vera.go("/events")
    vera.follow("Manage events")
    vera.follow("Draft an event")
    vera.press("Save")
    vera.sees("Write a title, in English or in Norwegian.")
    for language, name in (("en", "English"), ("nb", "Norwegian")):
        vera.fill(f"Title in {name}", TITLE[language])
        vera.fill(f"In one sentence, in {name}", "RAI, hall 7.")
    vera.fill("Trade show", "IBC")
    vera.page.locator("select[name=zone]").select_option("Europe/Amsterdam")
    vera.page.locator("select[name=country]").select_option("NL")
    vera.fill("Town", "Amsterdam")
    vera.fill("Begins", day(40))
    vera.fill("Ends", day(43))
    vera.fill("Registration opens", day(-1))
    vera.fill("Registration closes", day(30))
    vera.press("Save")
    vera.sees("Before you can publish:")


def offer_tickets(vera: Visitor) -> None:
    """One place, and a ticket that takes it; then everybody sees the event."""
    vera.follow("Add a quota")
    vera.fill("Name in English", QUOTA["en"])
    vera.fill("Name in Norwegian", QUOTA["nb"])
    vera.fill("Places", "1")
    vera.press("Save")
    vera.follow("Add a ticket")
    vera.fill("Name in English", TICKET["en"])
    vera.fill("Name in Norwegian", TICKET["nb"])
    vera.press("Save")
    vera.sees("Choose at least one. Add a quota first if there is none.")
    vera.tick(QUOTA[vera.variant.language])
    vera.press("Save")
    vera.follow("Preview")
    vera.sees("This is a draft. Only the event team sees it.")
    vera.follow("Manage this event")
    vera.confirm("Publish")


def register(visitor: Visitor, email: str, name: str) -> None:
    """From the home to a registration, by way of signing in."""
    visitor.go("/")
    visitor.go("/events")
    visitor.follow(TITLE[visitor.variant.language])
    visitor.follow("Sign in to register")
    visitor.sign_in(email)
    visitor.page.locator("[name=people-0-who]").select_option(label=name)
    visitor.press("Register")
    visitor.sees("Your registration")


@pytest.mark.usefixtures("people")
def test_a_place_that_becomes_free_goes_to_who_waits(db_session, visitors):
    vera, aud, even = visitors(), visitors(), visitors()
    draft(vera)
    offer_tickets(vera)
    register(aud, FIRST, "Aud Lie")
    aud.sees("Confirmed")
    register(even, SECOND, "Even Moe")
    even.sees("On the waiting list")
    even.follow("Even Moe")
    even.sees(QUOTA[even.variant.language])

    vera.go("/desk")
    vera.go("/events/manage")
    vera.follow(TITLE[vera.variant.language])
    vera.sees("%(held)s of %(places)s held", held=1, places=1)
    vera.follow("Delegates")
    vera.sees("Even Moe")
    vera.follow_first("main thead a")  # sorted the other way, also where rows are cards
    assert vera.page.locator("tbody tr").first.get_by_text("Even Moe").count()
    aud.follow("Aud Lie")
    aud.confirm("Withdraw the registration")
    aud.sees("Registration withdrawn")
    even.go(even.letter(SECOND))
    even.sees("Accept the place")
    even.go("/desk")
    even.follow_first("main a[href*='/events/delegates/']")
    even.press("Accept the place")
    even.sees("Confirmed")
    with even.page.expect_download() as saved:
        even.page.locator("main a[href$='calendar.ics']").first.click()
    [entry] = Calendar.from_ical(saved.value.path().read_bytes()).walk("VEVENT")
    assert str(entry["STATUS"]) == "CONFIRMED"
    assert entry["DTSTART"].to_ical().endswith(b"Z")  # in UTC, which every calendar reads
    vera.go("/events/audit")
    vera.press("Count")
    vera.sees("Everything agrees: no place too many, none lost, nobody passed over.")
    db_session.rollback()
    [event] = db_session.query(Event)
    assert [quota.held for quota in event.quotas] == [1]
    states = {row.name: row.state for row in db_session.query(Delegate)}
    assert states == {
        "Aud Lie": DelegateState.WITHDRAWN, "Even Moe": DelegateState.CONFIRMED,
    }  # fmt: skip


def test_three_colleagues_are_registered_on_a_phone(db_session, make, credentials, visitors):
    company = make.Organisation(display_name="Fjordlys")
    make.colleague(company, name="Aud Lie", email=FIRST, **credentials)
    make.colleague(company, "member", name="Bo Ås", email="bo@fjordlys.example")
    fair = make.Event(title_en=TITLE["en"], title_nb=TITLE["nb"])
    named = {"name_en": TICKET["en"], "name_nb": TICKET["nb"]}
    priced = {"price_ore": 450_000, "vat_code": "standard", "needs_purchase_reference": True}
    make.ticket(fair, 2, **named, **priced)
    db_session.commit()
    aud = visitors()
    aud.page.set_viewport_size({"width": 360, "height": 740})
    aud.sign_in(FIRST)
    aud.go("/events")
    aud.follow(TITLE[aud.variant.language])
    aud.follow("Register")
    rows = aud.page.locator("fieldset.person")
    rows.nth(0).locator("[name$=who]").select_option(label="Aud Lie")
    rows.nth(1).locator("[name$=who]").select_option(label="Bo Ås")
    rows.nth(2).locator("[name$=-name]").fill("Cato Øy")
    aud.press("Register")
    aud.sees("Write the e-mail address.")
    rows.nth(2).locator("[name$=-email]").fill("cato@fjordlys.example")
    aud.fill("Purchase reference", "PO 4321")
    aud.press("Register")
    aud.sees("Your registration")
    aud.sees("Confirmed")
    aud.sees("On the waiting list")
    aud.go("/events/registrations")
    aud.go("/events/calendar")
    db_session.rollback()
    states = [row.state for row in db_session.query(Delegate).order_by(Delegate.id)]
    assert states == [
        DelegateState.CONFIRMED, DelegateState.CONFIRMED, DelegateState.WAITLISTED,
    ]  # fmt: skip
    [third] = db_session.query(Delegate).filter_by(name="Cato Øy")
    assert third.email == "cato@fjordlys.example"
    assert third.registration.purchase_reference == "PO 4321"


def test_a_stranger_comes_to_an_open_evening_and_withdraws(db_session, make, visitors):
    evening = make.Event(title_en="Open evening", title_nb="Åpen kveld", open_to_all=True)
    make.ticket(evening, 1, **{"name_en": "Guest", "name_nb": "Gjest"})
    db_session.commit()
    anna, address = visitors(), "anna@example.org"
    anna.go("/events")
    anna.follow("Open evening" if anna.variant.language == "en" else "Åpen kveld")
    anna.follow("Register yourself")
    anna.press("Register yourself")
    anna.sees("Write your name.")
    anna.fill("Name", "Anna Ås")
    anna.fill("E-mail", address)
    anna.press("Register yourself")
    anna.sees("Look in your mailbox")
    anna.go(anna.letter(address))
    anna.sees("There is a place for you. It is yours once you press the button.")
    anna.press("Take the place")
    anna.sees("The place is booked.")
    db_session.rollback()
    [quota] = evening.quotas
    assert quota.held == 1
    anna.go(anna.letter(address))
    anna.press("Withdraw the registration")
    anna.sees("A place that is held is free for others then, and you cannot take it back.")
    anna.press("Withdraw the registration")
    anna.sees("It was withdrawn, and holds no place.")
    db_session.rollback()
    assert quota.held == 0
    assert [row.state for row in db_session.query(Delegate)] == [DelegateState.WITHDRAWN]
