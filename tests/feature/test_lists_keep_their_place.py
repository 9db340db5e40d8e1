"""What somebody chose in a list holds when they sort it, page on or press a button in it."""

from datetime import timedelta

import pytest

from portal.models import BodyKind
from tests.factories import days
from tests.support.browser import data_to_submit


def texts(page, selector):
    return [each.text.strip() for each in page.select(selector)]


def link(page, text):
    return next(each["href"] for each in page.select("main a") if each.text.strip() == text)


def test_a_page_whose_rows_are_dealt_with_gives_way_to_the_first(browser, make):
    tier = make.MembershipTier()
    rows = [
        make.MembershipApplication(tier=tier, sent=True, promised_at=days(1) + timedelta(hours=n))
        for n in range(26)
    ]
    browser.sign_in(make.staff("membership"))
    second_page = link(browser.get("members.joining_queue"), "Next page")
    browser.fill("members.decline_joining", {"reason": "No."}, id=rows[-1].id)
    assert len(browser.open("GET", second_page).select("tbody tr")) == 25


def test_sorting_delegates_keeps_the_filter(browser, make):
    event = make.Event()
    stand, visitor = make.ticket(event, 5), make.ticket(event, 5)
    for ticket, name in ((stand, "Anne"), (stand, "Bo"), (visitor, "Cato")):
        make.delegate(ticket, name=name)
    browser.sign_in(make.staff("events"))
    page = browser.get("events.delegates", slug=event.slug, ticket=stand.id)
    assert texts(browser.open("GET", link(page, "Name")), "tbody a") == ["Bo", "Anne"]


def test_filtering_delegates_keeps_the_order(browser, make):
    event = make.Event()
    ticket = make.ticket(event, 5)
    for name in ("Anne", "Bo"):
        make.delegate(ticket, name=name)
    browser.sign_in(make.staff("events"))
    form = browser.get("events.delegates", slug=event.slug, sort="-name").select_one(".filters")
    asked = data_to_submit(form) | {"ticket": ticket.id}
    page = browser.get("events.delegates", slug=event.slug, **asked)
    assert texts(page, "tbody a") == ["Bo", "Anne"]


def test_approving_delegates_keeps_the_filter(browser, make):
    event = make.Event()
    anne = make.delegate(make.ticket(event, 5), "requested")
    browser.sign_in(make.staff("events"))
    page = browser.get("events.delegates", slug=event.slug, state="requested")
    form = page.select_one("main form[method=post]")
    ticked = data_to_submit(form) | {"ids": str(anne.id), "deed": "approve"}
    browser.open("POST", form["action"], data=ticked, expect=302)
    assert browser.response.location.endswith("?state=requested")


def test_showing_all_of_the_register_keeps_the_day(browser, make):
    tier = make.MembershipTier()
    browser.sign_in(make.staff("membership"))
    for endpoint in ("members.member_register", "members.register_roles"):
        page = browser.get(endpoint, day="2025-12-31", tier=tier.code, role="member")
        assert link(page, "Show all").endswith("?day=2025-12-31")


def test_only_yourself_stays_in_the_past(browser, make):
    browser.sign_in(make.colleague(make.Organisation()))
    own = link(browser.get("events.registrations", past=1), "Only yourself")
    assert browser.open("GET", own).h1.text == "Your past registrations"


@pytest.mark.parametrize(("chosen", "size"), [({}, 50), ({"past": 1}, 25)])
def test_the_people_of_the_assembly_go_on(browser, make, chosen, size):
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    for number in range(size + 1):
        make.voting_member()
        make.BodySeat(body=assembly, ends_at=days(-1 - number))
    browser.sign_in(make.staff("administrator"))
    first = browser.get("governance.people_of_body", slug=assembly.slug, **chosen)
    second = browser.open("GET", link(first, "Next page"))
    assert (second.h1.text, len(second.select(".rows > li"))) == (first.h1.text, 1)
    back = browser.open("GET", link(second, "Previous page"))
    assert texts(back, ".rows strong") == texts(first, ".rows strong")


def test_the_history_of_a_vote_goes_on(browser, make):
    ballot = make.Ballot(opens_at=days(20), closes_at=days(30))
    browser.sign_in(make.staff("membership", "administrator"))
    for number in range(12):
        browser.fill("governance.edit_ballot", {"title_en": f"Title {number}"}, id=ballot.id)
    earlier = link(browser.get("governance.ballot", id=ballot.id), "Earlier").partition("#")[0]
    page = browser.open("GET", browser.address("governance.ballot", id=ballot.id) + earlier)
    assert len(page.select(".timeline li")) == 2


@pytest.mark.parametrize(("words", "found"), [("2027 budget", 1), ("budget 2028", 0)])
def test_a_resolution_is_found_by_all_words_in_any_order(browser, make, words, found):
    make.Resolution(title="Budget for 2027", audience="everybody", text="It is adopted.")
    assert len(browser.get("governance.resolutions", q=words).select("tbody th")) == found


@pytest.mark.parametrize("typed", ["App-Fab", "zenit", "2026-0012", "app-2026"])
def test_an_applicant_is_found_by_either_name_and_by_its_number(browser, session, make, typed):
    call, company = make.Call(closed=True), make.Organisation(display_name="App-Fabrikken")
    make.Application(call=call, organisation=company, sent=True, reference="APP-2026-0012")
    make.Application(call=call, sent=True, reference="APP-2025-0001")
    session.commit()
    company.display_name, company.legal_name = "Zenit", "Zenit AS"
    browser.sign_in(make.staff("programmes"))
    [row] = browser.get("programmes.call_applications", id=call.id, q=typed).select("tbody tr")
    assert "App-Fabrikken" in row.text
