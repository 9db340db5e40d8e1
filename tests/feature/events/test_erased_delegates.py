"""What becomes of the place of somebody who is erased."""

import pytest
from sqlalchemy import select

from portal.models import Delegate, OutgoingMail
from tests.support.erasure import tables_holding

NAME = "Kari Kvitnesvik"


def subjects_to(session, person):
    return session.scalars(select(OutgoingMail.subject).filter_by(person_id=person.id)).all()


@pytest.mark.parametrize("role", ["member", None])
def test_the_company_hears_that_the_place_of_who_was_erased_is_vacant(
    browser, session, make, erase_on_request, role
):
    boss = make.colleague(firm := make.Organisation())
    kari = make.colleague(firm, role, name=NAME) if role else make.Person(name=NAME)
    booked = {"organisation": firm, "name": kari.name, "email": kari.email, "person": kari}
    place = make.delegate(make.ticket(make.Event(), 9), registered_by=boss, **booked)
    erase_on_request(kari)
    assert [each[:12] for each in subjects_to(session, boss)] == ["Who comes to"]
    assert tables_holding(session, NAME) == set()
    browser.sign_in(boss)
    assert "nobody comes instead yet" in browser.get("events.delegate", id=place.id).text


def test_who_was_erased_is_not_registered_again(browser, session, make, erase_on_request):
    kari, event = make.Person(), make.Event(open_to_all=True)
    make.ticket(event, 1)
    browser.sign_in(kari)
    browser.fill("events.register", slug=event.slug)
    place = session.scalar(select(Delegate))
    erase_on_request(kari)
    browser.sign_in(make.staff("events"))
    page = browser.get("events.delegate", id=place.id)
    browser.send("events.reinstate", id=place.id, expect=409)
    assert session.scalars(select(Delegate.state)).all() == ["withdrawn"]
    assert not page.select("a[href$=reinstate]")


def test_an_erased_guest_is_not_said_to_have_left_the_company(
    browser, session, make, erase_on_request
):
    boss, kari = make.colleague(firm := make.Organisation()), make.Person(name=NAME)
    booked = {"organisation": firm, "name": kari.name, "email": kari.email, "person": kari}
    place = make.delegate(make.ticket(make.Event(), 9), registered_by=boss, **booked)
    erase_on_request(kari)
    [letter] = session.scalars(select(OutgoingMail.text).filter_by(person_id=boss.id))
    assert "has left" not in " ".join(letter.split())
    browser.sign_in(boss)
    assert "has left" not in browser.get("events.delegate", id=place.id).text
    assert "has left" not in browser.get("events.registrations").text


def test_no_address_stands_for_who_was_erased(browser, make, erase_on_request):
    kari = make.Person(name=NAME)
    booked = {"organisation": make.Organisation(), "name": NAME, "email": kari.email}
    place = make.delegate(make.ticket(make.Event(), 9), person=kari, **booked)
    erase_on_request(kari)
    browser.sign_in(make.staff("events"))
    assert ".invalid" not in browser.get("events.delegate", id=place.id).text
    browser.get("events.export_delegates", slug=place.event.slug, kind="csv")
    assert "Former member" in browser.response.text
    assert ".invalid" not in browser.response.text
