"""Pages on which staff keep the dictionary of figures, and say when programmes ask for which."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Figure, Programme
from portal.programmes import policy
from portal.programmes.forms.figure_dictionary import EditFigureForm, EditPlanForm, FigureForm
from portal.programmes.queries import figures as queries, programmes as programme_queries
from portal.programmes.queries.figures import FigureMove
from portal.programmes.service import figure_dictionary as service
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time, signed_in


@bp.get("/manage/figures")
@signed_in(may=policy.runs_programmes)
def figures() -> ResponseReturnValue:
    """List what companies can be asked for."""
    return render_template("programmes/figures/dictionary.html", figures=queries.dictionary())


@bp.route("/manage/figures/new", methods=["GET", "POST"])
@signed_in(may=policy.runs_programmes, form=FigureForm)
def make_figure(form: FigureForm) -> ResponseReturnValue:
    """Add a figure to the dictionary."""
    if not form.accepted:
        return form.page("programmes/figures/edit.html", figure=None)
    service.make_figure(form.words(), actor=current_actor(), now=request_time())
    flash(_("The figure is in the dictionary. Say on each programme’s page when it is asked."))
    return redirect(url_for(".figures"))


@bp.route("/manage/figures/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.figure, form=EditFigureForm)
def edit_figure(figure: Figure, form: EditFigureForm) -> ResponseReturnValue:
    """Change what a figure is called."""
    if not form.accepted:
        return form.page("programmes/figures/edit.html", figure=figure)
    version = form.edited_version.data
    service.edit_figure(
        figure, form.words(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."))
    return redirect(url_for(".figures"))


@bp.post("/manage/figures/<uuid:id>/<any(archive, restore):move>")
@allows(policy.manages_programme, on=queries.figure_to_move)
def move_figure(moved: FigureMove) -> ResponseReturnValue:
    """Ask for a figure no more, or again."""
    action = service.archive_figure if moved.move == "archive" else service.restore_figure
    action(moved.figure, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".figures"))


@bp.route("/manage/programmes/<uuid:id>/figures", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.programme, form=EditPlanForm)
def plan_figures(programme: Programme, form: EditPlanForm) -> ResponseReturnValue:
    """Say which figures a programme asks for, and when."""
    if not form.accepted:
        return form.page("programmes/figures/plan.html", programme=programme)
    version, actor = form.edited_version.data, current_actor()
    service.plan_figures(programme, form.plan(), version=version, actor=actor, now=request_time())
    flash(_("Saved. Companies are written to when their day comes."))
    return redirect(url_for(".manage_programme", id=programme.id))
