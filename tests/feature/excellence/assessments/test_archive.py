"""What an expert reads in the archive of frozen evidence, without a portal."""

from datetime import UTC, date, datetime
from io import BytesIO
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup
from sqlalchemy import select

from portal.excellence.assessments.queries.results import results_by_year
from portal.excellence.indicators.service import readings
from portal.models import Assessment, AssessmentPack, AuditEvent
from portal.platform import jobs
from tests.factories.base import days


@pytest.fixture(autouse=True)
def _summer(at):
    at(datetime(2026, 7, 1, 10, tzinfo=UTC))


@pytest.fixture
def archive(app, browser, session, make, office, indicators):
    """The pages of an archive, of a cluster with one member, place, fair and initiative."""
    indicators[0].calculation, indicators[0].unit = "committed_share", "percent"
    member = make.voting_member(display_name="Nordlys")
    make.Participation(organisation=member, state="active", cohort__starts_on=days(0).date())
    make.Event(past=True)
    centre = make.Initiative()
    make.InitiativePartner(initiative=centre, organisation=member, created_at=days(-9))
    begun = AuditEvent(
        at=days(-9), action="initiative.moved", actor_name="Kari", subject_type="initiative",
        subject_id=centre.id, before="draft", after="running", details={},
    )  # fmt: skip
    session.add(begun)
    browser.press("assessments.index", "Begin to get ready")
    assessment = session.scalars(select(Assessment)).one()
    assessment.visit_starts_at, assessment.visit_ends_at = days(17), days(19)
    browser.press("assessments.freeze", "Freeze the evidence", id=assessment.id)
    with app.app_context():
        while jobs.run_one():
            pass
    session.expire_all()
    browser.get("files.show", id=assessment.pack_id)
    files = ZipFile(BytesIO(browser.response.data))
    return lambda name: BeautifulSoup(files.read(name), "html.parser")


def test_the_first_page_has_members_programmes_fairs_and_initiatives_by_year(archive):
    table = archive("index.html").find("caption", string="Results by year").parent
    assert table.select("thead th")[-1].text == "2026"
    assert "A dash" not in archive("index.html").text
    this_year = {row.th.text: row.select("td")[-1].text for row in table.select("tbody tr")}
    assert this_year == {
        "Members at the end of the year": "1",
        "Companies that began in a programme": "1",
        "Fairs and other events": "1",
        "Initiatives under way": "1",
    }


def test_each_year_has_its_own_members_and_help(app, session, make):
    for first in (2025, 2026):
        make.MembershipPeriod(from_on=date(first, 1, 1), to_on=date(2027, 1, 1))
    day = date(2025, 6, 1)
    make.HelpRequest(state="delivered", agreed=1, agreed_on=day, delivered=1, delivered_on=day)
    session.commit()
    with app.app_context():
        results = results_by_year(date(2026, 7, 1))
    rows = dict(results["rows"])
    assert (results["years"], rows["members"], rows["help"]) == ([2025, 2026], [1, 2], [1, 0])


def test_the_index_opens_a_value_with_its_formula_and_its_list(archive):
    link = archive("index.html").select_one("a[href^='1-1-']")
    page = archive(link["href"]).get_text(" ", strip=True)
    assert "100 %" in page.replace("\N{NO-BREAK SPACE}", " ")
    assert "a part in a project: 1 of 1" in page
    assert "Nordlys" in archive(link["href"]).select_one("details[open]").text


@pytest.fixture
def many_members(make, monkeypatch):
    monkeypatch.setattr(readings, "MOST_LISTED", 2)
    centre = make.Initiative()
    for _number in range(2):
        member = make.voting_member()
        make.InitiativePartner(initiative=centre, organisation=member, created_at=days(-9))


def test_a_list_that_is_cut_says_so(many_members, archive):
    page = archive(archive("index.html").select_one("a[href^='1-1-']")["href"])
    assert "The first 2 of 3." in page.select_one("details").text


def test_a_list_that_is_cut_is_among_the_documents_whole(many_members, archive):
    page = archive(archive("index.html").select_one("a[href^='1-1-']")["href"])
    files = {each.text: archive(each["href"]).text for each in page.select("a[href$='.csv']")}
    english, norwegian = files["The whole list, in English"], files["Hele listen, på norsk"]
    assert len(english.splitlines()) == len(norwegian.splitlines()) == 1 + 3
    assert "Nordlys;" in english
    assert english != norwegian


def test_a_short_list_needs_no_file(archive):
    page = archive(archive("index.html").select_one("a[href^='1-1-']")["href"])
    assert not page.select("a[href$='.csv']")


def test_a_company_counts_from_its_cohorts_first_day_and_not_where_it_never_began(
    app, browser, session, make
):
    cohort = make.Cohort(starts_on=date(2026, 2, 1), ends_on=date(2026, 12, 1), held=3)
    of = {"cohort": cohort, "joined_on": date(2025, 11, 1)}
    make.Participation(state="active", **of)
    _starting, mistaken = (make.Participation(**of) for _each in range(2))
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.end_participation", {"reason": "Another was meant."}, id=mistaken.id)
    session.commit()
    with app.test_request_context():
        assert results_by_year(days(0).date()) == {"years": [2026], "rows": [["programmes", [1]]]}


def test_two_organisations_that_were_merged_count_as_one_company(app, session, make):
    kept = make.Organisation()
    cohort, fair = make.Cohort(starts_on=days(-1).date()), make.Event(past=True)
    ticket = make.ticket(fair, 9)
    for company in (kept, make.Organisation(merged_into_id=kept.id)):
        make.Participation(organisation=company, cohort=cohort, state="active")
        make.delegate(ticket, organisation=company)
    session.commit()
    with app.test_request_context():
        rows = dict(results_by_year(days(0).date())["rows"])
    assert (rows["programmes"], rows["companies_at_fairs"]) == ([1], [1])


def test_one_old_contract_makes_no_zeros_of_the_years_before_the_portal(browser, make, ready):
    make.voting_member()
    partner = make.InitiativePartner(initiative=make.Initiative())
    make.InitiativeContract(partner=partner, starts_on=date(2021, 9, 1), ends_on=date(2024, 9, 1))
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    page = browser.get("assessments.pack", id=ready.id)
    rows = {row.th.text: [td.text for td in row.select("td")] for row in page.select("tbody tr")}
    assert rows["Members at the end of the year"] == ["–", "–", "–", "–", "1"]
    assert rows["Initiatives under way"] == ["1", "1", "1", "0", "0"]
    assert "A dash means that the portal has no such records of that year." in page.text


def test_a_frozen_value_and_its_list_stay_when_the_records_change(
    app, browser, session, make, ready, indicators
):
    indicators[0].calculation, indicators[0].unit = "committed_members", "number"

    def commit(name):
        member = make.voting_member(display_name=name)
        make.InitiativePartner(organisation=member, created_at=days(-9))

    commit("Nordlys")
    make.voting_member(display_name="No proof")
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    assert "No proof" not in str(session.scalar(select(AssessmentPack.content)))
    commit("Latecomer")
    browser.send("label.read")
    with app.app_context():
        jobs.drain()
    assert "Latecomer" in browser.get("label.indicator", id=indicators[0].id).text
    browser.sign_in(make.AssessmentExpert(assessment=ready).person)
    shown = browser.get("assessments.pack_question", id=ready.id, position=1)
    browser.get("files.show", id=ready.pack_id)
    kept = ZipFile(BytesIO(browser.response.data)).read("1-1-question-1.html")
    for page in (shown, BeautifulSoup(kept, "html.parser")):
        assert page.select_one(".stat strong").text == "1"
        assert [name.text for name in page.select("#list tbody th")] == ["Nordlys"]
