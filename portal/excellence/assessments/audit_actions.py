"""Audit actions about assessments."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class AssessmentAction(AuditAction):
    """Audit actions of an assessment, from its first question to the certificate."""

    BEGUN = "assessment.begun", N_("Began to get ready")
    VISIT_PLANNED = "assessment.visit_planned", N_("Visit planned")
    ANSWERED = "assessment.answered", N_("Own score given")
    DOCUMENT_ADDED = "assessment.document_added", N_("Document added")
    DOCUMENT_REMOVED = "assessment.document_removed", N_("Document removed")
    TASK_GIVEN = "assessment.task_given", N_("Task given")
    TASK_CHANGED = "assessment.task_changed", N_("Task changed")
    TASK_DONE = "assessment.task_done", N_("Task done")
    FROZEN = "assessment.frozen", N_("Evidence frozen")
    REOPENED = "assessment.reopened", N_("Evidence opened again")
    REMINDED = "assessment.reminded", N_("Reminded to freeze the evidence")
    EXPERT_INVITED = "assessment.expert_invited", N_("Expert invited")
    EXPERT_ENDED = "assessment.expert_ended", N_("Expert’s part ended")
    SCORED = "assessment.scored", N_("Scored by an expert")
    ASKED = "assessment.asked", N_("Expert’s question")
    QUESTION_ANSWERED = "assessment.question_answered", N_("Expert’s question answered")
    GIVEN_UP = "assessment.given_up", N_("Assessment given up")
    RESULT = "assessment.result", N_("Result entered")
    CERTIFIED = "assessment.certified", N_("Certificate entered")
