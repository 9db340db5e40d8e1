"""What people find on their desk of the events."""

from datetime import UTC, datetime, timedelta

import pytest

from portal.events.queries.desk import NEXT

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


@pytest.fixture
def ticket(make):
    event = make.Event(
        slug="ibc",
        title_en="IBC",
        place="Amsterdam",
        zone="Europe/Amsterdam",
        starts_at=NOW + timedelta(days=90),
        registration_opens_at=NOW - timedelta(days=1),
        registration_closes_at=NOW + timedelta(days=60),
    )
    return make.ticket(event, 3)


def lines(browser):
    return {
        line.a.text: (line.p.text, line.select_one(".when").text if line.select(".when") else "")
        for line in browser.get("site.desk").select(".grid > div:first-child .rows li")
    }


def test_offered_places_stand_on_the_desks_of_those_who_can_accept_them(browser, make, ticket):
    company = make.Organisation()
    anna = make.colleague(company, "member")
    place = make.delegate(ticket, "offered", organisation=company, person=anna, name="Anna")
    make.delegate(ticket, "offered", name="Elsewhere")
    for somebody in (anna, make.colleague(company, "representative")):
        browser.sign_in(somebody, now=NOW)
        desk_lines = lines(browser)
        assert list(desk_lines) == ["A place at IBC for Anna"]
        assert desk_lines["A place at IBC for Anna"][1] == "1 day left"
        page = browser.get("site.desk")
        assert page.select(f"a[href='/events/delegates/{place.id}']")
    browser.sign_in(make.colleague(company, "member"), now=NOW)
    assert lines(browser) == {}


def test_where_somebody_goes_comes_next(browser, make, ticket):
    company = make.Organisation()
    anna = make.colleague(company)
    make.delegate(ticket, organisation=company, person=anna)
    make.delegate(ticket, organisation=company)
    browser.sign_in(anna, now=NOW)
    assert lines(browser) == {
        "You go to IBC": (
            "Amsterdam, from Monday 30 August 2027 at 11:00 Amsterdam time.", "3 months left",
        )
    }  # fmt: skip


def test_the_team_sees_what_needs_it(browser, make, at, ticket):
    make.delegate(ticket, "requested")
    make.delegate(ticket, "waitlisted")
    team = make.staff("events")
    browser.sign_in(team, now=NOW)
    assert list(lines(browser)) == ["To approve for IBC: 1"]
    at(NOW + timedelta(days=60))
    browser.sign_in(team, now=NOW + timedelta(days=60))
    assert set(lines(browser)) == {"To approve for IBC: 1", "Waiting for a place at IBC: 1"}
    browser.sign_in(make.staff("editor"), now=NOW + timedelta(days=60))
    assert lines(browser) == {}


@pytest.mark.both_databases
def test_a_waiting_list_needs_the_team_only_once_a_place_is_free(browser, make, ticket):
    ticket.event.promotion_paused = True
    make.ticket(ticket.event, 9)  # nobody waits for this one
    first, *_others = (make.delegate(ticket) for _ in range(3))
    make.delegate(ticket, "waitlisted")
    browser.sign_in(make.staff("events"), now=NOW)
    assert lines(browser)["Waiting for a place at IBC: 1"][0].startswith("No place is free")
    assert "Nothing needs you" in browser.get("site.desk").text
    browser.send("events.withdraw", id=first.id)
    assert lines(browser)["Waiting for a place at IBC: 1"][0].startswith("A place is free")
    assert "Nothing needs you" not in browser.get("site.desk").text


def test_the_team_sees_what_ends_soon(browser, make, ticket):
    make.delegate(ticket, "offered")
    ticket.event.registration_closes_at = NOW + timedelta(days=14)
    make.Event(title_en="Later", registration_closes_at=NOW + timedelta(days=14, seconds=1))
    browser.sign_in(make.staff("events"), now=NOW)
    assert lines(browser) == {
        "Offered places at IBC: 1": (
            "An offer that is not accepted in time goes to the next in line.", "1 day left",
        ),
        "Registration for IBC closes": (
            "People can register until Tuesday 15 June 2027 at 11:00 Amsterdam time.",
            "14 days left",
        ),
    }  # fmt: skip
    assert browser.get("site.desk").select("a[href='/events/ibc/delegates?state=offered']")
    browser.sign_in(make.colleague(make.Organisation()), now=NOW)
    assert lines(browser) == {}


def test_drafts_and_events_that_are_over_leave_the_team_alone(browser, make):
    make.Event(draft=True, registration_closes_at=NOW + timedelta(days=2))
    make.delegate(make.ticket(make.Event(past=True)), "requested")
    browser.sign_in(make.staff("events"), now=NOW)
    assert lines(browser) == {}


def test_the_team_sees_who_is_no_member_any_more_at_an_event_for_members(browser, make, ticket):
    gold, today = make.MembershipTier(), NOW.date()
    ticket.event.tiers = [gold]
    ticket = make.ticket(ticket.event, 4)
    for name, left in (("Lapsed AS", 61), ("Old AS", 90), ("Late AS", 59)):
        company = make.Organisation(display_name=name)
        span = {"from_on": today - timedelta(days=400), "to_on": today - timedelta(days=left)}
        make.MembershipPeriod(membership=make.Membership(organisation=company), tier=gold, **span)
        make.delegate(ticket, organisation=company)
    make.delegate(ticket, organisation=make.Organisation(display_name="Guest of ours AS"))
    gone = make.Organisation(display_name="Comes no more AS")
    span = {"from_on": today - timedelta(days=400), "to_on": today - timedelta(days=90)}
    make.MembershipPeriod(membership=make.Membership(organisation=gone), tier=gold, **span)
    make.delegate(ticket, "withdrawn", organisation=gone)
    make.delegate(make.ticket(make.Event(title_en="For all")), organisation=gone)
    browser.sign_in(make.staff("events"), now=NOW)
    assert list(lines(browser)) == ["Check who comes to IBC from Lapsed AS, Old AS"]


@pytest.mark.both_databases
def test_the_team_sees_who_is_no_member_any_more_with_a_ticket_for_members(browser, make, ticket):
    for_members, today = make.ticket(ticket.event, 4, members_only=True), NOW.date()
    for name, left, held in (("Old", 90, for_members), ("In", -9, for_members), ("A", 90, ticket)):
        company = make.Organisation(display_name=name)
        span = {"from_on": today - timedelta(days=400), "to_on": today - timedelta(days=left)}
        make.MembershipPeriod(membership=make.Membership(organisation=company), **span)
        make.delegate(held, organisation=company)
    browser.sign_in(make.staff("events"), now=NOW)
    assert list(lines(browser)) == ["Check who comes to IBC from Old"]


def test_the_next_events_stand_beside_the_desk(browser, make, ticket):
    browser.sign_in(make.colleague(make.Organisation()), now=NOW)
    beside = browser.get("site.desk").select(".grid > div:last-child .rows a")
    assert [link.text for link in beside] == ["IBC"]


@pytest.mark.both_databases
def test_many_nearer_events_hide_none_that_needs_the_team(browser, make, ticket):
    make.delegate(ticket, "requested")
    for _week in range(20):
        make.Event(
            starts_at=NOW + timedelta(days=40),
            registration_opens_at=NOW - timedelta(days=1),
            registration_closes_at=NOW + timedelta(days=30),
        )
    browser.sign_in(make.staff("events"), now=NOW)
    assert list(lines(browser)) == ["To approve for IBC: 1"]


def test_an_approval_is_asked_for_however_many_events_come_first(browser, make, ticket):
    for _ in range(NEXT):
        make.Event(starts_at=NOW + timedelta(days=80))
    make.delegate(ticket, "requested")
    browser.sign_in(make.staff("events"), now=NOW)
    assert "To approve for IBC: 1" in lines(browser)


@pytest.mark.both_databases
def test_the_desk_calls_no_place_free_that_cannot_be_offered(browser, make):
    event = make.Event(title_en="IBC", promotion_paused=True)
    with_dinner = make.ticket(event, 5, 1)
    day_only = make.TicketType(event=event, quotas=with_dinner.quotas[:1])
    diner = make.delegate(with_dinner)
    waiting = [make.delegate(each, "waitlisted") for each in (with_dinner, day_only)]
    browser.sign_in(make.staff("events"))
    for each in waiting:
        browser.send("events.offer", id=each.id, expect=409)
    desk = browser.get("site.desk").main.text
    assert ("Waiting for a place" in desk, "A place is free" in desk) == (True, False)
    browser.send("events.withdraw", id=diner.id)
    assert "A place is free" in browser.get("site.desk").main.text
