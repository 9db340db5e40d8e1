"""The label: the office gets ready, and two experts read on their two days what was frozen."""

from datetime import timedelta
from pathlib import Path
from urllib.parse import unquote
from zipfile import ZipFile

import pytest
from sqlalchemy import select

from portal.models import Assessment, AssessmentPack, StoredFile
from portal.platform import files, jobs
from portal.web.authentication import ONLY_EVIDENCE
from tests.factories.base import days
from tests.journeys.visitor import PASSWORD, Variant

EXPERTS = {"ana@assessors.example": "Ana Sousa", "ole@assessors.example": "Ole Vik"}
#: What experts might try: other rooms, staff pages, somebody's data.
CLOSED = (
    "/admin", "/label/", "/label/assessments/", "/organisations/new", "/programmes/applications",
    "/programmes/reviews", "/mentors/", "/news/proposals", "/events/registrations",
    "/join/applications",
)  # fmt: skip


@pytest.fixture
def questions(make):
    """Three indicators; the last counts the members that have committed themselves: two."""
    chosen = make.IndicatorSet(name="Gold")
    for name in ("Fjord Media", "Nordlys"):
        organisation, signed_on = make.Organisation(display_name=name), days(-9).date()
        membership = make.Membership(organisation=organisation, agreement_on=signed_on)
        make.MembershipPeriod(membership=membership)
    for number in (1, 2, 3):
        make.Indicator(
            indicator_set=chosen, position=number, code=f"1.{number}", name_en=f"Question {number}",
            name_nb=f"Tema {number}", measure_en="How many", measure_nb="Hvor mange",
            calculation="committed_members" if number == 3 else "",
        )  # fmt: skip


def test_the_office_gets_ready_and_experts_read(
    app, db_session, make, credentials, visitors, questions, pass_time, tmp_path
):
    leader = make.staff("membership", email="maren@cluster.example", **credentials)
    db_session.commit()
    office = visitors()
    office.sign_in(leader.email)
    get_ready(office, tmp_path)
    for address, name in EXPERTS.items():
        invite(office, address, name)
    office.follow("Freeze the evidence")
    office.confirm("Freeze the evidence")
    ways_in = {each: office.letter(each) for each in EXPERTS}
    with app.app_context():
        while jobs.run_one():
            pass
    office.sees("Read what the experts read")  # the page opens itself afresh
    office.check_page()
    office.follow("Read what the experts read")

    first, second = visitors(), visitors()
    for expert, address in zip((first, second), EXPERTS, strict=True):
        come_in(expert, ways_in[address])

    pass_time(timedelta(days=15))  # the first day of the visit
    for expert, address in zip((first, second), EXPERTS, strict=True):
        come_back(expert, address)
        try_everything_else(expert)
    score_and_ask(first)

    office.go(office.letter(leader.email))
    office.sign_in(leader.email)
    office.fill("Your answer", "Since 2022.")
    office.press("Send the answer")

    pass_time(timedelta(days=1))  # the last one
    come_back(second, "ole@assessors.example")
    second.sees("Since 2022.")
    second.does_not_see("Convincing")
    second.follow("Begin to read")
    second.fill("Points", "4")
    second.press("Save and go on")

    pass_time(timedelta(days=1))
    come_back(second, "ole@assessors.example")
    second.sees("There is nothing to read now")
    enter_result(office, leader)


def score_and_ask(expert):
    """Score the first question with a comment, and ask the office about the next."""
    expert.go("/label/assessments/evidence")
    expert.follow("Begin to read")
    assert not expert.is_asked_before_leaving()
    expert.fill("Points", "3")
    expert.fill("Comment", "Convincing")
    assert expert.is_asked_before_leaving()
    expert.press("Save and go on")
    expert.press("Ask the office")
    expert.fill("What do you want to know?", "Since when?")
    expert.press("Send the question")


def enter_result(office, leader):
    """Enter the points of the report, and what it recommends."""
    office.go("/label/assessments/")
    office.sign_in(leader.email)
    office.follow_first("main .rows a")
    office.follow("Enter the result")
    for number, points in enumerate("434", start=1):
        office.fill(f"1.{number}", points)
    office.press("Save the result")
    office.sees("%(points)s of %(most)s points", points=11, most=12)
    office.follow("Add a recommendation")
    office.fill("What does the report recommend?", "Ask the members every year")
    give_task(office)
    office.sees("Ask the members every year")


def give_task(office):
    office.page.get_by_label(office.label_pattern("By whom?")).select_option(index=0)
    office.fill("By when?", f"{days(10):%Y-%m-%d}")
    office.press("Give the task")


def test_a_live_value_leads_to_a_task_that_is_done(
    db_session, make, credentials, visitor, questions
):
    leader = make.staff("membership", email="maren@cluster.example", **credentials)
    db_session.commit()
    visitor.sign_in(leader.email)
    visitor.go("/label/")
    visitor.press("Work out the values now")
    with visitor.app.app_context():
        jobs.drain()
    visitor.go("/label/")
    visitor.follow_first("main tbody tr:last-child a")
    for words in ("What counts", "Fjord Media", "Nordlys"):
        visitor.sees(words)
    indicator = visitor.page.url.removeprefix(visitor.address)
    visitor.go("/label/assessments/")
    visitor.press("Begin to get ready")
    visitor.go(indicator)
    visitor.follow("Open it in the assessment")
    visitor.press("Give somebody a task")
    visitor.fill("What is to be done?", "Get a third signature")
    give_task(visitor)
    visitor.go(indicator)
    visitor.follow("Get a third signature")
    visitor.fill("What came of it?", "It is signed.")
    visitor.press("It is done")
    visitor.go("/desk")
    visitor.does_not_see("Get a third signature")


def test_an_assessment_is_given_up_and_a_new_one_begun(
    db_session, make, credentials, visitor, questions
):
    leader = make.staff("membership", email="maren@cluster.example", **credentials)
    db_session.commit()
    visitor.sign_in(leader.email)
    visitor.go("/label/assessments/")
    visitor.press("Begin to get ready")
    visitor.follow("Give up this assessment")
    visitor.press("Give it up")
    visitor.sees("Write the reason.")
    visitor.fill("Why?", "We merge with our neighbours first.")
    visitor.press("Give it up")
    visitor.sees("Given up")
    visitor.follow_first("main .rows a")
    visitor.sees("We merge with our neighbours first.")
    visitor.go("/label/assessments/")
    visitor.press("Begin to get ready")
    visitor.sees("Begin with the first question")


def get_ready(office, folder):
    """Answer every question, add a document, and say when the experts come."""
    office.go("/admin")
    office.follow("Assessments for the label")
    office.press("Begin to get ready")
    office.follow("Begin with the first question")
    office.press("Add a document")
    statutes = folder / "statutes.pdf"
    statutes.write_bytes(b"%PDF-1.4 statutes")
    office.fill("What is it?", "Statutes" + "_final" * 20)
    office.page.set_input_files("input[type=file]", statutes)
    office.press("Add")
    for number in (1, 2, 3):
        office.fill("How many points would you give yourselves?", "4")
        office.fill("What should the experts know?", f"Said of {number}")
        assert office.is_asked_before_leaving()
        office.press("Save and go on")
    office.follow("Say when they come")
    office.fill("First day of the visit", f"{days(15):%Y-%m-%d}")
    office.fill("Last day of the visit", f"{days(16):%Y-%m-%d}")
    office.press("Save")


def invite(office, address, name):
    office.follow("Invite an expert")
    office.fill("E-mail", address)
    office.fill("Name, if they are new here", name)
    office.choose(
        "Language, if they are new here", {"en": "English", "nb": "Norsk"}[office.variant.language]
    )
    office.press("Send the invitation")


def come_in(expert, way_in):
    """Choose a password by the letter, which leads to the evidence."""
    expert.go(way_in)
    expert.fill("Your new password", PASSWORD)
    expert.press("Set the password")
    expert.sees("How the cluster is run")


def come_back(expert, address):
    """Ask for the evidence on another day, and sign in for it."""
    expert.go("/label/assessments/evidence")
    expert.sign_in(address)


def try_everything_else(expert):
    """Type in the addresses of everything else."""
    for address in CLOSED:
        answer = expert.page.goto(expert.address + address)
        assert answer.status == 403, address
        expert.sees(ONLY_EVIDENCE.text)


def test_the_archive_opens_from_a_folder(
    app, db_session, make, credentials, visitor, questions, chrome, variant, tmp_path
):
    leader = make.staff("membership", email="maren@cluster.example", **credentials)
    db_session.commit()
    visitor.sign_in(leader.email)
    get_ready(visitor, tmp_path)
    visitor.follow("Freeze the evidence")
    visitor.confirm("Freeze the evidence")
    with app.app_context():
        while jobs.run_one():
            pass
        db_session.rollback()
        stored = db_session.scalars(
            select(StoredFile).join(Assessment, Assessment.pack_id == StoredFile.id)
        )
        archive = tmp_path / "evidence.zip"
        archive.write_bytes(files.read(stored.one()))
    assert db_session.scalars(select(AssessmentPack)).one()
    folder = tmp_path / "opened"
    ZipFile(archive).extractall(folder)
    every_link_works(chrome, folder, variant)


def every_link_works(chrome, folder: Path, variant: Variant):
    """Open the index without a network, and from there every page and document."""
    context = chrome.new_context(offline=True, viewport={"width": variant.width, "height": 800})
    page = context.new_page()
    asked = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto((folder / "index.html").as_uri())
    assert [table.locator("tr").count() for table in page.locator("table").all()] == [2, 4]
    assert page.evaluate("document.documentElement.scrollWidth") <= variant.width
    assert page.locator(".scroll").last.evaluate("list => list.scrollWidth <= list.clientWidth")
    links = page.eval_on_selector_all("a[href]", "all => all.map(each => each.href)")
    assert len(links) == 6  # three questions, a list, a document, and the page in Norwegian
    for link in links:
        if link.endswith(".pdf"):
            assert Path(unquote(link.removeprefix("file://"))).read_bytes().startswith(b"%PDF")
        else:
            page.goto(link)
            assert page.locator("h1").inner_text()
    assert all(url.startswith("file://") for url in asked)
    context.close()
