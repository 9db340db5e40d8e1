"""The delegates of an event as the team filters, saves, approves and writes to them."""

from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from portal.events.queries import delegates as queries
from portal.models import DelegateState, OutgoingMail
from tests.support.browser import data_to_submit
from tests.support.lists import check_three_pages
from tests.support.statements import recorded_statements

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)
S = DelegateState


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


@pytest.fixture
def ticket(make):
    event = make.Event(
        slug="ibc",
        starts_at=NOW + timedelta(days=90),
        registration_opens_at=NOW - timedelta(days=1),
        registration_closes_at=NOW + timedelta(days=60),
    )
    exhibitor = make.ticket(event, 3, name_en="Exhibitor")
    exhibitor.quotas[0].name_en = "Stand"
    return exhibitor


@pytest.fixture
def team(browser, make):
    somebody = make.staff("events")
    browser.sign_in(somebody, now=NOW)
    return somebody


@pytest.fixture
def delegates(make, ticket):
    """Four delegates who differ in all that the list can be narrowed by."""
    visitor = make.ticket(ticket.event, None, name_en="Visitor")
    firms = {name: make.Organisation(display_name=name) for name in ("Zeta", "Alfa")}
    return {
        "Åse": make.delegate(ticket, name="Åse", organisation=firms["Alfa"]),
        "Bo": make.delegate(ticket, "requested", name="Bo", organisation=firms["Zeta"]),
        "Cato": make.delegate(visitor, "waitlisted", name="Cato", organisation=firms["Zeta"]),
        "Dina": make.delegate(ticket, "offered", name="Dina", organisation=firms["Alfa"]),
    }


def names(page):
    return [link.text for link in page.select("main tbody a")]


LISTS = [
    ({}, ["Bo", "Cato", "Dina", "Åse"]),
    ({"sort": "-name"}, ["Åse", "Dina", "Cato", "Bo"]),
    ({"sort": "organisation"}, ["Åse", "Dina", "Bo", "Cato"]),
    ({"sort": "age"}, ["Åse", "Bo", "Cato", "Dina"]),
    ({"sort": "-age"}, ["Dina", "Cato", "Bo", "Åse"]),
    ({"sort": "anything", "state": "nothing", "ticket": "none"}, ["Bo", "Cato", "Dina", "Åse"]),
    ({"state": "requested"}, ["Bo"]),
    ({"q": "Å"}, ["Åse"]),
    ({"q": "c"}, ["Cato"]),
    ({"q": "ato"}, []),
    ({"q": "d", "state": "offered", "sort": "age"}, ["Dina"]),
    ({"mark": "nonsense"}, ["Bo", "Cato", "Dina", "Åse"]),
]


@pytest.mark.both_databases
def test_the_list_is_filtered_and_sorted(browser, delegates, team, subtests):
    for given, expected_names in LISTS:
        with subtests.test(given=given):
            assert names(browser.get("events.delegates", slug="ibc", **given)) == expected_names


@pytest.mark.both_databases
def test_those_who_wait_stand_in_the_order_in_which_they_wait(browser, make, ticket, team):
    for name in ("Zara", "Adam", "Mona"):
        make.delegate(ticket, "waitlisted", name=name)
    page = browser.get("events.delegates", slug="ibc", state="waitlisted", sort="name")
    assert names(page) == ["Zara", "Adam", "Mona"]
    assert "In the order in which they wait." in page.text
    page = browser.get("events.delegates", slug="ibc", sort="waiting")
    assert names(page) == ["Adam", "Mona", "Zara"]


def test_the_list_is_filtered_by_ticket(browser, delegates, team):
    page = browser.get("events.delegates", slug="ibc", ticket=delegates["Cato"].ticket_id)
    assert names(page) == ["Cato"]
    assert page.select_one("#ticket option[selected]").text == "Visitor"


@pytest.mark.both_databases
def test_the_numbers_stand_against_the_quotas(browser, delegates, team):
    page = browser.get("events.delegates", slug="ibc")
    stand = page.select_one(".grid--three .panel").get_text(" ", strip=True)
    assert "Stand" in stand
    assert "2 of 3" in stand
    assert "Waiting: 0. Awaiting approval: 1. Offered: 1." in stand
    assert "4 of 4 shown" in page.text


def test_an_empty_list_says_what_to_do(browser, ticket, team):
    assert "Nobody is registered yet." in browser.get("events.delegates", slug="ibc").text
    assert "No delegate fits." in browser.get("events.delegates", slug="ibc", q="zz").text


def ids(page):
    return [box["value"] for box in page.select("[name=ids]")]


@pytest.mark.both_databases
def test_everybody_is_on_one_page_and_on_one_only(browser, make, ticket, team, subtests):
    firm = make.Organisation()
    for number in range(60):
        make.delegate(ticket, "requested", name=f"Twin {number // 4}", organisation=firm)
    for sort in ("name", "-name", "organisation", "-organisation", "age", "-age"):
        with subtests.test(sort=sort):
            first = browser.get("events.delegates", slug="ibc", sort=sort)
            check_three_pages(browser, first, ids)


def test_the_list_costs_the_same_however_many_there_are(browser, make, session, ticket, team):
    asked = []
    for _round in range(2):
        for _number in range(6):
            make.delegate(ticket, "requested")
        session.commit()
        with recorded_statements() as statements:
            browser.get("events.delegates", slug="ibc")
        asked.append(len(statements))
    assert asked[0] == asked[1] <= 12


def test_those_who_are_ticked_are_approved_in_turn(browser, make, session, ticket, team, delegates):
    late = make.delegate(ticket, "requested", name="Late")
    ids = [str(delegates[name].id) for name in ("Bo", "Åse")] + [str(late.id)]
    browser.send("events.deal_with_ticked", {"ids": ids, "deed": "approve"}, slug="ibc")
    session.refresh(late)
    assert (delegates["Bo"].state, late.state) == (S.CONFIRMED, S.WAITLISTED)
    page = browser.get("events.delegates", slug="ibc")
    assert "1 has a place now. 1 is on the waiting list." in page.select_one("[role=status]").text
    browser.send("events.deal_with_ticked", {"ids": ids, "deed": "approve"}, slug="ibc")
    assert "None of them awaits approval." in browser.get("events.delegates", slug="ibc").text


def test_without_a_tick_nothing_happens(browser, make, ticket, team, delegates):
    page = browser.send("events.deal_with_ticked", {}, expect=422, slug="ibc")
    assert "Tick those whom you approve" in page.text
    elsewhere = make.delegate(make.ticket(make.Event(), 3), "requested")
    for odd in (str(elsewhere.id), "x", ""):
        browser.send("events.deal_with_ticked", {"ids": odd}, expect=422, slug="ibc")


def test_those_who_are_ticked_are_written_to(browser, session, ticket, team, delegates):
    ids = [str(delegates[name].id) for name in ("Bo", "Åse")]
    browser.send("events.deal_with_ticked", {"ids": ids, "deed": "write"}, slug="ibc")
    where = browser.response.headers["Location"]
    assert "csrf" not in where
    page = browser.open("GET", where)
    assert [box["value"] for box in page.select("[name=ids]") if box.has_attr("checked")] == ids
    words = {"subject": "Bring a coat", "text": "It is cold.\nTruly.", "ids": ids}
    browser.send("events.message_delegates", words, slug="ibc")
    mails = session.scalars(select(OutgoingMail)).all()
    assert {mail.recipient for mail in mails} == {delegates["Bo"].email, delegates["Åse"].email}
    assert all("It is cold." in mail.text for mail in mails)


def test_a_message_that_is_sent_twice_goes_out_once(browser, session, ticket, team, delegates):
    words = {"subject": "Coats", "text": "It is cold.", "ids": [str(delegates["Bo"].id)]}
    for text in ("It is cold.", "It is cold.", "It is wet, too."):
        browser.send("events.message_delegates", words | {"text": text}, slug="ibc")
    assert len(session.scalars(select(OutgoingMail)).all()) == 2


def test_a_message_is_shown_before_it_is_sent(browser, session, ticket, team, delegates):
    words = {"subject": "Coats", "text": "It is **cold**.", "ids": [str(delegates["Bo"].id)]}
    page = browser.send(
        "events.message_delegates", words | {"preview": "1"}, expect=200, slug="ibc"
    )
    assert page.select_one(".prose strong").text == "cold"
    assert page.select_one("[name=text]").text.strip() == "It is **cold**."
    assert session.scalars(select(OutgoingMail)).all() == []


def test_whoever_is_listed_can_be_written_to(browser, ticket, team, delegates):
    page = browser.get("events.message_delegates", slug="ibc")
    assert [label.text for label in page.select(".form-check-label")] == [
        "Åse, Alfa (Confirmed)", "Bo, Zeta (Awaiting approval)",
        "Cato, Zeta (On the waiting list)", "Dina, Alfa (Place offered)",
    ]  # fmt: skip
    page = browser.get("events.message_delegates", slug="ibc", state="requested")
    assert [label.text for label in page.select(".form-check-label")] == [
        "Bo, Zeta (Awaiting approval)"
    ]  # fmt: skip
    page = browser.get("events.message_delegates", slug="ibc", state="rejected")
    assert page.select(".empty")
    page = browser.fill("events.message_delegates", {"subject": ""}, expect=422, slug="ibc")
    assert "Write what it is about." in page.text


def test_only_those_with_a_place_are_written_to_unless_all_are_ticked(
    browser, ticket, team, delegates
):
    def ticked(page):
        return [box["value"] for box in page.select("[name=ids]") if box.has_attr("checked")]

    confirmed = [str(delegates["Åse"].id)]
    assert ticked(browser.get("events.message_delegates", slug="ibc")) == confirmed
    typed = {"subject": "Coats", "ids": confirmed, "everybody": "1"}
    page = browser.send("events.message_delegates", typed, expect=200, slug="ibc")
    assert len(ticked(page)) == 4
    assert page.select_one("#subject")["value"] == "Coats"


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_the_list_is_saved_as_a_file(browser, session, ticket, team, delegates, kind):
    delegates["Bo"].name = "=Bo()"
    ticket.price_ore, ticket.vat_code = 450_000, "standard"
    delegates["Bo"].price_ore, delegates["Bo"].vat_code = 450_050, "standard"
    browser.get("events.export_delegates", slug="ibc", kind=kind, state="requested")
    told = browser.response.headers["Content-Disposition"]
    assert told == f"attachment; filename=delegates-ibc.{kind}"
    if kind == "csv":
        heading, row = browser.response.data.decode("utf-8-sig").splitlines()
        cells = row.split(";")
    else:
        sheet = load_workbook(BytesIO(browser.response.data)).active
        heading, cells = ([cell.value for cell in row] for row in sheet.rows)
    assert "E-mail" in heading
    assert cells[0] == ("'=Bo()" if kind == "csv" else "=Bo()")
    assert cells[4:7] == ["Zeta", "Exhibitor", "Awaiting approval"]
    assert cells[7] == ("4500,5" if kind == "csv" else 4500.5)


def test_nobody_is_offered_for_approval_once_the_event_is_over(browser, make, ticket, team):
    make.delegate(ticket, "requested")
    assert "Approve those who are ticked" in browser.get("events.delegates", slug="ibc").text
    event = ticket.event
    event.registration_opens_at = NOW - timedelta(days=9)
    event.registration_closes_at = event.starts_at = NOW - timedelta(days=2)
    event.ends_at = NOW - timedelta(days=1)
    page = browser.get("events.delegates", slug="ibc")
    assert "Approve those who are ticked" not in page.text
    assert "Write to those who are ticked" in page.text


@pytest.mark.both_databases
def test_a_message_to_more_than_fit_in_one_goes_on_to_the_next(
    browser, session, make, ticket, team, monkeypatch
):
    monkeypatch.setattr(queries, "MOST_CHOSEN", 2)
    roomy = make.ticket(ticket.event, 9)
    coming = [make.delegate(roomy, name=name) for name in ("Eva", "Bo", "Bo", "Bo", "Ada")]
    make.delegate(roomy, "requested", name="Abel")
    page = browser.get("events.message_delegates", slug="ibc")
    assert "and there are more" in page.text
    typed, after = {"subject": "Coats", "text": "It is cold."}, {}
    for _part in range(2):
        answers = data_to_submit(page.select_one("main form")) | typed
        page = browser.send("events.message_delegates", answers, expect=200, slug="ibc", **after)
        assert "It has not gone to those below yet." in page.text
        typed, after = {}, {"after": page.select_one("main form")["action"].split("after=")[1]}
    assert "and there are more" not in page.text
    answers = data_to_submit(page.select_one("main form"))
    browser.send("events.message_delegates", answers, slug="ibc", **after)
    mails = session.scalars(select(OutgoingMail)).all()
    written_to = [mail.recipient for mail in mails if mail.recipient in {d.email for d in coming}]
    assert sorted(written_to) == sorted(each.email for each in coming)
    assert all("It is cold." in mail.text and "Abel" not in mail.text for mail in mails)


def test_a_narrowed_list_says_whom_its_message_is_for(browser, ticket, team, delegates):
    def label(**filters):
        page = browser.get("events.delegates", slug="ibc", **filters)
        return page.select_one("a[href*='/delegates/message']").text

    assert label(ticket=ticket.id) == "Write to those listed who have a place"
    assert label(state="waitlisted") == "Write to these"


@pytest.mark.parametrize("choice", [{"language": "nb"}, {"theme": "dark"}])
def test_a_change_of_language_or_theme_stays_with_the_next_readers(
    browser, make, ticket, team, monkeypatch, choice
):
    monkeypatch.setattr(queries, "MOST_CHOSEN", 2)
    roomy = make.ticket(ticket.event, 9)
    *_first, last = (make.delegate(roomy, name=name) for name in ("Ada", "Bo", "Eva"))
    typed = {"subject": "Coats", "text": "It is cold."}
    page = browser.fill("events.message_delegates", typed, expect=200, slug="ibc")
    [name] = choice
    form = page.select_one(f"form[action='/{name}']")
    headers = {"Referer": browser.response.request.url}
    data = data_to_submit(form) | choice
    browser.open("POST", form["action"], data=data, headers=headers, expect=302)
    browser.language = choice.get("language", "en")
    page = browser.open("GET", browser.response.location)
    assert [box["value"] for box in page.select("[name=ids][checked]")] == [str(last.id)]


def test_a_message_sent_again_reaches_a_substitute(browser, session, make, ticket, team):
    stays, leaves = make.delegate(ticket), make.delegate(ticket)
    expected = [stays.email, leaves.email, "ola@nordlys.example"]
    words = {"subject": "Coats", "text": "It is cold.", "ids": [str(stays.id), str(leaves.id)]}
    browser.send("events.message_delegates", words, slug="ibc")
    browser.fill("events.substitute", {"name": "Ola", "email": expected[-1]}, id=leaves.id)
    browser.send("events.message_delegates", words, slug="ibc")
    readers = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("Coats"))
    assert sorted(session.scalars(readers)) == sorted(expected)
    assert "1 e-mail is on its way." in browser.open("GET", browser.response.location).text


def test_a_message_reaches_no_delegate_of_another_event(browser, session, make):
    here, elsewhere = (make.delegate(make.ticket(make.Event())) for _each in range(2))
    browser.sign_in(make.staff("events"))
    words = {"subject": "Slides", "text": "Here they are.", "ids": [here.id, elsewhere.id]}
    browser.send("events.message_delegates", words, slug=here.event.slug, expect=422)
    assert session.scalars(select(OutgoingMail)).all() == []
