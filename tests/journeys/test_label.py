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
    chosen = make.IndicatorSet(name="Gold")
    for number in (1, 2, 3):
        make.Indicator(
            indicator_set=chosen, position=number, code=f"1.{number}", name_en=f"Question {number}",
            name_nb=f"Tema {number}", measure_en="How many", measure_nb="Hvor mange",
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
    first.go("/label/assessments/evidence")
    first.follow("Begin to read")
    first.fill("Points", "3")
    first.fill("Comment", "Convincing")
    first.press("Save and go on")
    first.press("Ask the office")
    first.fill("What do you want to know?", "Since when?")
    first.press("Send the question")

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
    assert page.locator("table").first.locator("tr").count() > 3
    assert page.evaluate("document.documentElement.scrollWidth") <= variant.width
    assert page.locator(".scroll").last.evaluate("list => list.scrollWidth <= list.clientWidth")
    links = page.eval_on_selector_all("a[href]", "all => all.map(each => each.href)")
    assert len(links) == 5  # three questions, a document, and the page in Norwegian
    for link in links:
        if link.endswith(".pdf"):
            assert Path(unquote(link.removeprefix("file://"))).read_bytes().startswith(b"%PDF")
        else:
            page.goto(link)
            assert page.locator("h1").inner_text()
    assert all(url.startswith("file://") for url in asked)
    context.close()
