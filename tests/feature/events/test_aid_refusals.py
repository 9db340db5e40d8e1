"""What is said where a place with aid cannot be given, or should not."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.events.mails.letters import offer_token
from portal.models import Affiliation, AidEntry, ExchangeRate, OutgoingMail
from portal.platform import jobs
from tests.factories import days

pytestmark = pytest.mark.both_databases


@pytest.fixture
def firm(make):
    firm = make.Organisation()
    make.AidHistory(organisation_id=firm.id)
    return firm


@pytest.fixture
def stand(make, session):
    """A ticket with 20,000 kroner of aid, under a ceiling of 50,000."""
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": days(0)}
    session.add(ExchangeRate(quoted_on=days(0).date(), **rate))
    scheme = make.AidScheme(key="small", name_en="Small aid", ceiling=5_000_00)
    return make.ticket(make.Event(), 9, aid_ore=20_000_00, aid_scheme=scheme)


def test_several_aided_places_are_refused_with_the_room_that_there_is(browser, make, firm, stand):
    browser.sign_in(make.colleague(firm))
    answers = {"declares": "y"}
    for row, name in enumerate(("ola", "liv", "per")):
        person = {"name": name, "email": f"{name}@example.org", "ticket_id": str(stand.id)}
        answers |= {f"people-{row}-{key}": value for key, value in person.items()}
    page = browser.fill("events.register", answers, slug=stand.event.slug, expect=409)
    said = re.search("has room for.*Write to us", " ".join(page.text.split()))[0]
    assert "50,000" in said, said
    assert "It fits from" not in said


def test_who_withdrew_and_then_left_is_not_registered_again_for_the_company(
    browser, session, make, firm, stand
):
    kari = make.colleague(firm, "member")
    place = make.delegate(stand, organisation=firm, person=kari, email=kari.email)
    browser.sign_in(make.colleague(firm))
    browser.send("events.withdraw", id=place.id)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    browser.sign_in(make.staff("events"))
    browser.fill("events.reinstate", {"declares": "y"}, id=place.id, expect=409)
    assert session.scalar(select(AidEntry.cents)) is None


def test_who_repeats_an_event_is_told_of_a_legal_basis_that_is_not_offered(
    browser, session, make, stand
):
    stand.aid_scheme.archived_at = days(-1)
    browser.sign_in(make.staff("events"))
    browser.send("events.duplicate_event", slug=stand.event.slug)
    draft = browser.open("GET", browser.response.location)
    assert "not offered any more" in draft.text


def test_a_refused_approval_of_several_says_which_places_took_the_room(
    browser, session, make, firm, stand
):
    other = make.Organisation()
    make.AidHistory(organisation_id=other.id)
    people = {"Eva": other, "Ola": firm, "Liv": firm, "Per": firm}
    ids = [
        make.delegate(stand, "requested", organisation=company, name=name).id
        for name, company in people.items()
    ]
    browser.sign_in(make.staff("events"))
    page = browser.send("events.deal_with_ticked", {"ids": ids}, slug=stand.event.slug, expect=409)
    assert re.search("If Ola, Liv had been approved: .* has room for .*10,000", page.text)
    assert session.scalar(select(AidEntry.id)) is None


def test_a_guest_of_a_company_is_not_told_how_much_room_it_has(app, browser, make, firm, stand):
    large = make.ticket(stand.event, 1, aid_ore=60_000_00, aid_scheme=stand.aid_scheme)
    first, guest = make.delegate(large), make.Person()
    place = make.delegate(large, "waitlisted", organisation=firm, person=guest, email=guest.email)
    browser.sign_in(make.staff("events"))
    browser.send("events.withdraw", id=first.id)
    with app.app_context():
        token = offer_token(place)
    browser.sign_in(guest)
    browser.get("aid.account", slug=firm.slug, expect=404)
    pages = [
        browser.press("events.answer_offer", "Accept the place", token=token, expect=409),
        browser.send("events.accept", id=place.id, expect=409),
    ]
    assert ["50,000" in page.text for page in pages] == [False, False]
    assert all("Write to us" in page.text for page in pages)
    browser.sign_in(make.colleague(firm))
    assert "50,000" in browser.send("events.accept", id=place.id, expect=409).text


def test_aid_is_added_to_an_unused_ticket_whoever_holds_another(browser, make, firm, stand):
    make.delegate(stand, organisation=firm)
    dinner = make.ticket(stand.event, 9)
    browser.sign_in(make.staff("events"))
    aid = {"aid_ore": "500", "aid_basis": stand.aid_scheme.key}
    browser.fill("events.edit_ticket", aid, id=dinner.id)
    assert dinner.aid_ore == 500_00


def test_an_offer_names_the_aid_that_accepting_it_grants(app, browser, session, make, firm, stand):
    stand.event.promotion_paused = True
    place = make.delegate(stand, "waitlisted", organisation=firm)
    browser.sign_in(make.staff("events"))
    browser.send("events.offer", id=place.id)
    said = f"With the place, {firm.display_name} is granted NOK 20,000 of public aid."
    letters = session.scalars(select(OutgoingMail.text)).all()
    with app.test_request_context():
        token = offer_token(place)
    pages = (
        browser.get("events.delegate", id=place.id),
        browser.open("GET", f"/events/offers/{token}"),
    )
    assert letters
    for text in (*letters, *(page.text for page in pages)):
        assert said in " ".join(text.split())


def test_a_company_is_reminded_of_its_vacant_place(app, browser, session, make, at, firm, stand):
    head, kari = make.colleague(firm), make.colleague(firm, "member")
    make.delegate(stand, organisation=firm, person=kari, email=kari.email)
    browser.sign_in(head)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    at(stand.event.starts_at - timedelta(days=1))
    session.commit()
    for _round in range(2):
        with app.app_context():
            jobs.REGISTRY["events.remind"]()
    asked = select(OutgoingMail.recipient).where(OutgoingMail.subject.endswith("instead?"))
    assert session.scalars(asked).all() == [head.email] * 2, "when she left, and before the event"


def test_the_offer_of_a_vacant_place_names_its_aid(browser, session, make, firm, stand):
    stand.event.promotion_paused = True
    head, kari = make.colleague(firm), make.colleague(firm, "member")
    place = make.delegate(stand, "waitlisted", organisation=firm, person=kari, email=kari.email)
    browser.sign_in(head)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    browser.sign_in(make.staff("events"))
    browser.send("events.offer", id=place.id)
    offers = select(OutgoingMail.text).where(OutgoingMail.subject.startswith("It is your turn"))
    [letter] = session.scalars(offers.filter_by(recipient=head.email))
    assert "NOK 20,000 of public aid" in " ".join(letter.split())
