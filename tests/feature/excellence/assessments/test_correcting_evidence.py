"""Frozen evidence can be corrected while there is time to freeze it anew."""

from datetime import timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.excellence.assessments import rules
from portal.excellence.assessments.service import packs
from portal.models import Assessment, AssessmentDocument, AssessmentPack, StoredFile
from portal.platform import files


def plan_visit(app, browser, assessment, days):
    with app.test_request_context():
        day = str(rules.own_day(clock.now()) + timedelta(days=days))
    browser.fill("assessments.visit", {"first": day, "last": day}, id=assessment.id)


@pytest.fixture
def assessment(app, browser, session, office, indicators):
    """An assessment on the last day to freeze it, with a document that does not belong."""
    browser.press("assessments.index", "Begin to get ready")
    row = session.scalars(select(Assessment)).one()
    plan_visit(app, browser, row, 14)
    sent = {"title": "Salaries", "file": (BytesIO(b"%PDF-1.4 salaries"), "salaries.pdf")}
    browser.send("assessments.add_document", sent, id=row.id, position=2)
    return row


def freeze(app, browser, session, assessment):
    """Freeze the evidence; return the names in its archive."""
    browser.press("assessments.freeze", "Freeze the evidence", id=assessment.id)
    pack_id = session.scalars(select(AssessmentPack.id)).one()
    session.commit()
    with app.app_context():
        packs.make_archive(pack_id)
        session.expire_all()
        return " ".join(ZipFile(BytesIO(files.read(assessment.pack_file))).namelist())


@pytest.mark.both_databases
def test_a_wrong_file_is_taken_out(app, browser, session, assessment):
    assert "salaries" in freeze(app, browser, session, assessment)
    browser.press("assessments.assessment", "Open the evidence again", id=assessment.id)
    browser.send("assessments.reopen", id=assessment.id, expect=409)
    browser.send("assessments.remove_document", id=session.scalar(select(AssessmentDocument.id)))
    assert "salaries" not in freeze(app, browser, session, assessment)
    assert session.scalars(select(StoredFile.id)).all() == [assessment.pack_id]


@pytest.mark.parametrize("days", [13, 0])
def test_nearer_the_visit_it_stays_frozen(app, browser, session, assessment, days):
    freeze(app, browser, session, assessment)
    plan_visit(app, browser, assessment, days)
    page = browser.get("assessments.assessment", id=assessment.id)
    assert "Open the evidence again" not in page.text
    page = browser.send("assessments.reopen", id=assessment.id, expect=409)
    assert "until two weeks before the visit" in page.text
    assert assessment.state == "frozen"


def test_no_document_comes_or_goes_while_the_evidence_is_frozen(app, browser, session, assessment):
    freeze(app, browser, session, assessment)
    document = session.scalars(select(AssessmentDocument)).one()
    sent = {"title": "Statutes", "file": (BytesIO(b"%PDF-1.4 statutes"), "statutes.pdf")}
    browser.send("assessments.add_document", sent, id=assessment.id, position=2, expect=409)
    browser.send("assessments.remove_document", id=document.id, expect=409)
    assert session.scalars(select(AssessmentDocument)).all() == [document]


def test_nearer_the_visit_a_wrong_file_goes_by_beginning_anew(
    app, browser, session, make, office, assessment
):
    expert = make.AssessmentExpert(assessment=assessment).person
    freeze(app, browser, session, assessment)
    plan_visit(app, browser, assessment, 5)
    told = browser.get("assessments.assessment", id=assessment.id).text
    wrong = session.scalars(select(StoredFile.id)).all()
    browser.fill("assessments.give_up", {"reason": "A wrong file"}, id=assessment.id)
    browser.press("assessments.index", "Begin to get ready")
    anew = session.scalars(select(Assessment).filter_by(state="preparing")).one()
    copy = session.scalars(select(AssessmentDocument).filter_by(assessment_id=anew.id)).one()
    browser.send("assessments.remove_document", id=copy.id)
    plan_visit(app, browser, anew, 5)
    browser.press("assessments.freeze", "Freeze the evidence", id=anew.id)
    browser.fill("assessments.invite_expert", {"email": expert.email}, id=anew.id)
    browser.sign_in(expert)
    assert "Salaries" not in browser.get("assessments.pack_question", id=anew.id, position=2).text
    for id in wrong:
        browser.get("files.show", id=id, expect=404)
    assert "give this assessment up" in told
