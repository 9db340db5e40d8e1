"""Getting ready: one question after the other, documents, and tasks."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.excellence.assessments import policy, rules
from portal.excellence.assessments.forms.preparation import (
    BeginForm,
    ChangeTaskForm,
    DocumentForm,
    DoneForm,
    GiveUpForm,
    ScoreForm,
    TaskForm,
    VisitForm,
)
from portal.excellence.assessments.presentation.overview import overview_of
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.excellence.assessments.service import assessments, preparation as service
from portal.excellence.assessments.views.blueprint import bp
from portal.models import Assessment, AssessmentDocument, AssessmentScore, AssessmentTask
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form

#: Where buttons beside a question lead. They save first what was typed, so that nothing is lost.
BESIDE = {"document": ".add_document", "task": ".give_task"}


@bp.route("/", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=BeginForm)
def index(form: BeginForm) -> ResponseReturnValue:
    """List the assessments of the cluster, and begin to get ready for another."""
    if form.accepted:
        new_assessment = assessments.begin_assessment(
            form.copies, actor=current_actor(), now=request_time()
        )
        return redirect(url_for(".assessment", id=new_assessment.id))
    visible = queries.assessments(actor=current_actor())
    return render_template(
        "excellence/assessments/index.html", assessments=visible, visit_days=rules.visit_days
    )


@bp.get("/<uuid:id>")
@allows(policy.prepares_assessment, on=queries.assessment)
def assessment(assessment: Assessment) -> ResponseReturnValue:
    """Show how far an assessment is, and what comes next."""
    if assessment.predates_portal:
        return earlier_assessment_page(assessment)
    now = request_time()
    tasks, starts_at = queries.tasks_with_advice(assessment), assessment.visit_starts_at
    return render_template(
        "excellence/assessments/assessment.html",
        assessment=assessment,
        overview=overview_of(assessment),
        tasks=[task for task in tasks if task.assessment_id == assessment.id],
        recommended=[task for task in tasks if task.assessment_id != assessment.id],
        **experts_context(assessment),
        visit=rules.visit_days(assessment),
        newer=queries.newer_official_set(assessment, rules.own_day(now)),
        unready=rules.not_freezable(assessment, now=now),
        is_old=rules.is_old(assessment, now=now),
        stays_frozen=rules.not_reopenable(assessment, now=now),
        freeze_by=starts_at and rules.last_day_to_freeze(starts_at),
    )


def experts_context(assessment: Assessment) -> dict[str, object]:
    """Return what the page of an assessment shows of its experts."""
    experts = queries.experts_with_roles(assessment, now=request_time())
    return {
        "experts": list(experts),
        "has_role": experts,
        "expert_questions": packs.expert_questions(assessment) if experts else (),
        "expert_scores": packs.scores_when_given_up(assessment),
    }


def earlier_assessment_page(assessment: Assessment) -> ResponseReturnValue:
    """Show the certificate and the recommendations of a label from before the portal."""
    page = "excellence/assessments/earlier_assessment.html"
    return render_template(page, assessment=assessment, tasks=queries.tasks(assessment))


@bp.route("/<uuid:id>/visit", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=VisitForm)
def visit(assessment: Assessment, form: VisitForm) -> ResponseReturnValue:
    """Say when the experts come."""
    if not form.accepted:
        closed = rules.not_under_way(assessment)
        return form.page("excellence/assessments/visit.html", assessment=assessment, closed=closed)
    first, last, version = form.first.data, form.last.data, form.edited_version.data
    actor, now = current_actor(), request_time()
    assessments.plan_visit(assessment, first, last, version=version, actor=actor, now=now)
    flash(_("Saved."), "good")
    return redirect(url_for(".assessment", id=assessment.id))


@bp.route("/<uuid:id>/give-up", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.assessment, form=GiveUpForm)
def give_up(assessment: Assessment, form: GiveUpForm) -> ResponseReturnValue:
    """Give up an assessment that was begun, and say why."""
    if not form.accepted:
        closed = rules.not_under_way(assessment)
        return form.page(
            "excellence/assessments/give_up.html", assessment=assessment, closed=closed
        )
    reason = form.reason.data or ""
    assessments.give_up(assessment, reason, actor=current_actor(), now=request_time())
    flash(_("It is given up. Your answers, documents and open tasks go on in the next one."))
    return redirect(url_for(".index"))


@bp.route("/<uuid:id>/questions/<int(max=999):position>", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.score, form=ScoreForm)
def question(score: AssessmentScore, form: ScoreForm) -> ResponseReturnValue:
    """Answer one question, and go on to the next."""
    assessment, position = score.assessment, score.indicator.position
    last = queries.last_position(assessment)
    if form.accepted:
        points, note = form.own_points.data, form.own_note.data or ""
        version, actor, now = form.edited_version.data, current_actor(), request_time()
        beside = page_beside(score)
        if beside:
            points, note = service.without_offer(score, points, note)
        service.give_score(score, points, note, version=version, actor=actor, now=now)
        if beside:
            return redirect(beside)
        if position < last:
            return redirect(url_for(".question", id=assessment.id, position=position + 1))
        return redirect(url_for(".assessment", id=assessment.id))
    if rules.not_preparing(assessment) and not form.errors:
        return redirect(url_for(".assessment", id=assessment.id))
    return form.page(
        "excellence/assessments/question.html", score=score, last=last, **question_context(score)
    )


def page_beside(score: AssessmentScore) -> str | None:
    """Return where a button beside the question leads, if one was pressed."""
    if removed := request.form.get("remove", type=UUID):
        return url_for(".remove_document", id=removed)
    beside = BESIDE.get(request.form.get("then", ""))
    id, position = score.assessment_id, score.indicator.position
    return url_for(beside, id=id, position=position) if beside else None


def question_context(score: AssessmentScore) -> dict[str, object]:
    """Return what a question shows beside itself: the value, the documents, the tasks."""
    readings = queries.newest_readings([score.indicator], with_lists=True)
    return {
        "reading": readings.get(score.indicator.calculation),
        "documents": queries.documents(score.assessment, score.indicator_id),
        "filed": queries.filed_documents([score.indicator]),
        "tasks": queries.tasks(score.assessment, score.indicator_id),
        "visit_days": rules.visit_days,
    }


@bp.route("/<uuid:id>/questions/<int(max=999):position>/documents", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.score, form=DocumentForm)
def add_document(score: AssessmentScore, form: DocumentForm) -> ResponseReturnValue:
    """Add a document that shows something."""
    if not form.accepted or form.file.upload is None:
        closed = rules.not_preparing(score.assessment)
        return form.page("excellence/assessments/add_document.html", score=score, closed=closed)
    title, upload, key = form.title.data or "", form.file.upload, form.key.data
    service.add_document(score, title, upload, key=key, actor=current_actor(), now=request_time())
    flash(_("The document is added."), "good")
    return redirect(back_to(score))


@bp.route("/documents/<uuid:id>/remove", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.document, form=Form)
def remove_document(document: AssessmentDocument, form: Form) -> ResponseReturnValue:
    """Ask, then take a document out of the evidence."""
    if not form.accepted:
        closed = rules.not_preparing(document.assessment)
        return form.page(
            "excellence/assessments/remove_document.html", document=document, closed=closed
        )
    id, position = document.assessment_id, document.indicator.position
    service.remove_document(document, actor=current_actor(), now=request_time())
    flash(_("The document is gone."))
    return redirect(url_for(".question", id=id, position=position))


@bp.route("/<uuid:id>/questions/<int(max=999):position>/tasks", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.score, form=TaskForm)
def give_task(score: AssessmentScore, form: TaskForm) -> ResponseReturnValue:
    """Give somebody a task that a question brought up."""
    if not form.accepted:
        closed = rules.abandonment_reason(score.assessment)
        return form.page("excellence/assessments/give_task.html", score=score, closed=closed)
    service.give_task(
        score.assessment,
        form.words(),
        indicator_id=score.indicator_id,
        key=form.key.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("It is on their desk until it is done."), "good")
    return redirect(back_to(score))


def back_to(score: AssessmentScore) -> str:
    """Return where a question is answered."""
    return url_for(".question", id=score.assessment_id, position=score.indicator.position)


@bp.route("/tasks/<uuid:id>", methods=["GET", "POST"])
@allows(policy.completes_task, on=queries.task, form=DoneForm)
def task(task: AssessmentTask, form: DoneForm) -> ResponseReturnValue:
    """Show a task, and say that it is done."""
    actor = current_actor()
    if not form.accepted:
        runs = policy.membership_staff(actor)
        return form.page("excellence/assessments/task.html", task=task, runs=runs)
    note, version = form.note.data or "", form.edited_version.data
    service.finish_task(task, note, version=version, actor=actor, now=request_time())
    flash(_("Done. Thank you."), "good")
    if policy.membership_staff(actor):
        return redirect(url_for(".assessment", id=task.assessment_id))
    return redirect(url_for("site.desk"))


@bp.route("/tasks/<uuid:id>/change", methods=["GET", "POST"])
@allows(policy.prepares_assessment, on=queries.task, form=ChangeTaskForm)
def change_task(task: AssessmentTask, form: ChangeTaskForm) -> ResponseReturnValue:
    """Reword a task, move its day, or give it to somebody else."""
    if not form.accepted:
        closed = rules.abandonment_reason(task.assessment)
        return form.page("excellence/assessments/change_task.html", task=task, closed=closed)
    version, actor, now = form.edited_version.data, current_actor(), request_time()
    service.change_task(task, form.words(), version=version, actor=actor, now=now)
    flash(_("Saved."), "good")
    return redirect(url_for(".task", id=task.id))
