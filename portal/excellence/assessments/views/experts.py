"""Experts as the office deals with them: invited, answered, and their part ended."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.excellence.assessments import policy, rules
from portal.excellence.assessments.forms.experts import AnswerForm
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.excellence.assessments.service import experts as service
from portal.excellence.assessments.views.blueprint import bp
from portal.models import Assessment, AssessmentExpert, ExpertQuestion
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_people_notified
from portal.web.forms.form import Form
from portal.web.forms.invitees import InvitationForm


@bp.route("/<uuid:id>/experts", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=InvitationForm)
def invite_expert(assessment: Assessment, form: InvitationForm) -> ResponseReturnValue:
    """Give an expert an account."""
    if not form.accepted:
        closed = rules.takes_no_experts(assessment, now=request_time())
        return form.page(
            "excellence/assessments/invite_expert.html", assessment=assessment, closed=closed
        )
    service.invite_expert(assessment, form.invitee(), actor=current_actor(), now=request_time())
    flash_people_notified([form.invitee().email], _("The expert has a letter with the way in."))
    return redirect(url_for(".assessment", id=assessment.id))


@bp.post("/experts/<uuid:id>/end")
@allows(policy.prepares_assessment, on=packs.expert, form=Form)
def end_expert(expert: AssessmentExpert, form: Form) -> ResponseReturnValue:
    """Let an expert see nothing any more."""
    id = expert.assessment_id
    service.end_part(expert, actor=current_actor(), now=request_time())
    flash(_("They see nothing of the assessment any more."))
    return redirect(url_for(".assessment", id=id))


@bp.route("/asked/<uuid:id>", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=packs.expert_question, form=AnswerForm)
def answer(question: ExpertQuestion, form: AnswerForm) -> ResponseReturnValue:
    """Answer what an expert asked."""
    id = question.expert.assessment_id
    if not form.accepted:
        closed = rules.abandonment_reason(question.expert.assessment)
        return form.page(
            "excellence/assessments/answer.html", question=question, id=id, closed=closed
        )
    text, version = form.answer.data or "", form.edited_version.data
    service.answer_question(
        question, text, version=version, actor=current_actor(), now=request_time()
    )
    if service.is_answered_by_letter(question.expert, now=request_time()):
        flash_people_notified([question.expert.person.email], _("Your answer is sent."))
    else:
        flash(_("Saved. No letter is sent, because this expert has no access any more."), "warning")
    return redirect(url_for(".assessment", id=id))
