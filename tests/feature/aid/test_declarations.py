"""A company declares that all aid from others is listed."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import AidDeclaration, AidKind, AuditEvent, ExchangeRate, OutgoingMail
from tests.factories import days
from tests.support.browser import data_to_submit

HERE = {"slug": "fjordlyd"}
YES = {"declares": "y"}
NONE = "No declaration of aid from others is made"
LATE = "A declaration of aid from others has not come"


@pytest.fixture
def scheme(make):
    return make.AidScheme(key="small")


@pytest.fixture
def company(make, scheme):
    company = make.Organisation(display_name="Fjordlyd", slug="fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return company


@pytest.fixture
def founder(make, company):
    return make.colleague(company, "administrator")


@pytest.fixture
def staff(make):
    return make.staff("programmes")


@pytest.fixture
def had(make, company, scheme):
    def enter(purpose, ago=100, kind=AidKind.DECLARED, **more):
        return make.AidEntry(
            organisation=company, scheme=scheme, kind=kind, purpose=purpose,
            granted_on=days(-ago).date(), **more,
        )  # fmt: skip

    return enter


def readers(session, subject):
    letters = select(OutgoingMail).where(OutgoingMail.subject.contains(subject))
    return [letter.person_id for letter in session.scalars(letters)]


def declared_by(session):
    lines = select(AuditEvent.actor_id).where(AuditEvent.action == "aid.all_declared")
    return session.scalars(lines).all()


def test_staff_ask_the_company_answers_and_the_grant_says_who(
    browser, session, make, founder, staff
):
    make.staff("programmes")
    browser.sign_in(staff)
    assert NONE in browser.get("aid.grant", **HERE).text
    browser.press("aid.account", "Ask the company to declare", **HERE)
    assert readers(session, "Please declare") == [founder.id]
    assert "/aid/organisations/fjordlyd/declaration" in session.scalar(select(OutgoingMail.text))
    assert "account. We asked for a declaration on" in browser.get("aid.grant", **HERE).text

    browser.sign_in(founder)
    assert "We have asked you to declare" in browser.get("aid.account", **HERE).text
    assert "No aid from others is listed" in browser.get("aid.declaration", **HERE).text
    browser.fill("aid.declaration", YES, **HERE)
    assert "We have asked you to declare" not in browser.get("aid.account", **HERE).text
    assert readers(session, "has declared") == [staff.id]
    assert "Declared that all small aid" in browser.get("members.organisation", **HERE).text

    browser.sign_in(staff)
    page = browser.get("aid.grant", **HERE).text
    assert f"{founder.name} declared on" in page
    assert "We asked for a" not in page


def test_the_list_has_what_others_gave_and_still_counts(browser, founder, had):
    had("A study")
    had("Long ago", ago=1200)
    had("Our own", kind=AidKind.EARLIER)
    slip, cut = had("A slip", cents=500_00), had("A pilot", cents=900_00)
    had("A slip", kind=AidKind.REVERSED, cents=-500_00, reverses_id=slip.id)
    had("A pilot", kind=AidKind.REVERSED, cents=-200_00, reverses_id=cut.id)
    browser.sign_in(founder)
    pilot, study = (row.text for row in browser.get("aid.declaration", **HERE).select(".rows li"))
    assert "A study" in study
    assert "A pilot" in pilot
    assert "700" in pilot


def test_what_is_added_on_the_way_leads_back_to_the_declaration(browser, founder):
    browser.sign_in(founder)
    link = browser.get("aid.declaration", **HERE).find("a", string="Add aid from others")
    form = browser.open("GET", link["href"]).select_one("main form")
    aid = {"grantor": "The county", "purpose": "A study", "amount": "900", "currency": "EUR"}
    data = data_to_submit(form) | aid | {"granted_on": days(-9).date()}
    answer = browser.client.post(link["href"], data=data)
    assert answer.location == browser.address("aid.declaration", **HERE)


def test_adding_aid_leads_to_no_other_site(browser, founder):
    browser.sign_in(founder)
    page = browser.get("aid.declare", next="//elsewhere.example", **HERE)
    assert page.find("a", string="Back")["href"] == browser.address("aid.account", **HERE)


def test_nothing_is_declared_without_the_tick_or_of_a_list_that_changed(
    browser, session, founder, had
):
    browser.sign_in(founder)
    assert "List it first" in browser.fill("aid.declaration", expect=422, **HERE).text
    sent = data_to_submit(browser.get("aid.declaration", **HERE).select_one("main form")) | YES
    had("Entered by a colleague")
    page = browser.send("aid.declaration", sent, expect=422, **HERE)
    assert "has changed since you opened this page" in page.text
    assert "Entered by a colleague" in page.text
    assert not session.scalar(select(AidDeclaration))

    browser.send("aid.declaration", data_to_submit(page.select_one("main form")), **HERE)
    assert declared_by(session) == [founder.id]


def test_a_second_click_declares_nothing_but_a_longer_list_does(browser, session, founder, had):
    browser.sign_in(founder)
    for _click in range(2):
        browser.fill("aid.declaration", YES, **HERE)
    assert declared_by(session) == [founder.id]
    had("Forgotten")
    browser.fill("aid.declaration", YES, **HERE)
    assert declared_by(session) == [founder.id] * 2
    assert not readers(session, "has declared")


def test_a_company_is_reminded_once_a_day(browser, session, founder, staff):
    browser.sign_in(staff)
    browser.press("aid.account", "Ask the company to declare", **HERE)
    browser.press("aid.account", "Remind the company", **HERE)
    assert readers(session, "Please declare") == [founder.id]
    session.scalars(select(AidDeclaration)).one().asked_at = clock.now() - timedelta(days=2)
    browser.press("aid.account", "Remind the company", **HERE)
    assert readers(session, "Please declare") == [founder.id] * 2


def test_a_company_that_declared_today_can_answer_a_new_request(browser, session, founder, staff):
    browser.sign_in(founder)
    browser.fill("aid.declaration", YES, **HERE)
    browser.sign_in(staff)
    browser.press("aid.account", "Ask the company to declare", **HERE)
    browser.sign_in(founder)
    browser.fill("aid.declaration", YES, **HERE)
    assert readers(session, "has declared") == [staff.id]


def test_the_team_is_told_where_the_one_who_asked_is_not_in_it(
    browser, session, make, company, founder, staff
):
    gone = make.Person()
    session.add(AidDeclaration(organisation_id=company.id, asked_at=days(-3), asked_by_id=gone.id))
    browser.sign_in(founder)
    browser.fill("aid.declaration", YES, **HERE)
    assert readers(session, "has declared") == [staff.id]


def desk_link(browser, person, text):
    browser.sign_in(person)
    links = browser.get("site.desk").select("main a")
    return next((link["href"] for link in links if text in link.text), None)


def test_a_request_is_on_the_desk_of_who_may_sign_until_it_is_answered(
    browser, make, company, founder, staff
):
    browser.sign_in(staff)
    browser.press("aid.account", "Ask the company to declare", **HERE)
    stranger = make.colleague(make.Organisation(), "administrator")
    for person in (make.colleague(company, "member"), stranger, staff):
        assert not desk_link(browser, person, "Please declare")
    link = desk_link(browser, founder, "Please declare aid to Fjordlyd")
    assert link == browser.address("aid.declaration", **HERE)
    browser.fill("aid.declaration", YES, **HERE)
    assert not desk_link(browser, founder, "Please declare")


@pytest.mark.both_databases
@pytest.mark.parametrize(("ago", "is_on_desk"), [(6, False), (7, True)])
def test_the_team_reads_of_a_week_without_an_answer(
    browser, session, company, staff, ago, is_on_desk
):
    session.add(AidDeclaration(organisation_id=company.id, asked_at=days(-ago)))
    assert bool(desk_link(browser, staff, LATE)) is is_on_desk
    listed = browser.get("aid.index").select("[aria-labelledby=declarations] a")
    assert [link.text for link in listed] == ["Fjordlyd"]
    browser.press("aid.account", "Remind the company", **HERE)
    assert not desk_link(browser, staff, LATE)


def test_staff_do_not_follow_up_their_own_company(browser, session, make, company, staff):
    make.Affiliation(person=staff, organisation=company)
    session.add(AidDeclaration(organisation_id=company.id, asked_at=days(-9)))
    assert not desk_link(browser, staff, LATE)
    assert not browser.get("aid.index").find(id="declarations")


def test_a_request_that_is_taken_back_leaves_the_desks_and_the_last_declaration(
    browser, session, company, founder, staff
):
    declared = {"declared_at": days(-90), "declared_by_id": founder.id}
    session.add(AidDeclaration(organisation_id=company.id, asked_at=days(-9), **declared))
    browser.sign_in(staff)
    browser.press("aid.account", "Take back the request", **HERE)
    browser.send("aid.take_back_request", **HERE)
    page = browser.get("aid.account", **HERE).text
    assert f"{founder.name} declared on" in page
    assert "Take back the request" not in page
    assert browser.get("members.organisation", **HERE).text.count("No longer asked to") == 1
    assert not desk_link(browser, staff, LATE)
    assert not desk_link(browser, founder, "Please declare")


@pytest.mark.both_databases
def test_one_desk_has_the_lines_of_the_team_and_of_an_own_company(
    browser, session, make, company, staff
):
    make.Affiliation(person=staff, organisation=company, role="administrator")
    for each in (company, make.Organisation()):
        session.add(AidDeclaration(organisation_id=each.id, asked_at=days(-9)))
    assert desk_link(browser, staff, LATE) == "/aid/#declarations"
    assert desk_link(browser, staff, "Please declare aid to Fjordlyd")


@pytest.fixture
def place(session, make, company):
    """Return a place with an agreement to sign, and so much aid in kroner."""
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": clock.now()}
    session.add(ExchangeRate(quoted_on=days(-1).date(), **rate))

    def with_aid(kroner):
        line = {"kind": "voucher", "quantity": 1, "worth": kroner * 100, "price": 0}
        agreement = make.Agreement(support=[line | {"scheme": "small"}] if kroner else [])
        return make.Participation(organisation=company, agreement=agreement)

    return with_aid


@pytest.mark.parametrize(("kroner", "fits"), [(5_000, True), (5_000_000, False)])
def test_a_signature_answers_the_request(browser, session, founder, staff, place, kroner, fits):
    to_sign = place(kroner)
    browser.sign_in(staff)
    browser.press("aid.account", "Ask the company to declare", **HERE)
    browser.sign_in(founder)
    assert "Please declare aid" in browser.get("site.desk").text
    browser.fill("programmes.sign_agreement", YES | {"agrees": "y"}, id=to_sign.id)
    assert bool(to_sign.signed_at) is fits
    assert "Please declare aid" not in browser.get("site.desk").text
    assert readers(session, "has declared") == [staff.id]
    browser.sign_in(staff)
    assert f"{founder.name} declared on" in browser.get("aid.grant", **HERE).text


def test_a_signature_for_a_place_without_aid_declares_nothing(browser, session, founder, place):
    to_sign = place(0)
    browser.sign_in(founder)
    browser.fill("programmes.sign_agreement", {"agrees": "y"}, id=to_sign.id)
    assert to_sign.signed_at
    assert declared_by(session) == []
