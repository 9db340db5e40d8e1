"""Pages on which staff decide on several applications at once."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.wording import list_names
from portal.models import CallStage
from portal.platform.language import translate_sentence
from portal.programmes import policy
from portal.programmes.forms.many_decisions import ApproveTogetherForm, DecideTogetherForm
from portal.programmes.queries import many_decisions as queries, stages as stage_queries
from portal.programmes.queries.decision_basis import basis_of, unmet_terms
from portal.programmes.queries.many_decisions import DraftedDecisions
from portal.programmes.service import many_decisions as service
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/stages/<uuid:id>/decide", methods=["GET", "POST"])
@allows(policy.manages_programme, on=stage_queries.stage, form=DecideTogetherForm)
def decide_together(stage: CallStage, form: DecideTogetherForm) -> ResponseReturnValue:
    """Prepare one decision for several applications."""
    if not form.accepted:
        return form.page("programmes/stages/decide.html", stage=stage)
    chosen, actor = form.applications.data, current_actor()
    without = service.prepare_together(stage, chosen, form.words(), actor=actor, now=request_time())
    number = len(chosen) - len(without)
    text = ngettext("%(num)s decision is prepared.", "%(num)s decisions are prepared.", number)
    approval = ngettext(
        "Somebody else on the team has to approve it.",
        "Somebody else on the team has to approve them.",
        number,
    )
    flash(f"{text} {approval}" if number else text)
    if without:
        names = translate_sentence(list_names([each.applicant_name for each in without]))
        flash(_("Without feedback, so not prepared: %(names)s.", names=names), "warning")
    return redirect(url_for(".stage", id=stage.id, places=form.places))


@bp.route("/manage/calls/<uuid:id>/approve", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.drafted_decisions, form=ApproveTogetherForm)
def approve_together(drafted: DraftedDecisions, form: ApproveTogetherForm) -> ResponseReturnValue:
    """Read what others prepared, letter by letter, and agree to many at once."""
    if not form.accepted:
        basis = basis_of(drafted.decisions, as_of=request_time())
        page = "programmes/decisions/approve_together.html"
        return form.page(page, drafted=drafted, basis=basis, unmet=unmet_terms(drafted.decisions))
    seen = form.seen_versions()
    number = service.approve_together(seen, actor=current_actor(), now=request_time())
    if number:
        flash(ngettext("%(num)s decision is approved.", "%(num)s decisions are approved.", number))
    if taken_over := len(seen) - number:
        flash(describe_taken_over(taken_over), "warning")
    return redirect(url_for(".call_applications", id=drafted.call.id))


def describe_taken_over(number: int) -> str:
    """Say how many decisions are those of their reader now, and why."""
    text = ngettext(
        "%(num)s decision counts as prepared by you now: whoever prepared it may not decide any"
        " more. Somebody else on the team has to approve it.",
        "%(num)s decisions count as prepared by you now: whoever prepared them may not decide any"
        " more. Somebody else on the team has to approve them.",
        number,
    )
    return str(text)
