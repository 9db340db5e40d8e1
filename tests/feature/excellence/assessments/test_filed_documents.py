"""What is filed for an indicator is copied into the evidence when that is frozen."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from sqlalchemy import select

from portal.excellence.assessments.service import copied_documents
from portal.extensions import db
from portal.models import (
    Assessment,
    AssessmentPack,
    EvidenceDocument,
    PersonalExport,
    StoredFile,
)
from portal.platform import files
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.excellence.assessments.conftest import PDF
from tests.feature.excellence.assessments.test_evidence import filed, work_off
from tests.support.overlaps import click_twice


def test_what_is_filed_for_an_indicator_is_copied_and_may_be_replaced_later(
    app, browser, session, ready, office, indicators
):
    stored = filed(app, office, indicators[2].code)
    assert "Action plan" in browser.get("assessments.question", id=ready.id, position=3).text
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    with app.app_context(), transaction():
        document = db.session.scalars(select(EvidenceDocument)).one()
        document.file_id = None
        db.session.flush()
        files.discard(db.session.get_one(StoredFile, stored))
    work_off(app)
    page = browser.get("assessments.pack_question", id=ready.id, position=3)
    [link] = [each for each in page.select("main a") if each.text == "Action plan"]
    browser.open("GET", link["href"])
    assert browser.response.data == PDF


@pytest.mark.on_postgresql
def test_freezing_twice_at_once_leaves_no_copies(app, browser, session, ready, office, indicators):
    filed(app, office, indicators[2].code)
    with app.app_context():
        before = set(files.every_key())
    click_twice(app, browser, "assessments.freeze", {}, id=ready.id)
    named = set(session.scalars(select(StoredFile.key)))
    with app.app_context():
        assert set(files.every_key()) - before == named - before != set()


def test_what_has_run_out_shows_nothing_and_goes_to_no_expert(
    app, browser, session, ready, office, indicators
):
    filed(app, office, indicators[2].code, until=-1)
    shown = browser.get("assessments.question", id=ready.id, position=3)
    assert "This has run out, and experts do not get it." in shown.text
    browser.fill("assessments.question", {"own_points": "2"}, id=ready.id, position=3)
    left = browser.get("assessments.freeze", id=ready.id).select_one("main").text
    assert "Not answered yet: 29 of 31 questions" in left
    assert "1.3 Question 3" in left
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    pack = session.scalars(select(AssessmentPack)).one()
    assert pack.content["questions"][2]["documents"] == []


def test_what_is_filed_is_enclosed_once_after_frozen_evidence_was_given_up(
    app, browser, session, ready, office, indicators
):
    filed(app, office, indicators[2].code)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    browser.send("assessments.give_up", {"reason": "The experts cannot come"}, id=ready.id)
    browser.press("assessments.index", "Begin to get ready")
    newer = session.scalars(select(Assessment).where(Assessment.id != ready.id)).one()
    newer.visit_starts_at, newer.visit_ends_at = days(17), days(19)
    browser.press("assessments.freeze", "Freeze the evidence", id=newer.id)
    pack = session.scalars(select(AssessmentPack).filter_by(assessment_id=newer.id)).one()
    assert [len(each["documents"]) for each in pack.content["questions"][1:3]] == [1, 1]


def test_evidence_that_is_too_large_names_its_largest_document(
    browser, ready, indicators, monkeypatch
):
    monkeypatch.setattr(copied_documents, "MOST_BYTES", 100)
    for title, size in (("Statutes", 10), ("Annual report", 80), ("Budget", 20)):
        sent = {"title": title, "file": (BytesIO(b"%PDF-1.4 " + b"x" * size), "report.pdf")}
        browser.fill("label.add_document", sent, id=indicators[4].id)
    page = browser.press("assessments.freeze", "Freeze the evidence", id=ready.id, expect=409)
    assert "The largest is “Annual report”" in page.text
    assert ready.frozen_at is None


def test_a_moved_document_gets_its_number_back_for_the_assessment_under_way(
    app, browser, session, make, office, ready
):
    session.commit()
    filed(app, office, "1.3")
    session.rollback()
    document = session.scalars(select(EvidenceDocument)).one()
    newer = make.IndicatorSet(valid_from=days(-1).date(), official=True)
    make.Indicator(indicator_set=newer, code="A3", name_en="Question 3", name_nb="")
    assert "Open a document to choose which one it shows" in browser.get("label.index").text
    browser.fill("label.document", {"code": "A3"}, id=document.id)
    advice = browser.get("assessments.freeze", id=ready.id).select_one("section:has(#displaced)")
    assert "give them the numbers below" in advice.text
    assert "1.3 Question 3" in advice.text
    browser.fill("label.document", {"code": "1.3"}, id=document.id)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    assert document.title in browser.get("assessments.pack_question", id=ready.id, position=3).text


def test_who_froze_the_evidence_gets_only_their_own_uploads_in_the_copy_of_their_data(
    app, browser, session, ready, office, indicators
):
    filed(app, office, indicators[2].code)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    browser.send("members.ask_for_copy")
    work_off(app)
    session.rollback()
    browser.get("files.show", id=session.scalars(select(PersonalExport.file_id)).one())
    names = ZipFile(BytesIO(browser.response.data)).namelist()
    enclosed = [name.partition("-")[2] for name in names if name.startswith("files/")]
    assert enclosed == ["vedtekter.pdf"]


def lose(app, session, name):
    """Take the bytes of a file out of the store, as after a restore that lacked them."""
    session.rollback()
    key = session.scalars(select(StoredFile.key).filter_by(name=name)).one()
    with app.app_context():
        files.remove_bytes(key)


@pytest.mark.parametrize(
    ("name", "title"), [("plan.pdf", "Action plan"), ("vedtekter.pdf", "Vedtekter på norsk")]
)
def test_freezing_names_a_document_that_the_store_has_lost(
    app, browser, session, ready, office, indicators, name, title
):
    filed(app, office, indicators[2].code)
    lose(app, session, name)
    page = browser.press("assessments.freeze", "Freeze the evidence", id=ready.id, expect=409)
    assert f"The file of “{title}” is lost." in page.text
    assert ready.frozen_at is None


def test_a_lost_document_of_what_was_given_up_keeps_nobody_from_beginning_anew(
    app, browser, session, ready
):
    sent = {"title": "Budget", "file": (BytesIO(PDF), "budget.pdf")}
    browser.send("assessments.add_document", sent, id=ready.id, position=2)
    lose(app, session, "vedtekter.pdf")
    browser.send("assessments.give_up", {"reason": "The experts cannot come"}, id=ready.id)
    browser.press("assessments.index", "Begin to get ready")
    newer = session.scalars(select(Assessment).where(Assessment.id != ready.id)).one()
    page = browser.get("assessments.question", id=newer.id, position=2)
    assert [link.text for link in page.select("main a[href^='/files/']")] == ["Budget"]
