"""Who registers their company chooses it from the register, and types it when that is silent."""

import pytest
from sqlalchemy import select

from portal.models import Application, Cluster, NumberKind, Organisation, SizeClass
from portal.registers import sources
from tests.support.registers import registers

LYD, LYS = "389869481", "351930152"


@pytest.fixture
def demo_registers(session):
    """The registers of the demo answer, inside this process."""
    cluster = session.scalar(select(Cluster))
    cluster.demo = cluster.asks_registers = True
    session.commit()


@pytest.fixture
def founder(make, browser):
    person = make.Person()
    browser.sign_in(person)
    return person


def test_one_tap_takes_over_what_the_register_knows(browser, session, demo_registers, founder):
    page = browser.get("members.new_organisation", q="blåfjell lyd as")
    assert [each["value"] for each in page.select("#companies button")] == [LYD]
    browser.press("members.new_organisation", "Blåfjell Lyd AS", q=LYD)
    company = session.scalar(select(Organisation))
    assert (company.legal_name, company.display_name) == ("Blåfjell Lyd AS", "Blåfjell Lyd")
    assert (company.number, company.legal_form, company.place) == (LYD, "AS", "Bergen")
    assert (company.address, company.size) == ("Strandveien 2, 5003", SizeClass.SMALL)


def test_it_goes_on_to_the_first_questions_of_the_call(
    browser, session, make, demo_registers, founder
):
    call = make.Call()
    make.questions(call, "short")
    session.commit()
    browser.get("programmes.begin", slug=call.slug, expect=302)
    address = browser.response.location
    page = browser.open("GET", f"{address}&q={LYS}")
    form = page.select_one("#companies form")
    data = {"company": LYS, "csrf_token": form.select_one("[name=csrf_token]")["value"]}
    browser.open("POST", form["action"], data=data, expect=302)
    application = session.scalar(select(Application))
    assert application.organisation.number == LYS
    assert browser.response.location.endswith(f"/applications/{application.id}/sections/1")


def test_a_company_that_is_here_is_joined_and_not_made_twice(
    browser, session, make, demo_registers, founder
):
    make.Organisation(number=LYD, number_kind=NumberKind.NORWEGIAN)
    browser.press("members.new_organisation", "Blåfjell Lyd AS", q=LYD)
    assert browser.response.location == f"/organisations/join/NO/{LYD}"
    assert len(session.scalars(select(Organisation)).all()) == 1


@pytest.mark.parametrize("status", [404, 410, 429, 500, "silent"])
def test_who_finds_nothing_gets_on_by_hand(browser, session, founder, monkeypatch, status):
    session.scalar(select(Cluster)).asks_registers = True
    with registers() as answers:
        answers.wait, answers.status = (1.0, 200) if status == "silent" else (0.0, status)
        register = answers.register(seconds=0.2 if status == "silent" else 2)
        monkeypatch.setattr(sources, "companies", lambda **_: register)
        page = browser.get("members.new_organisation", q="Blåfjell")
        assert page.select_one("details input[name=number]")
        assert page.select_one("#companies").get_text(strip=True)
        browser.send("members.choose_company", {"company": LYD})
        assert browser.response.location.startswith("/organisations/new/details?")
    answers = {"number_kind": "norwegian", "number": LYD, "country": "NO"}
    browser.fill("members.new_organisation", answers, form="main details form")
    assert "/organisations/new/details" in browser.response.location


def test_nobody_is_asked_before_staff_switch_it_on(browser, founder, monkeypatch):
    monkeypatch.setattr("portal.registers.client.download", None)
    page = browser.get("members.new_organisation", q="Blåfjell")
    assert page.select_one("#companies") is None


def test_a_double_click_registers_one_company_and_goes_on(
    browser, session, demo_registers, founder
):
    for _ in range(2):
        browser.send("members.choose_company", {"company": LYD})
        assert browser.response.location == "/organisations/blafjell-lyd"
    assert len(session.scalars(select(Organisation)).all()) == 1


def test_who_sends_no_company_types_it(browser, make, demo_registers, founder):
    make.Organisation(number=None)
    browser.send("members.choose_company")
    assert browser.response.location.startswith("/organisations/new/details?")


def test_a_number_that_no_company_has_goes_on_by_hand(browser, session, demo_registers, founder):
    """As that of a sole proprietor, of whom the register tells us nothing."""
    page = browser.get("members.new_organisation", q="312 345 676")
    assert "sole proprietors write the rest themselves" in page.select_one("#companies").text
    assert page.select_one("#by-hand[open] [name=number]")["value"] == "312345676"


@pytest.mark.parametrize(
    ("where", "kind"),
    [
        ({"number_kind": "foreign", "number": "556677-8899", "country": "SE"}, "company"),
        ({"number_kind": "norwegian", "number": "312345676"}, "company"),
        ({"number_kind": "none", "number": ""}, "association"),
    ],
    ids=["foreign", "sole proprietor", "association"],
)
def test_whom_the_register_does_not_tell_of_writes_on_the_same_page(
    browser, session, demo_registers, founder, where, kind
):
    browser.fill("members.new_organisation", where, form="#by-hand form", q="Havbris Lyd")
    page = browser.open("GET", browser.response.location)
    assert page.select_one("#legal_name")["value"] == "Havbris Lyd"
    form = {each["name"]: each.get("value", "") for each in page.select("main input")}
    answers = {"kind": kind, "size": "micro", "language": "en", "logo": ""}
    browser.open("POST", browser.response.request.full_path, data=form | answers, expect=302)
    company = session.scalar(select(Organisation))
    assert (company.number or "", company.kind) == (where["number"], kind)
    assert company.country == where.get("country", "NO")
