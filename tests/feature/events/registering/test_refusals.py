"""What people are told who register from a page that was opened before something changed."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.events.mails.letters import link_token
from portal.events.presentation import waiting_list
from portal.models import Affiliation, AffiliationRole, Delegate
from tests.feature.events.registering.conftest import NOW, row_fields
from tests.support.open_forms import unchanged
from tests.support.refusals import change, count, error_at, keep_open, typed_in

ANNA = {"name": "Anna Ås", "email": "anna@example.org"}


@pytest.fixture
def for_all(event, ticket):
    event.open_to_all = True


def test_who_is_no_representative_any_more_is_not_registered_in_place_of_colleagues(
    browser, session, boss, ticket
):
    send = keep_open(browser, "events.register", row_fields(0, **ANNA), slug="ibc")
    role = session.scalar(select(Affiliation).filter_by(person_id=boss.id))
    change(session, role, role=AffiliationRole.MEMBER)
    said = send(422).select_one(".errors").text
    assert "Ask a representative of your organisation to register colleagues." in said
    assert count(session, Delegate) == 0


@pytest.mark.usefixtures("for_all", "boss")
def test_who_has_to_choose_again_hears_that_nobody_was_registered(browser, session, event):
    send = keep_open(browser, "events.register", slug="ibc", **{"for": "myself"})
    change(session, event, open_to_all=False)
    assert "Nobody was registered" in send(422).main.text
    page = browser.get("events.register", slug="ibc", **{"for": "choose"})
    assert "Nobody was registered" not in page.main.text


@pytest.mark.usefixtures("for_all")
def test_who_comes_alone_gets_no_ticket_that_has_just_got_a_price(browser, session, make, ticket):
    browser.sign_in(make.Person(), now=NOW)
    send = keep_open(browser, "events.register", {"note": "A ramp, please"}, slug="ibc")
    price = {"price_ore": 500_00, "vat_code": "standard"}
    with unchanged(session, but_for=lambda: change(session, ticket, **price)):
        page = send(422)
    assert "This ticket has a price" in error_at(page, "people-0-ticket_id")
    assert typed_in(page)["note"] == "A ramp, please"


@pytest.mark.usefixtures("for_all")
def test_nobody_comes_alone_to_what_has_just_become_for_organisations(
    browser, session, make, event
):
    browser.sign_in(make.Person(), now=NOW)
    send = keep_open(browser, "events.register", slug="ibc")
    with unchanged(session, but_for=lambda: change(session, event, open_to_all=False)):
        assert "People register for an organisation here." in send(409).main.text


@pytest.mark.usefixtures("for_all")
@pytest.mark.parametrize(
    ("now_is", "said"),
    [
        ({"registration_closes_at": NOW}, "Registration closed on"),
        ({"open_to_all": False}, "People register for an organisation here. Sign in to do it."),
    ],
)
def test_a_guest_who_comes_too_late_gets_no_link(browser, session, event, now_is, said):
    send = keep_open(browser, "events.register_guest", ANNA, slug="ibc")
    change(session, event, **now_is)
    with unchanged(session):
        assert said in send(409).select_one(".refusal .lead").text


@pytest.mark.usefixtures("for_all")
def test_a_guest_sees_the_ticket_that_took_the_place_of_the_only_one(browser, make, ticket):
    send = keep_open(browser, "events.register_guest", ANNA, slug="ibc")
    ticket.on_sale = False
    make.ticket(ticket.event, name_en="Standing room")
    page = send(422)
    assert "Choose from what is offered now." in error_at(page, "ticket_id")
    (only,) = page.select("[name=ticket_id]")
    assert "Standing room" in only.parent.text
    assert not only.has_attr("checked")


@pytest.mark.usefixtures("for_all")
@pytest.mark.parametrize(
    ("form", "typed", "field"),
    [("events.register_guest", ANNA, "ticket_id"), ("events.register", {}, "people-0-ticket_id")],
)
def test_one_person_has_to_choose_among_several_tickets(browser, make, ticket, form, typed, field):
    make.ticket(ticket.event, name_en="Standing room")
    if not typed:
        browser.sign_in(make.Person(), now=NOW)
    page = keep_open(browser, form, typed, slug="ibc")(422)
    assert error_at(page, field).count("Choose a ticket.") == 1
    assert [each["type"] for each in page.select(f"[name={field}]")] == ["radio", "radio"]


@pytest.mark.usefixtures("for_all")
def test_a_guest_is_sent_to_sign_in_only_where_that_gets_a_ticket(browser, make, ticket):
    send = keep_open(browser, "events.register_guest", ANNA, slug="ibc")
    ticket.on_sale = False
    said = send(422).main.text
    assert ("No ticket is on offer at the moment." in said, "Sign in" in said) == (True, False)
    make.ticket(ticket.event, members_only=True)
    assert "Sign in to do it." in send(422).main.text


@pytest.mark.usefixtures("for_all")
def test_a_link_that_is_confirmed_after_the_deadline_takes_no_place(
    app, browser, session, make, ticket
):
    pending = make.UnconfirmedRegistration(ticket=ticket)
    session.commit()
    with app.app_context():
        token = link_token(pending)
    send = keep_open(browser, "events.registration_by_link", token=token)
    change(session, ticket.event, registration_closes_at=NOW - timedelta(minutes=1))
    with unchanged(session):
        assert "Registration closed on" in send(409).select_one(".refusal .lead").text


def test_a_place_in_line_is_told_as_far_as_it_is_counted(browser, make, event, monkeypatch):
    monkeypatch.setattr(waiting_list, "MOST_COUNTED", 2)
    full = make.ticket(event, 0)
    *_first, third, fourth = (make.delegate(full, "waitlisted") for _each in range(4))
    browser.sign_in(make.staff("events"), now=NOW)
    assert "Number 3 on the waiting list." in browser.get("events.delegate", id=third.id).text
    assert "More than 2 people have waited" in browser.get("events.delegate", id=fourth.id).text
