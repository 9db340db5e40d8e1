"""A page or a letter for somebody who does not hold a place any more."""

import pytest
from sqlalchemy import select

from portal.events.jobs import notify_delegates
from portal.models import Affiliation, OutgoingMail
from tests.support.browser import data_to_submit
from tests.support.erasure import erase


@pytest.mark.parametrize(
    ("page", "form", "deed"),
    [("correct", "main form", "correct"), ("delegate", "form[action$='/withdraw']", "withdraw")],
)
def test_an_older_page_neither_renames_nor_withdraws_the_substitute(
    browser, make, page, form, deed
):
    firm = make.Organisation()
    place = make.delegate(make.ticket(make.Event(), 9), organisation=firm, name="Ola Vik")
    browser.sign_in(make.colleague(firm))
    opened = data_to_submit(browser.get(f"events.{page}", id=place.id).select_one(form))
    liv = {"who": "", "name": "Liv Dal", "email": "liv@example.org"}
    browser.fill("events.substitute", liv, id=place.id)
    refusal = browser.send(f"events.{deed}", opened, id=place.id, expect=409)
    assert "given to somebody else" in refusal.text
    assert (place.name, place.state) == ("Liv Dal", "confirmed")


@pytest.mark.parametrize("deed", ["substitute", "change_ticket", "cancel"])
def test_an_older_form_does_nothing_to_the_place_of_a_substitute(browser, make, deed):
    firm, event = make.Organisation(), make.Event()
    ticket, other = make.ticket(event, 9), make.ticket(event, 9)
    place = make.delegate(ticket, organisation=firm, name="Ola Vik")
    browser.sign_in(make.staff("events"))
    opened = data_to_submit(browser.get(f"events.{deed}", id=place.id).select_one("main form"))
    liv = {"who": "", "name": "Liv Dal", "email": "liv@example.org"}
    browser.fill("events.substitute", liv, id=place.id)
    typed = {"who": "", "name": "Per Li", "email": "per@example.org", "reason": "Ola is ill."}
    answers = opened | typed | {"ticket_id": str(other.id)}
    refusal = browser.send(f"events.{deed}", answers, id=place.id, expect=409)
    assert "given to somebody else" in refusal.text
    assert (place.name, place.state, place.ticket) == ("Liv Dal", "confirmed", ticket)


def test_who_left_the_company_is_not_sent_to_a_closed_page_by_a_cancellation(
    app, browser, session, make
):
    firm, event = make.Organisation(), make.Event()
    boss, kari = make.colleague(firm), make.colleague(firm, "member")
    make.delegate(
        make.ticket(event, 9), organisation=firm, email=kari.email, person=kari, registered_by=boss
    )
    browser.sign_in(boss)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel_event", {"reason": "The fair is off."}, slug=event.slug)
    job = str(event.id), f"cancelled:{event.sequence}"
    session.commit()
    with app.app_context():
        notify_delegates(*job)
    letters = select(OutgoingMail.text).filter_by(recipient=kari.email)
    [letter] = session.scalars(letters.where(OutgoingMail.subject.endswith("is cancelled")))
    assert "/events/registrations/" not in letter
    assert "/events/delegates/" not in letter


def test_erasing_who_took_over_an_address_leaves_the_place_of_its_former_owner(
    make, erase_on_request
):
    ticket, address = make.ticket(make.Event(), 9), "post@firma.example"
    karis = make.delegate(ticket, person=make.Person(), name="Kari Nes", email=address)
    unclaimed = make.delegate(make.ticket(make.Event(), 9), name="Ola Vik", email=address)
    erase_on_request(make.Person(email=address))
    assert (karis.name, unclaimed.name) == ("Kari Nes", "Former member")


def test_an_erasure_frees_a_place_that_the_account_never_claimed(app, session, make):
    kari = make.Person(verified_at=None)
    place = make.guest(make.ticket(make.Event(), 1), email=kari.email)
    erase(app, session, kari)
    assert (place.name, place.state) == ("Former member", "withdrawn")


def test_details_that_are_sent_twice_are_saved(browser, make):
    place = make.delegate(make.ticket(make.Event(), 9))
    browser.sign_in(make.staff("events"))
    opened = data_to_submit(browser.get("events.correct", id=place.id).select_one("main form"))
    for _time in range(2):
        browser.send("events.correct", opened | {"title": "Editor"}, id=place.id)
    assert place.title == "Editor"


def test_an_erasure_leaves_the_places_that_are_over_or_given_back(app, session, make):
    kari = make.Person()
    was_there = make.guest(make.ticket(make.Event(past=True)), person=kari)
    gave_back = make.guest(make.ticket(make.Event()), "withdrawn", person=kari)
    erase(app, session, kari)
    assert (was_there.state, gave_back.state) == ("confirmed", "withdrawn")


def test_who_leaves_a_company_keeps_the_events_they_were_at(browser, session, make):
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member")
    past = make.delegate(make.ticket(make.Event(past=True)), organisation=firm, person=kari)
    browser.sign_in(boss)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    assert past.person == kari
