"""What pages say of registrations that ended, of free places, and of events that are cancelled."""

from datetime import UTC, datetime, timedelta

import pytest

from portal.events.service import delegates, events as service, waiting_list
from tests.support.places import EventActions

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


@pytest.fixture
def fair(make):
    return make.Event(
        slug="fair", title_en="Spring fair", title_nb="Vårmesse", zone="Europe/Oslo",
        starts_at=NOW + timedelta(days=30), registration_opens_at=NOW - timedelta(days=9),
        registration_closes_at=NOW + timedelta(days=10),
    )  # fmt: skip


@pytest.fixture
def actions(app, session):
    return EventActions(app, session)


def lead(browser, delegate):
    return " ".join(browser.get("events.delegate", id=delegate.id).select_one(".lead").text.split())


def test_who_leaves_the_waiting_list_gave_no_place_back(browser, make, fair, actions):
    boss = make.colleague(company := make.Organisation(), "representative")
    waits = make.delegate(make.ticket(fair, 0), "waitlisted", organisation=company)
    browser.sign_in(boss, now=NOW)
    actions(delegates.withdraw_delegate, waits, by=boss)
    assert lead(browser, waits) == "Registration withdrawn It was withdrawn, and holds no place."


def test_staff_choose_until_when_free_places_are_offered(browser, session, make, fair, actions, at):
    boss = make.colleague(company := make.Organisation(), "representative")
    ticket = make.ticket(fair, 1)
    goes, waits = (
        make.delegate(ticket, state, organisation=company) for state in ("confirmed", "waitlisted")
    )
    staff = make.staff("events")
    browser.sign_in(staff, now=NOW)
    given = {"offers_end_at": "2027-06-28T12:00"}
    browser.fill("events.edit_event", given | {"offers_end_at": "2028-01-01T12:00"}, expect=422,
                 slug="fair")  # fmt: skip
    browser.fill("events.edit_event", given, slug="fair")
    assert "in this order until Monday 28 June 2027 at 12:00" in lead(browser, waits)
    at(NOW + timedelta(days=20))  # registration is closed
    actions(delegates.withdraw_delegate, goes, by=boss)
    assert actions.states(waits) == ["offered"]
    at(NOW + timedelta(days=28))
    browser.sign_in(staff, now=NOW + timedelta(days=28))
    actions(delegates.withdraw_delegate, waits, by=boss)
    late = make.delegate(ticket, "waitlisted", organisation=company)
    actions.run_as_system(waiting_list.offer_free_places, fair, now=NOW + timedelta(days=28))
    assert actions.states(late) == ["waitlisted"]
    assert "The event team offers free places by hand." in lead(browser, late)
    assert "You offer them by hand, in turn." in browser.get("events.delegates", slug="fair").text
    assert actions.findings(now=NOW + timedelta(days=28)) == []


def test_a_cancelled_event_offers_nothing_more(browser, make, fair, actions):
    boss = make.colleague(company := make.Organisation(), "representative")
    goes = make.delegate(make.ticket(fair, 1), organisation=company)
    staff = make.staff("events")
    actions(service.cancel_event, fair, reason="Storm", by=staff)
    for reader in (staff, boss):
        browser.sign_in(reader, now=NOW)
        page = browser.get("events.delegate", id=goes.id)
        assert "This event is cancelled." in page.select_one(".lead").text
        assert "Register again" not in page.main.text
    page = browser.get("events.event", slug="fair")
    assert not page.select("main .btn-primary")
    assert "Tickets" not in page.main.text
    browser.sign_in(staff, now=NOW)
    assert "This event is cancelled." in browser.get("events.reinstate", id=goes.id).main.text
    assert "Register for somebody" not in browser.get("events.delegates", slug="fair").main.text


def test_a_cancelled_fair_is_found_last_and_marked(browser, make, fair, actions):
    actions(service.cancel_event, fair, reason="Storm", by=make.staff("events"))
    older = make.Event(slug="autumn", title_en="Autumn fair", title_nb="Høstmesse", draft=True)
    make.ticket(older)
    actions(service.publish_event, older, by=make.staff("events"))
    actions(touch, fair, by=make.staff("events"))
    page = browser.get("search.results", q="fair")
    titles = [" ".join(each.text.split()) for each in page.select("main .rows a")]
    assert titles == ["Autumn fair", "Cancelled: Spring fair"]


def touch(event, *, actor, now):
    """Change a row a little, so that it is indexed last."""
    event.updated_at = now
