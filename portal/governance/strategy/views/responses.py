"""The page of a response: edited while the consultation is open, read afterwards."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import require_found
from portal.governance.blueprint import bp
from portal.governance.strategy import policy, rules
from portal.governance.strategy.forms.responses import ResponseForm
from portal.governance.strategy.presentation import written_answers
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service import responses as service
from portal.models import ConsultationResponse
from portal.web.access import allows, current_actor, request_time


@bp.route("/consultations/responses/<uuid:id>", methods=["GET", "POST"])
@allows(policy.has_voice, on=queries.response, form=ResponseForm)
def consultation_response(
    response: ConsultationResponse, form: ResponseForm
) -> ResponseReturnValue:
    """Answer a consultation, change the answer, or see what became of it."""
    if form.is_submitted():
        service.require_open(response, now=request_time())
    if not form.accepted:
        if rules.is_open(response.consultation, now=request_time()):
            return open_page(response, form)
        answers = written_answers(response)
        page = "governance/consultations/response.html"
        return render_template(page, response=response, answers=answers)
    sends, actor = not form.is_draft, current_actor()
    version = form.edited_version.data
    service.save_response(
        response, form.response_data(), version=version, send=sends, actor=actor, now=request_time()
    )
    if sends:
        flash(_("Thank you. You can change your answer until it closes."), "good")
        return redirect(url_for(".consultation", id=response.consultation_id))
    flash(_("The draft is kept. Nobody else counts it until you send it."), "good")
    return redirect(url_for(".consultation_response", id=response.id))


def open_page(response: ConsultationResponse, form: ResponseForm) -> ResponseReturnValue:
    """Show the questions, and offer to take back what was sent."""
    takes_back = response.sent_at and not service.has_lapsed(response, now=request_time())
    page = "governance/consultations/respond.html"
    return form.page(page, response=response, takes_back=takes_back)


@bp.post("/consultations/responses/<uuid:id>/take-back")
@allows(policy.has_voice, on=queries.response)
def take_response_back(response: ConsultationResponse) -> ResponseReturnValue:
    """Make a sent answer a draft again."""
    service.take_back(response, actor=current_actor(), now=request_time())
    flash(_("The draft is kept. Nobody else counts it until you send it."), "good")
    return redirect(url_for(".consultation_response", id=response.id))


@bp.post("/consultations/responses/<uuid:id>/without-name")
@allows(policy.has_voice, on=queries.response)
def remove_response_name(response: ConsultationResponse) -> ResponseReturnValue:
    """Show what was written without the name."""
    service.remove_name(response, actor=current_actor(), now=request_time())
    flash(_("What you wrote is shown without a name from now on."), "good")
    return redirect(url_for(".consultation_response", id=response.id))


@bp.post("/consultations/responses/<uuid:id>/withdraw-thought")
@allows(policy.has_voice, on=queries.response)
def withdraw_thought(response: ConsultationResponse) -> ResponseReturnValue:
    """Delete what was written to one question."""
    thought_id = require_found(request.form.get("thought", type=UUID))
    service.withdraw_thought(response, thought_id, actor=current_actor(), now=request_time())
    flash(_("The thought is withdrawn. Nobody reads it any more."), "good")
    return redirect(url_for(".consultation_response", id=response.id))
