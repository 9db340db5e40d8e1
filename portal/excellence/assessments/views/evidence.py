"""Frozen evidence: handed over by the office, read by the office and the experts."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.excellence.assessments import policy, rules
from portal.excellence.assessments.forms.experts import AskForm, ExpertScoreForm
from portal.excellence.assessments.forms.preparation import FreezeForm
from portal.excellence.assessments.presentation.evidence import (
    all_evidence,
    day_frozen,
    evidence_of,
    recommended_in,
    results_of,
)
from portal.excellence.assessments.presentation.overview import overview_of
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.excellence.assessments.queries.packs import FrozenQuestion
from portal.excellence.assessments.service import experts as expert_service, packs as service
from portal.excellence.assessments.views.blueprint import bp
from portal.excellence.indicators.service.plans import displaced_indicators
from portal.models import Assessment, AssessmentPack
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


@bp.route("/<uuid:id>/freeze", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=FreezeForm)
def freeze(assessment: Assessment, form: FreezeForm) -> ResponseReturnValue:
    """Show what the evidence still lacks, and freeze it."""
    now = request_time()
    if form.accepted:
        service.freeze_pack(assessment, form.copies, form.values, actor=current_actor(), now=now)
        flash(name_frozen(assessment), "good")
        return redirect(url_for(".assessment", id=assessment.id))
    return render_template(
        "excellence/assessments/freeze.html",
        assessment=assessment,
        overview=overview_of(assessment),
        displaced=displaced_indicators(
            assessment.indicator_set, queries.set_in_force(rules.own_day(now))
        ),
        closed=rules.not_preparing(assessment),
        unready=rules.not_freezable(assessment, now=now),
        late=rules.late_to_freeze(assessment, now=now),
    )


def name_frozen(assessment: Assessment) -> str:
    """Say who can read frozen evidence now."""
    experts = queries.experts_with_roles(assessment, now=request_time())
    if any(each.ended_at is None and not has_role for each, has_role in experts.items()):
        return str(_("The evidence is frozen. The experts can read it now."))
    return str(_("The evidence is frozen. Invite the experts, so that they can read it."))


@bp.post("/<uuid:id>/reopen")
@allows(policy.prepares_assessment, on=queries.assessment, form=Form)
def reopen(assessment: Assessment, form: Form) -> ResponseReturnValue:
    """Take frozen evidence back, to correct it or because the visit was postponed."""
    service.reopen_pack(assessment, actor=current_actor(), now=request_time())
    flash(_("The evidence is open again. Bring it up to date, then freeze it anew."))
    return redirect(url_for(".assessment", id=assessment.id))


@bp.get("/evidence")
@signed_in(may=policy.is_expert)
def welcome() -> ResponseReturnValue:
    """Lead an expert to what there is to read, or say why there is nothing."""
    visible = queries.assessments(actor=current_actor())
    if visible:
        return redirect(url_for(".pack", id=visible[0].id))
    return render_template("excellence/assessments/welcome.html")


@bp.get("/<uuid:id>/evidence")
@sees(on=packs.pack)
def pack(pack: AssessmentPack) -> ResponseReturnValue:
    """Show frozen evidence: what the cluster did year by year, and everything that was asked."""
    actor, assessment = current_actor(), pack.assessment
    evidence = all_evidence(pack.content)
    scores = packs.own_scores(actor=actor, assessment=assessment) if actor.expert else {}
    unread = [each for each in evidence if each.id not in scores]
    open_ones = unread or [each for each in evidence if scores[each.id].points is None]
    return render_template(
        "excellence/assessments/pack.html",
        pack=pack,
        assessment=assessment,
        frozen_on=day_frozen(pack.content) or assessment.frozen_at,
        last_day=rules.visit_days(assessment)[1],
        evidence=evidence,
        following=open_ones[0] if actor.expert and open_ones else None,
        results=results_of(pack.content),
        recommended=recommended_in(pack.content),
        scores=scores,
        expert_questions=packs.expert_questions(assessment),
    )


@bp.get("/<uuid:id>/evidence/<int(max=999):position>")
@sees(on=packs.question, form=ExpertScoreForm)
def pack_question(question: FrozenQuestion, form: ExpertScoreForm) -> ResponseReturnValue:
    """Show what was frozen about one thing, with room for what an expert thinks."""
    return page_of(question, form)


def page_of(question: FrozenQuestion, form: ExpertScoreForm) -> ResponseReturnValue:
    """Show one thing of the evidence."""
    pack = question.pack
    return form.page(
        "excellence/assessments/pack_question.html",
        id=pack.assessment_id,
        each=evidence_of(pack.content, question.position),
        last=len(pack.content["questions"]),
        expert_questions=packs.expert_questions(pack.assessment, question.indicator_id),
    )


@bp.post("/<uuid:id>/evidence/<int(max=999):position>/score")
@allows(policy.scores_assessment, on=packs.question, form=ExpertScoreForm)
def score(question: FrozenQuestion, form: ExpertScoreForm) -> ResponseReturnValue:
    """Save an expert's score, and go on to the next question."""
    if not form.accepted:
        return page_of(question, form)
    asks = request.form.get("then") == "ask"
    if form.is_worth_saving or not asks:
        expert_service.give_score(
            question.pack.assessment, question.indicator_id, form.points.data,
            comment=form.comment.data or "", version=form.edited_version.data,
            actor=current_actor(), now=request_time(),
        )  # fmt: skip
    id, following = question.pack.assessment_id, question.position + 1
    if asks:
        return redirect(url_for(".ask", id=id, position=question.position))
    if following > len(question.pack.content["questions"]):
        return redirect(url_for(".pack", id=id))
    return redirect(url_for(".pack_question", id=id, position=following))


@bp.route("/<uuid:id>/evidence/<int(max=999):position>/ask", methods=["GET", "POST"])
@allows(policy.scores_assessment, on=packs.question, form=AskForm)
def ask(question: FrozenQuestion, form: AskForm) -> ResponseReturnValue:
    """Ask the office about something in the evidence."""
    id, position = question.pack.assessment_id, question.position
    if not form.accepted:
        each = evidence_of(question.pack.content, position)
        return form.page("excellence/assessments/ask.html", id=id, each=each)
    expert_service.ask_question(
        question.pack.assessment,
        question.indicator_id,
        form.question.data or "",
        key=form.key.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Your question is sent. We write to you when there is an answer."), "good")
    return redirect(url_for(".pack_question", id=id, position=position))
