"""What a programme keeps for all its cohorts: milestones, and what is owed at the start."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import MilestoneTemplate, Programme, StartRequirement
from portal.programmes import policy
from portal.programmes.forms.cohort_companies import AddTemplateForm, EditTemplateForm
from portal.programmes.forms.start_requirements import (
    AddRequirementForm,
    EditRequirementForm,
    StartItemForm,
)
from portal.programmes.queries import (
    milestone_templates as template_queries,
    programmes as queries,
    start_requirements as start_queries,
)
from portal.programmes.queries.start_requirements import StartItem
from portal.programmes.rules.cohorts import not_in_cohort
from portal.programmes.service import (
    milestone_templates as template_service,
    start_requirements as start_service,
)
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/programmes/<uuid:id>/milestones", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.programme, form=AddTemplateForm)
def milestone_templates(programme: Programme, form: AddTemplateForm) -> ResponseReturnValue:
    """Show the milestones that a programme gives to whole cohorts, and add one."""
    if not form.accepted:
        templates = template_queries.templates(programme.id)
        page = "programmes/start/templates.html"
        return form.page(page, programme=programme, templates=templates)
    key, actor, now = form.key.data, current_actor(), request_time()
    template_service.add_template(programme, form.words(), key=key, actor=actor, now=now)
    flash(_("The milestone is added."), "good")
    return redirect(url_for(".milestone_templates", id=programme.id))


@bp.route("/manage/templates/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_programme, on=template_queries.template, form=EditTemplateForm)
def edit_milestone_template(
    template: MilestoneTemplate, form: EditTemplateForm
) -> ResponseReturnValue:
    """Reword a milestone of a programme."""
    if not form.accepted:
        return form.page("programmes/start/edit_template.html", milestone=template)
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    template_service.edit_template(template, form.words(), **arguments)
    flash(_("Saved."), "good")
    return redirect(url_for(".milestone_templates", id=template.programme_id))


@bp.post("/manage/templates/<uuid:id>/remove")
@allows(policy.manages_programme, on=template_queries.template)
def remove_milestone_template(template: MilestoneTemplate) -> ResponseReturnValue:
    """Take a milestone from those of a programme."""
    template_service.remove_template(template, actor=current_actor(), now=request_time())
    flash(_("The milestone is removed. Companies that have it keep it."))
    return redirect(url_for(".milestone_templates", id=template.programme_id))


@bp.route("/manage/programmes/<uuid:id>/start", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.programme, form=AddRequirementForm)
def start_requirements(programme: Programme, form: AddRequirementForm) -> ResponseReturnValue:
    """Show what companies of a programme owe before they begin, and add something."""
    if not form.accepted:
        listed = start_queries.requirements(programme.id)
        items = [(each, start_queries.title_of(each)) for each in listed]
        return form.page("programmes/start/requirements.html", programme=programme, items=items)
    key, actor, now = form.key.data, current_actor(), request_time()
    start_service.add_requirement(programme, form.words(), key=key, actor=actor, now=now)
    flash(_("Saved. Companies that have not begun see it at once."), "good")
    return redirect(url_for(".start_requirements", id=programme.id))


@bp.route("/manage/requirements/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_programme, on=start_queries.requirement, form=EditRequirementForm)
def edit_start_requirement(
    requirement: StartRequirement, form: EditRequirementForm
) -> ResponseReturnValue:
    """Change what companies owe before they begin."""
    if not form.accepted:
        return form.page("programmes/start/edit_requirement.html", requirement=requirement)
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    start_service.edit_requirement(requirement, form.words(), **arguments)
    flash(_("Saved."), "good")
    return redirect(url_for(".start_requirements", id=requirement.programme_id))


@bp.post("/manage/requirements/<uuid:id>/up")
@allows(policy.manages_programme, on=start_queries.requirement)
def raise_start_requirement(requirement: StartRequirement) -> ResponseReturnValue:
    """Put something that companies owe one place earlier."""
    start_service.raise_requirement(requirement, actor=current_actor(), now=request_time())
    row = str(requirement.id)
    return redirect(url_for(".start_requirements", id=requirement.programme_id, _anchor=row))


@bp.post("/manage/requirements/<uuid:id>/remove")
@allows(policy.manages_programme, on=start_queries.requirement)
def remove_start_requirement(requirement: StartRequirement) -> ResponseReturnValue:
    """Remove a start requirement."""
    start_service.remove_requirement(requirement, actor=current_actor(), now=request_time())
    flash(_("Removed."))
    return redirect(url_for(".start_requirements", id=requirement.programme_id))


@bp.route("/participations/<uuid:id>/start/<uuid:requirement_id>", methods=["GET", "POST"])
@allows(policy.checks_start, on=start_queries.open_item, form=StartItemForm)
def settle_start(item: StartItem, form: StartItemForm) -> ResponseReturnValue:
    """Tick what a company owes before it begins, or waive it with a reason."""
    if not form.accepted:
        closed = not_in_cohort(item.participation)
        return form.page("programmes/start/settle.html", item=item, closed=closed)
    answer, why = form.answer.data, form.waived_because.data or ""
    start_service.mark_requirement(
        item,
        is_done=answer != "missing",
        waived_because=why if answer == "waived" else "",
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".participation", id=item.participation.id))
