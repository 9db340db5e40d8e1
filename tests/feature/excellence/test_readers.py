"""Who no longer works for the cluster, or assesses it, reads nothing of what was theirs."""

from portal.models import EvidenceDocument
from tests.architecture.sample_data.assessment import evidence
from tests.factories import days


def test_who_left_the_staff_does_not_find_their_task(browser, make):
    task = make.AssessmentTask(owner=make.Person())
    browser.sign_in(task.owner)
    browser.get("assessments.task", id=task.id, expect=404)


def test_who_left_the_staff_does_not_find_their_document(browser, session, make):
    left, code = make.Person(), make.Indicator().code
    document = EvidenceDocument(owner=left, code=code, title="Statutes", due_on=days(3).date())
    session.add(document)
    browser.sign_in(left)
    browser.get("label.document", id=document.id, expect=404)


def test_a_part_in_an_earlier_round_opens_no_evidence_to_whose_part_was_ended(browser, make):
    pack = make.AssessmentPack(content=evidence(make.Indicator()))
    expert = make.AssessmentExpert(assessment=pack.assessment)
    earlier = make.FrozenAssessment(
        frozen_at=days(-400), visit_starts_at=days(-380), visit_ends_at=days(-378)
    )
    make.AssessmentExpert(assessment=earlier, person=expert.person)
    browser.sign_in(expert.person)
    browser.get("assessments.pack", id=pack.assessment.id)
    expert.ended_at = days(0)
    make.AssessmentExpert(assessment=pack.assessment)  # the part of a colleague goes on
    browser.get("assessments.pack", id=pack.assessment.id, expect=409)
