"""Annual accounts and groups: asked by the worker, kept year by year, shown to those concerned."""

from datetime import date, timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.members.organisations import jobs
from portal.models import (
    Cluster,
    CompanyAccounts,
    CompanyGroupLink,
    CompanyRecord,
    Job,
    NumberKind,
    Participation,
)
from portal.registers import client
from tests.support.statements import recorded_statements

LYD, LYS = "389869481", "351930152"
FIGURES = {
    "resultatregnskapResultat": {
        "driftsresultat": {
            "driftsresultat": 300_000, "driftsinntekter": {"sumDriftsinntekter": 4_500_000}
        },
        "aarsresultat": 210_000,
    },
    "egenkapitalGjeld": {"egenkapital": {"sumEgenkapital": 900_000}},
    "eiendeler": {"sumEiendeler": 2_000_000},
}  # fmt: skip


def year(of, **more):
    period = {"fraDato": f"{of}-01-01", "tilDato": f"{of}-12-31"}
    told = {"regnskapsperiode": period, "valuta": "NOK", "regnskapstype": "SELSKAP"}
    return told | FIGURES | more


def owned(number, name, basis, *children):
    told = {"organisasjonsnummer": number, "navn": name, "grunnlag": basis, "dato": "2024-05-01"}
    return told | {"knytningsform": {"kode": "KDAT"}, "children": list(children)}


@pytest.fixture
def company(make, session):
    """Make a company that the register of companies was asked about: `company(LYD)`."""

    def made(number=LYD, *, member=True, **record):
        row = make.Organisation(number=number, number_kind=NumberKind.NORWEGIAN)
        if member:
            make.Membership(organisation=row)
        record = {"name": row.legal_name, "asked_at": clock.now()} | record
        session.add(CompanyRecord(organisation=row, **record))
        session.commit()
        return row

    return made


@pytest.fixture
def work(app, session, monkeypatch):
    """Let the worker come round, so many days later."""
    now = clock.now() + timedelta(minutes=1)

    def done(*, days=0):
        monkeypatch.setattr(clock, "now", lambda: now + timedelta(days=days))
        session.commit()
        with app.test_request_context():
            jobs.ask_figures()
        session.expire_all()

    return done


def years(session):
    rows = select(CompanyAccounts).order_by(CompanyAccounts.last_on, CompanyAccounts.of_group)
    return session.scalars(rows).all()


def test_members_and_participants_are_asked_about_and_nobody_else(
    session, make, open_registers, company, work
):
    company(LYD)
    past = company(LYS, member=False)
    company("374650750", member=False)
    company("314852532", name="")  # a sole proprietor, of whom the register tells us nothing
    cohort = make.Cohort()
    session.add(Participation(cohort=cohort, organisation=past, joined_on=date(2024, 1, 1)))
    work()
    asked = {f"/{register}/{n}" for register in ("konsernstruktur", "regnskap") for n in (LYS, LYD)}
    assert set(open_registers.paths()) == asked
    work(days=1)
    assert open_registers.paths() == []


def test_a_series_grows_and_is_never_overwritten_by_nothing(session, open_registers, company, work):
    company()
    open_registers.bodies[f"/regnskap/{LYD}"] = [year(2024)]
    work()
    open_registers.bodies[f"/regnskap/{LYD}"] = [year(2025, valuta="EUR")]
    work(days=31)
    corrected = year(2025, valuta="EUR", resultatregnskapResultat={"aarsresultat": 7})
    open_registers.bodies[f"/regnskap/{LYD}"] = [corrected]
    work(days=62)
    del open_registers.bodies[f"/regnskap/{LYD}"]
    work(days=93)
    first, last = years(session)
    assert (first.last_on, first.currency, first.turnover) == (date(2024, 12, 31), "NOK", 4_500_000)
    assert (last.currency, last.turnover, last.result) == ("EUR", 4_500_000, 7)
    assert last.asked_at > first.asked_at


def test_a_year_in_another_currency_keeps_no_figure_of_the_first(
    session, open_registers, company, work
):
    company()
    open_registers.bodies[f"/regnskap/{LYD}"] = [year(2025)]
    work()
    open_registers.bodies[f"/regnskap/{LYD}"] = [
        year(2025, valuta="EUR", resultatregnskapResultat={"aarsresultat": 7})
    ]
    work(days=31)
    [row] = years(session)
    assert (row.currency, row.turnover, row.result) == ("EUR", None, 7)


def test_an_error_about_a_bank_is_remembered_and_disturbs_nobody(
    session, open_registers, company, work
):
    company(LYD)
    company(LYS)
    open_registers.statuses[f"/regnskap/{LYD}"] = 500
    open_registers.bodies[f"/regnskap/{LYS}"] = [year(2025)]
    work()
    assert len(years(session)) == 1
    assert session.scalar(select(func.count()).select_from(Job)) == 0
    open_registers.paths()
    work(days=1)
    assert open_registers.paths() == []
    work(days=8)
    assert open_registers.paths() == [f"/regnskap/{LYD}"]


def test_a_register_that_asks_for_patience_is_left_alone_for_so_long(
    session, open_registers, company, work
):
    company(LYD)
    company(LYS)
    open_registers.status, open_registers.headers = 429, {"Retry-After": "3600"}
    work()
    assert len(open_registers.paths()) == 1
    work()
    assert open_registers.paths() == []
    client.resting.clear()  # an hour later
    open_registers.status = 200
    open_registers.bodies |= {f"/regnskap/{number}": [year(2025)] for number in (LYD, LYS)}
    work()
    assert len(years(session)) == 2


def test_what_is_withdrawn_goes_from_here_too(app, session, open_registers, company, work):
    company()
    open_registers.bodies[f"/regnskap/{LYD}"] = [year(2025)]
    open_registers.bodies[f"/konsernstruktur/{LYD}"] = owned(
        "311", "MOR AS", "", owned(LYD, "FJORDLYD AS", "100 %")
    )
    work()
    open_registers.statuses[f"/regnskap/{LYD}"] = 410
    work(days=31)
    assert years(session) == []
    assert session.scalar(select(CompanyGroupLink.basis)) == "100 %"
    open_registers.status = 410
    open_registers.bodies["/enheter"] = {}
    open_registers.statuses["/enheter"] = 200
    session.scalar(select(CompanyRecord)).asked_at = None
    session.commit()
    with app.test_request_context():
        jobs.ask_registers()
    session.expire_all()
    assert session.scalar(select(CompanyRecord.name)) == ""
    assert session.scalar(select(CompanyGroupLink.id)) is None


def test_a_company_may_have_several_parents_and_links_end(session, open_registers, company, work):
    company()
    own = owned(LYD, "FJORDLYD AS", "99,99%")
    sister = owned(LYS, "BLÅFJELL LYS AS", "Indirekte mor", own | {"grunnlag": "20 %"})
    open_registers.bodies[f"/konsernstruktur/{LYD}"] = owned("311", "MOR AS", "", own, sister)
    work()
    links = select(CompanyGroupLink).order_by(CompanyGroupLink.parent, CompanyGroupLink.child)
    assert [(row.parent, row.child, row.basis) for row in session.scalars(links)] == [
        ("311", LYS, "Indirekte mor"), ("311", LYD, "99,99%"), (LYS, LYD, "20 %"),
    ]  # fmt: skip
    open_registers.bodies[f"/konsernstruktur/{LYD}"] = owned("311", "MOR AS", "", own)
    work(days=31)
    assert [row.ended_on is None for row in session.scalars(links)] == [False, True, False]


def test_its_people_and_staff_see_the_figures_and_the_public_does_not(
    make, browser, open_registers, company, work
):
    row = company()
    holding = year(2024, resultatregnskapResultat={"aarsresultat": -1_500_000})
    open_registers.bodies[f"/regnskap/{LYD}"] = [
        holding, year(2025, valuta="EUR"), year(2025, regnskapstype="KONSERN"),
    ]  # fmt: skip
    open_registers.bodies[f"/konsernstruktur/{LYD}"] = owned(
        "311", "MOR AS", "", owned(LYD, "FJORDLYD AS", "66,7%")
    )
    work()
    for person in (make.colleague(row, "member"), make.staff("programmes")):
        browser.sign_in(person)
        page = browser.get("members.organisation", slug=row.slug)
        table = page.select_one("[aria-labelledby=accounts] table").get_text(" ", strip=True)
        assert "2025 EUR 2024 NOK" in table
        assert "Turnover 4,500 – Not in the accounts" in table
        assert "-1,500" in table
        assert "Regnskapsregisteret" in page.select_one("[aria-labelledby=accounts]").text
        assert "Fjordlyd AS 66,7%" in page.select_one("[aria-labelledby=group]").get_text()
        assert "4,500" not in browser.get("members.preview", slug=row.slug).text


def test_another_number_is_another_company(session, make, browser, open_registers, company, work):
    row = company()
    open_registers.bodies[f"/regnskap/{LYD}"] = [year(2025)]
    work()
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"number": LYS}, slug=row.slug)
    session.expire_all()
    assert row.number == LYS
    assert years(session) == []
    assert session.scalar(select(CompanyRecord.id)) is None


def test_nothing_is_asked_once_staff_switch_it_off(session, open_registers, company, work):
    company()
    session.scalars(select(Cluster)).one().asks_registers = False
    work()
    assert open_registers.paths() == []


def test_many_members_are_asked_about_a_few_at_a_time_and_the_next_day_only_what_changed(
    app, session, make, open_registers, company, work, monkeypatch
):
    numbers = [str(300_000_000 + n) for n in range(60)]
    for number in numbers:
        company(number, name="", asked_at=None)
        open_registers.bodies[f"/regnskap/{number}"] = [year(2025)]

    def list_companies(question):
        found = [{"organisasjonsnummer": each, "navn": f"FIRMA {each} AS"}
                 for each in question["organisasjonsnummer"].split(",")]  # fmt: skip
        return {"_embedded": {"enheter": found}}

    open_registers.bodies["/enheter"] = list_companies
    with app.test_request_context():
        jobs.ask_registers()
    assert open_registers.paths() == ["/enheter"] * 2
    for _ in range(3):
        with recorded_statements() as statements:
            work()
        assert len(open_registers.paths()) == 40
        assert len(statements) <= 2 + 1 + 40 * 3
    work()
    assert open_registers.paths() == []
    assert len(years(session)) == 60

    tomorrow = clock.now() + timedelta(hours=25)  # as long as the longest day
    monkeypatch.setattr(clock, "now", lambda: tomorrow)
    changed = {"organisasjonsnummer": numbers[7], "oppdateringsid": 1}
    open_registers.bodies["/oppdateringer/enheter"] = {
        "_embedded": {"oppdaterteEnheter": [changed]}
    }
    with app.test_request_context():
        jobs.ask_registers()
    work(days=2)
    assert open_registers.paths() == [
        "/oppdateringer/enheter", "/enheter", f"/regnskap/{numbers[7]}",
        f"/konsernstruktur/{numbers[7]}",
    ]  # fmt: skip


def test_a_large_group_is_shown_without_sisters_until_the_register_withdraws_it(
    make, browser, open_registers, company, work
):
    row = company()
    sisters = [owned(f"4{n}", f"SØSTER {n} AS", "100 %") for n in range(20)]
    own = owned(LYD, "FJORDLYD AS", "60 %", owned("313", "DATTER AS", "100 %"))
    mother = owned("312", "MOR AS", "90 %", *sisters, own)
    open_registers.bodies[f"/konsernstruktur/{LYD}"] = owned("311", "MORMOR AS", "", mother)
    work()
    browser.sign_in(make.colleague(row))
    group = browser.get("members.organisation", slug=row.slug).select_one("[aria-labelledby=group]")
    tree = group.ul.get_text(" ", strip=True)
    assert tree == "Mormor AS Mor AS 90 % Fjordlyd AS 60 % Datter AS 100 %"
    assert "more companies than are shown" in group.text
    open_registers.statuses[f"/konsernstruktur/{LYD}"] = 410
    work(days=31)
    browser.sign_in(make.colleague(row))
    assert not browser.get("members.organisation", slug=row.slug).select("#group")


def test_a_former_member_is_asked_about_its_group_until_it_is_in_none(
    app, session, make, open_registers, at
):
    number = "351930152"
    firm = make.Organisation(number=number, number_kind=NumberKind.NORWEGIAN)
    membership = make.Membership(organisation=firm)
    session.add(CompanyRecord(organisation=firm, name="Lys AS", asked_at=clock.now()))
    child = {"organisasjonsnummer": number, "navn": "LYS AS", "grunnlag": "100 %"}
    group = {"organisasjonsnummer": "389869481", "navn": "LYD AS", "children": [child]}
    open_registers.bodies[f"/konsernstruktur/{number}"] = group
    asked = []
    for _month in range(3):
        session.commit()
        at(clock.now() + timedelta(days=40))
        with app.test_request_context():
            jobs.ask_figures()
        asked.append(len(open_registers.requests))
        open_registers.requests.clear()
        open_registers.bodies.clear()
        membership.ends_on, membership.end_reason = clock.now().date(), "resigned"
    assert asked == [2, 1, 0]
    assert session.scalar(select(CompanyGroupLink.ended_on))


def test_applicants_are_looked_up_while_they_wait_or_are_compared(
    make, open_registers, company, work
):
    waiting, turned_down = company(LYD, member=False), company(LYS, member=False)
    make.Application(organisation=waiting, sent=True)
    row = make.Application(organisation=turned_down, sent=True, state="unsuccessful")
    make.Application(sent=True, state="unsuccessful", figures_agreed_at=clock.now())
    work()
    asked = " ".join(open_registers.paths())
    assert f"konsernstruktur/{LYD}" in asked
    assert f"/{LYS}" not in asked
    row.figures_agreed_at = clock.now()
    work()
    assert f"regnskap/{LYS}" in " ".join(open_registers.paths())


def test_what_is_told_of_one_company_ends_no_link_of_another(
    session, open_registers, company, work
):
    for day, number in enumerate((LYD, LYS)):
        company(number)
        own = owned(number, "DATTER AS", "100 %")
        open_registers.bodies[f"/konsernstruktur/{number}"] = owned("311", "MOR AS", "", own)
        work(days=day)
    assert session.scalars(select(CompanyGroupLink.ended_on)).all() == [None, None]


def test_another_number_of_one_company_leaves_the_accounts_of_the_others(
    session, make, browser, open_registers, company, work
):
    row, other = company(), company(LYS)
    open_registers.bodies |= {f"/regnskap/{number}": [year(2025)] for number in (LYD, LYS)}
    work()
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"number": "346281944"}, slug=row.slug)
    assert [each.organisation_id for each in years(session)] == [other.id]
    assert session.scalars(select(CompanyRecord.organisation_id)).all() == [other.id]


def test_a_link_that_ended_keeps_its_last_day(session, open_registers, company, work):
    company(LYD)
    ends = []
    for day, parent in ((0, "311"), (100, "312"), (200, "312")):
        own = owned(LYD, "DATTER AS", "100 %")
        open_registers.bodies[f"/konsernstruktur/{LYD}"] = owned(parent, "MOR AS", "", own)
        work(days=day)
        ends.append(session.scalar(select(CompanyGroupLink.ended_on).filter_by(parent="311")))
    assert ends[0] is None
    assert ends[1] is not None
    assert ends[2] == ends[1]


def test_nobody_asks_for_the_figures_of_a_company_that_was_taken_over(
    make, open_registers, company, work
):
    bought = company(member=False)
    make.Participation(organisation=bought)  # one that stayed behind: the other has a place there
    bought.merged_into_id = make.Organisation().id
    work()
    assert LYD not in " ".join(open_registers.paths())
