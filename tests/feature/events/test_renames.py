"""Companies and people change their name or address after they have registered."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import EmailAddress, OutgoingMail
from portal.models.members.addresses import Delivery
from tests.factories.base import days
from tests.support.erasure import erase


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


def test_letters_go_to_the_first_address_once_they_come_back_from_that_of_the_place(
    browser, make, session, kari, place, second_address
):
    browser.sign_in(kari)
    browser.press("members.addresses", "Reach me here")
    old = session.scalars(select(EmailAddress).filter_by(address=place.email)).one()
    old.delivery, old.unreachable_since = Delivery.UNREACHABLE, clock.now()
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel", {"reason": "No room."}, id=place.id)
    about_it = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("cancelled"))
    assert session.scalars(about_it).all() == ["kari@new.example"]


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
    kari.name = "Kari Berg"
    erase(app, session, kari)
    assert place.replaced_name == "".join(holders[:-1])
