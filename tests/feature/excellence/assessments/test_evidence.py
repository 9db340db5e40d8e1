"""Evidence is frozen in time, never changes, and opens from a folder without a portal."""

import json
from datetime import UTC, date, datetime, time, timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup
from sqlalchemy import select
from sqlalchemy.exc import DatabaseError
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.excellence.assessments.queries.results import results_by_year
from portal.excellence.assessments.service import packs, reminders
from portal.extensions import db
from portal.models import (
    AssessmentDocument,
    AssessmentPack,
    AssessmentScore,
    AssessmentState,
    AuditEvent,
    EvidenceDocument,
    HelpState,
    OfficePost,
    OutgoingMail,
    StoredFile,
)
from portal.platform import files, jobs
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.excellence.assessments.conftest import PDF


def work_off(app):
    with app.app_context():
        while jobs.run_one():
            pass


def test_what_is_frozen_stays_whatever_changes_later(browser, session, ready):
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    pack = session.scalars(select(AssessmentPack)).one()
    before = json.dumps(pack.content)
    score = session.scalars(select(AssessmentScore).where(AssessmentScore.own_points == 3)).one()
    score.own_note = "Something else"
    session.commit()
    page = browser.get("assessments.pack_question", id=ready.id, position=1)
    assert "All have signed." in page.text
    assert "Something else" not in page.text
    pack.content = {}
    with pytest.raises(DatabaseError, match="append-only"):
        session.commit()
    session.rollback()
    assert json.dumps(session.scalars(select(AssessmentPack)).one().content) == before


def test_results_by_year_count_what_has_happened(make, session, app, at):
    at(datetime(2026, 6, 10, 12, tzinfo=UTC))  # the days before are of the same year
    fair = make.Event(starts_at=days(-2), ends_at=days(-1))
    make.delegate(make.ticket(fair, 9), "waitlisted", organisation=make.Organisation())
    make.Event(past=True, draft=True)
    make.Event(starts_at=days(2), ends_at=days(3))
    late = make.Membership()  # in its days of grace
    make.MembershipPeriod(membership=late, from_on=days(-365).date(), to_on=days(-2).date())
    office = make.CatalogueItem(initiative=None)
    make.HelpRequest(item=office, state=HelpState.DELIVERED, delivered_on=days(-1).date())
    session.commit()
    with app.test_request_context():
        numbers = {key: row[-1] for key, row in results_by_year(days(0).date())["rows"]}
    assert numbers == {"fairs": 1, "members": 1}


def test_a_company_counts_once_in_each_year_in_which_it_began_in_a_programme(make, session, app):
    nordlys, fjord = make.Organisation(), make.Organisation()
    for company, day in (
        (fjord, date(2021, 12, 31)),  # before the five years
        (nordlys, date(2024, 1, 1)),
        (nordlys, date(2024, 9, 1)),
        (fjord, date(2024, 12, 31)),
        (nordlys, date(2026, 1, 1)),
    ):
        make.Participation(
            organisation=company, joined_on=day, state="active", cohort__starts_on=date(2020, 1, 1)
        )
    session.commit()
    with app.test_request_context():
        results = results_by_year(date(2026, 6, 1))
    assert results == {"years": [2024, 2025, 2026], "rows": [["programmes", [2, 0, 1]]]}


def test_an_initiative_without_a_contract_counts_in_the_years_in_which_it_ran(make, session, app):
    centre = make.Initiative()
    moves = ((2023, "draft", "running"), (2024, "running", "ended"), (2026, "ended", "running"))
    for year, before, after in moves:
        event = AuditEvent(
            at=datetime(year, 5, 1, tzinfo=UTC), action="initiative.moved", actor_name="Kari",
            subject_type="initiative", subject_id=centre.id, before=before, after=after, details={},
        )  # fmt: skip
        session.add(event)
        session.flush()
    session.commit()
    with app.test_request_context():
        since_then = {"years": [2023, 2024, 2025, 2026], "rows": [["initiatives", [1, 1, 0, 1]]]}
        assert results_by_year(date(2026, 6, 1)) == since_then, "nothing is known of 2022"
    centre.state = "draft"
    session.commit()
    with app.test_request_context():
        assert not results_by_year(date(2026, 6, 1))["rows"], "it was published by mistake"
    centre.state = "running"
    make.InitiativeContract(  # it tells of a year before the portal, and outlasts the first end
        partner=make.InitiativePartner(initiative=centre),
        starts_on=date(2022, 9, 1), ends_on=date(2025, 9, 1),
    )  # fmt: skip
    session.commit()
    with app.test_request_context():
        assert results_by_year(date(2026, 6, 1))["rows"] == [["initiatives", [1, 1, 1, 0, 1]]]


def test_a_project_entered_for_the_record_counts_in_the_years_of_its_contract(
    at, browser, make, session, app
):
    project = make.Initiative(state="draft")
    make.InitiativeContract(
        partner__initiative=project, starts_on=date(2022, 1, 1), ends_on=date(2023, 12, 31)
    )
    at(now := datetime(2026, 5, 1, tzinfo=UTC))
    browser.sign_in(make.staff("programmes"), now=now)
    for button in ("Publish", "End it"):
        browser.press("initiatives.manage", button, slug=project.slug)
    session.commit()
    with app.test_request_context():
        assert results_by_year(date(2026, 6, 1))["rows"] == [["initiatives", [1, 1, 0, 0, 0]]]


def test_an_initiative_that_ended_takes_no_year_from_the_others(at, browser, make, session, app):
    ended, running, by_contract = (make.Initiative(state="draft") for _each in range(3))
    make.InitiativeContract(
        partner__initiative=by_contract, starts_on=date(2025, 1, 1), ends_on=date(2027, 1, 1)
    )
    staff, partner = make.staff("programmes"), {"name": "Berlin Cluster", "role": "content"}
    for year, centre, button in (
        (2023, running, "Publish"),
        (2023, ended, "Publish"),
        (2024, ended, "End it"),
        (2026, by_contract, "Publish"),
    ):
        at(now := datetime(year, 5, 1, tzinfo=UTC))
        browser.sign_in(staff, now=now)
        browser.press("initiatives.manage", button, slug=centre.slug)
        if year == 2024:  # what else happens to an initiative does not end it
            for other in (running, by_contract):
                browser.fill("initiatives.add_partner", partner, slug=other.slug)
    session.commit()
    with app.test_request_context():
        assert results_by_year(date(2026, 6, 1))["rows"] == [["initiatives", [2, 2, 2, 2]]]


def test_minimums_that_nobody_entered_are_named_before_and_forbid_nothing(
    browser, ready, indicators
):
    indicators[4].unread, indicators[5].unread, indicators[5].minimum = "2 of 3", "40 %", 4000
    page = browser.get("assessments.freeze", id=ready.id)
    [link] = page.select("#minimums ~ ul a")
    assert link.text == "1.5 Question 5"
    assert "Official minimum" in browser.open("GET", link["href"]).text
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    assert ready.frozen_at


def test_desk_and_page_say_from_three_weeks_before_to_freeze_until_two_weeks_before(
    browser, ready, office, at
):
    visit = {"first": "2036-05-22", "last": "2036-05-23"}
    browser.fill("assessments.visit", visit, id=ready.id)

    def told_on(day):
        at(datetime.combine(day, time(10), UTC))
        browser.sign_in(office)
        line = browser.get("site.desk").select_one("li:has(a[href$='/freeze'])")
        return line and line.text, browser.get("assessments.assessment", id=ready.id).text

    assert told_on(date(2036, 4, 30))[0] is None
    for day in (1, 8):
        line, page = told_on(date(2036, 5, day))
        assert "They come on 22 May 2036" in line
        assert "Overdue" not in line
        assert "Freeze the evidence by 8 May 2036." in page
    line, page = told_on(date(2036, 5, 9))
    assert "Overdue" in line
    assert "Freeze the evidence as soon as you can." in page


def test_who_freezes_evidence_late_and_for_nobody_reads_what_is_left_to_do(browser, ready):
    ready.visit_starts_at, ready.visit_ends_at = days(5), days(6)
    page = browser.get("assessments.assessment", id=ready.id)
    assert "Freeze the evidence as soon as you can." in page.text
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    page = browser.open("GET", browser.response.location)
    assert "Invite the experts, so that they can read it." in page.text


@pytest.mark.parametrize(("days_left", "is_late"), [(14, False), (13, True)])
def test_who_freezes_late_is_told_so_on_the_form(browser, ready, days_left, is_late):
    ready.visit_starts_at = days(days_left).replace(hour=0, minute=0)
    page = browser.get("assessments.freeze", id=ready.id)
    assert ("This is late: the evidence was to be frozen by" in page.text) is is_late
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)


def test_experts_read_how_a_value_came_to_be_as_it_is_when_it_is_frozen(
    app, browser, session, make, ready, office
):
    score = session.scalars(select(AssessmentScore).where(AssessmentScore.own_points == 3)).one()
    score.indicator.calculation = "posts_per_50_members"
    make.voting_member()
    post = {"title": "Adviser", "percent": 100, "from_on": days(-9).date()}
    session.add(OfficePost(person_id=office.id, **post))
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    page = browser.get("assessments.pack_question", id=ready.id, position=1)
    assert "Full posts in the office: 1. Members: 1." in page.text
    work_off(app)
    session.expire_all()
    browser.get("files.show", id=ready.pack_id)
    archive = ZipFile(BytesIO(browser.response.data))
    index = BeautifulSoup(archive.read("index.html"), "html.parser")
    name, _hash, place = index.select_one("a[href*='#']")["href"].partition("#")
    behind = BeautifulSoup(archive.read(name), "html.parser").select_one(f"details[open]#{place}")
    assert [each.text for each in behind.select("thead th")] == [
        "What", "First day", "Percent of a full post",
    ]  # fmt: skip
    assert "Adviser" in behind.text
    assert "50 full posts for 50 members" in index.text
    first = index.main.p.get_text(" ", strip=True)
    assert first.startswith("Test Cluster Assessment for the label: Gold Visit, as planned then: ")


def test_experts_read_what_came_of_earlier_recommendations(
    app, browser, session, make, ready, office
):
    before = make.FrozenAssessment(
        indicator_set=ready.indicator_set, state=AssessmentState.PASSED, created_at=days(-700)
    )
    advice = {"assessment": before, "recommended": True}
    hired = make.AssessmentTask(title="Hire an adviser", owner=office, **advice)
    make.AssessmentTask(title="Write a strategy", note="Done by mistake", **advice)
    make.AssessmentTask(title="Print the old pages", assessment=before)
    page = browser.get("assessments.task", id=hired.id)
    assert "The next experts read what you write here." in page.text
    browser.fill("assessments.task", {"note": "She began in May."}, id=hired.id)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    hired.note = "Changed later"
    work_off(app)
    session.expire_all()
    browser.get("files.show", id=ready.pack_id)
    archive = ZipFile(BytesIO(browser.response.data)).read("index.html").decode()
    browser.sign_in(make.AssessmentExpert(assessment=ready).person)
    pack = browser.get("assessments.pack", id=ready.id).select_one("main").text
    for shown in (pack, archive):
        assert "Hire an adviser" in shown
        assert "She began in May." in shown
        assert "Not done yet, planned by" in shown
        assert not any(each in shown for each in ("Changed", "old pages", "mistake", office.name))


def test_what_is_only_a_link_is_named_to_the_office(browser, session, ready, office):
    link = {"title": "Own accounts", "url": "https://own.example/a"}
    session.add(EvidenceDocument(code="1.3", owner_id=office.id, due_on=days(9).date(), **link))
    page = browser.get("assessments.question", id=ready.id, position=3)
    assert "This is only a link" in page.text


def test_an_archive_that_does_not_come_is_said_to_be_late(browser, ready, at):
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    assert "Nothing has moved" not in browser.get("assessments.assessment", id=ready.id).text
    at(clock.now() + timedelta(minutes=4))
    assert "Nothing has moved" in browser.get("assessments.assessment", id=ready.id).text


def test_the_archive_has_every_page_and_document_and_is_made_once(
    app, browser, make, session, ready
):
    make.voting_member()
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    assert "The archive is being made" in browser.get("assessments.assessment", id=ready.id).text
    work_off(app)
    session.expire_all()
    archive_id = ready.pack_id
    assert "being made" not in browser.get("assessments.assessment", id=ready.id).text
    browser.get("files.show", id=archive_id)
    archive = ZipFile(BytesIO(browser.response.data))
    names = set(archive.namelist())
    assert len([name for name in names if name.endswith(".nb.html")]) == 32
    assert archive.read("documents/1-2-question-2/1-vedtekter-pa-norsk.pdf") == PDF
    assert "1-2-question-2.nb.html" in names
    for name in names:
        if name.endswith(".html"):
            page = BeautifulSoup(archive.read(name), "html.parser")
            links = {link["href"].partition("#")[0] for link in page.select("a[href]")}
            assert links <= names, name
            assert not page.select("script, link, img")
    assert "Results by year" in archive.read("index.html").decode()
    assert "Resultater per år" in archive.read("index.nb.html").decode()
    pack = session.scalars(select(AssessmentPack)).one()
    with app.app_context():
        jobs.REGISTRY["assessments.make_archive"](pack=str(pack.id))
    session.expire_all()
    assert ready.pack_id == archive_id
    kept = select(StoredFile).where(StoredFile.owner_type == "assessment_pack")
    assert len(session.scalars(kept).all()) == 1


@pytest.mark.parametrize(
    ("starts", "why"),
    [(30, "Freeze the evidence on"), (None, "Say first when"), (-9, "The visit is over")],
)
def test_it_is_not_frozen_at_another_time(browser, session, ready, starts, why):
    ready.visit_starts_at = None if starts is None else days(starts)
    ready.visit_ends_at = None if starts is None else days(starts + 2)
    page = browser.send("assessments.freeze", expect=409, id=ready.id)
    assert why in page.text
    assert ready.state is AssessmentState.PREPARING


def test_evidence_is_frozen_anew_when_the_visit_is_postponed(
    app, browser, session, make, ready, office, indicators
):
    expert = make.AssessmentExpert(assessment=ready)
    make.AssessmentExpert(assessment=ready, ended_at=days(-1))
    session.commit()
    filed(app, office, indicators[2].code)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    work_off(app)
    ready.visit_starts_at = days(10)
    browser.send("assessments.reopen", id=ready.id, expect=409)
    later = {"first": f"{days(90):%Y-%m-%d}", "last": f"{days(91):%Y-%m-%d}"}
    browser.fill("assessments.visit", later, id=ready.id)
    page = browser.get("assessments.assessment", id=ready.id)
    assert "The evidence is old when the experts come" in page.text
    old = session.scalars(select(AssessmentPack.id)).one()
    browser.press("assessments.assessment", "Open the evidence again", id=ready.id)
    with app.app_context():
        packs.hand_over(old, b"made by a slow worker")
    session.expire_all()
    assert (ready.state, ready.pack_id) == (AssessmentState.PREPARING, None)
    told = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("up to date"))
    assert session.scalars(told).all() == [expert.person.email]
    note = {"own_note": "All have signed again."}
    browser.fill("assessments.question", note, id=ready.id, position=1)
    ready.visit_starts_at, ready.visit_ends_at = days(17), days(19)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    work_off(app)
    pack = session.scalars(select(AssessmentPack)).one()
    first, second, third = pack.content["questions"][:3]
    assert first["note"] == "All have signed again."
    assert [len(each["documents"]) for each in (second, third)] == [1, 1]
    assert ready.pack_id


def test_the_office_is_reminded_once_three_weeks_before(app, browser, session, ready, office):
    ready.visit_starts_at, ready.visit_ends_at = days(30), days(32)
    session.commit()

    def letters(moment):
        with app.app_context(), transaction():
            reminders.remind_to_freeze(now=moment)
        session.rollback()
        written = select(OutgoingMail).where(OutgoingMail.recipient == office.email)
        return len(session.scalars(written).all())

    now = clock.now()
    assert letters(now) == 0
    assert letters(now + timedelta(days=10)) == 1
    text = session.scalar(select(OutgoingMail.text).where(OutgoingMail.recipient == office.email))
    assert "The experts come on " in text
    assert letters(now + timedelta(days=11)) == 1
    later = {"first": f"{days(60):%Y-%m-%d}", "last": f"{days(61):%Y-%m-%d}"}
    browser.fill("assessments.visit", later, id=ready.id)
    session.commit()
    assert letters(now + timedelta(days=40)) == 2
    ready.state, ready.frozen_at = AssessmentState.FROZEN, now
    later = {"first": f"{days(100):%Y-%m-%d}", "last": f"{days(101):%Y-%m-%d}"}
    browser.fill("assessments.visit", later, id=ready.id)  # what is frozen is old by then
    session.commit()
    assert letters(now + timedelta(days=70)) == 2
    assert letters(now + timedelta(days=85)) == 3
    later = {"first": f"{days(150):%Y-%m-%d}", "last": f"{days(151):%Y-%m-%d}"}
    browser.fill("assessments.visit", later, id=ready.id)
    browser.send("assessments.give_up", {"reason": "Too early"}, id=ready.id)
    session.commit()
    assert letters(now + timedelta(days=140)) == 3


def test_files_that_are_frozen_are_not_for_others(app, browser, session, make, ready):
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    work_off(app)
    file_ids = [file.id for file in session.scalars(select(StoredFile))]
    assert len(file_ids) == 2
    for person in (make.staff("programmes"), make.Person()):
        browser.sign_in(person)
        for id in file_ids:
            browser.get("files.show", expect=404, id=id)


def test_experts_open_the_files_of_their_evidence_until_the_visit_ends_and_no_others(
    app, browser, session, make, ready, office, indicators, at
):
    original = filed(app, office, indicators[2].code)
    session.commit()
    expert = make.AssessmentExpert(assessment=ready).person
    earlier = make.FrozenAssessment(indicator_set=ready.indicator_set)  # for other experts
    document = make.AssessmentDocument(assessment=earlier, indicator=indicators[0])
    others = {
        "assessment_document": document.id,
        "assessment_pack": make.AssessmentPack(assessment=earlier).id,
        "assessment": earlier.id,
    }
    [enclosed] = session.scalars(select(StoredFile.id).filter_by(name="vedtekter.pdf"))
    session.commit()
    closed = [original, *(stored_for(app, *owner) for owner in others.items())]

    def opened(ids):
        browser.sign_in(expert)
        statuses = []
        for id in ids:
            browser.get("files.show", expect={200, 404}, id=id)
            statuses.append(browser.response.status_code)
        return statuses

    assert opened([enclosed]) == [404], "it is not frozen yet"
    browser.sign_in(office)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    work_off(app)
    session.expire_all()
    [copy] = session.scalars(select(AssessmentDocument.file_id).filter_by(title="Action plan"))
    own, ends_at = [enclosed, copy, ready.pack_id], ready.visit_ends_at
    assert opened(own + closed) == [200] * 3 + [404] * 4
    at(ends_at - timedelta(seconds=1))
    assert opened(own) == [200] * 3
    at(ends_at)
    assert opened(own) == [404] * 3
    browser.sign_in(office)
    for id in own + closed:
        browser.get("files.show", id=id)


def test_a_draft_with_a_contract_is_no_initiative_under_way(make, session, app):
    make.InitiativeContract(partner__initiative__state="draft")
    session.commit()
    with app.test_request_context():
        assert not results_by_year(days(0).date())["rows"]


def test_a_year_of_results_begins_at_midnight_where_the_cluster_is(make, session, app):
    night = datetime(2025, 12, 31, 23, 30, tzinfo=UTC)
    make.Event(starts_at=night - timedelta(minutes=20), ends_at=night)
    session.commit()
    with app.test_request_context():
        assert results_by_year(date(2026, 6, 1)) == {"years": [2026], "rows": [["fairs", [1]]]}


def filed(app, owner, code, until=99):
    """File a document for an indicator, as the office does all year; return its file."""
    with app.app_context(), transaction():
        document = EvidenceDocument(
            id=uuid7(), code=code, title="Action plan", owner_id=owner.id, due_on=days(until).date()
        )
        upload = files.check_upload(PDF, "plan.pdf")
        document.file = files.store_upload(
            upload, owner_type="evidence_document", owner_id=document.id, actor=None
        )
        db.session.add(document)
        db.session.flush()
        return document.file_id


def stored_for(app, owner_type, owner_id):
    """Store a file that belongs to something; return which it is."""
    with app.app_context(), transaction():
        upload = files.check_upload(PDF, "other.pdf")
        return files.store_upload(upload, owner_type=owner_type, owner_id=owner_id, actor=None).id
