"""Staff see how the cluster stands, and the worker keeps each value with its day."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from portal.core import clock
from portal.excellence.indicators import jobs
from portal.excellence.indicators.presentation import write_value
from portal.excellence.indicators.queries import indicators as queries
from portal.models import (
    Assessment,
    EvidenceDocument,
    Indicator,
    IndicatorReading,
    IndicatorUnit,
    OfficePost,
    Organisation,
    OrganisationKind,
    Person,
    SizeClass,
)
from portal.platform import signals
from portal.platform.database import transaction
from portal.platform.jobs import drain, record_heartbeat
from tests.feature.excellence.indicators.conftest import NOW


@pytest.fixture
def office(app, session, browser, make):
    """Somebody who looks after the members, with the first set of indicators."""
    with app.app_context(), transaction():
        signals.send(signals.CLUSTER_FOUNDED, now=clock.now())
    browser.sign_in(make.staff("membership"))
    return browser


def work_out(app, session):
    session.commit()
    with app.app_context():
        jobs.read_indicators()


def test_a_value_is_kept_with_the_day_from_which_it_is_so(app, session, make, member, at):
    make.Indicator(calculation="business_share")
    member("Nordlys")
    work_out(app, session)
    at(NOW + timedelta(days=1))
    work_out(app, session)
    kept = select(IndicatorReading).where(IndicatorReading.calculation == "business_share")
    first = session.scalars(kept).one()  # nothing has changed, so there is no second row
    assert (first.value, first.as_of) == (100_00, NOW.date())
    member("Kommunen", kind="public")
    work_out(app, session)
    with app.app_context():
        was, became = (
            queries.values((NOW + timedelta(days=days)).date())["business_share"].value
            for days in (0, 1)
        )
    assert (was, became) == (100_00, 50_00)


def test_a_new_cluster_is_not_said_to_have_a_strategy(app, session, office):
    work_out(app, session)
    for code, words in (("4.2", "that covers this year: 0."), ("4.5", "It takes a strategy")):
        id = session.scalar(select(Indicator.id).where(Indicator.code == code))
        assert words in office.get("label.indicator", id=id).text


def test_one_indicator_is_counted_in_the_singular(app, session, office, member):
    member("Nordlys")
    work_out(app, session)
    assert [each.text for each in office.get("label.index").select(".stat span")] == [
        "has something to show",
        "is below our own aim",
        "miss an official minimum",
    ]


def test_an_aim_of_our_own_may_ask_for_more_than_a_number(app, session, office, member, make):
    """The first set aims at half businesses and three kinds of members, and at news in English."""

    def standings():
        work_out(app, session)
        page = office.get("label.index")
        rows = {row.th.text[:4].strip(): row for row in page.select("tbody tr")}
        return [rows[code].select("td")[-1].get_text(strip=True) for code in ("1.2", "4.12")]

    for kind in ("company", "startup", "research"):
        member(kind, kind=kind)
    for month in range(12):
        make.story(language="nb", published_at=NOW - timedelta(days=30.5 * month))
    assert standings() == ["Below our own aim", "Below our own aim"]
    for code, lacks in (("1.2", "three kinds of members"), ("4.12", "news in English")):
        id = session.scalar(select(Indicator.id).where(Indicator.code == code))
        assert f"Our aim also asks for {lacks}." in office.get("label.indicator", id=id).text
    member("Kommunen", kind="public")
    make.story(published_at=NOW - timedelta(days=1))
    assert standings() == ["Reached", "Reached"]


@pytest.mark.both_databases
def test_a_year_in_which_nothing_changed_has_the_value_of_the_year_before(session, office, make):
    indicator = make.Indicator(calculation="business_share", unit="percent")
    listed = {"numbers": {}, "counted": [], "missing": [], "totals": [0, 0]}
    for day, value in (
        (date(2022, 5, 11), 70_00),
        (date(2022, 12, 31), 80_00),
        (date(2024, 1, 1), 60_00),
        (date(2026, 5, 12), 50_00),  # tomorrow
    ):
        known = {"as_of": day, "calculated_at": NOW, "value": value, "listed": listed}
        session.add(IndicatorReading(calculation="business_share", **known))
    session.commit()
    shown = office.get("label.indicator", id=indicator.id).select("figure.chart tr")
    years = [row.get_text(" ", strip=True) for row in shown]
    assert years == ["2022 80", "2023 80", "2024 60", "2025 60", "2026 60"]


def test_staff_see_how_each_indicator_stands_and_why(app, session, office, member, make, at):
    make.InitiativePartner(organisation=member("Nordlys"), created_at=NOW)
    member("Kommunen", kind="public")
    work_out(app, session)
    page = office.get("label.index")
    assert "not official" in page.text
    assert len(page.select("tbody tr")) == 31
    composition = session.scalars(select(Indicator).where(Indicator.code == "1.2")).one()
    page = office.get("label.indicator", id=composition.id)
    assert "Members that are companies or start-ups: 1 of 2." in page.text
    assert "Our own aim: 50 %" in page.text
    at(NOW + timedelta(days=2))
    work_out(app, session)
    office.sign_in(make.staff("membership"))
    committed = session.scalar(select(Indicator.id).where(Indicator.code == "1.1"))
    page = office.get("label.indicator", id=committed)
    assert "So since 11 May 2026, last worked out on Wednesday 13 May 2026 at 12:00." in page.text
    lists = {
        each.h2.text: [name.text for name in each.select("tbody th")]
        for each in page.select("main details")
    }
    assert lists == {"What counts": ["Nordlys"], "What is missing": ["Kommunen"]}


def test_a_profile_for_platforms_says_what_is_missing(app, session, office, make, member):
    sizes = [SizeClass.MICRO] * 9 + [SizeClass.SMALL] * 4 + [SizeClass.LARGE, None]
    *others, last = [member(f"Member {number}", size=size) for number, size in enumerate(sizes)]
    for company in others:
        make.InitiativePartner(organisation=company, created_at=NOW)
    work_out(app, session)
    too_few = "14 members have a proof of commitment. Platforms ask for at least 15."
    assert too_few in office.get("label.platforms").text
    office.get("label.export_profile", kind="csv")
    missing = [line for line in office.response.text.splitlines() if "Platforms ask" in line]
    assert (missing[0], len(missing)) == (f"What is missing;{too_few};", 3)
    office.get("label.export_profile", kind="csv", language="nb")
    assert "Hva som mangler;14 medlemmer" in office.response.text
    make.InitiativePartner(organisation=last, created_at=NOW)
    work_out(app, session)
    page = office.get("label.platforms").text
    assert "proof of commitment" not in page
    assert "at least two of these" in page
    assert "at least half a post" in page
    session.scalars(select(Organisation)).first().kind = OrganisationKind.RESEARCH
    person = make.Person()
    make_post = OfficePost(person_id=person.id, title="Manager", percent=50, from_on=NOW.date())
    session.add(make_post)
    make.CatalogueItem(created_at=NOW)
    make.CatalogueItem(created_at=NOW, initiative=None, name_en="Advice", kind="other")
    make.CatalogueItem(created_at=NOW, name_en="Closed", is_open=False)
    make.CatalogueItem(created_at=NOW, name_en="Of a draft", initiative__state="draft")
    work_out(app, session)
    page = office.get("label.platforms")
    assert "Platforms ask for" not in page.text
    services = [each.text for each in page.select("[aria-labelledby=part-4] li")]
    assert services == ["Advice, Other help", "Hours with an expert, Time with an expert"]
    office.get("label.export_profile", kind="csv")
    assert office.response.text.splitlines()[1:] == [
        "Members by kind;Start-up;14",
        "Members by kind;Research or education;1",
        "Members by size;Fewer than 10 people;9",
        "Members by size;10 to 49 people;4",
        "Members by size;250 people or more;1",
        "Members by size;Size not known;1",
        "Team, in percent of a full post;Manager;50",
        "Services;Advice, Other help;",
        "Services;Hours with an expert, Time with an expert;",
    ]
    office.get("label.export_profile", kind="xlsx")
    assert load_workbook(BytesIO(office.response.data)).active["C2"].value == 14
    office.get("label.export_profile", kind="csv", language="nb")
    assert "Medlemmer etter kategori;Oppstartsbedrift;14" in office.response.text
    assert "Oppstartsbedrift" in office.get("label.platforms", language="nb").text


@pytest.mark.parametrize("other", ["association", "public"])
def test_companies_start_ups_and_finance_are_one_side_and_49_per_cent_no_half_post(
    app, session, office, member, other
):
    for kind in ("company", "startup", "finance"):
        member(kind, kind=kind)
    session.add(OfficePost(name="Åse Moe", title="Manager", percent=49, from_on=NOW.date()))
    work_out(app, session)
    page = office.get("label.platforms").text
    assert "at least two of these" in page
    assert "The office has 0.49 posts. Platforms ask for at least half a post." in page
    member("Another side", kind=other)
    work_out(app, session)
    assert "at least two of these" not in office.get("label.platforms").text


def test_a_minimum_is_nothing_to_show(browser, make):
    missed = make.Indicator(calculation="", unit=IndicatorUnit.NUMBER, minimum=15_00)
    make.Indicator(indicator_set=missed.indicator_set, calculation="", unread="See the handbook")
    browser.sign_in(make.staff("membership"))
    assert "0 / 2" in browser.get("label.index").text


def test_a_value_is_not_rounded_up_to_the_minimum_that_it_misses(app):
    with app.test_request_context():
        written = [write_value(value, IndicatorUnit.NUMBER) for value in (96, 100, 450, 79_96)]
    assert written == ["0.96", "1", "4.5", "79.96"]


def indicator_of(session, code):
    return session.scalars(select(Indicator).filter_by(code=code)).one()


def test_an_indicator_shows_its_value_of_an_earlier_day(app, session, office, member, at):
    member("Nordlys")
    work_out(app, session)
    at(NOW + timedelta(hours=14))
    member("Kommunen", kind="public")
    work_out(app, session)
    office.sign_in(session.scalars(select(Person)).first())
    id = indicator_of(session, "1.2").id
    for day, words in (("", "50 %"), ("2026-05-11", "100 %"), ("2020-01-01", "No value is kept")):
        page = office.get("label.indicator", id=id, day=day)
        shown = page.select_one("[aria-labelledby=value] p").text
        assert words in shown.replace("\N{NO-BREAK SPACE}", " ")


def test_an_indicator_shows_who_does_what_about_it(session, office, make):
    indicator = indicator_of(session, "2.7")
    owner = make.staff("editor", name="Eli Vik")
    session.add(
        EvidenceDocument(owner=owner, code="2.7", title="Statutes", due_on=date(2027, 3, 1))
    )
    office.press("assessments.index", "Begin to get ready")
    assessment = session.scalars(select(Assessment)).one()
    where = {"id": assessment.id, "position": indicator.position}
    office.fill("assessments.question", {"own_points": "3"}, **where)
    make.AssessmentTask(assessment=assessment, indicator=indicator, title="Find the minutes")
    page = office.get("label.indicator", id=indicator.id)
    for words in ("Eli Vik", "by 1 March 2027", "Our own score: 3 of 4.", "Find the minutes"):
        assert words in page.text
    assert page.select_one("[aria-labelledby=todo] a").text == "Go there"


def test_three_years_for_a_strategy_are_an_aim_of_our_own(app, session, office, make):
    old = make.Strategy(first_year=2023, last_year=2027, resolution__decided_on=date(2023, 2, 1))
    make.StrategyReview(created_at=NOW, strategy=old, year=2025)
    work_out(app, session)

    def line():
        rows = office.get("label.index").select("tbody tr")
        return next(row.text for row in rows if row.th.text.startswith("4.5"))

    assert "(our aim)" in line()
    assert "Below our own aim" in line()
    indicator_of(session, "4.5").minimum = 100
    assert "Reached" in line()


def test_the_mean_of_satisfaction_stands_in_its_formula(app, session, office, make):
    asked = make.Consultation(opens_on=date(2026, 3, 1), closes_on=date(2026, 3, 31))
    question = make.ConsultationQuestion(consultation=asked, kind="rating", satisfaction=True)
    for rating in (4, 5):
        response = make.ConsultationResponse(consultation=asked, sent_at=NOW)
        make.ConsultationAnswer(response=response, question=question, number=rating, text="")
    work_out(app, session)
    page = office.get("label.indicator", id=indicator_of(session, "5.3").id)
    assert "4.5" in page.select_one("[aria-labelledby=value]").text


@pytest.mark.parametrize("day", ["2026-02-30", "2030-01-01"])
def test_an_indicator_says_when_it_shows_today_instead(session, office, day):
    id = indicator_of(session, "1.2").id
    assert "This is today." in office.get("label.indicator", id=id, day=day).text
    assert "This is today." not in office.get("label.indicator", id=id, day="2026-05-11").text


def test_the_office_may_open_every_page_that_an_indicator_leads_to(office, session):
    pages = [office.get("label.indicator", id=id) for id in session.scalars(select(Indicator.id))]
    links = {link["href"] for page in pages for link in page.select("[aria-labelledby=todo] a")}
    assert "/news" in links
    for link in links:
        office.open("GET", link, expect={200, 302})


def test_the_worker_refreshes_values_every_hour_unasked(app, session, make, member, at):
    def value_after(hours):
        at(NOW + timedelta(hours=hours))
        session.commit()
        with app.app_context():
            record_heartbeat("worker")
            drain()
            return queries.values(NOW.date())["business_share"].value

    make.Indicator(calculation="business_share")
    member("Nordlys")
    assert value_after(0) == 100_00
    member("Kommunen", kind="public")
    assert [value_after(hours) for hours in (0.5, 1)] == [100_00, 50_00]
