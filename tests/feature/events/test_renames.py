"""Companies and people change their name or address after they have registered."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select, update

from portal.core import clock
from portal.models import EmailAddress, OutgoingMail
from portal.models.members.addresses import Delivery
from tests.factories.base import days
from tests.support.erasure import erase

LONG_AGO = datetime(2020, 1, 1, tzinfo=UTC)


@pytest.fixture
def aurora(make):
    return make.Organisation(display_name="Aurora")


@pytest.fixture
def kari(make, aurora):
    return make.colleague(aurora, "administrator", name="Kari Nes", email="kari@old.example")


@pytest.fixture
def place(make, aurora, kari):
    ticket = make.ticket(make.Event(slug="fair", open_to_all=True), 9)
    holder = {"person": kari, "name": kari.name, "email": kari.email, "registered_by": kari}
    return make.delegate(ticket, organisation=aurora, organisation_name="Aurora", **holder)


@pytest.fixture
def second_address(session, kari):
    address = {"address": "kari@new.example", "domain": "new.example"}
    session.add(EmailAddress(person=kari, verified_at=clock.now(), **address))


@pytest.mark.both_databases
@pytest.mark.parametrize("page", ["members.identity", "members.edit_organisation"])
def test_a_company_has_its_new_name_at_events_to_come(browser, make, aurora, place, page):
    over = make.Event(starts_at=days(-9), ends_at=days(-8))
    past = make.delegate(make.ticket(over, 9), organisation=aurora, organisation_name="Aurora")
    browser.sign_in(make.staff("membership", "events"))
    browser.fill(page, {"display_name": "Zenit"}, slug=aurora.slug)
    assert "Kari Nes" in browser.get("events.delegates", slug="fair", q="Zenit").main.text
    assert (place.organisation_key, past.organisation_name) == ("zenit", "Aurora")


def told_of_cancellation(browser, make, session, place):
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel", {"reason": "No room."}, id=place.id)
    about_it = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("cancelled"))
    return session.scalars(about_it).all()


@pytest.mark.both_databases
def test_letters_follow_whoever_chooses_another_first_address(
    browser, make, session, kari, place, second_address
):
    browser.sign_in(kari)
    browser.press("members.addresses", "Reach me here")
    assert told_of_cancellation(browser, make, session, place) == ["kari@new.example"]


@pytest.mark.parametrize(
    ("history", "reader"),
    [
        ({"replaced_at": None}, "kari@new.example"),
        ({"replaced_at": LONG_AGO}, "kari@new.example"),
        ({"delivery": Delivery.UNREACHABLE, "unreachable_since": LONG_AGO}, "kari@old.example"),
    ],
)
def test_letters_go_to_a_second_address_that_was_chosen_for_the_place_while_they_arrive(
    browser, make, session, place, second_address, history, reader
):
    place.email = "kari@new.example"
    session.execute(update(EmailAddress).filter_by(address=place.email).values(**history))
    assert told_of_cancellation(browser, make, session, place) == [reader]


def test_who_registers_again_as_a_guest_is_answered_where_they_wait(
    browser, session, place, second_address
):
    answers = {"name": "Kari Nes", "email": "kari@new.example"}
    browser.fill("events.register_guest", answers, expect=200, slug="fair")
    assert session.scalars(select(OutgoingMail.recipient)).all() == ["kari@new.example"]


def test_who_puts_their_other_address_on_a_place_replaces_nobody(
    browser, session, kari, place, second_address
):
    browser.sign_in(kari)
    browser.fill("events.substitute", {"name": kari.name, "email": "kari@new.example"}, id=place.id)
    assert "Both are told" not in browser.get("events.delegate", id=place.id).text
    assert (place.email, place.replaced_name) == ("kari@new.example", "")
    assert not session.scalars(select(OutgoingMail)).all()


@pytest.mark.parametrize("holders", [["Liv Dal"], ["Liv Dal", "Per Ås"]])
def test_an_erasure_takes_a_former_name_from_a_place_and_nobody_elses(
    app, browser, make, session, place, holders
):
    place.person = kari = make.Person(name="Kari Nes")
    browser.sign_in(make.staff("events"))
    for name in holders:
        answers = {"name": name, "email": f"{name[:3]}@example.org"}
        browser.fill("events.substitute", answers, id=place.id)
    other = make.delegate(place.ticket, person=make.Person(), name="Ola Vik")
    browser.fill("events.substitute", {"name": "Eva Li", "email": "eva@example.org"}, id=other.id)
    kari.name = "Kari Berg"
    erase(app, session, kari)
    assert (place.replaced_name, other.replaced_name) == ("".join(holders[:-1]), "Ola Vik")
