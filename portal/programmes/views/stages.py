"""Pages on which staff plan the stages in which a call is assessed."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Call, CallStage, RubricCriterion
from portal.programmes import policy
from portal.programmes.forms.stages import (
    EditRubricForm,
    EditStageForm,
    NewRubricForm,
    NewStageForm,
)
from portal.programmes.queries import calls as call_queries, stages as queries
from portal.programmes.rules import stages as rules
from portal.programmes.service import rubric as criteria, stages as service
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/calls/<uuid:id>/stages", methods=["GET", "POST"])
@allows(policy.manages_programme, on=call_queries.call, form=NewStageForm)
def stages(call: Call, form: NewStageForm) -> ResponseReturnValue:
    """Show the stages in which a call is assessed, and plan one more."""
    if form.accepted:
        key, actor = form.key.data, current_actor()
        stage = service.add_stage(call, form.plan(), key=key, actor=actor, now=request_time())
        flash(_("The stage is planned. Write what is scored in it."), "good")
        return redirect(url_for(".rubric", id=stage.id))
    planned = queries.stages(call)
    unstaged = not planned and queries.is_assessed_without_stages(call)
    return form.page(
        "programmes/stages/stages.html",
        call=call,
        stages=planned,
        reached=queries.reached_stage_ids(call),
        locked=rules.not_planned(call) or rules.assessed_without_stages(applications=unstaged),
    )


@bp.route("/manage/stages/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.stage, form=EditStageForm)
def edit_stage(stage: CallStage, form: EditStageForm) -> ResponseReturnValue:
    """Change what happens in a stage."""
    if not form.accepted:
        closed = rules.not_planned(stage.call)
        return form.page("programmes/stages/edit.html", stage=stage, closed=closed)
    version, actor = form.edited_version.data, current_actor()
    service.edit_stage(stage, form.plan(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return redirect(url_for(".stages", id=stage.call_id))


@bp.post("/manage/stages/<uuid:id>/remove")
@allows(policy.manages_programme, on=queries.stage)
def remove_stage(stage: CallStage) -> ResponseReturnValue:
    """Drop a stage."""
    call_id = stage.call_id
    service.remove_stage(stage, actor=current_actor(), now=request_time())
    flash(_("The stage is removed."), "good")
    return redirect(url_for(".stages", id=call_id))


@bp.post("/manage/stages/<uuid:id>/up")
@allows(policy.manages_programme, on=queries.stage)
def raise_stage(stage: CallStage) -> ResponseReturnValue:
    """Put a stage one place earlier."""
    service.move_stage(stage, up=True, actor=current_actor(), now=request_time())
    return redirect(url_for(".stages", id=stage.call_id, _anchor=str(stage.id)))


@bp.post("/manage/stages/<uuid:id>/down")
@allows(policy.manages_programme, on=queries.stage)
def lower_stage(stage: CallStage) -> ResponseReturnValue:
    """Put a stage one place later."""
    service.move_stage(stage, up=False, actor=current_actor(), now=request_time())
    return redirect(url_for(".stages", id=stage.call_id, _anchor=str(stage.id)))


@bp.route("/manage/stages/<uuid:id>/criteria", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.stage, form=NewRubricForm)
def rubric(stage: CallStage, form: NewRubricForm) -> ResponseReturnValue:
    """Show what is scored in a stage, and add to it."""
    if not form.accepted:
        over = rules.not_planned(stage.call)
        locked = over or rules.already_scored(reviews=queries.has_reviews(stage))
        return form.page("programmes/stages/rubric.html", stage=stage, locked=locked, over=over)
    key, actor = form.key.data, current_actor()
    criteria.add_criterion(stage, form.words(), key=key, actor=actor, now=request_time())
    flash(_("Reviewers score it from 1 to 5."), "good")
    return redirect(url_for(".rubric", id=stage.id))


@bp.route("/manage/scored/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.criterion, form=EditRubricForm)
def edit_scored(criterion: RubricCriterion, form: EditRubricForm) -> ResponseReturnValue:
    """Reword what is scored."""
    if not form.accepted:
        return form.page("programmes/stages/edit_scored.html", criterion=criterion)
    version, actor = form.edited_version.data, current_actor()
    criteria.edit_criterion(
        criterion, form.words(), version=version, actor=actor, now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".rubric", id=criterion.stage_id))


@bp.post("/manage/scored/<uuid:id>/remove")
@allows(policy.manages_programme, on=queries.criterion)
def remove_scored(criterion: RubricCriterion) -> ResponseReturnValue:
    """Remove a scoring criterion."""
    stage_id = criterion.stage_id
    criteria.remove_criterion(criterion, actor=current_actor(), now=request_time())
    flash(_("It is not scored any more."), "good")
    return redirect(url_for(".rubric", id=stage_id))


@bp.post("/manage/scored/<uuid:id>/up")
@allows(policy.manages_programme, on=queries.criterion)
def raise_scored(criterion: RubricCriterion) -> ResponseReturnValue:
    """Put what is scored one place earlier."""
    criteria.move_criterion(criterion, up=True, actor=current_actor(), now=request_time())
    return redirect(url_for(".rubric", id=criterion.stage_id, _anchor=str(criterion.id)))


@bp.post("/manage/scored/<uuid:id>/down")
@allows(policy.manages_programme, on=queries.criterion)
def lower_scored(criterion: RubricCriterion) -> ResponseReturnValue:
    """Put what is scored one place later."""
    criteria.move_criterion(criterion, up=False, actor=current_actor(), now=request_time())
    return redirect(url_for(".rubric", id=criterion.stage_id, _anchor=str(criterion.id)))
