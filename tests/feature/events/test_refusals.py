"""What the event team is told when an answer does not fit, or somebody else was first."""

import pytest

from portal.events.queries import delegates as queries
from tests.factories.base import days
from tests.support.open_forms import OpenForm, refusal_of_button, unchanged
from tests.support.refusals import change, error_at, keep_open, typed_in


@pytest.fixture(autouse=True)
def _team(browser, another_browser, make):
    for each in (browser, another_browser):
        each.sign_in(make.staff("events"))


@pytest.fixture
def event(make):
    return make.Event(slug="fair", place="Amsterdam")


@pytest.fixture
def ticket(make, event):
    return make.ticket(event, 5, name_en="Exhibitor")


@pytest.fixture
def draft(make):
    event = make.Event(slug="fair", place="Amsterdam", draft=True)
    make.ticket(event)
    return event


def test_an_event_that_became_a_draft_is_not_moved(browser, another_browser, ticket):
    form = OpenForm(browser, "events.move_event", {"place": "Delft", "reason": "Fire"}, slug="fair")
    another_browser.send("events.unpublish_event", slug="fair")
    assert form.refusal() == "This event is not published. Edit its time and place."


def test_a_new_town_for_a_draft_that_was_published_is_not_dropped(browser, another_browser, draft):
    form = OpenForm(browser, "events.edit_event", {"place": "Delft"}, slug="fair")
    another_browser.send("events.publish_event", slug="fair")
    page = form.send(409)
    assert [each.text for each in page.select(".theirs p")] == ["Amsterdam"]
    form.data = typed_in(page)
    assert "Move the event instead." in form.refusal(at="place")


def test_who_was_not_asked_for_dates_misses_none_in_a_draft(browser, another_browser, ticket):
    form = OpenForm(browser, "events.edit_event", {"title_en": "Mended"}, slug="fair")
    another_browser.send("events.unpublish_event", slug="fair")
    form.data = typed_in(form.send(409))
    form.send()
    assert (ticket.event.title_en, ticket.event.place) == ("Mended", "Amsterdam")


def test_an_event_is_for_anybody_or_for_some_members(browser, make, ticket):
    typed = {"open_to_all": "y", "tier_ids": make.MembershipTier().id}
    form = OpenForm(browser, "events.edit_event", typed, slug="fair")
    assert "Choose one: anybody, or members" in form.refusal(at="open_to_all")


def test_a_public_event_opens_to_anybody_only_with_a_free_ticket(browser, make, event):
    make.ticket(event, price_ore=50_000, vat_code="standard")
    form = OpenForm(browser, "events.edit_event", {"open_to_all": "y"}, slug="fair")
    assert "Add a ticket without a price" in form.refusal(at="open_to_all")


def test_lists_that_stand_too_deep_in_each_other_are_refused(browser, event):
    form = OpenForm(browser, "events.edit_event", {"text_en": "> " * 11 + "Hi"}, slug="fair")
    assert "At most 10 lists or quotations" in form.refusal(at="text_en")


def test_a_number_that_no_database_takes_is_refused(browser, ticket):
    form = OpenForm(browser, "events.edit_quota", {"size": 10**11}, id=ticket.quotas[0].id)
    assert "This number is too large." in form.refusal(at="size")


def test_the_last_ticket_of_a_draft_stays_once_it_is_published(browser, another_browser, draft):
    another_browser.send("events.publish_event", slug="fair")
    said = refusal_of_button(browser, "events.remove_ticket", id=draft.tickets[0].id)
    assert said == "A published event keeps at least one ticket."


def test_no_ticket_is_added_to_an_event_that_was_cancelled(browser, another_browser, ticket):
    typed = {"name_en": "Visitor", "quota_ids": ticket.quotas[0].id}
    form = OpenForm(browser, "events.add_ticket", typed, slug="fair")
    another_browser.fill("events.cancel_event", {"reason": "Snow."}, slug="fair")
    assert "over or cancelled" in form.refusal()


def test_a_ticket_whose_quota_is_removed_needs_another(browser, another_browser, make, ticket):
    id = make.Quota(event=ticket.event).id
    form = OpenForm(browser, "events.add_ticket", {"name_en": "Bed", "quota_ids": id}, slug="fair")
    said = form.refusal(
        at="quota_ids", meanwhile=lambda: another_browser.send("events.remove_quota", id=id)
    )
    assert "Choose at least one quota" in said


def test_aid_needs_its_legal_basis(browser, ticket):
    form = OpenForm(browser, "events.edit_ticket", {"aid_ore": "500"}, id=ticket.id)
    assert "Choose the legal basis" in form.refusal(at="aid_basis")


def test_aid_that_stays_is_not_said_to_be_granted_while_all_wait(browser, make, event):
    ticket = make.ticket(event, 0, aid_ore=500_00, aid_scheme=make.AidScheme())
    make.delegate(ticket, "waitlisted")
    form = OpenForm(browser, "events.edit_ticket", {"aid_ore": ""}, id=ticket.id)
    assert "People have this ticket, or had it." in form.refusal(at="aid_ore")


def test_details_stay_once_somebody_has_withdrawn(browser, another_browser, make, ticket):
    id = make.delegate(ticket).id
    form = OpenForm(browser, "events.correct", {"name": "Kari Nes"}, id=id)
    another_browser.send("events.withdraw", id=id)
    assert "This registration has ended." in form.send(409).select_one(".refusal .lead").text


def test_too_many_delegates_for_a_file_are_not_cut_off(browser, make, ticket, monkeypatch):
    monkeypatch.setattr(queries, "MOST_IN_FILE", 1)
    for _each in range(2):
        make.delegate(ticket)
    page = browser.get("events.export_delegates", slug="fair", kind="csv", expect=409)
    assert "Filter the list first." in page.select_one(".refusal .lead").text


def register_for(browser, organisation):
    person = {"people-0-name": "Kari Nes", "people-0-email": "kari@example.org"}
    typed = {"organisation": organisation} | person
    return keep_open(browser, "events.register_for", typed, slug="fair")


def test_a_sign_alone_names_no_organisation(browser, make, ticket):
    make.Organisation()
    said = error_at(register_for(browser, "-")(422), "organisation")
    assert said.strip().endswith("Check the number or the name.")


def test_nobody_is_registered_for_a_company_that_is_merged_just_then(
    browser, session, make, ticket
):
    company, buyer = make.Organisation(), make.Organisation()
    send = register_for(browser, company.display_name)
    with unchanged(session, but_for=lambda: change(session, company, merged_into_id=buyer.id)):
        assert "This organisation has become a part of another." in send(409).main.text


def test_staff_hear_that_they_registered_whom_the_event_is_not_for(browser, make, event):
    event.tiers = [make.MembershipTier()]
    make.ticket(event, name_en="Exhibitor", members_only=True)
    register_for(browser, make.Organisation().display_name)(302)
    said = browser.open("GET", browser.response.location).text
    assert "You gave “Exhibitor” to somebody whom this event is not for." in said


def test_the_list_says_that_registration_has_closed(browser, make):
    make.Event(registration_closes_at=days(-1))
    assert "Registration closed" in browser.get("events.index").main.text
