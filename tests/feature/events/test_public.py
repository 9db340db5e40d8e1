"""What everybody sees of the events."""

from datetime import UTC, datetime

import pytest

from tests.factories.events import delegate, ticket

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


def titles(page, part="main"):
    return [link.text for link in page.select(f"{part} .rows a")]


@pytest.mark.both_databases
def test_events_to_come_stand_in_order_of_their_dates(browser, make, ibc):
    near = {"starts_at": datetime(2027, 6, 20, tzinfo=UTC)}
    make.Event(title_en="Midsummer meet-up", ends_at=datetime(2027, 6, 21, tzinfo=UTC), **near)
    make.Event(title_en="On now", starts_at=datetime(2027, 5, 31, tzinfo=UTC),
               ends_at=datetime(2027, 6, 2, tzinfo=UTC))  # fmt: skip
    make.Event(title_en="Over", starts_at=datetime(2027, 5, 1, tzinfo=UTC),
               ends_at=datetime(2027, 5, 2, tzinfo=UTC))  # fmt: skip
    make.Event(title_en="Secret", draft=True, starts_at=datetime(2027, 7, 1, tzinfo=UTC))
    page = browser.get("events.index")
    assert titles(page) == ["On now", "Midsummer meet-up", "Joint stand at IBC"]
    assert "10 to 13 September 2027 · Amsterdam, Netherlands" in page.text
    assert [when.text for when in page.select(".rows .when")] == [
        "on now", "in 19 days", "in 101 days",
    ]  # fmt: skip
    assert titles(browser.get("events.past")) == ["Over"]


def test_what_is_cancelled_stands_apart(browser, make, ibc):
    make.Event(title_en="Called off", state="cancelled", cancelled_at=NOW,
               starts_at=datetime(2027, 7, 1, tzinfo=UTC))  # fmt: skip
    page = browser.get("events.index")
    assert titles(page) == ["Joint stand at IBC", "Called off"]
    assert page.select_one("section h2").text == "Cancelled"


def test_without_events_the_page_says_where_to_look(browser, session):
    assert browser.get("events.index").select_one(".empty a")["href"] == "/events/past"
    assert browser.get("events.past").select_one(".empty a")["href"] == "/events"


def test_an_event_is_told_in_the_time_of_its_place(browser, ibc):
    page = browser.get("events.event", slug="ibc-2027")
    told = page.select_one("aside").get_text(" ", strip=True)
    assert (
        "Friday 10 September 2027 at 10:00 to Monday 13 September 2027 at 18:00 Amsterdam time"
        in told
    )
    assert "Registration closes Friday 20 August 2027 at 12:00 Amsterdam time" in told
    assert "Amsterdam, Netherlands RAI, hall 5" in told
    assert "Every organisation that has registered here" in told
    assert "ingrid@cluster.example" in told
    assert "in 101 days" in told


LEFT = {
    12: "12 places left",
    1: "1 place left",
    None: "Places available",
    0: "Full. There is a waiting list.",
}


def test_a_ticket_tells_its_price_and_what_is_left_in_words(browser, make, ibc, subtests):
    for size, told in LEFT.items():
        with subtests.test(size=size):
            ibc.tickets[0].quotas[0].size = size
            ticket = browser.get("events.event", slug="ibc-2027").select_one(".rows li")
            assert "NOK 4,500 excluding VAT (25 % VAT)" in ticket.text
            assert ticket.select_one(".status").text == told


def test_a_ticket_that_shares_a_quota_tells_of_all_who_wait_for_it(browser, make, ibc):
    first = ibc.tickets[0]
    first.quotas[0].size = 0
    make.TicketType(event=ibc, name_en="Visitor", quotas=list(first.quotas))
    make.delegate(first, "waitlisted")
    make.delegate(first, "waitlisted")
    page = browser.get("events.event", slug="ibc-2027")
    assert [s.text for s in page.select(".rows .status")] == ["Waiting list: 2 people wait"] * 2
    name = first.quotas[0].name_en
    assert page.text.count(f"People wait for: {name}") == 2


def test_a_ticket_tells_for_which_of_its_quotas_people_wait(browser, make, ibc):
    beds, desks = make.Quota(event=ibc, name_en="Beds"), make.Quota(event=ibc, name_en="Desks")
    both = make.TicketType(event=ibc, name_en="Both", quotas=[beds, desks])
    bed = make.TicketType(event=ibc, name_en="Bed", quotas=[beds])
    make.delegate(bed, "waitlisted")
    page = browser.get("events.event", slug="ibc-2027")
    rows = {row.strong.text: row.text for row in page.select(".rows li")}
    assert "People wait for: Beds" in rows["Bed"]
    assert "People wait for: Beds" in rows[both.name_en]
    assert "Desks" not in page.text
    assert page.text.count("People wait for") == 2
    assert "Free" in page.select(".rows li")[1].text


def test_who_may_register_is_said(browser, make, ibc):
    ibc.tiers = [make.MembershipTier(name_en="Gold"), make.MembershipTier(name_en="Silver", rank=2)]
    ibc.max_per_organisation, ibc.needs_approval = 4, True
    told = browser.get("events.event", slug="ibc-2027").select_one("aside").text
    assert "Gold, Silver" in told
    assert "At most 4 people from each organisation." in told
    assert "The event team approves each registration." in told


def test_a_draft_is_nobodys_business_but_the_teams(browser, make, session):
    make.Event(slug="secret", draft=True)
    browser.get("events.event", slug="secret", expect=404)
    browser.sign_in(make.staff("programmes"))
    browser.get("events.event", slug="secret", expect=404)
    browser.sign_in(make.staff("events"))
    page = browser.get("events.event", slug="secret")
    assert not page.select("script[type='application/ld+json']")
    assert page.select("a[href='/events/secret/manage']")


def test_whoever_reads_is_shown_their_own_way_in(browser, make, ibc):
    def way():
        page = browser.get("events.event", slug="ibc-2027")
        return page.select_one("aside .btn").text, page.select_one("aside .btn")["href"]

    assert way() == ("Sign in to register", "/events/ibc-2027/register")
    browser.sign_in(make.Person())
    assert way() == ("Tell us your organisation", "/organisations/new?next=/events/ibc-2027")
    browser.sign_in(make.Person(verified_at=None))
    assert way()[0] == "Confirm your address"
    browser.sign_in(make.colleague(make.Organisation()))
    assert way() == ("Register", "/events/ibc-2027/register")


def test_nobody_finds_a_way_in_outside_of_the_window(browser, make, at, ibc):
    at(datetime(2027, 8, 20, 10, tzinfo=UTC))
    page = browser.get("events.event", slug="ibc-2027")
    assert not page.select("aside .btn")
    closed = "Registration closed on Friday 20 August 2027 at 12:00 Amsterdam time."
    assert closed in page.select_one("aside").text


def test_a_company_finds_its_people_on_the_page(browser, make, ibc):
    company = make.Organisation()
    boss, member = make.colleague(company), make.colleague(company, "member")
    one = make.delegate(ibc.tickets[0], organisation=company, name="Kari Nordmann")
    make.delegate(ibc.tickets[0], organisation=company, name="Ola Nordmann", person=member)
    make.delegate(ibc.tickets[0], name="A stranger")

    def found():
        page = browser.get("events.event", slug="ibc-2027")
        return [link.text for link in page.select("aside li a")]

    browser.sign_in(boss)
    assert found() == ["Kari Nordmann", "Ola Nordmann"]
    browser.sign_in(member)
    assert found() == ["Ola Nordmann"]
    assert str(one.id) not in browser.response.text


def test_who_cannot_register_anybody_more_is_told_so(browser, make, ibc):
    ibc.max_per_organisation = 13
    company = make.Organisation()
    boss, member = make.colleague(company), make.colleague(company, "member")
    for _number in range(12):
        make.delegate(ibc.tickets[0], organisation=company)

    def way():
        aside = browser.get("events.event", slug="ibc-2027").select_one("aside")
        return [link.text for link in aside.select(".btn")], "as many people" in aside.text

    browser.sign_in(boss)
    assert way() == (["Register more people"], False)
    browser.sign_in(member)
    assert way() == (["Register"], False)
    place = make.delegate(ibc.tickets[0], "requested", organisation=company)
    assert way() == ([], True)
    browser.sign_in(boss)
    assert way() == ([], True)
    place.person = member
    browser.sign_in(member)
    assert way() == ([], False)


def test_lists_say_whose_clock_they_mean_and_what_ours_shows(browser, make, ibc):
    closes = {"registration_closes_at": datetime(2027, 8, 20, 18, tzinfo=UTC)}
    make.Event(zone="Asia/Singapore", starts_at=datetime(2027, 9, 20, tzinfo=UTC), **closes)
    page = browser.get("events.index")
    terms = [row.select("p")[1].text for row in page.select(".rows li")]
    assert terms == [
        "Register before 20 Aug 2027, 12:00 Amsterdam time",
        "Register before 21 Aug 2027, 02:00 Singapore time (Friday 20:00 in Oslo)",
    ]


def test_who_lives_abroad_chooses_their_zone_and_reads_their_own_time(browser, make, ibc):
    browser.sign_in(make.Person(), now=NOW)
    browser.fill("members.account", {"zone": "Asia/Singapore"})
    assert "12:00 Amsterdam time (18:00 in Singapore)" in browser.get("events.index").main.text
    browser.fill("members.account", {"zone": "Mars/Base"}, expect=422)
    browser.fill("members.account", {"zone": ""})
    assert "Singapore" not in browser.get("events.index").main.text


def test_pages_read_in_norwegian_too(browser, ibc):
    browser.language = "nb"
    assert browser.get("events.event", slug="ibc-2027").h1.text == "Fellesstand på IBC"
    assert titles(browser.get("events.index")) == ["Fellesstand på IBC"]


def test_an_event_whose_tickets_are_all_for_members_invites_nobody_else(browser, make, ibc):
    def who(endpoint, event):
        page = browser.get(endpoint, slug=event.slug)
        return page.find("dt", string="Who may register").find_next("dd").text

    event = make.Event()
    make.ticket(event, 2, members_only=True)
    make.ticket(ibc, 2, members_only=True)
    browser.sign_in(make.staff("events"))
    for endpoint in ("events.event", "events.manage_event"):
        assert who(endpoint, event) == "Members"
        assert who(endpoint, ibc) == "Every organisation that has registered here"


def test_the_last_days_before_an_event_are_counted_where_it_is_held(browser, ibc, at):
    for hour, told in ((21, "tomorrow"), (22, "today")):
        at(datetime(2027, 9, 9, hour, 30, tzinfo=UTC))
        assert browser.get("events.event", slug="ibc-2027").select_one("dd .when").text == told


def test_what_is_cancelled_is_listed_until_it_would_have_ended(browser, ibc, at):
    ibc.state, ibc.cancelled_at = "cancelled", NOW
    at(ibc.starts_at)
    assert titles(browser.get("events.index")) == ["Joint stand at IBC"]
    at(ibc.ends_at)
    assert titles(browser.get("events.index")) == []


def test_an_event_under_way_says_so_once(browser, make):
    make.Event(starts_at=NOW, registration_closes_at=NOW)
    assert browser.get("events.index").main.text.lower().count("on now") == 1


def test_an_event_names_all_of_ones_people_also_beyond_a_dozen(browser, make, ibc):
    firm, kind = make.Organisation(), ticket(ibc, 20)
    for number in range(13):
        delegate(kind, organisation=firm, name=f"Guest {number:02}")
    browser.sign_in(make.colleague(firm, "representative"))
    page = browser.get("events.event", slug=ibc.slug)
    assert len(page.select("main a[href*='/delegates/']")) == 13
    assert [each.text for each in page.select("main details.more a")] == ["Guest 12"]
