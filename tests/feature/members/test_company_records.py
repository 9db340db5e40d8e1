"""What the register of companies says later: asked by the worker, looked at by staff."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.members.organisations import jobs
from portal.models import (
    Cluster,
    CompanyRecord,
    Counter,
    NumberKind,
    Organisation,
    OrganisationProposal,
)
from portal.registers import sources
from tests.support.registers import registers

LYD, LYS = "389869481", "351930152"


def register_entry(number, name, **more):
    return {"organisasjonsnummer": number, "navn": name, "organisasjonsform": {"kode": "AS"}} | more


@pytest.fixture
def answers(monkeypatch):
    with registers() as found:
        monkeypatch.setattr(sources, "companies", lambda **_: found.register())
        yield found


@pytest.fixture
def company(make):
    return make.Organisation(
        legal_name="Fjordlyd AS", display_name="Fjordlyd", number=LYD,
        number_kind=NumberKind.NORWEGIAN,
    )  # fmt: skip


def ask(app, session, answers, *companies):
    answers.bodies["/enheter"] = {"_embedded": {"enheter": list(companies)}}
    session.commit()
    with app.test_request_context():
        jobs.ask_registers()
    session.expire_all()


def test_another_name_is_a_proposal_on_the_desk_of_staff(
    app, session, make, browser, answers, company
):
    ask(app, session, answers, register_entry(LYD, "FJORDLYD NORGE AS", antallAnsatte=12))
    browser.sign_in(make.staff("membership"))
    assert "The register says something new about Fjordlyd" in browser.get("site.desk").text
    page = browser.get("members.company_record", slug=company.slug)
    assert "Fjordlyd Norge AS" in page.text
    browser.press("members.company_record", "Take the name over", slug=company.slug)
    assert company.legal_name == "Fjordlyd Norge AS"
    assert "The register says" not in browser.get("site.desk").text


@pytest.mark.parametrize(("before", "after"), [("", "59.200"), ("60.100", "60.100")])
def test_the_industry_is_taken_over_unless_staff_corrected_it(
    app, session, answers, company, before, after
):
    company.industry_code = before
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", naeringskode1={"kode": "59.200"}))
    assert company.industry_code == after


def test_what_staff_left_is_not_asked_again_until_it_changes(
    app, session, make, browser, answers, company
):
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", konkurs=True))
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.company_record", slug=company.slug)
    assert "Bankrupt" in page.text
    browser.press("members.company_record", "Leave it as it is", slug=company.slug)
    session.scalar(select(CompanyRecord)).asked_at = None
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", konkurs=True))
    assert session.scalar(select(CompanyRecord)).news_since is None


def test_who_is_registered_later_adds_the_number_and_is_completed(
    app, session, make, browser, answers
):
    company = make.Organisation(
        legal_name="Fjordlyd", number=None, number_kind=NumberKind.NONE, place="Voss", size=None
    )
    where = {"slug": company.slug}
    browser.sign_in(make.colleague(company, "administrator"))
    number = {"number_kind": "norwegian", "number": LYD, "legal_name": "Fjordlyd AS"}
    browser.fill("members.identity", number, **where)
    browser.sign_in(make.staff("membership"))
    proposal = session.scalar(select(OrganisationProposal))
    browser.send("members.accept_proposal", id=proposal.id, **where)
    address = {"adresse": ["Kaien 1"], "postnummer": "5003", "poststed": "BERGEN"}
    more = {"antallAnsatte": 12, "hjemmeside": "fjordlyd.example", "forretningsadresse": address}
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", **more))
    assert (company.legal_form, company.address, company.size) == ("AS", "Kaien 1, 5003", "small")
    assert company.website == "https://fjordlyd.example"
    assert company.place == "Voss", "what they wrote stays"
    assert "from the register of companies" in browser.get("members.organisation", **where).text
    company.website = ""
    session.scalar(select(CompanyRecord)).asked_at = None
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", **more))
    assert company.website == "", "what they emptied stays empty"


def test_another_number_is_asked_about_anew(app, session, make, browser, answers, company):
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", konkurs=True))
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"number": LYS}, slug=company.slug)
    assert session.scalar(select(CompanyRecord)) is None


def test_what_agrees_is_no_news(app, session, answers, company):
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS"))
    record = session.scalar(select(CompanyRecord))
    assert (record.name, record.news_since) == ("Fjordlyd AS", None)


def test_the_next_day_only_what_changed_is_asked(app, session, make, answers, company):
    make.Organisation(number=LYS, number_kind=NumberKind.NORWEGIAN, legal_name="Blåfjell Lys AS")
    both = register_entry(LYD, "FJORDLYD AS"), register_entry(LYS, "BLÅFJELL LYS AS")
    ask(app, session, answers, *both)
    session.get(Counter, jobs.CHANGES).value -= 1
    changed = {"oppdaterteEnheter": [{"organisasjonsnummer": LYS, "oppdateringsid": 1}]}
    answers.bodies["/oppdateringer/enheter"] = {"_embedded": changed}
    answers.requests.clear()
    ask(app, session, answers, register_entry(LYS, "BLÅFJELL LYS AS"))
    assert [question.get("organisasjonsnummer") for _path, question in answers.requests] == [
        None,
        LYS,
    ]


def test_of_whom_the_register_tells_no_more_nothing_is_kept(app, session, answers, company):
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS", antallAnsatte=7))
    session.scalar(select(CompanyRecord)).asked_at = None
    ask(app, session, answers)
    record = session.scalar(select(CompanyRecord))
    assert (record.name, record.employees) == ("", None)


def test_a_register_that_is_down_is_asked_next_time(app, session, answers, company):
    answers.status = 503
    ask(app, session, answers)
    assert session.scalar(select(CompanyRecord)) is None


def test_nothing_is_asked_before_staff_switch_it_on(app, session, company):
    assert not session.scalar(select(Cluster)).asks_registers
    with app.test_request_context():
        jobs.ask_registers()
    assert session.scalar(select(CompanyRecord)) is None


def test_who_decides_on_an_application_sees_what_the_register_says(session, make, browser, company):
    application = make.Application(organisation=company)
    now = clock.now()
    session.add(CompanyRecord(organisation=company, name="Fjordlyd AS", employees=21, asked_at=now))
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.assess", id=application.id)
    assert "Enhetsregisteret" in page.text
    assert session.scalar(select(Organisation)) is company


@pytest.fixture
def ask_later(app, session, answers, at):
    """Ask once more, some days later, without news of a change."""
    answers.bodies["/oppdateringer/enheter"] = {}

    def again(days, *companies):
        at(clock.now() + timedelta(days=days))
        ask(app, session, answers, *companies)
        return session.scalars(select(CompanyRecord)).one()

    return again


def test_a_bankruptcy_is_news_after_a_winding_up_was_seen(browser, make, company, ask_later):
    ask_later(0, register_entry(LYD, "FJORDLYD AS", underAvvikling=True))
    browser.sign_in(make.staff("membership"))
    browser.press("members.company_record", "Leave it as it is", slug=company.slug)
    assert ask_later(91, register_entry(LYD, "FJORDLYD AS", underAvvikling=True)).news_since is None
    assert ask_later(91, register_entry(LYD, "FJORDLYD AS", konkurs=True)).news_since


def test_an_error_about_one_company_wipes_nothing(answers, company, ask_later):
    ask_later(0, register_entry(LYD, "FJORDLYD AS", konkurs=True))
    answers.bodies[f"/enheter/{LYD}"] = register_entry(LYD, "FJORDLYD AS", slettedato="2026-12-01")
    answers.statuses[f"/enheter/{LYD}"] = 500
    record = ask_later(91)
    assert record.bankrupt
    assert record.asked_at < clock.now() - timedelta(days=90)
    answers.statuses.clear()
    assert ask_later(6).deleted_on is None
    assert ask_later(2).deleted_on


def test_changes_are_read_from_the_midnight_of_the_cluster(answers, at, company, ask_later):
    at(datetime(2027, 6, 9, 22, 5, tzinfo=UTC))
    ask_later(0, register_entry(LYD, "FJORDLYD AS"))
    ask_later(1)
    assert {"dato": "2027-06-09T22:00:00.000Z", "size": "10000"} in [q for _, q in answers.requests]


def test_another_number_brings_its_own_form_and_industry(browser, make, company, ask_later):
    facts = {"organisasjonsform": {"kode": "DA"}, "naeringskode1": {"kode": "59.200"}}
    ask_later(0, register_entry(LYD, "FJORDLYD DA", **facts))
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"number": LYS}, slug=company.slug)
    ask_later(0, register_entry(LYS, "FJORDLYD AS", naeringskode1={"kode": "62.100"}))
    assert (company.legal_form, company.industry_code) == ("AS", "62.100")


def test_of_a_sole_proprietor_only_that_is_kept(answers, company, ask_later):
    facts = {"organisasjonsform": {"kode": "ENK"}, "naeringskode1": {"kode": "59.200"}}
    record = ask_later(0, register_entry(LYD, "KARI NORDMANN", **facts))
    assert (company.legal_form, company.industry_code, record.name) == ("ENK", "", "")
    answers.requests.clear()
    ask_later(91)
    assert LYD not in str(answers.requests)


def test_news_of_a_change_keeps_the_day_of_the_last_answer(answers, company, ask_later):
    asked_at = ask_later(0, register_entry(LYD, "FJORDLYD AS")).asked_at
    changes = {"oppdaterteEnheter": [{"organisasjonsnummer": LYD, "oppdateringsid": 1}]}
    answers.bodies["/oppdateringer/enheter"] = {"_embedded": changes}
    answers.statuses[f"/enheter/{LYD}"] = 500
    assert ask_later(1).asked_at == asked_at
    assert ask_later(1, register_entry(LYD, "FJORDLYD AS", konkurs=True)).bankrupt


def test_a_name_that_staff_typed_as_the_register_has_it_leaves_the_desk(
    app, browser, make, session, answers, company
):
    ask(app, session, answers, register_entry(LYD, "FJORDLYD NORGE AS"))
    browser.sign_in(make.staff("membership"))
    for name, is_news in (("Fjordlyd Sør AS", True), ("Fjordlyd Norge AS", False)):
        browser.fill("members.identity", {"legal_name": name}, slug=company.slug)
        assert ("says something new" in browser.get("site.desk").text) is is_news


def test_staff_find_again_what_they_left(app, session, make, browser, answers, company):
    def is_linked_for(person):
        browser.sign_in(person)
        page = browser.get("members.identity", slug=company.slug)
        return bool(page.select(f"a[href='/organisations/{company.slug}/register']"))

    staff = make.staff("membership")
    assert not is_linked_for(staff)
    ask(app, session, answers, register_entry(LYD, "FJORDLYD NORGE AS"))
    browser.press("members.company_record", "Leave it as it is", slug=company.slug)
    assert is_linked_for(staff)
    assert not is_linked_for(make.colleague(company))


def test_the_page_tells_age_size_and_end_of_a_company(browser, session, make, company):
    record = CompanyRecord(
        organisation=company, name=company.legal_name, asked_at=clock.now(),
        founded_on=date(1999, 1, 2), employees=12345, deleted_on=date(2026, 3, 1),
    )  # fmt: skip
    session.add(record)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.company_record", slug=company.slug)
    facts = {fact.text for fact in page.select("dd")}
    assert {"2 January 1999", "12,345", "Deleted on 1 March 2026"} <= facts


def test_nobody_asks_about_a_company_that_was_taken_over(app, session, make, answers, company):
    company.merged_into_id = make.Organisation().id
    ask(app, session, answers, register_entry(LYD, "FJORDLYD AS"))
    assert "/enheter" not in [path.partition("?")[0] for path in answers.paths()]
