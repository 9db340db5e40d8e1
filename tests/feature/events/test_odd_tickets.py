"""Tickets together with approval, with aid that comes late, and off offer."""

import pytest
from sqlalchemy import select

from portal.models import OutgoingMail
from portal.platform import jobs
from tests.feature.governance.merges import merge_organisations


@pytest.mark.parametrize(
    ("needs_approval", "by_staff", "status"),
    [(True, False, 422), (True, True, 302), (False, False, 302)],
)
def test_another_ticket_is_no_way_past_approval(browser, make, needs_approval, by_staff, status):
    event, firm = make.Event(needs_approval=needs_approval), make.Organisation()
    place = make.delegate(make.ticket(event, 50, name_en="Visitor"), organisation=firm)
    stand = make.ticket(event, 1, name_en="Stand")
    browser.sign_in(make.staff("events") if by_staff else make.colleague(firm))
    browser.fill("events.change_ticket", {"ticket_id": str(stand.id)}, id=place.id, expect=status)
    assert (place.ticket_id == stand.id) is (status == 302)


def test_aid_is_not_added_to_places_that_companies_have(browser, make):
    make.AidScheme(key="small")
    ticket = make.ticket(make.Event(), 9)
    make.delegate(ticket, organisation=make.Organisation())
    browser.sign_in(make.staff("events"))
    aid = {"aid_ore": "20000", "aid_basis": "small"}
    page = browser.fill("events.edit_ticket", aid, id=ticket.id, expect=422)
    assert "would not be granted to them" in page.select_one("#aid_ore-error").text


def test_a_ticket_that_is_off_offer_opens_an_event_to_nobody(browser, make):
    event = make.Event()
    make.ticket(event, 9, members_only=True)
    make.ticket(event, 9, name_en="Speaker", on_sale=False)
    browser.sign_in(make.colleague(make.Organisation()))
    assert "Every organisation" not in browser.get("events.event", slug=event.slug).main.text
    page = browser.get("events.register", slug=event.slug).main
    assert "only for members" in page.text
    assert not page.select("[name=people-0-ticket_id]")


def test_whom_staff_gave_a_place_is_not_told_to_wait_for_them(browser, session, make):
    ticket = make.ticket(make.Event(), 9)
    make.Organisation(display_name="Alfa", confirmed_at=None)
    browser.sign_in(make.staff("events"))
    ola = {"people-0-name": "Ola", "people-0-email": "ola@alfa.example", "organisation": "Alfa"}
    ola["people-0-ticket_id"] = str(ticket.id)
    browser.fill("events.register_for", ola, slug=ticket.event.slug)
    page = browser.open("GET", browser.response.location)
    for text in (page.main.text, *session.scalars(select(OutgoingMail.text))):
        assert "Nobody has confirmed" not in text


def test_an_unconfirmed_organisation_takes_no_other_place_by_itself(browser, make):
    event, firm = make.Event(), make.Organisation(confirmed_at=None)
    place = make.delegate(make.ticket(event, 50), organisation=firm)
    stand = {"ticket_id": str(make.ticket(event, 1, name_en="Stand").id)}
    browser.sign_in(make.colleague(firm))
    page = browser.fill("events.change_ticket", stand, id=place.id, expect=422)
    assert "The event team decides" in page.select_one("#ticket_id-error").text


def test_a_refused_approval_of_several_says_whom_it_is_about(browser, make):
    event = make.Event(needs_approval=True, past=True)
    asking = make.delegate(make.ticket(event, 5), "requested")
    browser.sign_in(make.staff("events"))
    page = browser.send(
        "events.deal_with_ticked", {"ids": [asking.id]}, slug=event.slug, expect=409
    )
    assert f"Nobody was approved, because {asking.name} could not be." in page.text


def vacate_after_merge(app, browser, session, make, state, *, booked_it=False):
    ticket = make.ticket(make.Event(max_per_organisation=1), 9)
    kept, merged = make.Organisation(), make.Organisation()
    boss, kari = make.colleague(kept), make.colleague(merged, "member")
    role = make.Affiliation(person=kari, organisation=kept, role="member")
    make.delegate(ticket, organisation=kept)
    place = make.delegate(ticket, state, organisation=merged, person=kari, email=kari.email)
    if booked_it:
        make.Affiliation(person=boss, organisation=merged, role="administrator")
        place.registration.registered_by = boss
    merge_organisations(app, session, make, kept, merged)
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=kept.slug, id=role.id)
    letters = select(OutgoingMail.text).filter_by(recipient=boss.email)
    text = session.scalars(letters.where(OutgoingMail.subject.contains("instead?"))).one()
    assert place.organisation is merged
    return place, text


def test_the_team_fills_a_vacant_place_that_stayed_behind_in_a_merge(app, browser, session, make):
    place, text = vacate_after_merge(app, browser, session, make, "confirmed")
    link = next(word for word in text.split() if "/events/" in word)
    browser.open("GET", link[link.index("/events/") :])
    assert "only the event team can change it" in " ".join(text.split())
    browser.sign_in(make.staff("events"))
    browser.fill("events.substitute", {"name": "Ola", "email": "ola@example.org"}, id=place.id)
    assert place.name == "Ola"


def test_a_vacant_offer_that_stayed_behind_says_when_it_ends(app, browser, session, make):
    _place, text = vacate_after_merge(app, browser, session, make, "offered")
    assert "A place is held for you until" in " ".join(text.split())


@pytest.mark.parametrize(
    ("state", "deed", "subject"),
    [
        ("confirmed", "move_event", "has moved"),
        ("confirmed", "cancel_event", "is cancelled"),
        ("confirmed", "cancel", "is cancelled"),
        ("requested", "reject", "cannot come"),
        ("waitlisted", "offer", "It is your turn"),
    ],
)
@pytest.mark.parametrize("booked_it", [False, True])
def test_who_was_asked_hears_what_becomes_of_a_place_that_stayed_behind(
    app, browser, another_browser, session, make, state, deed, subject, booked_it
):
    place, question = vacate_after_merge(app, browser, session, make, state, booked_it=booked_it)
    asked = session.scalars(select(OutgoingMail.recipient).filter_by(text=question)).one()
    another_browser.sign_in(make.staff("events"))
    if deed == "offer":
        place.event.promotion_paused = True
        another_browser.send("events.offer", id=place.id)
    else:
        where = {"slug": place.event.slug} if deed.endswith("event") else {"id": place.id}
        another_browser.fill(f"events.{deed}", {"place": "Voss", "reason": "No hall."}, **where)
    session.commit()
    with app.test_request_context():
        jobs.drain()
    letters = select(OutgoingMail.text).filter_by(recipient=asked)
    words = session.scalars(letters.where(OutgoingMail.subject.contains(subject))).one().split()
    assert ("only the event team" in " ".join(words)) == (deed in {"move_event", "offer"})
    link = next(word for word in words if "/events/" in word)
    browser.open("GET", link[link.index("/events/") :])
