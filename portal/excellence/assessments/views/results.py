"""What came of a visit: the result, recommendations, the certificate."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.wording import N_, Sentence
from portal.excellence.assessments import policy, rules
from portal.excellence.assessments.forms.results import (
    CertificateForm,
    EarlierLabelForm,
    EditResultForm,
    RecommendationForm,
)
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.excellence.assessments.rules import Tally
from portal.excellence.assessments.service import certificates, preparation, results
from portal.excellence.assessments.views.blueprint import bp
from portal.excellence.assessments.workflow import ASSESSMENT
from portal.models import Assessment, AssessmentState
from portal.platform.language import translate, translate_sentence
from portal.web.access import allows, current_actor, request_time, signed_in


def lead_back(assessment: Assessment, reason: Sentence) -> ResponseReturnValue:
    """Lead whoever opens a page too early to where the assessment stands, and say why."""
    flash(translate_sentence(reason), "info")
    return redirect(url_for(".assessment", id=assessment.id))


@bp.route("/<uuid:id>/result", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=EditResultForm)
def result(assessment: Assessment, form: EditResultForm) -> ResponseReturnValue:
    """Enter the points of the report."""
    now, can_enter = request_time(), ASSESSMENT.offers("fail", assessment, actor=current_actor())
    if not form.is_submitted() and (not can_enter or rules.not_over(assessment, now=now)):
        return lead_back(assessment, rules.why_no_result(assessment, now=now))
    if not form.accepted:
        expert_scores = packs.scores_of_experts(assessment, now=now)
        page = "excellence/assessments/result.html"
        return form.page(page, assessment=assessment, expert_scores=expert_scores)
    tally = results.enter_result(
        assessment,
        form.points(),
        form.missed.data or (),
        note=form.note.data or "",
        version=form.edited_version.data,
        actor=current_actor(),
        now=now,
    )
    flash(name_result(tally), "good" if tally.passes else "info")
    return redirect(url_for(".assessment", id=assessment.id))


def name_result(tally: Tally) -> str:
    """Say whether the points are enough, and which official minimum was missed."""
    points = ngettext("%(num)s point", "%(num)s points", tally.points)
    if tally.passes:
        return translate(N_("%(points)s: passed. Congratulations!"), points=points)
    if tally.missed:
        text = N_("%(points)s: not passed. The official minimum is missed in %(missed)s.")
        return translate(text, points=points, missed=", ".join(tally.missed))
    return translate(N_("%(points)s: not passed."), points=points)


@bp.route("/<uuid:id>/recommendations", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=RecommendationForm)
def recommend(assessment: Assessment, form: RecommendationForm) -> ResponseReturnValue:
    """Make something that the report recommends somebody's task."""
    if not form.accepted:
        closed = rules.abandonment_reason(assessment)
        return form.page(
            "excellence/assessments/recommend.html", assessment=assessment, closed=closed
        )
    preparation.give_task(
        assessment,
        form.words(),
        recommended=True,
        key=form.key.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("It is on their desk until it is done."), "good")
    return redirect(url_for(".assessment", id=assessment.id))


@bp.route("/<uuid:id>/certificate", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=CertificateForm)
def certificate(assessment: Assessment, form: CertificateForm) -> ResponseReturnValue:
    """Enter the certificate, and where it is shown."""
    if assessment.state is not AssessmentState.PASSED and not form.is_submitted():
        return lead_back(assessment, certificates.NOT_PASSED)
    if not form.accepted:
        return form.page("excellence/assessments/certificate.html", assessment=assessment)
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    certificates.enter_certificate(assessment, form.words(), form.file.upload, **arguments)
    flash(_("Saved."), "good")
    return redirect(url_for(".assessment", id=assessment.id))


@bp.route("/earlier-label", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=EarlierLabelForm)
def earlier_label(form: EarlierLabelForm) -> ResponseReturnValue:
    """Enter the label that the cluster won before it had the portal."""
    if not form.accepted:
        closed = certificates.why_no_earlier_label()
        return form.page(
            "excellence/assessments/earlier_label.html", assessment=None, closed=closed
        )
    assessment = certificates.enter_earlier_label(
        form.words(), form.file.upload, key=form.key.data, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".assessment", id=assessment.id))
