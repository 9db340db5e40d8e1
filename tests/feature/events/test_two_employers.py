"""Somebody who belongs to two organisations, at once or one after the other."""

from types import SimpleNamespace

import pytest
from sqlalchemy import select

from portal.events.mails.letters import link_token
from portal.events.queries.calendars import places_of
from portal.events.service import delegates
from portal.events.service.place_owners import claim_places
from portal.events.service.reminders import remind_of_offer
from portal.events.service.waiting_list import expire_offer
from portal.models import Affiliation, DelegateState, OutgoingMail, Registration
from portal.platform.database import transaction
from tests.factories import days
from tests.support.places import EventActions


@pytest.fixture
def left(browser, session, make):
    """Return Kari, who has left the company that booked a place for her."""
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member", name="Kari Nes")
    ticket = make.ticket(make.Event(open_to_all=True), 9)
    place = make.delegate(
        ticket, organisation=firm, name=kari.name, email=kari.email, person=kari, registered_by=boss
    )
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    return SimpleNamespace(firm=firm, kari=kari, ticket=ticket, place=place)


def test_at_a_new_employer_she_reads_what_stands_in_the_way(browser, make, left):
    make.Affiliation(person=left.kari, organisation=make.Organisation(), role="member")
    browser.sign_in(left.kari)
    ticket = {"people-0-ticket_id": str(left.ticket.id)}
    page = browser.fill("events.register", ticket, slug=left.ticket.event.slug, expect=422)
    assert "still stands on a vacant place" in page.text


def test_as_a_guest_she_is_not_told_that_she_is_registered(browser, session, left):
    browser.sign_out()
    who = {"name": "Kari", "email": left.kari.email}
    browser.fill("events.register_guest", who, slug=left.ticket.event.slug, expect=200)
    letter = session.scalars(select(OutgoingMail).order_by(OutgoingMail.id.desc())).first()
    assert (letter.recipient, letter.subject[:23]) == (left.kari.email, "You cannot register for")


def test_back_in_the_company_she_can_be_given_her_place(browser, make, left):
    make.Affiliation(person=left.kari, organisation=left.firm, role="member")
    browser.fill("events.substitute", {"who": str(left.kari.id)}, id=left.place.id)
    assert left.place.person_id == left.kari.id


def test_the_letter_and_the_list_are_of_the_company_that_was_registered(browser, session, make):
    first, second = (make.Organisation(display_name=name) for name in ("Alfa", "Beta"))
    boss, ticket = make.colleague(first), make.ticket(make.Event(), 9)
    make.Affiliation(person=boss, organisation=second)
    browser.sign_in(boss)
    anna = {"name": "Anna", "email": "anna@beta.example", "ticket_id": str(ticket.id)}
    typed = {f"people-0-{name}": value for name, value in anna.items()}
    browser.fill("events.register", typed, slug=ticket.event.slug, **{"for": second.id})
    id = session.scalar(select(Registration.id))
    assert str(id) in session.scalar(select(OutgoingMail.text).filter_by(recipient=boss.email))
    page = browser.get("events.registration", id=id)
    for label in ("All your registrations", "Only yourself", "Everybody from Beta"):
        page = browser.open("GET", page.find("a", string=label)["href"])
    assert "Anna" in page.main.text


def test_the_letter_about_its_end_has_no_button_to_a_place_that_is_not_hers(browser, session, left):
    browser.send("events.withdraw", id=left.place.id)
    letter = session.scalars(
        select(OutgoingMail).filter_by(recipient=left.kari.email).order_by(OutgoingMail.id.desc())
    ).first()
    assert ("is withdrawn" in letter.text, "by-link" in letter.text) == (True, False)


def test_the_company_hears_that_staff_took_its_vacant_place_away(browser, session, make, left):
    colleague = make.colleague(left.firm)
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel", {"reason": "Nobody comes."}, id=left.place.id)
    subjects = session.scalars(select(OutgoingMail.subject).filter_by(person_id=colleague.id))
    assert [subject.endswith("is cancelled") for subject in subjects] == [True]


def test_who_never_signed_in_leaves_a_vacant_place_too(app, browser, session, make):
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member", verified_at=None)
    ticket = make.ticket(make.Event(), 9)
    place = make.delegate(ticket, organisation=firm, email=kari.email, registered_by=boss)
    with app.app_context():
        token = link_token(place)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    assert "vacant: nobody comes instead yet" in browser.get("events.registrations").text
    browser.get("events.registration_by_link", token=token, expect=409)


def test_a_place_that_is_given_back_is_hers_once_she_proves_the_address(
    app, browser, session, left
):
    kari, place = left.kari, left.place
    kari.verified_at = None
    browser.fill(
        "events.substitute", {"who": "", "name": kari.name, "email": kari.email}, id=place.id
    )
    assert place.person_id is None
    kari.verified_at = days(-1)
    session.commit()
    with app.app_context(), transaction():
        claim_places(kari, now=days(0))
    session.rollback()
    assert place.person_id == kari.id


def test_the_company_hears_that_a_vacant_request_is_not_approved(browser, session, make, left):
    left.place.state, other = DelegateState.REQUESTED, make.colleague(left.firm)
    browser.sign_in(make.staff("events"))
    browser.fill("events.reject", {"reason": "Nobody comes."}, id=left.place.id)
    subject = session.scalar(select(OutgoingMail.subject).filter_by(recipient=other.email))
    assert subject.startswith("Kari Nes cannot come")


def test_staff_do_not_register_her_again_for_the_company_that_she_left(browser, make, left):
    browser.send("events.withdraw", id=left.place.id)
    browser.sign_in(make.staff("events"))
    assert not browser.get("events.delegate", id=left.place.id).select("a[href$=reinstate]")
    page = browser.fill("events.reinstate", id=left.place.id, expect=409)
    assert "They have left the organisation." in page.text


def test_registering_again_takes_the_address_of_today_and_leaves_one_entry(
    app, browser, session, make
):
    kari = make.colleague(firm := make.Organisation())
    ticket = make.ticket(make.Event(open_to_all=True), 9)
    place = make.delegate(ticket, organisation=firm, person=kari, email="former@example.org")
    browser.sign_in(kari)
    browser.send("events.withdraw", id=place.id)
    browser.sign_in(make.staff("events"))
    for _twice in range(2):
        browser.fill("events.reinstate", id=place.id)
    id, address = kari.id, kari.email
    with app.app_context():
        entries = [(each.email, each.state) for each in places_of(id, now=days(0))]
    assert entries == [(address, DelegateState.CONFIRMED)]


def test_leaving_one_company_she_keeps_the_place_that_the_other_booked(browser, session, make):
    first, second = make.Organisation(), make.Organisation()
    boss, kari = make.colleague(first), make.colleague(first, "member")
    make.Affiliation(person=kari, organisation=second, role="member")
    places = [
        make.delegate(make.ticket(make.Event(), 9), organisation=firm, person=kari)
        for firm in (first, second)
    ]
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id, organisation=first))
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=first.slug, id=role.id)
    assert [place.person_id for place in places] == [None, kari.id]


def test_an_offer_to_somebody_who_left_can_be_accepted_for_a_colleague(app, browser, session, make):
    firm, act = make.Organisation(), EventActions(app, session)
    boss, kari = make.colleague(firm), make.colleague(firm, "member")
    make.Affiliation(person=boss, organisation=make.Organisation())
    ticket = make.ticket(make.Event(open_to_all=True), 1)
    first, waiting = act.register(ticket, "Ola Vik", kari, by=boss, organisation=firm)
    act(delegates.withdraw_delegate, first, by=boss)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    advice = "Accept it and give it to a colleague"
    asked = select(OutgoingMail.text).where(OutgoingMail.subject.startswith("Who comes"))
    assert advice in " ".join(session.scalars(asked).one().split())
    page = browser.get("events.delegate", id=waiting.id)
    assert advice in page.main.text
    assert page.select_one(".above a")["href"].endswith(f"?for={firm.id}")


def test_the_company_hears_that_a_vacant_request_is_approved(browser, session, make, left):
    left.place.state, other = DelegateState.REQUESTED, make.colleague(left.firm)
    browser.sign_in(make.staff("events"))
    browser.send("events.approve", id=left.place.id)
    letter = session.scalars(select(OutgoingMail).filter_by(person_id=other.id)).one()
    assert letter.subject.startswith("Kari Nes has a place")


def test_the_company_hears_of_another_ticket_for_its_vacant_place(browser, session, make, left):
    dearer = make.ticket(left.ticket.event, 9, price_ore=500_000, vat_code="standard")
    other = make.colleague(left.firm)
    browser.sign_in(make.staff("events"))
    browser.fill("events.change_ticket", {"ticket_id": str(dearer.id)}, id=left.place.id)
    letter = session.scalars(select(OutgoingMail).filter_by(person_id=other.id)).one()
    assert letter.subject.startswith("The ticket of Kari Nes")


@pytest.mark.parametrize(
    ("job", "after", "subject"),
    [(remind_of_offer, 1.9, "Answer by"), (expire_offer, 2.1, "The offer of a place to Kari")],
)
def test_the_company_hears_that_an_offer_of_a_vacant_place_ends(
    app, browser, session, make, job, after, subject
):
    firm, act = make.Organisation(), EventActions(app, session)
    boss, kari = make.colleague(firm), make.colleague(firm, "member", name="Kari Nes")
    ticket = make.ticket(make.Event(open_to_all=True, offer_hours=48), 1)
    [first] = act.register(ticket, "Ola Vik", by=boss, organisation=firm)
    [waiting] = act.register(ticket, kari, by=kari, organisation=firm)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    act(delegates.withdraw_delegate, first, by=boss)
    assert act.letters_to(boss.email)[-1].startswith("It is your turn")
    act.run_as_system(job, waiting, now=days(after))
    assert act.letters_to(boss.email)[-1].startswith(subject)


def test_staff_read_that_a_message_reaches_nobody_for_a_vacant_place(browser, session, make, left):
    browser.sign_in(make.staff("events"))
    slug = left.ticket.event.slug
    assert "For a vacant place" in browser.get("events.message_delegates", slug=slug).main.text
    browser.fill("events.message_delegates", {"subject": "Coats", "text": "Cold."}, slug=slug)
    assert not session.scalar(select(OutgoingMail).where(OutgoingMail.subject.contains("Coats")))
