"""Beginning an application: for oneself, for one of several organisations, or by phone."""

import pytest
from sqlalchemy import select

from portal.models import (
    AffiliationRole,
    Application,
    ApplicationState,
    AuditEvent,
    Invitation,
)
from tests.factories.base import days
from tests.support.browser import filled_in


@pytest.fixture
def call(make):
    spring_call = make.Call(title_en="Accelerator, spring")
    make.questions(spring_call, "short", "number")
    return spring_call


@pytest.fixture
def company(make):
    return make.Organisation(display_name="Nordlys Graphics")


@pytest.fixture
def founder(make, company):
    return make.colleague(company, "administrator", name="Kari Nes")


def actions(session):
    return session.scalars(select(AuditEvent.action).order_by(AuditEvent.seq)).all()


def test_a_founder_begins_for_the_organisation_and_lands_on_the_draft(
    browser, session, call, company, founder
):
    browser.sign_in(founder)

    browser.fill("programmes.begin", slug=call.slug)

    draft = session.scalar(select(Application))
    assert browser.response.location == f"/programmes/applications/{draft.id}"
    assert (draft.organisation_id, draft.lead_id) == (company.id, founder.id)
    assert (draft.state, draft.applicant_name) == (ApplicationState.DRAFT, "Nordlys Graphics")
    assert actions(session) == ["application.begun"]


def test_a_draft_has_the_name_that_its_organisation_has_today(
    browser, make, call, company, founder
):
    draft = make.Application(call=call, organisation=company)
    company.display_name = "Havbris Audio"
    browser.sign_in(founder)
    for endpoint, where in (
        ("site.desk", {}),
        ("programmes.applications", {}),
        ("programmes.application", {"id": draft.id}),
        ("programmes.section", {"id": draft.id, "position": 1}),
    ):
        told = browser.get(endpoint, **where).main.text
        assert ("Havbris Audio" in told, "Nordlys Graphics" in told) == (True, False), endpoint


@pytest.mark.both_databases
def test_beginning_twice_leads_to_the_one_draft(browser, session, call, founder):
    browser.sign_in(founder)
    browser.send("programmes.begin", slug=call.slug)
    first = browser.response.location
    browser.send("programmes.begin", slug=call.slug)
    assert browser.response.location == first
    assert len(session.scalars(select(Application)).all()) == 1


def test_nobody_begins_for_an_organisation_of_others(browser, session, make, call, founder):
    other = make.Organisation()
    browser.sign_in(founder)
    answers = {"organisation": str(other.id)}
    browser.send("programmes.begin", answers, slug=call.slug, expect=422)
    assert session.scalars(select(Application)).all() == []


def test_somebody_without_an_organisation_adds_one_first(browser, make, call):
    browser.sign_in(make.Person())
    browser.get("programmes.begin", slug=call.slug, expect=302)
    begin = browser.address("programmes.begin", slug=call.slug)
    assert browser.response.location == f"/organisations/new?next={begin}"


def test_an_unconfirmed_address_begins_nothing(browser, session, make, call, company):
    browser.sign_in(make.colleague(company, "administrator", verified_at=None))
    assert "Confirm your e-mail address" in browser.get("programmes.begin", slug=call.slug).text
    page = browser.send("programmes.begin", slug=call.slug, expect=422)
    assert "Confirm your e-mail address" in page.text
    assert session.scalars(select(Application)).all() == []


@pytest.mark.parametrize(
    ("opens", "closes", "words"),
    [(1, 9, "This call opens on"), (-9, -1, "This call closed on")],
)
def test_a_call_that_is_not_open_cannot_be_answered(
    browser, session, make, founder, opens, closes, words
):
    call = make.Call(opens_at=days(opens), closes_at=days(closes))
    browser.sign_in(founder)
    assert words in browser.get("programmes.begin", slug=call.slug).text
    assert words in browser.send("programmes.begin", slug=call.slug, expect=409).text
    assert session.scalars(select(Application)).all() == []


def test_staff_begin_and_fill_in_a_draft_by_phone_and_the_timeline_says_so(
    browser, session, make, call, company, founder
):
    browser.sign_in(make.staff("programmes", name="Ingrid Vik"))
    browser.fill("programmes.begin_for_others", {"organisation": "nordlys graphics"}, id=call.id)
    draft = session.scalar(select(Application))
    assert (draft.organisation_id, draft.lead_id) == (company.id, None)
    browser.fill("programmes.section", {"answer_short": "Lights"}, id=draft.id, position=1)
    browser.fill("programmes.section", {"answer_short": "More"}, id=draft.id, position=1)
    page = browser.get("programmes.application", id=draft.id)
    lines = [li.get_text(" ", strip=True) for li in page.select(".timeline li")]
    assert [line.split(" ", 2)[0] for line in lines] == ["Answer", "Application"]
    assert all("Ingrid Vik · for Nordlys Graphics" in line for line in lines)


def test_an_organisation_that_nobody_knows_is_a_mistake_at_the_field(browser, make, call):
    browser.sign_in(make.staff("programmes"))
    answers = {"organisation": "Nobody AS"}
    page = browser.fill("programmes.begin_for_others", answers, id=call.id, expect=422)
    assert "We know no organisation “Nobody AS”." in page.select_one("#organisation-error").text


def test_only_programme_staff_begin_for_others(browser, call, founder):
    browser.sign_in(founder)
    browser.get("programmes.begin_for_others", id=call.id, expect=403)


def test_a_colleague_is_invited_from_the_draft_with_one_click_and_one_field(browser, session, make):
    company = make.Organisation()
    draft = make.Application(call=make.Call(), organisation=company)
    make.questions(draft.call, "short")
    for page in ({"endpoint": "programmes.application"},
                 {"endpoint": "programmes.section", "position": 1}):  # fmt: skip
        browser.sign_in(make.colleague(company, "administrator"))
        here = browser.address(**page, id=draft.id)
        link = browser.open("GET", here).find("a", string="Invite a colleague")["href"]
        form = browser.open("GET", link).select_one("main form")
        assert form.find("a", string="Back")["href"] == here
        email = f"new{len(page)}@nordlys.example"
        browser.open("POST", link, data=filled_in(form) | {"email": email}, expect=302)
        assert browser.response.location == here
    assert session.scalars(select(Invitation.role).distinct()).all() == [AffiliationRole.MEMBER]
    browser.sign_in(make.colleague(company, "member"))
    page = browser.get("programmes.application", id=draft.id)
    assert "An administrator of your organisation can invite more colleagues." in page.text
