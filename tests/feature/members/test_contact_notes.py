"""Notes of talks: staff read them, but for those about their own organisation."""

import pytest
from sqlalchemy import select

from portal.models import ContactNote
from tests.factories.base import days


@pytest.fixture
def firm(make):
    return make.Organisation(display_name="Nordlys")


def test_staff_note_a_talk_and_its_author_corrects_it(browser, session, make, firm):
    ingrid, jon = make.staff("programmes", name="Ingrid Vik"), make.staff("events")
    browser.sign_in(ingrid)
    answers = {"text": "Looks for a customer in Spain.", "talked_with": "Kari"}
    browser.fill("members.note_talk", answers, slug=firm.slug)
    note = session.scalars(select(ContactNote)).one()
    assert (note.author_id, note.kind) == (ingrid.id, "call")
    late = answers | {"held_on": days(2).date().isoformat()}
    page = browser.fill("members.note_talk", late, slug=firm.slug, expect=422)
    assert "Note a talk when it was held." in page.text
    browser.fill("members.correct_note", {"text": "In Portugal."}, id=note.id)
    assert note.text == "In Portugal."
    browser.sign_in(jon)
    assert "In Portugal." in browser.get("members.organisation", slug=firm.slug).text
    assert "In Portugal." in browser.get("members.contact_notes", slug=firm.slug).text
    browser.get("members.correct_note", id=note.id, expect=403)
    browser.sign_in(ingrid)
    browser.press("members.correct_note", "Remove the note", id=note.id)
    assert session.scalars(select(ContactNote)).all() == []


def test_a_note_says_who_talked_with_whom_when_and_about_what(browser, make, firm):
    browser.sign_in(make.staff("programmes", name="Ingrid Vik"))
    day = days(-9).date()
    answers = {"text": "A customer in Spain.", "talked_with": "Kari Nes", "held_on": str(day)}
    browser.fill("members.note_talk", answers, slug=firm.slug)
    browser.sign_in(make.staff("events"))
    said = " ".join(browser.get("members.contact_notes", slug=firm.slug).main.text.split())
    for words in ("Ingrid Vik", "Kari Nes", f"{day:%-d %B %Y}", "A customer in Spain."):
        assert words in said


def test_notes_are_no_business_of_the_organisation_nor_of_staff_who_belong_to_it(
    browser, make, firm
):
    note = make.ContactNote(organisation=firm, text="They may have to close.")
    insider = make.staff("programmes")
    make.Affiliation(person=insider, organisation=firm)
    for person in (make.colleague(firm, "administrator"), insider):
        browser.sign_in(person)
        assert (
            "They may have to close."
            not in browser.get("members.organisation", slug=firm.slug).text
        )
        browser.get("members.contact_notes", slug=firm.slug, expect=403)
        browser.get("members.note_talk", slug=firm.slug, expect=403)
        browser.get("members.correct_note", id=note.id, expect=404)


def test_notes_go_on_a_page_at_a_time(browser, make, firm):
    for number in range(30):
        make.ContactNote(organisation=firm, text=f"Talk {number:02}.", held_on=days(-number).date())
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.contact_notes", slug=firm.slug)
    assert "Talk 24." in page.text
    assert "Talk 25." not in page.text
    page = browser.open("GET", page.select_one(".pager a[rel=next]")["href"])
    assert "Talk 29." in page.text
