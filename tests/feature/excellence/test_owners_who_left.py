"""What somebody looked after who has left goes to nobody else unasked."""

from portal.models import EvidenceDocument
from tests.factories import days


def test_a_document_keeps_its_owner_when_its_title_is_mended(browser, session, make):
    left, code = make.Person(), make.Indicator().code
    document = EvidenceDocument(owner=left, code=code, title="Statues", due_on=days(3).date())
    session.add(document)
    browser.sign_in(make.staff("membership"))
    browser.fill("label.document", {"title": "Statutes"}, id=document.id)
    assert (document.title, document.owner_id) == ("Statutes", left.id)


def test_a_task_keeps_its_owner_when_its_title_is_mended(browser, make):
    left = make.Person()
    task = make.AssessmentTask(owner=left)
    browser.sign_in(make.staff("membership"))
    browser.fill("assessments.change_task", {"title": "Ask the auditor"}, id=task.id)
    assert (task.title, task.owner_id) == ("Ask the auditor", left.id)


def test_a_task_that_is_done_is_not_given_again_to_who_left(browser, make):
    task = make.AssessmentTask(owner=make.Person(), done_at=days(-1))
    browser.sign_in(make.staff("membership"))
    browser.fill("assessments.change_task", {"title": "Ask again"}, id=task.id, expect=422)
    assert task.done_at
